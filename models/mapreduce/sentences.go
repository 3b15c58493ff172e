package mapreduce

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Assign":  "the coordinator assigns {1} to {0}",
		"TimeOut": "the coordinator times {0} out and makes it idle again",
		"Execute": "{0} runs its task and writes the output",
		"Rename":  "{0} puts its finished output in place",
		"Report":  "{0} reports to the coordinator that its task is done",
		"Crash":   "{0} crashes",
	}
}
