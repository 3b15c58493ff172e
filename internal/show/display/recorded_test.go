package display_test

import (
	"errors"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Client a writes 1 and then 2. Client b then reads 1, and begins a write that never returns.
func TestHistoriesInEveryFormGolden(t *testing.T) {
	write := func(client, value string, call, returned int) history.Operation {
		steps := []history.Step{{Name: "write", Input: []byte(value)}}
		return history.Operation{Client: client, Steps: steps, Call: call, Return: returned}
	}
	first, second, open := write("a", "1", 0, 1), write("a", "2", 2, 3), write("b", "3", 6, history.Never)
	read := history.Operation{Client: "b", Steps: []history.Step{{Name: "read", Answer: []byte("1")}}, Call: 4, Return: 5}
	s := newSheet(t, "histories")
	show := func(r history.Result, h display.History) error {
		r.Consistency, r.Operations = history.Linearizable, 4
		h.File, h.Spec.Name, h.Result = "ops", "register", &r
		s.must(display.HistoryText(s, h), display.HistoryJSON(s.dense(), h))
		if !h.Drawable() {
			return nil
		}
		return display.HistoryDOT(s, h)
	}
	stale := history.Result{Verdict: history.Violated, Conflict: &history.Conflict{
		Operations: []history.Operation{second, read, open}, Impossible: 1, Instead: []string{"2"}, Source: &first,
	}}
	s.whole("a stale read", show(stale, display.History{}))
	stale.Note, stale.Conflict = "a remark", &history.Conflict{Operations: []history.Operation{read}, Longer: true}
	explained := history.Explanation{Responses: []string{"0", "2"}, Complete: true}
	s.changed("one operation", show(stale, display.History{Initial: "1", Explanation: explained}))
	explained = history.Explanation{Order: []history.Operation{first, read}}
	s.changed("holds", show(history.Result{Verdict: history.Holds}, display.History{Explanation: explained}))
	s.changed("unknown", show(history.Result{Verdict: history.Unknown, Limit: "out of time"}, display.History{}))
	open.Refused = true
	s.changed("a cycle", show(history.Result{Verdict: history.Violated, Anomaly: &history.Anomaly{
		Name: "G-single", Explanation: "a read misses a write", Transactions: []history.Operation{second, read, open},
		Longer: true, Cycle: []history.Dependency{
			{From: 0, To: 1, Kind: "realtime", Reason: "T1 ended first"},
			{From: 1, To: 0, Kind: "rw", Reason: "T2 read a value that T1 has later overwritten"},
		},
	}}, display.History{}))
}

func TestLogsInEveryFormGolden(t *testing.T) {
	lines := []*follow.Line{{Number: 1, Text: "a in"}, {Number: 2, Text: "b in"}, {Number: 3, Text: "b out"}}
	s := newSheet(t, "logs")
	show := func(changes ...func(*follow.Answer)) error {
		a := &follow.Answer{Log: &follow.Log{Lines: lines}, Names: &follow.Names{}, Result: &follow.Result{
			Lines: 3, Explained: 3, Steps: []follow.Step{{Label: "Enter(a)", Line: lines[0]}},
		}}
		for _, change := range changes {
			change(a)
		}
		f := display.Followed{Answer: a, Name: "log", Title: "room with n = 2", Model: "room"}
		return errors.Join(display.FollowedText(s, f), display.FollowedJSON(s.dense(), f))
	}
	undecided := func(a *follow.Answer) { a.Undecided = "a line is unclear" }
	stated := func(a *follow.Answer) { a.Evidence.StatedOnly, a.Evidence.Checked.Votes = 2, 2 }
	conflict := func(a *follow.Answer) {
		a.Conflict = &follow.Conflict{Earlier: lines[0], Later: lines[1], Invariant: "Alone", Why: "both are in"}
	}
	refused := func(a *follow.Answer) {
		a.Refusal = &follow.Refusal{
			Line: lines[1], Step: "Enter(b)", Why: "a is in", Rule: "rule 1", Possible: []string{"Wait(b)"},
			Before: rec("in", false, "saw", rec("who", set("a"))).Fields,
		}
		a.First, a.Explained = a.Refusal, 1
	}
	s.whole("explained", show())
	s.changed("undecided", show(undecided))
	s.changed("only statements", show(stated))
	s.changed("in part", show(stated, undecided))
	s.changed("evidence", show(func(a *follow.Answer) {
		a.Evidence = follow.Evidence{
			Steps: map[string]int{"Enter": 2, "Leave": 1}, Assumed: map[string]int{"Leave": 1}, Nodes: []string{"a = n1"},
			Reordered: 1, Guessed: 1, Unsearched: "too many", Ignored: map[string][]string{"at": {"in", "out"}, "by": {"in"}},
		}
		a.Log.Other, a.Log.Silent, a.Log.ZeroBased, a.LeftOut = 4, lines[2], true, 5
		a.Log.Faults, a.Log.Faulty = []follow.Fault{{Line: lines[0], Problem: "has no time"}}, 3
		a.Guesses = []follow.Guess{{Line: lines[2], Reading: "b leaves", Map: "out => Leave"}}
	}))
	s.whole("refused", show(refused))
	s.changed("perhaps", show(refused, undecided))
	s.changed("unless late", show(refused, func(a *follow.Answer) { a.Late, a.BugsUnchecked = 2, "out of time" }))
	s.changed("a known bug", show(refused, func(a *follow.Answer) {
		a.Sure, a.Refusal = true, &follow.Refusal{Line: lines[2], Why: "b is not in"}
		a.Mistakes = []follow.Mistake{{Bug: catalog.Bug{Name: "rude", Doc: "nobody knocks", Violates: "Alone"}}}
	}))
	s.changed("a conflict", show(refused, stated, conflict))
	s.changed("perhaps a conflict", show(refused, conflict, undecided))
}
