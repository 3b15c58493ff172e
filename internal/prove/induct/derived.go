package induct

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// Limits of widening a derived space: how often, by how many different values at a time, and how many states are
// sampled from a space that has become too large.
const (
	maxWidenings   = 4
	maxStrays      = 1 << 12
	widenedSamples = 2_000
)

// Limits for derived spaces, in place of defaultReachable and defaultSupport. A module is several times slower than Go.
const (
	derivedReachable = 200_000
	derivedSupport   = 500_000
	moduleReachable  = 30_000
	moduleSupport    = 100_000
	derivedBrief     = 30_000
)

// forDerived fills in the limits whose defaults differ for a derived space.
func (o Options) forDerived(n *machine.Inductive) Options {
	if n.Space.Derived() {
		o.briefReachable = cmp.Or(o.MaxReachable, derivedBrief)
	}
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
// returns the first run that decides the obligations, or else the one given. All runs together are Quick. If the ranges
// may be assumed, larger spaces are still sampled, so that the assumption does not hide a counterexample close by.
func (r *run) widen(ctx context.Context, first *tally) (*run, *tally) {
	n, opts, total, left := r.Inductive, r.opts, first, quick(r.Inductive)
	if first.refuted() || r.mode == Sampled {
		return r, first
	}
	for range maxWidenings {
		if len(total.strays) == 0 || len(total.strays) > maxStrays || ctx.Err() != nil {
			break
		}
		if n = statespace.Widened(n, total.strays.states()); n == nil {
			break
		}
		if opts.Samples == 0 && !left.spend(estimate(ctx, n, 0, left.partial)) {
			if !opts.AssumeRanges {
				break
			}
			opts.Samples = widenedSamples
		}
		wider := newRun(n, opts)
		var err error
		if total, err = wider.walk(ctx); err != nil {
			break
		}
		if total.refuted() || wider.mode != Sampled && len(total.witnesses()) == 0 && ctx.Err() == nil {
			return wider, total
		}
	}
	return r, first
}

// states returns the strays in an order that does not depend on the workers.
func (s strays) states() (states []unsafe.Pointer) {
	byFingerprint := func(a, b stray) int { return cmp.Compare(a.fingerprint, b.fingerprint) }
	for _, x := range slices.SortedFunc(maps.Values(s), byFingerprint) {
		states = append(states, x.state)
	}
	return states
}

// undecided describes the first state in which the model's code failed. Only a reachable Assert refutes.
func (p *report) undecided() {
	w := p.total.faultAt[0]
	if w == nil {
		return
	}
	p.w.LoadRaw(w.from)
	x := &Counterexample{Row: EvaluationRow, Undecided: true, Message: w.cause, From: p.w.State(), Encoded: w.from}
	if w.assertion {
		x.Row, x.Undecided = assertRow, false
	}
	p.list(x, w)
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
