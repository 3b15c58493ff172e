package explorer

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// This file has what Check does when a search with confluent sends has found a violation. The trace may not be a shortest
// one, so Check searches again without confluent sends.

// unshortenedError ends a search with confluent sends, after which Check searches again without them: either it has found
// a violation, and the trace may not be a shortest one; or states send messages without end.
type unshortenedError struct {
	why        string
	what       string       // what was found; empty if nothing was
	violations []*Behaviour // with the traces that could be made
	effort
}

// effort is how far a search has come, and what it has seen on the way.
type effort struct {
	states       uint64
	depth        int
	neverEnabled []string
	witnesses    []Witness
}

func (e *unshortenedError) Error() string { return e.why }

func unshortened(what string, violations ...*Behaviour) *unshortenedError {
	why := "found " + what + " with this reduction, then searched again without it for a shortest trace"
	if len(violations) == 0 { // it may be unreachable, as when a property names one of several symmetric processes
		why = "no replay confirmed a finding with this reduction, so the search was repeated without it"
	}
	return &unshortenedError{why: why, what: what, violations: violations}
}

// dropSendsAfter drops confluent sends, and keeps what the search with them has found.
func (k *checker) dropSendsAfter(found *unshortenedError) {
	if k.without(reduction.ConfluentSends) {
		return
	}
	k.dropped = append(k.dropped, ReductionStatus{Name: reduction.ConfluentSends, Basis: found.why, Found: found.what})
	for _, v := range found.violations {
		k.fallback = append(k.fallback, v.outline())
	}
	k.effort = found.effort
}

// statesWithoutDistances returns how many states the search for a shortest trace may visit before it pays to compute
// distances, which takes about as long as the first search. It returns 0, for no limit, if they cannot be computed.
func (k *checker) statesWithoutDistances() uint64 {
	o := &k.opts
	if o.peers != nil && k.effort.states > mostMeasured {
		return 0
	}
	if k.guide.prunes() && !k.guide.deep {
		return max(weakGuideFactor*k.effort.states, weakGuideStates)
	}
	if len(k.fallback) == 0 || k.guide != nil || o.Order == DFS || o.Continue || o.Exact || o.Bitstate > 0 || o.Checkpoints != nil || o.From != nil || o.States != nil {
		return 0
	}
	return k.effort.states / 2
}

// Each rank of a distributed search computes distances on its own, with all states of the first search in its memory.
// So it does without them if there are more than this.
const mostMeasured = 1 << 24

// A guided search that visits this many times the states of the first search, and at least this many, is given up for
// one with better distances. That happens if many steps of the trace only send.
var weakGuideFactor, weakGuideStates uint64 = 8, 100_000

// Guided is in the basis of confluent sends if the search for a shortest trace has left out states from which none leads to a
// violation: it visits fewer than the search before it did.
const Guided = "among the states that can lead to one of"

// measure computes the distances. It repeats the search with confluent sends for that: one level further the first
// time, and to the length of the known trace the second time.
func (k *checker) measure(ctx context.Context) error {
	m, err := k.compile(k.model, k.opts.Properties, certifying)
	if err != nil {
		return err
	}
	d := &distances{least: map[uint64]uint32{}, most: 1 + len(k.fallback[0].Labels)}
	opts := k.opts.Options
	opts.MaxDepth, opts.Dir = k.effort.depth+1, ""
	opts.Cluster, opts.peers = nil, nil
	if d.deep = k.guide != nil; d.deep {
		opts.MaxDepth = d.most
		if spent := k.statesWithoutDistances(); opts.MaxStates == 0 || opts.MaxStates > spent {
			opts.MaxStates = spent // at most doubles the work so far
		}
	}
	s, err := searchStates(ctx, m, opts, plan{measure: true}, func(s *search, _ context.Context) { d.read(s) })
	if err != nil {
		return err
	}
	cut := d.deep && s.totals.distinct > opts.MaxStates
	if s.free(); !k.opts.peers.same(s.totals.generated) { // a limit has ended it on some ranks
		k.guide = new(distances)
		return nil
	}
	if cut { // distances in a part of the graph can be too large, so the first ones stay
		k.guide.deep = true
		return nil
	}
	k.guide = d
	for i := range k.dropped {
		if r := &k.dropped[i]; r.Found != "" && !r.Guided {
			r.Basis += fmt.Sprintf(", "+Guided+" %d states", d.most)
			r.Guided = true
		}
	}
	return nil
}

// complete puts into a ledger what a guided search does not know, since it leaves most states out: the search before it has found
// the same witnesses, at other depths.
func (e *effort) complete(l *Ledger) {
	l.NeverEnabled, l.Witnesses = e.neverEnabled, slices.Clone(e.witnesses)
	for k := range l.Witnesses {
		l.Witnesses[k].Depth = 0
	}
}

// Outline is a behaviour by the labels of its steps, which can be taken again.
type Outline struct {
	Property string
	Labels   []string // of its steps
}

func (v *Behaviour) outline() Outline {
	o := Outline{Property: v.Property}
	for _, step := range v.Trace[1:] {
		o.Labels = append(o.Labels, step.Label)
	}
	return o
}

// fallBack adds to a result the violations that were found with confluent sends, if the search for shortest
// traces has ended before it found them again. It says nothing of a finding whose trace was never replayed.
func (k *checker) fallBack(r *Result, m *machine.Machine) {
	if len(k.fallback) == 0 {
		return
	}
	deeper := false
	for _, b := range k.fallback {
		again := func(v *Behaviour) bool { return v.Property == b.Property }
		if r.Verdict == Violated && !k.opts.Continue || slices.ContainsFunc(r.Violations, again) {
			continue
		}
		if k.opts.MaxDepth > 0 && len(b.Labels) >= k.opts.MaxDepth { // the search before did not count steps that only send
			deeper = true
		} else if v := k.retrace(m, b); v != nil {
			v.Unshortened = true
			r.Verdict, r.Violations = Violated, append(r.Violations, v)
		}
	}
	for _, d := range k.dropped {
		if d.Found != "" && r.Verdict == Incomplete {
			if deeper {
				r.Reason += "; " + d.Found + " exists beyond the depth limit"
			} else {
				r.Reason += "; an earlier search with confluent sends found " + d.Found
			}
		}
	}
}

// retrace takes the steps of a counterexample again, or returns nil.
func (k *checker) retrace(m *machine.Machine, b Outline) *Behaviour {
	f, err := NewNavigator(m).Follow(b.Labels, nil)
	if err != nil || f.Steps < len(b.Labels) {
		return nil
	}
	s := &search{machine: m}
	property := slices.IndexFunc(m.Properties, func(p machine.PropertyInfo) bool { return p.Name == b.Property })
	for _, end := range f.Ends {
		if end.Violated[b.Property] == "" {
			continue
		}
		if trace, message, err := s.after(end.Path(), nil, property); err == nil {
			return s.violation(property, trace, message)
		}
	}
	return nil
}
