// Command myraft checks an editable copy of mcheck's model raft.
//
// The rules of the protocol are in elections.go, liveness.go, replication.go.
// Change one and run "go run .". A counterexample marks the first step that the original does not take.
// "go doc github.com/mcheck/mcheck/models/raft" describes the model.
package main

import (
	"embed"

	"github.com/mcheck/mcheck/cli"
	original "github.com/mcheck/mcheck/models/raft"
)

// Reports contain a hash of these files.
//
//go:embed *.go
var sources embed.FS

func main() {
	Protocol.Original = &original.Protocol
	Protocol.Sources = sources
	cli.Main(Protocol)
}
