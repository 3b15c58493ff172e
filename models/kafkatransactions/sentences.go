package kafkatransactions

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"AddPartition": "{0} is added to the transaction",
		"Write":        "{0} writes record {2} of transaction {1}",
		"Commit":       "the coordinator accepts a commit request for transaction {0}",
		"Abort":        "the coordinator aborts the transaction",
		"WriteMarker":  "the coordinator writes a transaction marker to {0}",
		"Begin":        "the producer begins the next transaction",
	}
}
