package paxos

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "MCPaxos", Files: sources, Bug: "Bug", Instances: instances,
	Fields: fieldsInTLA, Proofs: solverProofs, Variant: downModule,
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

// downModule returns the module of the form in which nodes stop, or nil. A stored report on an older copy lacks down.
func downModule(c catalog.Constants) *catalog.TLAModule {
	if c.Values["down"] == 0 {
		return nil
	}
	return &catalog.TLAModule{
		Module: "PaxosDown", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"acceptors": catalog.AsSet("Acceptor", "a"),
			"values":    catalog.Unread(),
			"ballots":   catalog.Unread(),
			"crashes":   catalog.Unread(),
			"proposers": catalog.AsSet("Proposer", "p"),
			"elect":     catalog.AsValue("Distinguished"),
			"down":      catalog.AsValue("MaxDown"),
		},
		Live: &catalog.LiveModule{
			Module: "PaxosDown", Temporal: []string{"EventuallyChosen"},
			Alone: func(catalog.Constants) bool { return true },
		},
	}
}

var solverProofs = map[string]catalog.TLAProof{"PaxosProof": {Link: onlyBounds, Walks: []map[string]int{
	{"acceptors": 3, "ballots": 4, "values": 3, "crashes": 2},
	{"acceptors": 4, "ballots": 4},
	{"acceptors": 5, "ballots": 4, "crashes": 1},
}, Meanings: meanings}}

// fieldsInTLA computes from the module's variables the fields of the state that have another name or form.
var fieldsInTLA = map[string]string{"Msgs": `
  [b \in Ballot |->
    LET SentAs(t) == {m \in msgs : m.type = t /\ m.bal = b}
        SentAs1b == SentAs("1b")
        SentAs2b == SentAs("2b")
    IN [phase1a |-> SentAs("1a") # {},
        phase1b |-> [a \in {m.acc : m \in SentAs1b} |->
          [noVote |-> \E m \in SentAs1b : m.acc = a /\ m.mbal = -1,
           votes  |-> [c \in Ballot |-> {m.mval : m \in {n \in SentAs1b : n.acc = a /\ n.mbal = c}}]]],
        phase2a |-> {m.val : m \in SentAs("2a")},
        phase2b |-> [a \in Acceptor |-> {m.val : m \in {n \in SentAs2b : n.acc = a}}]]]`,
}

// onlyBounds states that MCPaxos, which no proof reads, adds no step.
const onlyBounds = `
EXTENDS MCPaxos
LinkSpec    == Spec
Refines     == [][\A a \in Acceptor : MCRestart(a) => Unbounded!Restart(a)]_vars
SameTheorem == vars = vars`
