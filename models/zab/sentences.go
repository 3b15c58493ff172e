package zab

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Elect":   "{1} promise a new epoch to leader {0}",
		"Follow":  "{0} takes a step to synchronize with leader {1}",
		"Propose": "leader {0} proposes a transaction",
		"Accept":  "{0} accepts the next transaction from {1}",
		"Commit":  "leader {0} commits the next transaction",
	}
}
