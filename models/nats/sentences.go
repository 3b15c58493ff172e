package nats

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Elect":      "{0} is elected leader",
		"Publish":    "the publisher sends {0}",
		"Replicate":  "{0} copies the leader's log",
		"Sync":       "{0} flushes its log to disk",
		"Ack":        "the leader acknowledges {0} to the publisher",
		"Connect":    "the subscriber connects",
		"Deliver":    "the leader delivers {0} to the subscriber",
		"Process":    "the subscriber processes {0}",
		"Disconnect": "the subscriber crashes",
		"Crash":      "{0} crashes and restarts from its disk",
	}
}
