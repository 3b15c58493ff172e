package raft

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "MCRaft", Files: sources, Bug: "Bug", Instances: instances,
	Constants: map[string]catalog.TLAConstant{
		"nodes":   catalog.AsSet("Server", "s"),
		"terms":   catalog.AsValue("MaxTerm"),
		"log":     catalog.AsValue("MaxLog"),
		"crashes": catalog.AsValue("MaxCrashes"),
		"timers":  catalog.AsValue("Timers"),
	},
	Live: &catalog.LiveModule{
		Module: "RaftLive", Temporal: []string{"EventuallyLeader", "EventuallyCommitted"},
		Constants: map[string]catalog.TLAConstant{
			"nodes":   catalog.AsSet("Server", "s"),
			"terms":   catalog.AsValue("MaxTerm"),
			"log":     catalog.AsValue("MaxLog"),
			"crashes": catalog.Unread(),
			"timers":  catalog.AsValue("Timers"),
		},
		Alone: func(c catalog.Constants) bool { return c.Int("timers") != 0 },
	},
}
