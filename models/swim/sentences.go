package swim

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Suspect":        "{0} gets no answer from {1}, which has crashed",
		"SuspectWrongly": "{0} gets no answer from {1}, although it is up",
		"Refute":         "{0} refutes the claim that it is {1.Belief.Status}",
		"Confirm":        "{0} declares {1} dead",
		"Hear":           "{0} hears that {1.Of} is {1.Belief.Status} in incarnation {1.Belief.Incarnation}",
		"Crash":          "{0} crashes",
	}
}
