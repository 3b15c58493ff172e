package raft

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// instances is where mcheck prove --all-sizes compares the lemmas of the elections with those in TLA+.
var instances = map[string]catalog.TLAInstance{"RaftProof": {
	Params:      map[string]int{"nodes": 3, "terms": 2, "log": 0},
	Constants:   `Server = {"s1", "s2", "s3"} Nil = Nil Bug = "none" History = FALSE Term <- FewTerms Index <- FewTerms`,
	Definitions: "FewTerms == 1..2",
	State:       func(s any) string { return electionsInTLA(s.(*State)) },
}}

// electionsInTLA leaves out what these lemmas do not read: logs, and messages other than votes.
func electionsInTLA(s *State) string {
	const (
		vote   = `[type |-> "RequestVoteResponse", from |-> "%v", to |-> "%v", term |-> %d, granted |-> %s]`
		unread = `log = [i \in Server |-> <<>>] /\ commitIndex = Zero /\ restarts = Zero /\ ` +
			`nextIndex = [i \in Server |-> Zero] /\ matchIndex = nextIndex /\ ` +
			`leaderOf = [t \in Term |-> Nil] /\ committed = leaderOf`
	)
	roles := map[Role]string{Follower: "Follower", Candidate: "Candidate", Leader: "Leader"}
	var terms, votedFor, states, granted, messages []string
	for i := range spec.NewDomain[Server](3).All() {
		n, choice := s.Server.At(i), "Nil"
		if !spec.None(n.VotedFor) {
			choice = fmt.Sprintf(`"%v"`, n.VotedFor)
		}
		var voters []string
		for j := range n.VotesGranted.All() {
			voters = append(voters, fmt.Sprintf(`"%v"`, j))
		}
		terms = append(terms, fmt.Sprintf(`"%v" :> %d`, i, n.CurrentTerm))
		votedFor = append(votedFor, fmt.Sprintf(`"%v" :> %s`, i, choice))
		states = append(states, fmt.Sprintf(`"%v" :> %s`, i, roles[n.Role]))
		granted = append(granted, fmt.Sprintf(`"%v" :> {%s}`, i, strings.Join(voters, ", ")))
	}
	for m := range s.Messages.All() {
		if m.Type == RequestVoteResponse {
			messages = append(messages, fmt.Sprintf(vote, m.From, m.To, m.Term, strings.ToUpper(fmt.Sprint(m.Granted))))
		}
	}
	return fmt.Sprintf(
		`currentTerm = (%s) /\ votedFor = (%s) /\ state = (%s) /\ votesGranted = (%s) /\ messages = {%s} /\ %s`,
		strings.Join(terms, " @@ "), strings.Join(votedFor, " @@ "), strings.Join(states, " @@ "),
		strings.Join(granted, " @@ "), strings.Join(messages, ", "), unread)
}
