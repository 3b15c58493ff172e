package clocks

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Tick":    "{0}'s physical clock advances",
		"Send":    "{0} sends a message",
		"Receive": "{0} receives the message of {1.Process}'s event {1.Number}",
	}
}
