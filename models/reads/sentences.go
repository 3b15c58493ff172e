package reads

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"BecomeLeader": "{0} is elected by {1}",
		"Write":        "leader {0} commits a write",
		"Apply":        "{0} applies the next committed write",
		"Heartbeat":    "{1} answers {0}'s heartbeat",
		"Read":         "leader {0} receives a read and records the read index",
		"Confirm":      "a majority confirms that {0} still leads",
		"Answer":       "{0} answers the read",
		"BeginRound":   "{0} begins a round of heartbeats for a lease",
		"Extend":       "{0} extends its lease",
		"Transfer":     "{0} tells {1} to start an election at once",
		"Restart":      "{0} restarts",
		"Tick":         "time passes{0?, twice as fast for some servers|}",
	}
}
