package leadership

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"AppendEntries":      "leader {0} sends its log to {1}, which replies",
		"ClientRequest":      "{0} appends a client's entry",
		"LoseLeader":         "{0} has not heard from a leader for an election timeout",
		"CheckQuorum":        "{0} cannot reach a majority and steps down",
		"Timeout":            "{0}'s election timer fires",
		"TransferLeadership": "{0} begins to transfer leadership to {1}",
		"TimeoutNow":         "{1} receives TimeoutNow from {0}",
		"ChangeNetwork":      "the network's connectivity changes",
	}
}
