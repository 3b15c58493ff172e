package ffg

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Vote": "{0} votes for the link from {1.Source} to {1.Target}",
	}
}
