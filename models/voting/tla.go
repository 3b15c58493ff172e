package voting

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "MCVoting", Files: sources, Bug: "Bug", Instances: instances,
	Constants: map[string]catalog.TLAConstant{
		"acceptors": catalog.AsSet("Acceptor", "a"),
		"values":    catalog.AsSet("Value", "v"),
		"ballots":   catalog.AsValue("Ballots"),
	},
}
