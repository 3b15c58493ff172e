package spanner

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Tick":    "time passes",
		"Begin":   "{0} begins; it will write in {1}",
		"Prepare": "{0} prepares and locks {1}",
		"Stamp":   "the coordinator picks {0}'s commit timestamp, with TT.now().latest = {1}",
		"Report":  "{0}'s client learns that it has committed",
		"Apply":   "{1} applies {0} and releases its lock",
		"Read":    "a client reads {0} at timestamp {1}",
	}
}
