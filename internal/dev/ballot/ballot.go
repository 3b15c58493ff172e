// Package ballot is a small model that was written from scratch, with a TLA+ module and a proof for all sizes. Members
// vote on a motion, which a majority accepts or rejects. Tests edit either side.
package ballot

import (
	"errors"
	"strings"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// Node is a member.
type Node struct{ spec.Index }

func (n Node) String() string { return spec.Name("n", n) }

// State has the votes and the outcome.
type State struct {
	Yes, No            spec.Subset[Node]
	Accepted, Rejected bool
}

// Edit changes the model. With the zero value, both sides are the same.
type Edit struct {
	Enough func(votes, members int) bool // replaces the majority in Go
	Model  func(m *spec.Model[State], members int)
	Module []string // pairs of old and new text in the TLA+ files
}

const config = "SPECIFICATION Spec CONSTANT Node = {n1, n2, n3} INVARIANTS TypeOK OneOutcome CHECK_DEADLOCK FALSE\n"

var files = map[string]string{
	"Vote.cfg": config, "VoteProof.cfg": config,
	"Vote.tla": `---- MODULE Vote ----
EXTENDS Naturals, FiniteSets
CONSTANT Node
VARIABLES yes, no, accepted, rejected
TypeOK == yes \subseteq Node /\ no \subseteq Node /\ accepted \in BOOLEAN /\ rejected \in BOOLEAN
Majority(S) == 2 * Cardinality(S) > Cardinality(Node)
Init == yes = {} /\ no = {} /\ accepted = FALSE /\ rejected = FALSE
VoteYes(n) == n \notin yes \cup no /\ yes' = yes \cup {n} /\ UNCHANGED <<no, accepted, rejected>>
VoteNo(n) == n \notin yes \cup no /\ no' = no \cup {n} /\ UNCHANGED <<yes, accepted, rejected>>
Accept == Majority(yes) /\ accepted' = TRUE /\ UNCHANGED <<yes, no, rejected>>
Reject == Majority(no) /\ rejected' = TRUE /\ UNCHANGED <<yes, no, accepted>>
Next == Accept \/ Reject \/ \E n \in Node : VoteYes(n) \/ VoteNo(n)
Spec == Init /\ [][Next]_<<yes, no, accepted, rejected>>
OneOutcome == ~(accepted /\ rejected)
====
`,
	"VoteProof.tla": `---- MODULE VoteProof ----
EXTENDS Vote
OneVote == yes \cap no = {}
Backed == (accepted => Majority(yes)) /\ (rejected => Majority(no))
Inv == TypeOK /\ OneVote /\ Backed
====
`,
}

// Entry returns the model with an edit. Nothing declares that its constant counts nodes.
func Entry(edit Edit) catalog.Entry {
	edited := fstest.MapFS{}
	for name, text := range files {
		edited[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(edit.Module...).Replace(text))}
	}
	if edit.Enough == nil {
		edit.Enough = func(votes, members int) bool { return votes > members/2 }
	}
	return catalog.Entry{
		Name: "vote", Sources: edited, Params: []catalog.Param{{Name: "members", Min: 3, Max: 6, Default: 3}},
		TLA: &catalog.TLAModule{
			Module: "Vote", Files: edited, Constants: map[string]catalog.TLAConstant{"members": catalog.AsSet("Node", "n")},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			m := model(c.Int("members"), edit.Enough)
			if edit.Model != nil {
				edit.Model(&m, c.Int("members"))
			}
			return m, nil
		},
	}
}

func model(members int, enough func(votes, members int) bool) spec.Model[State] {
	nodes := spec.NewDomain[Node](members)
	cast := func(s *State, box *spec.Subset[Node], n Node) bool {
		if s.Yes.Has(n) || s.No.Has(n) {
			return false
		}
		box.Add(n)
		return true
	}
	decide := func(box spec.Subset[Node], outcome *bool) bool {
		if !enough(box.Len(), members) {
			return false
		}
		*outcome = true
		return true
	}
	return spec.Model[State]{
		Name: "vote", Domains: []spec.AnyDomain{nodes}, Init: spec.Only(State{}), AllowDeadlock: true,
		Actions: []spec.Action[State]{
			spec.ForAll("VoteYes", nodes.All(), func(s *State, n Node) bool { return cast(s, &s.Yes, n) }),
			spec.ForAll("VoteNo", nodes.All(), func(s *State, n Node) bool { return cast(s, &s.No, n) }),
			spec.Do("Accept", func(s *State) bool { return decide(s.Yes, &s.Accepted) }),
			spec.Do("Reject", func(s *State) bool { return decide(s.No, &s.Rejected) }),
		},
		Properties: []spec.Property[State]{spec.Invariant("OneOutcome", func(s *State) error {
			if s.Accepted && s.Rejected {
				return errors.New("the motion is accepted and rejected")
			}
			return nil
		})},
	}
}
