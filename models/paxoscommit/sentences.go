package paxoscommit

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"RMPrepare":       "{0} prepares and proposes that in ballot 0",
		"RMChooseToAbort": "{0} aborts on its own",
		"RMRcvCommitMsg":  "{0} is told to commit, and commits",
		"RMRcvAbortMsg":   "{0} is told to abort, and aborts",
		"Phase1a":         "a leader starts ballot {0} for {1}'s instance",
		"Phase2a":         "the leader of ballot {0} proposes a value for {1}'s instance",
		"DecideCommit":    "a leader decides to commit",
		"DecideAbort":     "a leader decides to abort, because of ballot {1} of {0}'s instance",
		"Phase1b":         "{0} promises ballot {2} for {1}'s instance",
		"Phase2b":         "{0} accepts {1.Val} in ballot {1.Bal} of {1.RM}'s instance",
	}
}
