package machine

// This file tests the symmetry and the view of an interpreted model. Both claim that certain states behave alike.

import (
	"cmp"
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// Renamer is a Session that can apply the renamings of its symmetry.
type Renamer interface {
	// Rename fills image with a state under one of Interpretation.Renamings. The identity is 0.
	Rename(image, state []uint64, renaming int)
}

// Probe compares what states of an interpreted model do, for one goroutine.
type Probe struct {
	Ignore
	w          *interpreted
	facts, own []fact          // of the state at hand, and of the one that it is compared with
	next       []uint64        // the successors of the state at hand
	known      map[uint64]bool // the hashes of the images of a state
}

// fact is something that alike states have in common, with the name of the definition that causes it.
type fact struct {
	sum  uint64
	name string
}

// NewProbe returns a probe for the machine of an interpreted model.
func NewProbe(m *Machine) *Probe { return &Probe{w: newInterpreted(m), known: map[uint64]bool{}} }

func (p *Probe) add(name string, kind, value uint64) {
	p.facts = append(p.facts, fact{codec.Mix(kind, value), name})
}

// Successor implements Sink.
func (p *Probe) Successor(step Instance, fingerprint uint64) {
	p.add(p.w.Actions[step.Action()].Name, 1, fingerprint)
	p.next = append(p.next, p.w.to...)
}

// Cut implements Sink. The search checks such a successor, and it keeps its parent from being a deadlock.
func (p *Probe) Cut(step Instance, _ int) {
	p.add(p.w.Actions[step.Action()].Name, 2, 0)
	p.checkState(3)
}

// Violated implements Sink.
func (p *Probe) Violated(_ Instance, property int, _ error) { p.property(4, property) }

// Seen implements Sink.
func (p *Probe) Seen(_ Instance, property int) { p.property(4, property) }

func (p *Probe) property(kind uint64, k int) { p.add(p.w.Properties[k].Name, kind, uint64(k)) }

func (p *Probe) checkState(kind uint64) {
	p.w.CheckState(false, func(k int, _ error) { p.property(kind, k) }, func(k int) { p.property(kind, k) })
}

// examine lists the facts of a state, in order. The search may never reach the state, so a fault is only a fact.
func (p *Probe) examine(state []uint64) {
	w := p.w
	p.facts, p.next = p.facts[:0], p.next[:0]
	defer func() {
		if cause := recover(); cause != nil {
			if _, fault := cause.(*EvaluationError); !fault {
				panic(cause)
			}
			p.facts, p.next = append(p.facts[:0], fact{0, w.Where()}), p.next[:0]
		}
		slices.SortStableFunc(p.facts, func(a, b fact) int { return cmp.Compare(a.sum, b.sum) })
		p.facts = slices.CompactFunc(p.facts, func(a, b fact) bool { return a.sum == b.sum })
	}()
	w.LoadRaw(bytesOf(state))
	w.Loaded()
	copy(w.to, state)
	p.checkState(5)
	if len(w.Machine.Atoms) > 0 {
		truth := w.Atoms(false)
		for k, a := range w.Machine.Atoms {
			if truth.Has(k) {
				p.add(a.Property, 6, uint64(k))
			}
		}
	}
	w.Expand(p, false)
}

// differs names a definition that has a fact in only one of the state at hand and another, or returns "".
func (p *Probe) differs(other []uint64) string {
	p.own, p.facts = p.facts, p.own
	p.examine(other)
	p.own, p.facts = p.facts, p.own
	a, b := p.facts, p.own
	for len(a) > 0 && len(b) > 0 && a[0].sum == b[0].sum {
		a, b = a[1:], b[1:]
	}
	switch {
	case len(a) > 0 && (len(b) == 0 || a[0].sum < b[0].sum):
		return a[0].name
	case len(b) > 0:
		return b[0].name
	}
	return ""
}

// Asymmetry names a definition that treats a state and one of its images differently, or returns "". It tries all
// images unless there are more than most, and otherwise the reversed order and one that the state's hash selects.
// If isWatched is set, this process has evaluated all formulas in the state, and only uneven actions are compared.
func (p *Probe) Asymmetry(encoded []byte, most int, isWatched bool) string {
	w, in := p.w, p.w.Interpreted
	w.skipped = w.skipped[:0]
	for a := range w.actions {
		w.skipped = append(w.skipped, isWatched && !in.HasUnevenSteps(a))
	}
	w.by = Reductions{Symmetry: true}
	w.LoadRaw(encoded)
	images := [][]uint64{slices.Clone(w.from)}
	clear(p.known)
	p.known[codec.Hash(bytesOf(w.from))] = true
	add := func(renaming int) {
		w.session.(Renamer).Rename(w.to, images[0], renaming)
		if hash := codec.Hash(bytesOf(w.to)); !p.known[hash] {
			p.known[hash], images = true, append(images, slices.Clone(w.to))
		}
	}
	add(in.Reversal)
	add(1 + int(codec.Hash(encoded)%uint64(in.Renamings-1)))
	least := len(images)
	for k := 1; k < in.Renamings && len(images) <= most; k++ {
		add(k)
	}
	if len(images) > most {
		images = images[:least]
	}
	if len(images) > 1 {
		p.examine(images[0])
	}
	for _, image := range images[1:] {
		if culprit := p.differs(image); culprit != "" {
			return culprit
		}
	}
	return ""
}

// SameView reports whether a model has a view, in which two states are equal. The machine need not use that view.
func SameView(m *Machine, a, b []byte) bool {
	if m.Interpreted == nil || m.Interpreted.View == "" {
		return false
	}
	w := newInterpreted(m)
	w.by = Reductions{View: true}
	w.LoadRaw(a)
	first := w.Loaded()
	w.LoadRaw(b)
	return w.Loaded() == first
}

// TestView visits all states until it has smallView of them, or idleLevels levels have had no new view. After that it
// visits up to alikeStates with each view. Levels matter because a view often hides a value that grows with each step.
const smallView, idleLevels, alikeStates = 20_000, 200, 3

// viewClass is what TestView knows of the states with one view.
type viewClass struct {
	first   []uint64
	facts   uint64 // a hash of those of first
	members int
}

// TestView searches from the states that starts makes current, and compares the states that have the same view. It
// names a definition that treats two of them differently. Otherwise, complete says that it has visited all states.
// It visits no states with further views once it has so many.
func (p *Probe) TestView(ctx context.Context, starts func(States, func()), views int) (culprit string, complete bool) {
	w, words := p.w, p.w.Interpreted.Words
	w.by, w.skipped, complete = Reductions{View: true}, nil, true
	seen, classes, queue := map[uint64]bool{}, map[uint64]viewClass{}, [][]uint64(nil)
	idle, inLevel := 0, 0 // the levels since the last new view, and the states that are left of this level
	admit := func(reached []uint64) {
		state := slices.Clone(reached)
		if len(w.Symmetric) > 0 {
			w.session.Key(state, reached, Reductions{Symmetry: true, Exact: true})
		}
		hash := codec.Hash(bytesOf(state))
		if seen[hash] {
			return
		}
		view := w.fingerprint(state)
		small := len(seen) < smallView && idle < idleLevels
		class, isKnown := classes[view]
		if hasRoom := isKnown || len(classes) < views; hasRoom && (small || class.members < alikeStates) {
			class.members++
			seen[hash], classes[view], queue = true, class, append(queue, state)
		} else {
			complete = false
		}
	}
	starts(w, func() {
		if w.Within(false) < 0 {
			admit(w.to)
		}
	})
	for ; len(queue) > 0 && ctx.Err() == nil; queue = queue[1:] {
		if inLevel == 0 {
			idle, inLevel = idle+1, len(queue)
		}
		inLevel--
		p.examine(queue[0])
		sum := uint64(0)
		for _, f := range p.facts {
			sum = codec.Mix(sum, f.sum)
		}
		if class := classes[w.own]; class.first == nil {
			classes[w.own], idle = viewClass{queue[0], sum, class.members}, 0
		} else if class.facts != sum {
			return p.differs(class.first), false
		}
		for next := range slices.Chunk(p.next, words) {
			admit(next)
		}
	}
	return "", complete && len(queue) == 0
}
