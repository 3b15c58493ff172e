package kvraft

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin":   "{0} begins its next request",
		"Execute": "the map executes {0}",
		"Return":  "{0} returns to its client",
		"Propose": "{0} takes on request {1} as leader",
		"Choose":  "{0} is chosen for the next slot of the log",
		"Apply":   "{0} applies the next request in the log",
		"Install": "{0} installs a snapshot from {1}",
	}
}
