package chain

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Write":         "the head receives the next write",
		"Forward":       "{0} forwards the next write to its successor",
		"Acknowledge":   "{0} learns from its successor that the next version is committed",
		"Read":          "{0} sends a read to {1}",
		"AnswerQuery":   "the tail reports its last committed version for {0}'s read",
		"ReturnVersion": "{0}'s read returns, after the query to the tail",
		"Fail":          "the master removes {0} from the chain as failed",
		"Join":          "{0} joins the chain as its tail",
	}
}
