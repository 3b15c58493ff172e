package explorer

// This file turns the results of a search with capped gaps (spec.NewCounter) into results about real values.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/counters"
	"github.com/mcheck/mcheck/internal/engine/live"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// renaming is what is known about the renaming of counters in a search.
type renaming struct {
	exact    bool // the test of exactness has passed, with this evidence
	evidence counters.Evidence
	inexact  string // why it is not exact; empty if that is not known
}

// extrapolation is what the replays of lassos have left to assume.
type extrapolation struct {
	assumed bool // a lasso in which counters grow is taken to repeat forever
	slow    bool // its replay has left out very large values
}

// The beginnings of reasons why a result is incomplete.
const (
	notExact    = "the renaming of counters is not exact: "
	notRepeated = "a counterexample with renamed counters does not repeat with real values: "
)

// stopper returns a function that returns an error once the search must end.
func (s *search) stopper(ctx context.Context) func() error {
	return func() error {
		if reason := s.cut(ctx); reason != "" {
			return errors.New(reason)
		}
		return nil
	}
}

// decide answers the questions about the whole state space, once the search has ended.
func (s *search) decide(ctx context.Context) {
	s.decideTemporal(ctx)
	if s.machine.CapsGaps && s.claimsAbsence() && s.cut(ctx) == "" {
		s.testExactness(ctx)
	}
	for k, a := range s.answers {
		if a.verdict == Holds && s.unproved() != "" {
			s.answers[k] = answer{property: a.property, verdict: Incomplete, why: s.unproved()}
		}
	}
}

// claimsAbsence reports whether the result will rely on having visited every state.
func (s *search) claimsAbsence() bool {
	stopped := !s.opts.Continue && slices.ContainsFunc(s.findings, func(f finding) bool { return !f.witness })
	if stopped || s.tooDeep > 0 || s.opts.Bitstate > 0 || s.prefix != nil {
		return false
	}
	onlyLasso := len(s.answers) == 1 && s.answers[0].verdict == Violated
	return !onlyLasso || s.opts.Continue || slices.Contains(s.pending, true)
}

func (s *search) testExactness(ctx context.Context) {
	evidence, err := counters.Exact(s.machine, s.stopper(ctx))
	switch {
	case err == nil:
		s.renaming = renaming{exact: true, evidence: evidence}
	case s.reason == "":
		s.renaming.inexact = notExact + err.Error()
	}
}

// unproved says why the states that the search has visited may not stand for all reachable ones, or returns "".
func (s *search) unproved() string {
	switch {
	case !s.machine.CapsGaps || s.renaming.exact:
		return ""
	case s.renaming.inexact != "":
		return s.renaming.inexact
	}
	return "the search ended before the renaming of counters was tested"
}

// spurious reports whether a finding does not replay because it exists with capped gaps only, and notes that.
func (s *search) spurious(f finding, err error) bool {
	astray, ok := errors.AsType[*ReplayError](err)
	if !ok || !s.machine.CapsGaps {
		return false
	}
	what := "a deadlock"
	if f.property >= 0 {
		what = s.machine.Properties[f.property].Name
	}
	s.refute(fmt.Sprintf("step %d of the trace for %s does not replay with real values", astray.Step, what))
	return true
}

func (s *search) refute(why string) {
	s.renaming = renaming{inexact: notExact + why + "; the model narrows a capped gap, or depends on more than the " +
		"order of its counters and their gaps up to the cap; try a larger cap"}
}

// spuriousFailure reports whether the model's code has failed only in a state with capped gaps, and notes that.
func (s *search) spuriousFailure(err error) bool {
	e, ok := errors.AsType[*ModelError](err)
	if !ok || !s.machine.CapsGaps || len(s.pathTo(s.failure.parent)) == 0 {
		return false
	}
	if len(e.Trace) > 0 {
		var again *ModelError
		if limit.Exits(func() { again = NewNavigator(s.machine).fail(e.Trace) }) {
			return false
		}
		if again != nil {
			e.Where, e.Cause = again.Where, again.Cause // with the values of the trace
			return false
		}
		// A navigator neither evaluates temporal properties nor makes all of the engine's checks.
		atom := func(a machine.AtomInfo) bool { return a.Property == e.Where }
		if _, ours := e.finding(); ours || slices.ContainsFunc(s.machine.Atoms, atom) {
			return false
		}
	}
	s.refute(fmt.Sprintf("%s fails (%v), but the failure does not replay with real values", e.Where, e.Cause))
	return true
}

// confirmWitnesses forgets the witnesses that exist with capped gaps only.
func (s *search) confirmWitnesses() {
	if s.machine.CapsGaps && !s.renaming.exact && !s.hung() {
		s.findings = slices.DeleteFunc(s.findings, func(f finding) bool {
			if !f.witness {
				return false
			}
			_, _, err := s.show(f)
			return err != nil
		})
	}
}

// counterNote says what the result assumes about counters.
func (s *search) counterNote() string {
	if !s.machine.CapsGaps {
		return ""
	}
	note := "counters are stored by order, with gaps up to a cap: " + declaredCounters(s.machine) +
		"; traces have real values"
	e := s.renaming.evidence
	switch {
	case s.renaming.exact && e.Gaps > 0:
		note += fmt.Sprintf("; exactness was tested, not proved, by widening every capped gap by 1 to %d and by "+
			"large amounts", e.Sweep)
	case s.extrapolation.assumed:
	case s.renaming.exact:
		return note + "; no gap reached its cap"
	default:
		return note
	}
	if e.Slow || s.extrapolation.slow {
		note += "; values beyond about a million were skipped, because the model is slow with them"
	}
	return note + "; the verdict assumes that counters never reach the end of their type's range, and that the " +
		"model singles out no large value, as in token == 4711"
}

func declaredCounters(m *machine.Machine) string {
	var all []string
	for _, c := range m.Counters {
		all = append(all, fmt.Sprintf("%s (cap %d)", c.Name(), c.Cap))
	}
	return strings.Join(all, ", ")
}

// confirm replays the lasso of an answer with real values. If that fails, the answer becomes incomplete.
func (t *temporal) confirm(p *machine.PropertyInfo, a answer) answer {
	if q := t.search.plan.quotient; q != nil && a.verdict == Violated {
		a.replayed = q.lift(t.search, p.Name, a.lasso)
	}
	if !t.search.machine.CapsGaps || a.lasso == nil {
		return a
	}
	var err error
	if a.replayed, err = t.replay(p, a.lasso, a.verdict == Violated); err == nil {
		return a
	}
	if a.verdict == Violated {
		a.why = notRepeated + err.Error()
	}
	return answer{verdict: Incomplete, why: a.why}
}

// replay returns a lasso of the state graph as a behaviour with real values.
func (t *temporal) replay(p *machine.PropertyInfo, l *live.Lasso, cutEnables bool) (v *Behaviour, err error) {
	s := t.search
	defer s.errorOfPanic(&err)
	f := &follower{replayer: newReplayer(s.machine), search: s}
	word := t.query(p.Formula, nil, cutEnables).Letters(l)
	stored := &counters.Lasso{
		Start: f.start(l.States[0]), Loop: l.Loop, Formula: p.Formula, CutEnables: cutEnables, Stop: t.stop,
		Strong: map[int]bool{}, Takes: func(k, action int) bool { return s.machine.CanShow(action, word[k]) },
	}
	for _, state := range l.States {
		_, reps := s.targets(f.w, s.parents.Path(state))
		stored.States = append(stored.States, reps[len(reps)-1])
	}
	for k, fair := range s.machine.Fairness {
		if t.weakened == nil {
			stored.Strong[k] = fair.Strong || fair.Process && t.open
		} else if t.weakened[k] != absent {
			stored.Strong[k] = t.weakened[k] == strong
		}
	}
	replayed, err := counters.Confirm(s.machine, stored)
	if err != nil {
		return nil, err
	}
	if cutEnables && replayed.Turns > 0 {
		s.extrapolation = extrapolation{assumed: true, slow: s.extrapolation.slow || replayed.Slow}
	}
	v = &Behaviour{
		Kind: Liveness, Property: p.Name, Message: wrong(s.machine, p, counters.Word(replayed.Moves), l.Loop),
		Trace: []Step{f.beginning(stored.Start)},
		Lasso: &Lasso{
			Loop: l.Loop, Bounded: !cutEnables, Ranks: replayed.Counter, Raised: replayed.Raised, Turns: replayed.Turns,
			Fair: t.fairOnTurn(stored, replayed.Moves[l.Loop:]),
		},
	}
	for k, move := range replayed.Moves {
		last, step, after := k+1 == len(replayed.Moves), Step{Label: Stutters}, replayed.End
		if !last {
			after = replayed.Moves[k+1].From
		}
		if !move.Stutters {
			f.w.LoadRaw(move.From)
			step = f.narrate(move.Instance, after)
		}
		if step = f.arrive(step, after); !last {
			v.Trace = append(v.Trace, step)
		} else if k > l.Loop || !move.Stutters {
			v.Lasso.Back = &step
		}
	}
	var loop [][]byte
	for _, move := range replayed.Moves[l.Loop:] {
		loop = append(loop, move.From)
	}
	v.Lasso.Starved = starved(s.machine, append(loop, replayed.End))
	return v, nil
}

// fairOnTurn says how a turn with real values meets each fairness condition.
func (t *temporal) fairOnTurn(l *counters.Lasso, turn []counters.Move) (out []FairOnLoop) {
	var events []counters.Event
	for _, c := range t.conditions {
		events = append(events, counters.Event{Conjunct: c.conjunct, Value: t.search.recording.events.list[c.Event].value})
	}
	for _, e := range counters.Events(turn) {
		// An instance with a counter as its argument may not occur in the stored states.
		if _, assumed := l.Strong[e.Conjunct]; assumed && !slices.Contains(events, e) {
			events = append(events, e)
		}
	}
	sorting.StableFunc(events, func(a, b counters.Event) int { return a.Conjunct - b.Conjunct })
	m := t.search.machine
	for _, e := range events {
		fair, met := &m.Fairness[e.Conjunct], counters.Meets(turn, e, l.Strong[e.Conjunct], true)
		f := FairOnLoop{Condition: m.Condition(fair, e.Value), Conjunct: fair.Name, How: Never}
		if !l.Strong[e.Conjunct] {
			f.Condition = weakly(f.Condition)
		}
		switch {
		case met.Taken:
			f.How, f.At = Taken, l.Loop+met.At
		case met.Disabled:
			f.How, f.At = Disabled, l.Loop+met.At
		case met.Unfair:
			f.How = CutOff
		}
		out = append(out, f)
	}
	return out
}

// Recurs reports whether a place has the state of an earlier one, apart from gaps between counters beyond their caps,
// and from what the VIEW of a TLA+ module hides.
func (n *Navigator) Recurs(earlier, later *Place) bool {
	g := n.m.NewGauge()
	return slices.Equal(g.Narrowed(earlier.raw), g.Narrowed(later.raw)) || machine.SameView(n.m, earlier.raw, later.raw)
}
