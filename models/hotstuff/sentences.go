package hotstuff

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"VotePrepare":   "{0} casts a prepare vote for {2} in view {1}",
		"VotePreCommit": "{0} casts a pre-commit vote for {2} in view {1}",
		"VoteCommit":    "{0} casts a commit vote for {2} in view {1}",
	}
}
