package mrlab

import "embed"

// Sources are the files that mcheck compiles into the module of a lab.
//
//go:embed protocol.go world/app.go world/calls.go world/dirs.go world/files.go world/guess.go world/judge.go
//go:embed world/logs.go world/main.go world/process.go world/run.go world/sockets.go world/story.go world/variables.go
var Sources embed.FS
