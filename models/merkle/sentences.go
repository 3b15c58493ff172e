package merkle

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Write":    "a client writes {1} at {0}",
		"Delete":   "a client deletes {1} at {0}",
		"Forget":   "{0} discards the tombstone of {1}",
		"Start":    "{0} and {1} begin to compare their trees",
		"Skip":     "the hashes of {0} are equal, so that subtree is skipped",
		"Descend":  "the hashes of {0} differ, so the two halves are compared next",
		"Exchange": "the replicas reconcile {0}",
	}
}
