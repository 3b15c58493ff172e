package paxos

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "MCPaxos", Files: sources, Bug: "Bug", Instances: instances,
	Constants: map[string]catalog.TLAConstant{
		"acceptors": catalog.AsSet("Acceptor", "a"),
		"values":    catalog.AsSet("Value", "v"),
		"ballots":   catalog.AsValue("Ballots"),
		"crashes":   catalog.AsValue("MaxCrashes"),
		"proposers": catalog.AsValue("Proposers"),
		"elect":     catalog.AsValue("Elect"),
	},
	Live: &catalog.LiveModule{
		Module: "PaxosLive", Temporal: []string{"EventuallyChosen"},
		Constants: map[string]catalog.TLAConstant{
			"acceptors": catalog.AsSet("Acceptor", "a"),
			"values":    catalog.Unread(),
			"ballots":   catalog.Unread(),
			"crashes":   catalog.Unread(),
			"proposers": catalog.AsSet("Proposer", "p"),
			"elect":     catalog.AsValue("Distinguished"),
		},
		Alone: func(c catalog.Constants) bool { return c.Int("proposers") > 0 },
	},
}
