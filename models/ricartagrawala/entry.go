package ricartagrawala

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "mutual exclusion with deferred replies (Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer Networks)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "ricartagrawala",
	Symbol: "github.com/mcheck/mcheck/models/ricartagrawala.Protocol",
	Topic:  "coordination",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "processes"},
	Params: []catalog.Param{
		{Name: "processes", Doc: "processes", Min: 1, Max: MaxProcesses, Default: 3},
		{Name: "sequence", Doc: "the last sequence number", Min: 1, Max: MaxSequence, Default: 3},
	},
	Bugs: []catalog.Bug{
		{
			Name: ReplyInside, Doc: "a process defers replies while it waits, and not while it is in the critical section",
			Rule: "replies are deferred from the request until the process has left", Violates: "Mutex",
			Exposed: constants(2, 2),
		},
		{
			Name: CompareHighest, Doc: "a process compares a request with the highest number that it has seen, and not with that of its own request",
			Rule: "a reply is deferred if the own request comes first", Violates: "Mutex",
			Exposed: constants(3, 2),
		},
		{
			Name: OwnNumbers, Doc: "a process counts its own requests only, and asks with a number that others have long passed",
			Rule: "a new number is above all that the process has seen", Violates: "Mutex",
			Exposed: constants(2, 2),
		},
		{
			Name: OtherFirst, Doc: "of two requests with equal numbers each process believes the other to come first, and replies",
			Rule: "equal sequence numbers are ordered by the numbers of the processes", Violates: "Mutex",
			Exposed: constants(2, 1),
		},
		{
			Name: OwnFirst, Doc: "of two requests with equal numbers each process believes its own to come first, and makes the other wait",
			Rule: "equal sequence numbers are ordered by the numbers of the processes", Violates: "Granted",
			Exposed: constants(2, 1),
		},
		{
			Name: ForgetDeferred, Doc: "a process that leaves does not reply to those that wait for it",
			Rule: "a process that leaves sends the replies that it deferred", Violates: "Granted",
			Exposed: constants(2, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "RicartAgrawala", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"processes": catalog.AsValue("N"),
			"sequence":  catalog.AsValue("MaxSequence"),
		},
		Live: &catalog.LiveModule{Module: "RicartAgrawalaLive", Temporal: []string{"Granted"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Processes: spec.NewDomain[Process](c.Int("processes")), MaxSequence: c.Int("sequence"), Bug: c.Bug}.Model(), nil
	},
}

func constants(processes, sequence int) map[string]int {
	return map[string]int{"processes": processes, "sequence": sequence}
}
