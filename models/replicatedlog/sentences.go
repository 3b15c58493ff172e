package replicatedlog

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Choose": "{1} is chosen, starting at slot {0}",
	}
}
