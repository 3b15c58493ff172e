package membership

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"AppendEntries":      "{0} appends the next entry of {1}'s log",
		"DeleteConflict":     "{0} deletes its last entry, which conflicts with {1}'s log",
		"UpdateTerm":         "{0} adopts {1}'s term",
		"BecomeLeader":       "{0} is elected by {1}",
		"ClientRequest":      "{0} appends a client's entry",
		"AdvanceCommitIndex": "{0} commits its log, which {1} have stored",
		"AddServer":          "{0} appends a configuration that adds {1}",
		"RemoveServer":       "{0} appends a configuration that removes {1}",
		"EnterJoint":         "{0} begins a change of the members to {1}",
		"LeaveJoint":         "{0} leaves the joint configuration for the new one",
	}
}
