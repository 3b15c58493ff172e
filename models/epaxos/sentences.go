package epaxos

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Propose":   "the leader of {0} proposes it",
		"PreAccept": "{1} pre-accepts {0} and adds the dependencies that it knows",
		"FastPath":  "the leader of {0} commits it on the fast path with {1}",
		"Accept":    "{1} accepts {0} in ballot {2}",
		"Recover":   "{2} recover {0} in ballot {1}",
	}
}
