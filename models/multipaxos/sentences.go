package multipaxos

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Phase1a":      "the leader of ballot {0} asks for promises",
		"Phase1b":      "{0} promises ballot {1} and reports its votes",
		"BecomeLeader": "the leader of ballot {0} takes over the log, with the quorum {1}",
		"Propose":      "the leader of ballot {0} proposes {1} for the next slot",
		"Phase2b":      "{0} votes for the proposal of ballot {1} in slot {2}",
		"Learn":        "{0} learns the entry of ballot {1} in slot {2}",
	}
}
