package counters

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/gaps"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Each capped gap is widened by 1, 2, 3 and so on: at least up to leastSweep, and up to mostSweep if the effort allows.
// It is also widened by far, which is a prime so that it changes remainders.
const (
	leastSweep = 8
	mostSweep  = 1024
	far        = 1<<20 + 7
)

// effort is the number of widened states that Exact tries, unless leastSweep needs more.
const effort = 1 << 15

// Evidence says what Exact has tested.
type Evidence struct {
	Gaps  int // capped gaps in all states; if there are none, the search has seen real values only
	Sweep int // each was widened by every amount up to this one
	// Slow says that no gap was widened by more than about a million, because the model is slow with larger values.
	Slow bool
}

// Exact tests whether each state that a search with capped gaps visits behaves like the states that it stands for. It
// returns the first difference as an error. It calls stop from time to time, and returns its error.
func Exact(m *machine.Machine, stop func() error) (Evidence, error) {
	p := &prober{observer: newObserver(m), seen: map[string]bool{}, stop: stop}
	if err := p.enumerate(); err != nil || p.capped == 0 {
		return Evidence{}, err
	}
	e := Evidence{Gaps: p.capped, Sweep: min(max(effort/p.capped, leastSweep), mostSweep)}
	// Small amounts come first: they give the clearest reasons, and a model that misuses a counter may be slow at far.
	for _, by := range [][2]uint64{{1, 1}, {2, uint64(e.Sweep)}, {far, far}} {
		for _, raw := range p.states {
			if err := p.probe(raw, by[0], by[1]); err != nil {
				return e, err
			}
		}
	}
	for _, raw := range p.states {
		if err := p.probeTop(raw); err != nil {
			return e, err
		}
	}
	// A large model shares the landmarks out among its states.
	e.Slow = p.isSlow
	stride := min(1+p.capped*len(landmarks)*(approach+1)/effort, len(landmarks))
	for k, raw := range p.states {
		if err := p.probeLandmarks(raw, k%stride, stride); err != nil {
			return e, err
		}
	}
	return e, nil
}

type prober struct {
	*observer
	states [][]byte // the representatives, in breadth-first order
	seen   map[string]bool
	capped int
	isSlow bool // with very large values
	stop   func() error
	ticks  int
}

func (p *prober) tick() error {
	if p.ticks++; p.ticks%64 == 0 {
		return p.stop()
	}
	return nil
}

func (p *prober) reach(stored []byte) {
	if stored != nil && !p.seen[string(stored)] {
		p.seen[string(stored)] = true
		p.states = append(p.states, stored)
	}
}

// enumerate visits the representatives again, and applies the tests that need no widening.
func (p *prober) enumerate() (err error) {
	before := make([][]uint64, len(p.m.Counters))
	p.w.Initial(func() {
		if err == nil && p.w.Within(false) < 0 {
			err = p.leap(before, p.w.EncodeRaw(nil), func() string { return "Init" })
			p.w.Fingerprint()
			p.reach(p.w.Encode([]byte{}))
		}
	})
	for k := 0; k < len(p.states) && err == nil; k++ {
		var v *view
		if v, err = p.observe(p.states[k]); err != nil {
			return err
		}
		p.capped += len(p.cappedOf(p.gauge.Gaps(v.raw)))
		for c := range before {
			before[c] = append(before[c][:0], p.gauge.Values(c)...)
		}
		for i := range v.steps {
			if err := p.examine(v, i, before); err != nil {
				return err
			}
			p.reach(v.steps[i].stored)
		}
		err = p.tick()
	}
	return err
}

func (p *prober) examine(v *view, i int, before [][]uint64) error {
	s := &v.steps[i]
	if s.stored == nil || !s.moves {
		return nil
	}
	for j := range v.steps {
		t := &v.steps[j]
		if s.atoms == t.atoms || !t.moves || t.raw == nil || !p.m.CanShow(t.instance.Action(), s.atoms) {
			continue
		}
		// The state graph merges the steps between two stored states.
		if bytes.Equal(s.stored, t.stored) || t.refused && bytes.Equal(s.stored, p.gauge.Narrowed(t.raw)) {
			return fmt.Errorf("a temporal property distinguishes %s from %s, whose results differ only in capped gaps",
				p.label(v, s), p.label(v, t))
		}
	}
	return p.leap(before, s.raw, func() string { return p.label(v, s) })
}

// leap rejects a value that is far from all earlier ones, such as a sentinel. The model may compare with it later, and
// widening would not find that.
func (p *prober) leap(before [][]uint64, raw []byte, who func() string) error {
	p.gauge.Gaps(raw)
	for k, c := range p.m.Counters {
		if value, found := p.gauge.Leap(k, before[k]); found {
			return fmt.Errorf("%s sets a %s to %s, which is more than the cap of %d from zero and every earlier %[2]s; "+
				"use a larger cap, or a value near zero", who(), c.Name(), value, c.Cap)
		}
	}
	return nil
}

// cappedOf returns the positions of the capped gaps.
func (p *prober) cappedOf(all []gaps.Gap) (capped []int) {
	for k, g := range all {
		if p.gauge.Capped(g) {
			capped = append(capped, k)
		}
	}
	return capped
}

// probe widens each capped gap of a state by each amount in a range, and all of them together by the last one.
func (p *prober) probe(raw []byte, from, to uint64) error {
	all := p.gauge.Gaps(raw)
	capped := p.cappedOf(all)
	if len(capped) == 0 {
		return nil
	}
	for _, k := range capped {
		if err := tooNarrow(p.m.Counters[all[k].Counter]); err != nil {
			return err
		}
	}
	stored, err := p.observe(raw)
	for by := from; by <= to && err == nil; by++ {
		for k := 0; k < len(capped) && err == nil; k++ {
			err = p.widen(stored, all, capped[k:k+1], by)
		}
	}
	if err == nil && len(capped) > 1 {
		err = p.widen(stored, all, capped, to)
	}
	return err
}

// widen compares a stored state with one in which some gaps are wider, by as much of an amount as their types allow.
func (p *prober) widen(stored *view, all []gaps.Gap, which []int, by uint64) error {
	wider := slices.Clone(all)
	for {
		for _, k := range which {
			wider[k].Width = all[k].Width + by
		}
		if by == 1 || p.gauge.Fits(wider) {
			break
		}
		by -= max(1, by/8)
	}
	if err := p.tick(); err != nil {
		return err
	}
	what, remedy := p.compare(stored, wider)
	g := wider[which[0]]
	c := p.m.Counters[g.Counter]
	switch {
	case what == "":
		return nil
	case by > mostSweep:
		return fmt.Errorf("%s when a gap in %s is very large (%d); %s", what, c.Name(), g.Width, special)
	case by > 1 && remedy == lagging: // a step that narrows a gap would have shown at 1
		remedy = largerCap
	}
	return fmt.Errorf("%s when a gap in %s is %d instead of %d, the cap; %s", what, c.Name(), g.Width, c.Cap, remedy)
}

// compare says how a stored state differs from one with wider gaps, and what to do about it, or returns "".
func (p *prober) compare(stored *view, wider []gaps.Gap) (what, remedy string) {
	wide, err := p.observe(p.gauge.With(stored.raw, wider))
	if err != nil {
		return err.Error(), arithmetic
	}
	return p.difference(stored, wide)
}

const (
	arithmetic = "a counter may only be copied, compared and incremented"
	largerCap  = "use a cap above every constant and difference that the model tests for, and no other arithmetic"
	lagging    = "if the step narrows that gap, bound how far a counter can lag and use a cap above that bound; " +
		"otherwise " + largerCap
	special = "remove the limit, constant or conversion that singles out large values, or make the constant small " +
		"and the cap larger than it"
)

// difference says how two views differ, and what to do about it. It returns "" if a search treats them alike.
func (p *prober) difference(a, b *view) (what, remedy string) {
	if k := firstOfOne(a.findings, b.findings); k >= 0 {
		return "property " + p.m.Properties[k].Name + " has another result", largerCap
	}
	for k, atom := range p.m.Atoms {
		if a.atoms.Has(k) != b.atoms.Has(k) {
			return fmt.Sprintf("the predicate %q of %s has another value", atom.Name, atom.Property), largerCap
		}
	}
	for _, pair := range [][2]*view{{a, b}, {b, a}} {
		for i := range pair[0].steps {
			if s := &pair[0].steps[i]; !slices.ContainsFunc(pair[1].steps, func(t step) bool { return s.like(&t) }) {
				return p.unlike(pair[0], s, pair[1])
			}
		}
	}
	if a.terminal != b.terminal {
		return "Terminal has another result", largerCap
	}
	return "", ""
}

// unlike explains why the other view has no step like s.
func (p *prober) unlike(from *view, s *step, other *view) (what, remedy string) {
	label := p.label(from, s)
	k := slices.IndexFunc(other.steps, func(t step) bool { return t.instance == s.instance })
	if k < 0 {
		return "the guard or the domain of " + label + " has another result", largerCap
	}
	switch t := &other.steps[k]; {
	case s.excluded != t.excluded:
		return max(s.excluded, t.excluded) + " has another result for " + label, "a declared counter needs no bound"
	case !bytes.Equal(s.stored, t.stored) || s.moves != t.moves:
		return label + " leads to another state", lagging
	case !slices.Equal(s.findings, t.findings):
		return "property " + p.m.Properties[firstOfOne(s.findings, t.findings)].Name + " has another result for " +
			label, largerCap
	case !s.sameEvents(t):
		return label + " counts for another fairness condition",
			"use fairness per process or per action, since an argument with a counter does not identify an instance"
	}
	return "a temporal property sees another step in " + label, largerCap
}

// firstOfOne returns a number that only one of two lists has, or -1.
func firstOfOne(a, b []int) int {
	for _, k := range slices.Concat(a, b) {
		if slices.Contains(a, k) != slices.Contains(b, k) {
			return k
		}
	}
	return -1
}
