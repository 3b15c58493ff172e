package delivery

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Send":        "the producer sends {0}",
		"Take":        "{0} takes {1} from the queue",
		"Process":     "{0} processes {1}",
		"Acknowledge": "{0} acknowledges {1}",
		"Crash":       "{0} crashes and forgets its message",
	}
}
