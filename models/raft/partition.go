package raft

// Under a partition, some links of the failover form break for good at the moment when timers settle. No command
// arrives after that, since the logs could not grow in a loop. Five rules say what is assumed of timers:
//
//  1. A heartbeat resets a timer only if its link works (led).
//  2. Leaders may then come and go forever, so the claim is that one of them stays (leadsMajority).
//  3. No timer fires while a heartbeat would still change a server (repairing).
//  4. A server that could win an election does not always time out too late (timesOutFirst).
//  5. Only a limited distance between terms is kept (narrowGaps). This is an assumption, and is not proved.

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

var partitioned = &catalog.Partitioned{
	Begins: "Settle", Assumes: assumedUnderPartition, Why: explainPartition, Unsupported: unsupported,
	Decisive: decisiveLog, Outlook: outlookUnderPartition, Rounds: termsOfRun,
	Nodes: func(k catalog.Constants) (names []string) {
		for i := range config(k).Servers.All() {
			names = append(names, i.String())
		}
		return names
	},
}

const stableLeader = "StableLeader"

func assumedUnderPartition(k catalog.Constants) []string {
	c := config(k)
	exchanges := "only one request and its replies are in flight at a time"
	if c.Late {
		exchanges += ", except for one late reply"
	}
	return []string{
		fmt.Sprintf("before the partition, any message may be lost (up to %s, %s and one more timeout)",
			counted(int(c.MaxTerm), "term", "terms"), counted(c.MaxLog, "log entry", "log entries")),
		"after it begins, no server fails and no new commands arrive",
		"messages on working links then arrive before timeouts fire",
		"a server that hears no leader times out again and again, at random times",
		exchanges,
		"a gap of more than two between the terms of servers acts like a gap of two",
	}
}

// unsupported rejects what is right only if all servers that matter hear each other: the bugs of the timers, which
// assume that every server receives the same messages, and the empty logs that are the default of a large cluster.
func unsupported(k catalog.Constants) string {
	switch c := config(k); {
	case c.cut.joinsInsiders(c.Servers):
	case c.Bug == ResetAlways || c.Bug == SameTimeout:
		return "the bug " + c.Bug + " is modelled only for servers that all hear each other, as in 's1 | others'"
	case c.MaxLog == 0 && fit(map[string]int{"nodes": c.Servers.Len()})["log"] == 0:
		return "an outdated log may prevent an election, but so many servers have no entries by default; add --log 1"
	}
	return ""
}

// cut is a partition of the servers.
type cut struct {
	broken PerServer[spec.Subset[Server]] // for each server, those that its messages do not reach
	// outsiders cannot affect a server that reaches a majority. Their elections would multiply the states, so they take
	// no steps during the partition.
	outsiders spec.Subset[Server]
}

// newCut returns nil if there is no partition.
func newCut(servers spec.Domain[Server], broken catalog.BrokenLinks) *cut {
	if broken == nil {
		return nil
	}
	p := &cut{}
	for i, j := range servers.Pairs() {
		if broken(i.String(), j.String()) {
			p.broken.At(i).Add(j)
		}
	}
	insiders := p.contenders(servers)
	for range servers.Len() { // add each server from which a chain of links leads to a contender
		for i, j := range servers.Pairs() {
			if insiders.Has(j) && !p.blocks(i, j) {
				insiders.Add(i)
			}
		}
	}
	for i := range servers.All() {
		if !insiders.Has(i) {
			p.outsiders.Add(i)
		}
	}
	return p
}

func (p *cut) blocks(from, to Server) bool { return p.broken.At(from).Has(to) }

// joinsInsiders reports whether all servers but the outsiders hear each other.
func (p *cut) joinsInsiders(servers spec.Domain[Server]) bool {
	for i, j := range servers.Pairs() {
		if p.blocks(i, j) && !p.outsiders.Has(i) && !p.outsiders.Has(j) {
			return false
		}
	}
	return true
}

// partners returns i and the servers that both hear it and are heard by it.
func (p *cut) partners(servers spec.Domain[Server], i Server) (all spec.Subset[Server]) {
	for j := range servers.All() {
		if !p.blocks(i, j) && !p.blocks(j, i) {
			all.Add(j)
		}
	}
	return all
}

// contenders returns the servers whose partners are a majority. If there is none, it returns a server with the most
// partners, so that a counterexample shows how it tries in vain.
func (p *cut) contenders(servers spec.Domain[Server]) (all spec.Subset[Server]) {
	var best Server
	most := 0
	for i := range servers.All() {
		n := p.partners(servers, i).Len()
		if isMajority(servers, n) {
			all.Add(i)
		}
		if n > most {
			best, most = i, n
		}
	}
	all.Add(best)
	return all
}

// isMajority does not use isQuorum, which a bug or an edit may have changed.
func isMajority(servers spec.Domain[Server], n int) bool { return 2*n > servers.Len() }

// isCut reports whether the partition has begun.
func (f failoverForm) isCut(s *FailoverState) bool { return f.rules.cut != nil && s.settled() }

// isLastTimeout reports whether i may time out beyond the bound on terms, after which only the partition can follow.
// Without that step, the leader of the last term would always be in office at the cut, and could repair every log.
func (f failoverForm) isLastTimeout(s *FailoverState, i Server) bool {
	return f.rules.cut != nil && !s.settled() && s.Server.At(i).CurrentTerm == f.rules.MaxTerm
}

// absent returns the servers that take no further steps.
func (f failoverForm) absent(s *FailoverState) spec.Subset[Server] {
	if f.isCut(s) {
		return f.rules.cut.outsiders
	}
	return s.Stopped
}

// isDown reports whether the partition keeps the messages of i from j.
func (f failoverForm) isDown(s *FailoverState, i, j Server) bool {
	p := f.rules.cut
	return f.isCut(s) && (p.blocks(i, j) || p.outsiders.Has(i) || p.outsiders.Has(j))
}

// send puts a message in transit, unless its link is down.
func (f failoverForm) send(s *FailoverState, m Message) {
	if !f.isDown(s, m.From, m.To) {
		s.Exchange.Add(m)
	}
}

// changes reports whether a request of leader i to j, or the reply to it, would change a server.
func (f failoverForm) changes(s *FailoverState, i, j Server) bool {
	full := State{Server: s.Server}
	if s.Server.At(i).Role != Leader || f.isDown(s, i, j) || !f.rules.request(&full, i, j) {
		return false
	}
	for m := range full.Messages.All() {
		if f.isDown(s, m.From, m.To) {
			continue
		}
		for _, reply := range f.rules.handle(full.Server.At(m.To), m) {
			if !f.isDown(s, reply.From, reply.To) {
				f.rules.handle(full.Server.At(reply.To), reply)
			}
		}
	}
	return full.Server != s.Server
}

// repairing reports whether a heartbeat would still change a server. Heartbeats are faster than all settled timers,
// even those of the servers that they do not reach.
func (f failoverForm) repairing(s *FailoverState) bool {
	if f.rules.retraces { // the search does not wait for the heartbeat that makes a beaten candidate a follower
		s = new(*s)
		f.forgetVotes(s)
	}
	for i, j := range f.rules.Servers.Pairs() {
		if f.changes(s, i, j) {
			return true
		}
	}
	return false
}

// waitsUnderPartition reports whether the timer of i cannot fire yet.
func (f failoverForm) waitsUnderPartition(s *FailoverState, i Server) bool {
	return f.isCut(s) && (f.rules.cut.outsiders.Has(i) || f.repairing(s))
}

// timesOutFirst is timerFires, if that gets i elected. Without its fairness, the timer of i could always fire just
// after that of a rival, which random timers rule out.
func (f failoverForm) timesOutFirst(s *FailoverState, i Server) bool {
	trial := *s
	if !s.settled() || !f.timerFires(&trial, i) {
		return false
	}
	after := trial
	const longest = 64 // messages; an edit may answer every message with another
	for range longest {
		m, ok := f.firstDeliverable(&trial)
		if !ok {
			break
		}
		f.deliver(&trial, m.To, m.From)
	}
	if !f.rules.becomeLeader(&State{Server: trial.Server}, i) {
		return false
	}
	*s = after
	return true
}

// leadsMajority reports whether a leader has a majority of partners that are in its term and have its log.
func (f failoverForm) leadsMajority(s *FailoverState) bool {
	servers := f.rules.Servers
	for i := range servers.All() {
		n, followers := s.Server.At(i), 1
		for j := range servers.Others(i) {
			replies := !f.isDown(s, i, j) && !f.isDown(s, j, i)
			if replies && s.Server.At(j).CurrentTerm == n.CurrentTerm && int(n.MatchIndex.Get(j)) == n.Log.Len() {
				followers++
			}
		}
		if n.Role == Leader && isMajority(servers, followers) {
			return true
		}
	}
	return false
}

// adaptToPartition replaces the claims that an endless change of leaders would satisfy, and adds the fairness of
// random timers.
func (f failoverForm) adaptToPartition(m *spec.Model[FailoverState]) {
	m.Symmetry = nil
	m.Bookkeeping = nil // a diagram must not draw a heartbeat before the cut that was sent after it
	omit := func(action string) {
		m.Actions = slices.DeleteFunc(m.Actions, func(a spec.Action[FailoverState]) bool { return a.Name() == action })
		delete(m.Environment, action)
		delete(m.Sentences, action)
	}
	omit("Stop")
	if f.rules.brief {
		omit("AdvanceCommitIndex")
	}
	m.Properties = []spec.Property[FailoverState]{
		f.electionSafety(),
		spec.EventuallyAlways(stableLeader, f.leadsMajority).
			Doc("in the end one server stays leader for good, and a majority replies to it and has its log"),
	}
	m.Sentences["Settle"] = partitionBegins
	if f.rules.Bug == ResetAlways { // a rival's request then keeps even a lucky timer from firing
		return
	}
	m.Actions = append(m.Actions, spec.ForAll("TimeoutFirst", f.rules.Servers.All(), f.timesOutFirst).
		Cites("section 5.2: timeouts are random, so a server that could win is not always too late"))
	m.Environment["TimeoutFirst"] = spec.Timeout
	m.Sentences["TimeoutFirst"] = m.Sentences["Timeout"]
	m.Fairness = append(m.Fairness, spec.SFEach("TimeoutFirst"))
}
