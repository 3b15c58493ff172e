package abd

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin": "{0} begins an operation",
		"Ask":   "{0} hears which value {1} has",
		"Store": "{0} stores value {1}",
		"End":   "{0} completes its operation",
	}
}
