package deployment

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Update": "the user asks for version {0}",
		"Watch":  "{0} refreshes its cache of the cluster",
		"Create": "{0} creates pod {1}",
		"Delete": "{0} deletes pod {1}",
		"Start":  "pod {0} becomes ready",
	}
}
