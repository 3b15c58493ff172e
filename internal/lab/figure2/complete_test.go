package figure2

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

// without returns a run in whose requests some parts were not read. Start has accepted each entry that is sent.
func without(parts Parts, events []simnet.Event) []simnet.Event {
	var r run
	accepted := map[Proposed]bool{}
	for _, e := range events {
		if _, ok := e.Value.(Proposed); ok {
			continue
		}
		if q, ok := e.Value.(AppendEntries); ok {
			q.Entries = slices.Clone(q.Entries)
			for i := range q.Entries {
				x := &q.Entries[i]
				x.Command += strings.Repeat("'", x.Term-1) // commands are unique, as in random runs
				accepted[Proposed{Index: q.PrevLogIndex + 1 + i, Term: x.Term, Command: x.Command}] = true
			}
			e.Value = erase(parts, q)
		}
		r.events = append(r.events, e)
	}
	for p := range accepted {
		r.effect(0, p)
	}
	return r.events
}

func erase(parts Parts, q AppendEntries) AppendEntries {
	q.TermOnly, q.Read, q.Entries = true, AllParts&^parts, slices.Clone(q.Entries)
	if parts&PrevIndex != 0 {
		q.PrevLogIndex = 0
	}
	if parts&PrevTerm != 0 {
		q.PrevLogTerm = 0
	}
	for i := range q.Entries {
		if parts&EntryTerms != 0 {
			q.Entries[i].Term = 0
		}
		if parts&EntryCommands != 0 {
			q.Entries[i].Command = ""
		}
	}
	return q
}

// A part of AppendEntries that was not read costs only the rules that need it, and causes no other finding.
func TestUnreadParts(t *testing.T) {
	always := []Mistake{OldLeader, OutOfOrder, LostSnapshot}
	stored := append([]Mistake{NotStored}, always...)
	matched := append([]Mistake{OlderLog, Truncated, Discarded}, stored...)
	for parts, want := range map[Parts][]Mistake{
		AllParts:             always,
		PrevIndex | PrevTerm: stored,
		PrevIndex:            append([]Mistake{Unmatched}, matched...),
		PrevTerm:             append([]Mistake{OldEntry, Unacknowledged}, stored...),
		EntryTerms:           append([]Mistake{Unmatched, OldEntry, Unacknowledged}, matched...),
		EntryCommands:        append([]Mistake{OldEntry, Unacknowledged}, matched...),
	} {
		shown := map[string]bool{}
		for _, row := range runs {
			var r run
			row.run(&r)
			servers := 3
			if strings.Contains(row.name, "five servers") {
				servers = 5
			}
			if d := Judge(servers, without(parts, r.events)).Departures; len(d) > 0 && d[0].Name != row.want {
				t.Errorf("without parts %04b, %q shows %q", parts, row.name, d[0].Text)
			} else if len(d) > 0 {
				shown[row.want] = true
			}
		}
		for _, m := range want {
			if !shown[m.Name] {
				t.Errorf("without parts %04b, no run shows %q", parts, m.Name)
			}
		}
	}
}

// Nothing is taken from Start if an entry is not its own, or if it tells another index than the one that is applied.
func TestIncompleteRecord(t *testing.T) {
	for name, more := range map[string]func(r *run){
		"a no-op": func(r *run) {
			r.send(0, 1, erase(PrevIndex, AppendEntries{Term: 1, Entries: []Entry{{1, "no-op"}}}))
		},
		"another index": func(r *run) { r.effect(0, Applied{Index: 2, Command: "a"}) },
	} {
		var r run
		r.elect(1)
		r.entries(0, 1, 1, none, 1, 0)
		r.events = without(PrevIndex, r.events)
		if _, unclear := Align(r.events); len(unclear) > 0 {
			t.Fatalf("%v is unclear", unclear)
		}
		more(&r)
		if _, unclear := Align(r.events); !slices.Contains(unclear, "PrevLogIndex") {
			t.Errorf("after %s, only %v is unclear", name, unclear)
		}
	}
}
