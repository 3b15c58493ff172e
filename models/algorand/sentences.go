package algorand

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Reduction": "in a reduction step, {1} count enough votes for {0}; any others time out",
		"BlockStep": "in a step that can return a block, {1} count enough votes for {0}; any others time out",
		"EmptyStep": "in a step that can return the empty block, {1} count enough votes for {0}; any others time out",
		"CoinStep":  "in a coin step, {1} count enough votes for {0}; the coin is heads for {2}",
	}
}
