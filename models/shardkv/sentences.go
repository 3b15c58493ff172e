package shardkv

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"NewConfig": "the controller creates a new configuration",
		"Adopt":     "{0} moves to a newer configuration",
		"Send":      "{0} sends shard {1} to its new owner",
		"Install":   "{0.To} installs shard {0.Shard} of configuration {0.Config}",
		"Delete":    "{0} deletes its copy of shard {1}",
		"Execute":   "{0} executes {2}'s request on shard {1}",
	}
}
