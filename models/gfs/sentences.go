package gfs

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Grant":        "the master grants {0} a lease, and reaches {1}",
		"Expire":       "{0}'s lease ends",
		"RecordAppend": "primary {0} appends {1}'s record",
		"Write":        "{0} carries out append {1}",
	}
}
