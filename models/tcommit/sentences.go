package tcommit

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Prepare": "{0} prepares",
		"Decide":  "{0} decides on the outcome {1}",
	}
}
