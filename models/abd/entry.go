package abd

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a register that is read and written by quorums (Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "abd",
	Symbol: "github.com/mcheck/mcheck/models/abd.Protocol",
	Doc:    doc,
	Topic:  "replication",
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "servers", Doc: "servers", Min: 1, Max: MaxServers, Default: 3},
		{Name: "writers", Doc: "clients that write", Min: 1, Max: MaxWriters, Default: 2},
		{Name: "readers", Doc: "clients that read, again and again", Min: 0, Max: MaxReaders, Default: 1},
		{Name: "writes", Doc: "writes of each writer", Min: 1, Max: MaxWrites, Default: 1},
		{Name: "read-quorum", Doc: "how many servers a client asks", Min: 1, Max: MaxServers, Default: 2},
		{Name: "write-quorum", Doc: "how many servers have to store a value", Min: 1, Max: MaxServers, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoWriteBack, Doc: "a reader returns what it has read at once, and the next reads an older value",
			Rule: "phase 2: wait until W servers have the value, also when reading", Violates: "Linearizable",
			Exposed: constants(1, 1),
		},
		{
			Name: SkipQuery, Doc: "a writer counts its own writes only, and its value is older than one that was there",
			Rule: "phase 1: ask R servers, also when writing", Violates: "Linearizable",
			Exposed: constants(2, 1),
		},
		{
			Name: NoWriter, Doc: "stamps are numbers only, and two writes have the same",
			Rule: "the writer decides between equal sequence numbers", Violates: "Linearizable",
			Exposed: constants(2, 1),
		},
		{
			Name: CountAnswers, Doc: "a client counts answers and not servers, and the answer of one arrives twice",
			Rule: "a quorum is a set of servers", Violates: "Linearizable",
			Exposed: constants(1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "ABD", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"servers":      catalog.AsSet("Server", "s"),
			"writers":      catalog.AsValue("Writers"),
			"readers":      catalog.AsValue("Readers"),
			"writes":       catalog.AsValue("Writes"),
			"read-quorum":  catalog.AsValue("ReadQuorum"),
			"write-quorum": catalog.AsValue("WriteQuorum"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Servers: spec.NewDomain[Server](c.Int("servers")), Writers: c.Int("writers"), Readers: c.Int("readers"),
			Writes: c.Int("writes"), ReadQuorum: c.Int("read-quorum"), WriteQuorum: c.Int("write-quorum"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(writers, writes int) map[string]int {
	return map[string]int{"servers": 3, "writers": writers, "readers": 1, "writes": writes, "read-quorum": 2, "write-quorum": 2}
}
