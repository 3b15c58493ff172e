package ring

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Start":   "{0} starts",
		"Receive": "{0.To} receives identifier {0.ID} from {0.From}",
	}
}
