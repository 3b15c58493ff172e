package bully

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin":   "{0} starts an election",
		"Ask":     "{0} asks whether the next higher process is up",
		"Stand":   "{0} has no answer from a higher process and becomes a candidate",
		"Halt":    "{0} tells the next lower process to halt",
		"Lead":    "{0} becomes leader",
		"Tell":    "{0} tells the next lower process that it leads",
		"Crash":   "{0} crashes",
		"Recover": "{0} recovers",
	}
}
