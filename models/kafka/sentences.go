package kafka

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Elect":        "the controller makes {0} the leader of a new epoch",
		"Lead":         "{0} learns that it leads epoch {1}",
		"Follow":       "{0} becomes a follower in epoch {1}",
		"Produce":      "leader {0} appends a record",
		"FetchRequest": "{0}'s fetch reaches its leader, but the response is lost",
		"Fetch":        "{0} fetches from its leader",
		"Shrink":       "{0} removes {1} from the in-sync replicas",
		"Expand":       "{0} adds {1} to the in-sync replicas",
	}
}
