package tendermint

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"FaultyPrevote":   "{0} prevotes for {2} in round {1}, regardless of the rules",
		"FaultyPrecommit": "{0} precommits {2} in round {1}, regardless of the rules",
		"Prevote":         "{0} prevotes for {2} in round {1}",
		"Precommit":       "{0} precommits {2} in round {1}",
		"SeeValid":        "{0} sees enough prevotes for {2} in round {1} and records it as valid",
	}
}
