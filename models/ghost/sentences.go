package ghost

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"HonestSlot": "honest {0} proposes a block on its head, and the validators vote",
		"FaultySlot": "a faulty proposer shows the left block to {0} and the right one to the others",
	}
}
