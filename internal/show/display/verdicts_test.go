package display_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// verdict writes what the terminal, a document, a sweep and JUnit say about a run.
func (s *sheet) verdict(run display.Run) error {
	s.say("conclusion", display.Conclusion(run))
	for _, c := range display.Caveats(run) {
		s.say("caveat "+c.Label, c.Text)
	}
	s.say("sweep", display.SweepWarnings(run))
	for _, c := range outcome.Record(run.Suite()) {
		s.say("junit", strings.Join(strings.Fields(strings.Join(c[:], " ")), " "))
	}
	return errors.Join(display.Summary(s, run), display.Ledger(s, run))
}

func TestVerdictsInEveryFormGolden(t *testing.T) {
	type (
		result = explorer.Result
		ledger = explorer.Ledger
	)
	live := func(_ *result, l *ledger) {
		l.Temporal = []explorer.TemporalStatus{
			{Name: "Empties", Kind: machine.KindEventually, Formula: "<>empty", Verdict: explorer.Holds},
		}
		l.Bounds = []explorer.Cut{{Action: "Enter", Name: "visits < 2", Steps: 4, Ends: 1}, {Action: "Leave", Name: "idle"}}
	}
	stopped := func(r *result, l *ledger) {
		r.Verdict, r.Reason, l.Exhausted = explorer.Incomplete, "out of time", false
	}
	s := newSheet(t, "verdicts")
	s.whole("holds", s.verdict(display.Run{Result: roomResult()}))
	for _, c := range []struct {
		name   string
		change func(*result, *ledger)
	}{
		{"no deadlock", func(_ *result, l *ledger) { l.Deadlock, l.Exact = true, true }},
		{"no property", func(r *result, l *ledger) { l.Properties, r.Distinct = nil, 1 }},
		{"only deadlock", func(_ *result, l *ledger) { l.Properties, l.Deadlock = nil, true }},
		{"no witness", func(_ *result, l *ledger) { l.Witnesses, l.From = nil, []string{"Enter(a)"} }},
		{"a module's goal", func(r *result, l *ledger) {
			r.Model, l.Properties, l.Deadlock, l.Unchecked = "Room.tla", nil, true, []string{"Tidy"}
			l.Constraints = []explorer.Cut{{Name: "Small", Steps: 2}}
		}},
		{"liveness within a bound", live},
		{"fairness", func(r *result, l *ledger) {
			live(r, l)
			l.Counters, l.Graph = true, explorer.GraphSize{States: 3, Steps: 4, StateBytes: 30, StepBytes: 8}
			l.Fairness = []explorer.FairnessStatus{
				{Name: "Fair()", Enabled: true, Process: true, Conditions: 2}, {Name: "WF(Crash)"},
				{Name: "SFEach(Leave)", Enabled: true, Conditions: 2},
			}
			r.Elapsed, r.Generated, r.Ranks = 10020*time.Millisecond, 2005, make([]explorer.RankUsage, 2)
		}},
		{"undecided by a bound", func(r *result, l *ledger) {
			live(r, l)
			r.Verdict, r.Reason, r.Bounded = explorer.Incomplete, "Empties is undecided", []*explorer.Behaviour{bothEnter()}
			l.Temporal[0].Verdict, l.Temporal[0].Why = explorer.Incomplete, "a bound stops the run"
			loop(r.Bounded[0]).Bounded = true
		}},
		{"stopped", func(r *result, l *ledger) {
			stopped(r, l)
			l.Witnesses[0].Found, l.NeverEnabled = false, []string{"Leave"}
			l.Bitstate = &explorer.Bitstate{Bytes: 1024, Bits: 3, Occupancy: 0.5, Chance: 0.125, Omitted: 12}
		}},
		{"simulated module", func(r *result, l *ledger) {
			stopped(r, l)
			r.Model, r.Walks, r.Depth, l.Order = "Room.tla", 2, 0, explorer.Simulate
		}},
		{"symmetry", func(_ *result, l *ledger) {
			l.Symmetry, l.SymmetryImages, l.History, l.StatesWithoutHistory = []string{"Node"}, 2, []string{"log"}, 3
			l.Refinements = []explorer.Refinement{{
				Property: "Locks", Abstract: "lock", Sizes: []string{"2 nodes"}, States: explorer.Part{Seen: 3, Of: 4, Beyond: 1},
			}}
		}},
		{"sampled symmetry", func(_ *result, l *ledger) {
			l.Symmetry, l.SymmetryImages, l.SymmetryTest = []string{"Node"}, 2, explorer.SymmetrySampled
		}},
		{"tested symmetry", func(_ *result, l *ledger) {
			l.Symmetry, l.SymmetryTest = []string{"Node"}, explorer.SymmetryComplete
		}},
		{"assumed symmetry", func(_ *result, l *ledger) { l.Symmetry, l.SymmetryAssumed = []string{"Node"}, true }},
		{"reductions", func(_ *result, l *ledger) {
			l.Asymmetric, l.History, l.StatesWithoutHistory = "a is special", []string{"log"}, 2
			l.TransitionCache = &explorer.CacheUse{Compared: 2}
			for _, name := range []string{"stale", "late"} {
				l.Reductions = append(l.Reductions, explorer.ReductionStatus{
					Name: name, Used: true, Basis: "certified here", Evidence: explorer.Evidence{States: 7},
				})
			}
		}},
		{"coverage", func(r *result, _ *ledger) {
			r.Coverage = explorer.Coverage{
				Expanded: 3, MinOut: 1, MaxOut: 2, Actions: []explorer.ActionCount{{Name: "Enter", Enabled: 4, New: 2}},
				Evaluations: []explorer.PropertyCount{{Name: "Slow", Kind: machine.KindStepInvariant, Count: 4}},
			}
		}},
		{"violated", func(r *result, _ *ledger) { *r = *roomResult(bothEnter()) }},
		{"deadlock and an unreachable witness", func(r *result, l *ledger) {
			r.Verdict, r.FirstSearch, l.Witnesses[0].Found = explorer.Violated, 9, false
			r.Violations = []*explorer.Behaviour{
				{Kind: explorer.Deadlock, Message: "stuck", Trace: bothEnter().Trace[:1]},
				{Kind: explorer.Unreachable, Property: "Used", Message: "never"},
			}
		}},
		{"livelock", func(r *result, l *ledger) {
			live(r, l)
			r.Verdict, l.Temporal[0].Verdict = explorer.Violated, explorer.Violated
			r.Violations = []*explorer.Behaviour{bothEnter()}
			loop(r.Violations[0])
		}},
		{"shown", func(r *result, l *ledger) {
			r.Verdict, l.Exhausted, l.NeverEnabled = explorer.Shown, false, []string{"Leave"}
			r.Witness = &explorer.Behaviour{
				Kind: explorer.Reached, Property: "Used", Message: "a is in", Trace: bothEnter().Trace[:2], Unshortened: true,
			}
		}},
		{"not shown", func(r *result, l *ledger) {
			r.Verdict, l.Witnesses[0] = explorer.NotShown, explorer.Witness{Name: "Queue", Needs: "3 nodes"}
		}},
	} {
		r := roomResult()
		c.change(r, &r.Ledger)
		s.changed(c.name, s.verdict(display.Run{Result: r}))
	}
	run := display.Run{Result: roomResult()}
	s.whole("assumptions", display.Assumptions(s, run, 2))
	s.whole("theorems", display.TheoremSummary(s, run, []string{"Theorem 1"}, false))
	s.changed("proved", display.TheoremSummary(s, run, []string{"Theorem 1"}, true))
}

func TestWhatOtherSizesWouldShowGolden(t *testing.T) {
	s, e := newSheet(t, "sizes"), wordEntry()
	gaps := func(n int) error {
		run := s.check(e, letters(n))
		return errors.Join(display.Summary(s, run), display.Ledger(s, run))
	}
	s.whole("no known bug", gaps(2))
	e.States = func(c catalog.Constants) uint64 { return 1e6 * uint64(c.Int("letters")) }
	e.Bugs = []catalog.Bug{{
		Name: "bounce", Violates: "Short", Rule: "one letter a key", Why: "Keys bounce.",
		Exposed: letters(3).Values, Missed: []map[string]int{letters(2).Values},
	}}
	s.changed("a bug is missed with 2 letters, and found with 3", gaps(2))
	e.Bugs = append(e.Bugs, catalog.Bug{Name: "jam", Nickname: "a jam", Violates: "Short", Exposed: letters(5).Values})
	s.changed("another is found with 5", gaps(2))
	e.Original, e.Bugs = new(*e), nil
	s.changed("a copy", gaps(2))
	e = e.Original
	s.whole("the bug", display.Text(s, s.check(e, letters(3).WithBug("bounce"))))

	covered := &search.Coverage{Base: letters(2), Elapsed: time.Second}
	add := func(n int, group search.Group, status search.Status, detail string) {
		covered.Sizes = append(covered.Sizes, &search.Size{
			Constants: letters(n), Group: group, Status: status, States: uint64(n + 1), Detail: detail,
			Properties: []string{"Tidy"},
		})
	}
	thorough := func() error {
		r := &search.Result{Result: roomResult(), Constants: letters(2), Coverage: covered}
		return display.Summary(s, s.describe(e, r))
	}
	add(3, search.Safety, search.Held, "")
	add(4, search.Safety, search.Held, "")
	add(2, search.OnRequest, search.Held, "")
	s.whole("thorough", thorough())
	add(5, search.Safety, search.Excluded, "Short")
	add(6, search.Safety, search.Unfinished, "")
	add(7, search.Safety, search.Failed, "a panic")
	covered.Open = 2
	s.changed("with open sizes", thorough())
	add(8, search.Safety, search.Violated, "Short")
	s.changed("with a violation", thorough())
}

// The word has letters+1 states, and is too long from 3 letters on. A table of stored records is the same.
func TestSweepOfAWordGolden(t *testing.T) {
	s, e := newSheet(t, "sweep"), wordEntry()
	rows := []display.Swept{{
		Run: display.Run{Constants: display.Constants(e, letters(0))}, Values: letters(0).Values,
		Assumption: &machine.AssumptionError{Err: errors.New("no letters")},
	}}
	for n := 1; n <= 4; n++ {
		rows = append(rows, display.Swept{Run: s.check(e, letters(n)), Values: letters(n).Values})
	}
	rows[2].Result.Warnings, rows[2].Result.Elapsed = []string{"nearly full"}, 90*time.Second
	sweep := func(table *display.SweepTable) error {
		for _, row := range rows {
			s.must(table.Add(row))
		}
		return table.End()
	}
	text := func() error {
		table := display.NewSweep(s, e, "", []string{"letters"}, 6, false)
		return errors.Join(sweep(table), table.JUnit(s))
	}
	s.whole("JSON", sweep(display.NewSweep(s.dense(), e, "", []string{"letters"}, 6, true)))
	s.whole("text and JUnit", text())
	for k := range rows {
		var err error
		rows[k], err = display.RecordSwept(rows[k]).Swept(e)
		s.must(err)
	}
	s.changed("restored", text())
	for _, bad := range []display.SweptRecord{{Values: letters(10).Values}, {Verdict: explorer.Violated}} {
		if _, err := bad.Swept(e); err == nil {
			t.Errorf("%+v is accepted", bad)
		}
	}
}

func TestConstantsAreWorded(t *testing.T) {
	for _, c := range []struct {
		param catalog.Param
		value int
		want  string // with and without bounds
	}{
		{catalog.Param{Counts: "node"}, 1, " with 1 node| with 1 node"},
		{catalog.Param{Counts: "entry per log", Bound: true}, 2, " with up to 2 entries per log|"},
		{catalog.Param{Counts: "crash per node", Bound: true}, 0, " with no crashes|"},
		{catalog.Param{Name: "lossy", Switch: true}, 0, "|"},
		{catalog.Param{Name: "lossy", Switch: true}, 1, " with lossy = true| with lossy = true"},
		{catalog.Param{Name: "read", Choices: []string{"one", "all"}}, 0, " with read = one| with read = one"},
	} {
		at := catalog.Constants{Values: map[string]int{c.param.Name: c.value}, Bug: "b"}
		e := &catalog.Entry{Params: []catalog.Param{c.param}, Bugs: []catalog.Bug{{Name: "b", Exposed: at.Values}}}
		got := fmt.Sprint(display.ConstantsInWords(e, at, display.Run{}), "|", display.SettingInWords(e, at, display.Run{}))
		expectText(t, c.param, got, c.want)
	}
}
