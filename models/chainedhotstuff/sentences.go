package chainedhotstuff

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Vote": "{0} votes for node {1}",
	}
}
