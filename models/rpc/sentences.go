package rpc

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin":         "{0} sends a request",
		"GiveUp":        "{0} stops waiting for a reply",
		"HandleRequest": "the server handles {0.Client}'s request {0.Seq}",
		"Finish":        "the server finishes {0}'s request and replies",
		"HandleReply":   "{0.Client} accepts the reply to request {0.Seq}",
		"HandleRefusal": "{0.Client} learns that the server has restarted",
		"Restart":       "the server restarts with an empty table",
	}
}
