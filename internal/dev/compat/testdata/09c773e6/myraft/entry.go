package main

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:  "myraft",
	Title: "Raft",
	Doc:   "Raft leader election and log replication (Ongaro and Ousterhout, Figure 2)",
	Params: []catalog.Param{
		{Name: "nodes", Doc: "servers", Min: 1, Max: MaxServers, Default: 3},
		{Name: "terms", Doc: "maximum term; all servers start in term 0", Min: 1, Max: MaxTerms, Default: 3},
		{Name: "log", Doc: "maximum number of log entries", Min: 0, Max: MaxEntries, Default: 2},
		{Name: "crashes", Doc: "maximum number of server restarts", Min: 0, Max: 3, Default: 0},
		{Name: "timers", Doc: "when election timers fire; restless and settling are for liveness checks and need 2 nodes",
			Choices: TimerNames},
	},
	New: func(k catalog.Constants) (spec.Checkable, error) {
		c := config(k)
		return c.model(), nil
	},
	// Three servers show all that a message between two can depend on; two terms
	// make messages old, one entry makes logs differ.
	Small: func(c catalog.Constants) catalog.Constants {
		for _, p := range []struct {
			name string
			most int
		}{{"nodes", 3}, {"terms", 2}, {"log", 1}, {"crashes", 1}} {
			c = c.With(p.name, min(c.Int(p.name), p.most))
		}
		return c
	},
}

// config takes the constants from the command line.
func config(k catalog.Constants) Config {
	return Config{
		Servers: spec.NewDomain[Server](k.Int("nodes")), MaxTerm: Term(k.Int("terms")),
		MaxLog: k.Int("log"), MaxCrashes: k.Int("crashes"), Timers: Timers(k.Int("timers")),
	}
}

// model returns the model that is for the timers.
func (c *Config) model() spec.Checkable {
	if c.Timers == AnyTimers {
		return c.Model()
	}
	return c.LiveModel()
}
