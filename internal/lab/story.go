package lab

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// room limits the length of a story: as long as it has more than room[w] steps, steps of weight w are left out, those
// of the smallest weight first.
var room = [...]int{background: 8, entry: 12, election: 16, turn: 20}

// A told is an event that may become a step of a story.
type told struct {
	at     int // its index in the run
	node   int // simnet.NoNode for the network
	label  string
	weight int // of 0 to 4: how much the story would miss it
	call   int // whose request the node has received, if any

	change bool // it is a step only because it changes a displayed variable
}

const (
	background = iota // a partition, a crash
	entry             // an entry of interest comes to a log, or a server restarts
	election          // of a term of interest
	turn              // a leader, or a command of interest is applied
	decisive          // a finding rests on it
)

// Story tells a run as a behaviour like that of a model: the steps that lead to the first
// violation, or else to a panic, a stall or the first departure, with the servers' own variables. Wrong is the
// position of the step that departs from Figure 2, or -1.
func Story(servers int, run []simnet.Event, verdict figure2.Verdict) (b *explorer.Behaviour, wrong int) {
	first := func(all []figure2.Finding) []figure2.Finding { return all[:min(len(all), 1)] }
	findings := slices.Concat(first(verdict.Violations), first(verdict.Departures))
	evidence := cmp.Or(panicked(run), verdict.Stall) // a finding that only its own events explain
	if len(verdict.Violations) > 0 {
		evidence = nil
	} else if evidence != nil {
		findings, verdict.Departures = []figure2.Finding{*evidence}, nil
	}
	if len(findings) == 0 {
		return nil, -1
	}
	run, _ = figure2.Align(run)
	end := findings[0]
	until := end.At + 1
	if until < len(run) {
		if _, ok := run[until].Value.(figure2.Variables); ok && run[until].Node == run[end.At].Node {
			until++ // what the last event has changed
		}
	}
	s := &story{run: run[:until], marked: map[int]bool{}, terms: map[int]bool{}}
	for _, f := range findings {
		for _, at := range append(f.Because, f.At) {
			s.mark(at)
		}
	}
	if len(verdict.Departures) > 0 {
		s.faulty = verdict.Departures[0].At
	}
	s.markStalls()
	s.counts = slices.ContainsFunc(verdict.Departures, func(f figure2.Finding) bool {
		return slices.Contains([]string{figure2.OldReply.Name, figure2.LateReply.Name, figure2.Unacknowledged.Name}, f.Name)
	})
	s.tell()
	if s.evidence = evidence != nil; s.evidence {
		s.told = slices.DeleteFunc(s.told, func(t told) bool { return t.weight < decisive })
	}
	s.shorten()
	s.addChanges(servers)
	b = &explorer.Behaviour{Kind: explorer.Safety, Property: end.Name, Message: end.Text, Trace: s.trace(servers)}
	if len(verdict.Violations) == 0 && evidence == nil {
		b.Property = "A rule of Figure 2" // the name of a deviation says what went wrong, not what should hold
	}
	wrong = -1
	if len(verdict.Departures) > 0 {
		wrong = 1 + slices.IndexFunc(s.told, func(t told) bool { return t.at == verdict.Departures[0].At })
		wrong = cmp.Or(wrong, -1)
	}
	return b, wrong
}

type story struct {
	run    []simnet.Event
	marked map[int]bool // events that a finding rests on
	terms  map[int]bool // that these are about
	index  int          // at which they are applied, or 0
	counts bool         // it is about what a leader counts
	told   []told
	faulty int // the event of the departure, or 0

	evidence bool // it is about a stall or a panic, and shows all variables
}

// mark makes an event decisive, and its term or index interesting.
func (s *story) mark(at int) {
	if at >= len(s.run) {
		return
	}
	s.marked[at] = true
	switch v := s.run[at].Value.(type) {
	case figure2.RequestVote:
		s.terms[v.Term] = true
	case figure2.RequestVoteReply:
		s.terms[v.Term] = true
	case figure2.AppendEntries:
		s.terms[v.Term] = true
	case figure2.Applied:
		s.index = v.Index
		for _, e := range s.run[:at] {
			if q, ok := e.Value.(figure2.AppendEntries); ok {
				for k, entry := range q.Entries {
					if q.PrevLogIndex+1+k == v.Index && entry.Command == v.Command {
						s.terms[entry.Term] = true
					}
				}
			}
		}
	}
}

// tell lists the events that may become steps of the story.
func (s *story) tell() {
	type role struct {
		node, term int
		leads      bool
	}
	seen := map[role]bool{}
	stored := map[[2]int]string{} // by server and index: the command that it is known to have
	requests := map[int]any{}
	var apart string
	for at, e := range s.run {
		add := func(weight int, format string, args ...any) {
			if s.marked[at] {
				weight = decisive
			}
			s.told = append(s.told, told{at: at, node: e.Node, label: fmt.Sprintf(format, args...), weight: weight, call: e.Call})
		}
		first := func(term int, leads bool) bool {
			r := role{e.Node, term, leads}
			defer func() { seen[r] = true }()
			return !seen[r]
		}
		about := func(term, weight int) int {
			switch {
			case s.index > 0 && weight == election:
				return background // the log is the matter
			case s.terms[term]:
				return weight
			case weight == turn:
				return entry
			}
			return background
		}
		switch e.Kind {
		case simnet.Crashed:
			add(background, "s%d crashes", e.Node)
		case simnet.Started:
			if at > 0 && e.At > s.run[0].At && crashed(s.run[:at], e.Node) {
				add(entry, "s%d restarts", e.Node)
			}
		case simnet.Cut, simnet.Joined:
			if at+1 < len(s.run) && s.run[at+1].At == e.At && (s.run[at+1].Kind == simnet.Cut || s.run[at+1].Kind == simnet.Joined) {
				break // the last of them tells
			}
			if now := partition(s.run[:at+1]); now != apart {
				apart = now
				add(background, "%s", cmp.Or(now, "the partition heals"))
				s.told[len(s.told)-1].node = simnet.NoNode
			}
		case simnet.Sent:
			requests[e.Call] = e.Value
			switch v := e.Value.(type) {
			case figure2.RequestVote:
				if stood := !first(v.Term, false); stood && s.marked[at] {
					add(decisive, "s%d asks s%d for its vote in term %d", e.Node, e.Peer, v.Term)
				} else if !stood {
					add(about(v.Term, election), "s%d starts an election for term %d", e.Node, v.Term)
				}
			case figure2.AppendEntries:
				if begins := first(v.Term, true); begins && lateSender(s.run, at) {
					add(about(v.Term, turn), "s%d, which is not leader, sends s%d AppendEntries for term %d",
						e.Node, e.Peer, v.Term)
				} else if begins {
					add(about(v.Term, turn), "s%d becomes leader of term %d", e.Node, v.Term)
				} else if n := len(v.Entries); n > 0 && s.marked[at] && !v.TermOnly && !v.NoCommit {
					add(decisive, "s%d sends s%d entries %d to %d with commit index %d",
						e.Node, e.Peer, v.PrevLogIndex+1, v.PrevLogIndex+n, v.LeaderCommit)
				} else if s.marked[at] && !v.TermOnly && !v.NoCommit {
					add(decisive, "s%d sends s%d a heartbeat after entry %d with commit index %d",
						e.Node, e.Peer, v.PrevLogIndex, v.LeaderCommit)
				}
			case figure2.InstallSnapshot:
				if first(v.Term, true) || s.marked[at] {
					add(about(v.Term, turn), "s%d, leader of term %d, sends s%d a snapshot", e.Node, v.Term, e.Peer)
				}
			}
		case simnet.ReplySent:
			switch v := e.Value.(type) {
			case figure2.RequestVoteReply:
				if q, ok := requests[e.Call].(figure2.RequestVote); ok && v.VoteGranted {
					add(about(q.Term, election), "s%d votes for s%d in term %d", e.Node, e.Peer, q.Term)
				}
			case figure2.AppendEntriesReply:
				if q, ok := requests[e.Call].(figure2.AppendEntries); ok && v.Success {
					s.stores(at, e, q, stored, add)
				} else if ok && s.marked[at] {
					add(decisive, "s%d rejects entries from s%d in term %d", e.Node, e.Peer, v.Term)
				}
			}
		case simnet.Effect:
			s.effect(e, add)
		}
		if s.marked[at] && (len(s.told) == 0 || s.told[len(s.told)-1].at != at) {
			add(decisive, "%s", other(e))
		}
	}
}

// stores tells that a follower has entries that it did not have before.
func (s *story) stores(at int, e simnet.Event, q figure2.AppendEntries, stored map[[2]int]string, add func(int, string, ...any)) {
	if q.TermOnly { // its entries may be placeholders, or belong at other indexes
		return
	}
	fresh, ofInterest := 0, ""
	for k, x := range q.Entries {
		i := q.PrevLogIndex + 1 + k
		text := fmt.Sprintf("%s of term %d", x.Command, x.Term)
		if stored[[2]int{e.Node, i}] == text {
			continue
		}
		stored[[2]int{e.Node, i}] = text
		if fresh++; i == s.index {
			ofInterest = text
		}
	}
	verb := func(index int) string { // a reply alone does not show that the entry is in the log
		if log := logAt(s.run, e.Node, at); log != nil && !holds(log, q.Entries[index-q.PrevLogIndex-1].Command) {
			return "acknowledges"
		}
		return "stores"
	}
	switch end := q.PrevLogIndex + len(q.Entries); {
	case ofInterest != "":
		add(entry, "s%d %s %s from s%d as entry %d", e.Node, verb(s.index), ofInterest, e.Peer, s.index)
	case fresh > 0:
		add(background, "s%d %s entries up to %d from s%d", e.Node, verb(end), end, e.Peer)
	case s.marked[at]:
		add(decisive, "s%d acknowledges that its log matches s%d's up to entry %d", e.Node, e.Peer, end)
	}
}

func (s *story) effect(e simnet.Event, add func(int, string, ...any)) {
	at := func(index, weight int) int {
		if index == s.index {
			return weight
		}
		return background
	}
	switch v := e.Value.(type) {
	case figure2.Proposed:
		add(at(v.Index, entry), "s%d accepts command %s as entry %d of term %d", e.Node, v.Command, v.Index, v.Term)
	case figure2.Applied:
		if v.Index == s.index {
			add(turn, "s%d applies %s at index %d", e.Node, v.Command, v.Index)
		}
	case figure2.SnapshotApplied:
		add(at(v.Index, entry), "s%d applies a snapshot up to index %d", e.Node, v.Index)
	}
}

// other tells of an event that a finding rests on and that is none of the usual ones.
func other(e simnet.Event) string {
	what := e.Name
	if _, method, ok := strings.Cut(e.Name, "."); ok {
		what = method
	}
	switch v := e.Value.(type) {
	case simnet.Step:
		return stallLabel(e.Node, v)
	case figure2.Expired:
		if v.Test {
			return "the test fails"
		}
		return "the time for agreement is over"
	case figure2.RequestVoteReply:
		if e.Kind == simnet.ReplySent && !v.VoteGranted {
			return fmt.Sprintf("s%d rejects the vote request of s%d in term %d", e.Node, e.Peer, v.Term)
		}
	case figure2.Persisted:
		return fmt.Sprintf("s%d writes to its disk", e.Node)
	case figure2.SnapshotTaken:
		return fmt.Sprintf("s%d takes a snapshot up to index %d", e.Node, v.Index)
	case figure2.Applied:
		return fmt.Sprintf("s%d applies %s at index %d", e.Node, v.Command, v.Index)
	}
	if e.Kind == simnet.Effect && e.Text != "" {
		return e.Text
	}
	switch e.Kind {
	case simnet.Panicked:
		if e.Node == simnet.NoNode {
			return e.Text
		}
		return fmt.Sprintf("s%d: %s", e.Node, e.Text)
	case simnet.Delivered:
		return fmt.Sprintf("s%d receives %s from s%d", e.Node, what, e.Peer)
	case simnet.ReplyDelivered:
		return fmt.Sprintf("s%d receives s%d's reply to %s", e.Node, e.Peer, what)
	case simnet.Sent:
		return fmt.Sprintf("s%d sends s%d %s", e.Node, e.Peer, what)
	case simnet.ReplySent:
		return fmt.Sprintf("s%d replies to %s from s%d", e.Node, what, e.Peer)
	}
	return fmt.Sprintf("s%d: %s", e.Node, what)
}

func crashed(run []simnet.Event, node int) bool {
	return slices.ContainsFunc(run, func(e simnet.Event) bool { return e.Kind == simnet.Crashed && e.Node == node })
}

// partition says which servers cannot reach which, or nothing if all can.
func partition(run []simnet.Event) string {
	cut := map[[2]int]bool{}
	nodes := map[int]bool{}
	for _, e := range run {
		switch e.Kind {
		case simnet.Cut:
			cut[[2]int{e.Node, e.Peer}] = true
		case simnet.Joined:
			delete(cut, [2]int{e.Node, e.Peer})
		case simnet.Started:
			nodes[e.Node] = true
		}
	}
	if len(cut) == 0 {
		return ""
	}
	var groups []string
	for _, a := range slices.Sorted(maps.Keys(nodes)) {
		if !nodes[a] {
			continue
		}
		group := []string{}
		for _, b := range slices.Sorted(maps.Keys(nodes)) {
			if nodes[b] && (a == b || !cut[[2]int{a, b}]) {
				nodes[b] = false
				group = append(group, fmt.Sprintf("s%d", b))
			}
		}
		groups = append(groups, strings.Join(group, " "))
	}
	return "the network is partitioned: " + strings.Join(groups, " | ")
}

// shorten leaves out what the story misses least, and what was before its beginning.
func (s *story) shorten() {
	begin := slices.IndexFunc(s.told, func(t told) bool { return t.weight > background })
	s.told = s.told[max(begin, 0):]
	for weight := background; weight < decisive; weight++ {
		for i := 0; i < len(s.told) && len(s.told) > room[weight]; {
			if s.told[i].weight == weight {
				s.told = slices.Delete(s.told, i, i+1)
			} else {
				i++
			}
		}
	}
}
