package consumergroup

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Join":    "{0} joins the group",
		"Assign":  "the coordinator assigns {1} to {0}",
		"Revoke":  "{0} gives up {1}",
		"Timeout": "the coordinator times {0} out and removes it from the group",
		"Process": "{0} processes the next record of {1}",
		"Commit":  "{0} commits an offset for {1}",
	}
}
