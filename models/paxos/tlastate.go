package paxos

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/models/voting"
	"github.com/mcheck/mcheck/spec"
)

// instances is where mcheck prove --all-sizes compares the lemmas with those in TLA+.
var instances = map[string]catalog.TLAInstance{"PaxosProof": {
	Params:      map[string]int{"acceptors": 3, "values": 2, "ballots": 3},
	Constants:   `Acceptor = {"a1", "a2", "a3"} Value = {"v1", "v2"} None = None Bug = "none" Ballot <- FewBallots`,
	Definitions: "FewBallots == 0..2",
	State:       func(s any) string { return stateInTLA(s.(*State), spec.NewDomain[voting.Acceptor](3)) },
}}

func stateInTLA(s *State, acceptors spec.Domain[voting.Acceptor]) string {
	var maxBal, maxVBal, maxVal, msgs []string
	for a := range acceptors.All() {
		maxBal = append(maxBal, fmt.Sprintf(`"%v" :> (%d)`, a, s.MaxBal.Get(a)))
		maxVBal = append(maxVBal, fmt.Sprintf(`"%v" :> (%d)`, a, s.MaxVBal.Get(a)))
		maxVal = append(maxVal, fmt.Sprintf(`"%v" :> %s`, a, valueInTLA(s.MaxVal.Get(a))))
	}
	for b := range s.Msgs {
		msgs = append(msgs, messagesInTLA(b, &s.Msgs[b], acceptors)...)
	}
	return fmt.Sprintf(`maxBal = (%s) /\ maxVBal = (%s) /\ maxVal = (%s) /\ msgs = {%s} /\ restarts = 0`,
		strings.Join(maxBal, " @@ "), strings.Join(maxVBal, " @@ "), strings.Join(maxVal, " @@ "), strings.Join(msgs, ", "))
}

func valueInTLA(v voting.Value) string {
	if spec.None(v) {
		return "None"
	}
	return fmt.Sprintf(`"%v"`, v)
}

func messagesInTLA(b int, sent *Sent, acceptors spec.Domain[voting.Acceptor]) (msgs []string) {
	const promise = `[type |-> "1b", bal |-> %d, acc |-> "%v", mbal |-> %d, mval |-> %s]`
	add := func(format string, args ...any) { msgs = append(msgs, fmt.Sprintf(format, args...)) }
	if sent.Phase1a {
		add(`[type |-> "1a", bal |-> %d]`, b)
	}
	for v := range sent.Phase2a.All() {
		add(`[type |-> "2a", bal |-> %d, val |-> "%v"]`, b, v)
	}
	for a := range acceptors.All() {
		if sent.Phase1b.At(a).NoVote {
			add(promise, b, a, -1, "None")
		}
		for earlier, voted := range sent.Phase1b.At(a).Votes {
			for v := range voted.All() {
				add(promise, b, a, earlier, valueInTLA(v))
			}
		}
		for v := range sent.Phase2b.Get(a).All() {
			add(`[type |-> "2b", bal |-> %d, acc |-> "%v", val |-> "%v"]`, b, a, v)
		}
	}
	return msgs
}
