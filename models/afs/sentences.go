package afs

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Fetch":   "{0} asks for the file, and the server sends it",
		"Receive": "{0} receives the file and caches it",
		"Store":   "{0} closes the file and asks the server to store its changes",
		"Notify":  "{0} is notified of the coming change and drops its copy",
		"Commit":  "the server stores the new version of the file",
		"CutOff":  "{0} is cut off from the server",
		"Restart": "the server restarts",
		"Tick":    "time passes",
	}
}
