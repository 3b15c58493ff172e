package causal

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Broadcast": "{0} broadcasts a message",
		"Receive":   "{1} arrives at {0}",
		"Deliver":   "{0} delivers {1}",
	}
}
