package consensus

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Choose": "{0} is chosen",
	}
}
