package primarybackup

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"NextView": "the view service starts a view with the primary {0.Primary}",
		"Learn":    "{0} learns of view {1}",
		"Transfer": "primary {0} copies its state to the new backup",
		"Write":    "primary {0} handles write {1}",
		"Answer":   "primary {0} stores the pending write and answers the client",
		"Read":     "primary {0} answers a read",
	}
}
