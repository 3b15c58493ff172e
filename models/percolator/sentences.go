package percolator

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin":              "{0} begins; it will write {1}, with the primary {2}",
		"Read":               "{0} reads {1} at its start timestamp",
		"Prewrite":           "{0} locks {1}",
		"GetCommitTimestamp": "{0} gets its commit timestamp",
		"Commit":             "{0} commits its primary key",
		"Resolve":            "the lock on {0} is resolved and removed",
	}
}
