package ricartagrawala

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Request":       "{0} requests the critical section",
		"HandleRequest": "{0.To} receives {0.From}'s request with number {0.Sequence}",
		"HandleReply":   "{0.To} receives {0.From}'s reply",
		"Enter":         "{0} enters the critical section",
		"Exit":          "{0} leaves the critical section",
	}
}
