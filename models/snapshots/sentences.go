package snapshots

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"BecomeLeader":                  "{0} is elected by {1}",
		"ClientRequest":                 "{0} appends a client's entry",
		"AppendEntries":                 "{1} accepts entry {2} from {0}",
		"AdvanceCommitIndex":            "{0} commits entry {1}",
		"Heartbeat":                     "{1} learns from {0} that entry {2} is committed",
		"TakeSnapshot":                  "{0} takes a snapshot and compacts its log",
		"Restart":                       "{0} restarts from its snapshot and log",
		"SendSnapshot":                  "{0} sends its snapshot to {1}",
		"HandleInstallSnapshotRequest":  "{0.To} handles {0.From}'s snapshot up to entry {0.Snapshot.LastIncludedIndex}",
		"HandleInstallSnapshotResponse": "{0.To} receives {0.From}'s acknowledgement of the snapshot up to entry {0.Index}",
	}
}
