package etcdraft

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"AddPeer":                     "{0} adds {1} to its initial configuration",
		"Ready":                       "{0} writes its state to disk",
		"Start":                       "{0} starts from the state on its disk",
		"RestoreConfig":               "{0} restores its configuration as of index {1}",
		"Stay":                        "{0} does nothing",
		"RefuseVote":                  "{0.To} refuses to vote for {0.From} in term {0.Term}",
		"Timeout":                     "{0} times out and starts an election",
		"RequestVote":                 "{0} asks all members for votes",
		"BecomeLeader":                "{0} becomes leader",
		"StepDown":                    "{0} steps down to follower",
		"ClientRequest":               "{0} appends a client's entry",
		"ChangeConfig":                "{0} proposes to {1.Removes?remove|add} {1.Server}",
		"AppendEntries":               "{0} sends AppendEntries for the log after index {1.After}",
		"Heartbeat":                   "{0} sends heartbeats",
		"SendSnapshot":                "{0} sends its snapshot up to index {1}",
		"AcknowledgeOwn":              "{0} acknowledges its own log",
		"AdvanceCommitIndex":          "{0} commits what it can of its log",
		"ApplyConfChange":             "{0} applies the next committed configuration change",
		"UpdateTerm":                  "{0.To} learns of term {0.Term} from {0.From}",
		"HandleRequestVoteRequest":    "{0.To} answers {0.From}'s vote request for term {0.Term}",
		"HandleRequestVoteResponse":   "{0.To} counts {0.From}'s vote of term {0.Term}",
		"HandleAppendEntriesRequest":  "{0.To} handles {0.From}'s AppendEntries of term {0.Term}",
		"HandleHeartbeat":             "{0.To} handles {0.From}'s heartbeat of term {0.Term}",
		"HandleSnapshot":              "{0.To} handles {0.From}'s snapshot of term {0.Term}",
		"HandleAppendEntriesResponse": "{0.To} learns that {0.From} has entry {0.Index}",
	}
}
