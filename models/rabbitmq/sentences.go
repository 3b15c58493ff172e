package rabbitmq

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Bind":    "a consumer declares the queue",
		"Publish": "the publisher sends {0}",
		"Save":    "the broker writes {0} to disk",
		"Confirm": "the broker confirms {0} to the publisher",
		"Deliver": "the broker delivers {1} to {0}",
		"Process": "{0} processes {1}",
		"Ack":     "{0} acknowledges {1}",
		"Reject":  "{0} rejects {1}",
		"Crash":   "{0} crashes and its channel closes",
		"Restart": "the broker restarts from its disk",
	}
}
