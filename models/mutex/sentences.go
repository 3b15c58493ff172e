package mutex

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Request":        "{0} requests the critical section",
		"ReceiveRequest": "{0} queues and acknowledges {1}'s request",
		"ReceiveAck":     "{0} receives {1}'s acknowledgement",
		"Enter":          "{0} enters the critical section",
		"Exit":           "{0} leaves the critical section and sends a release",
		"ReceiveRelease": "{0} receives {1}'s release",
	}
}
