package cap

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Partition": "a partition separates {0} from the other nodes",
		"Heal":      "the partition heals",
		"Write":     "{0} answers a write",
		"Read":      "{0} answers a read",
		"Spread":    "{1} takes over {0}'s value",
	}
}
