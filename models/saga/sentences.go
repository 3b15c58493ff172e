package saga

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Do":     "the service of step {0} executes it",
		"Refuse": "the service of step {0} refuses it",
		"Record": "the saga records the next step as done",
		"Abort":  "the saga aborts and begins to compensate",
		"Undo":   "the service of step {0} handles the request to undo it",
	}
}
