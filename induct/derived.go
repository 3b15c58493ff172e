package induct

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/statespace"
)

// Limits of widening a derived space: how often, and by how many different values at a time.
const (
	maxWidenings = 4
	maxStrays    = 1 << 12
)

// Limits for derived spaces, in place of defaultReachable and defaultSupport. A module is several times slower than Go.
const (
	derivedReachable = 200_000
	derivedSupport   = 500_000
	moduleReachable  = 30_000
	moduleSupport    = 100_000
)

// forDerived fills in the limits whose defaults differ for a derived space.
func (o Options) forDerived(n *machine.Inductive) Options {
	switch {
	case n.Machine.Interpreted != nil:
		o.MaxSupport, o.MaxReachable = cmp.Or(o.MaxSupport, moduleSupport), cmp.Or(o.MaxReachable, moduleReachable)
	case n.Space.Derived():
		o.MaxSupport, o.MaxReachable = cmp.Or(o.MaxSupport, derivedSupport), cmp.Or(o.MaxReachable, derivedReachable)
	}
	return o
}

// stray is a state that satisfies the lemmas, but is outside a derived space.
type stray struct {
	fingerprint uint64
	state       unsafe.Pointer
}

// strays holds a state for each value that a space lacks: the one with the least fingerprint, whatever the workers do.
type strays map[machine.Outside]stray

func (s strays) wants(at machine.Outside, fingerprint uint64) bool {
	known, ok := s[at]
	return ok && fingerprint < known.fingerprint || !ok && len(s) <= maxStrays
}

func (s strays) merge(o strays) {
	for at, x := range o {
		if s.wants(at, x.fingerprint) {
			s[at] = x
		}
	}
}

// outside reports whether the current state is outside the derived space.
func (w *walker) outside(fingerprint uint64) bool {
	at, ok := errors.AsType[*machine.Outside](w.Space.Locate(w.prover.Current(), nil))
	if ok && w.strays.wants(*at, fingerprint) {
		w.strays[*at] = stray{fingerprint, w.Machine.Clone(w.prover.Current())}
	}
	return ok
}

// tolerate is deferred while a state of a derived space is examined. Such a state may break what the model's code
// relies on, so a panic there only leaves the obligations undecided.
func (w *walker) tolerate() {
	cause := recover()
	if cause == nil {
		return
	}
	w.prover.Complete()
	w.record()
	if w.failing == 0 {
		if w.faultAt[0] == nil {
			w.faultAt[0] = &witness{unit: w.unit, from: w.prover.EncodeRaw(nil), cause: fmt.Sprint(cause)}
		}
		return
	}
	for i := range w.kept { // every obligation needs a lemma that excludes this state
		for a := range w.kept[i] {
			w.kept[i][a].add(w.failing)
		}
	}
	for p := range w.implied {
		w.implied[p].add(w.failing)
	}
}

// widen repeats a run whose only fault is that successors are outside the derived space, with their values added. It
// returns the first result that decides the obligations, or else the one given.
func widen(ctx context.Context, n *machine.Inductive, opts Options, first *Result, outside strays) *Result {
	last := first
	for range maxWidenings {
		if last.Verdict != Incomplete || last.Mode == Sampled || len(outside) == 0 || len(outside) > maxStrays {
			break
		}
		found := slices.Collect(maps.Values(outside))
		slices.SortFunc(found, func(a, b stray) int { return cmp.Compare(a.fingerprint, b.fingerprint) })
		var states []unsafe.Pointer
		for _, x := range found {
			states = append(states, x.state)
		}
		if n = statespace.Widened(n, states); n == nil || ctx.Err() != nil || !Quick(ctx, n) {
			break
		}
		var err error
		if last, outside, err = check(ctx, n, opts, opts.MaxSupport); err != nil {
			break
		}
		if last.Verdict != Incomplete {
			return last
		}
	}
	return first
}

// undecided describes the first state in which the model's code failed.
func (p *report) undecided() {
	w := p.total.faultAt[0]
	if w == nil {
		return
	}
	p.w.LoadRaw(w.from)
	p.Counterexamples = append(p.Counterexamples, &Counterexample{
		Row: EvaluationRow, Undecided: true, Message: w.cause, From: p.w.State(), Encoded: w.from, Reachable: Unknown,
	})
	p.places = append(p.places, w)
}

// whyUndecided says what keeps a run without counterexamples from being a proof, or returns "".
func (p *report) whyUndecided() string {
	if p.total.faultAt[0] != nil {
		return "the model cannot be evaluated in a state that satisfies the lemmas"
	}
	for _, x := range p.Counterexamples {
		if x.Undecided {
			return fmt.Sprintf("%s can have a value that is not covered", x.Field)
		}
	}
	return ""
}
