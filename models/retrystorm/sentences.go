package retrystorm

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Work":  "one time step passes in which the server works on its queue",
		"Stall": "one time step passes in which the server is stalled",
	}
}
