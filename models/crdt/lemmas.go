package crdt

import (
	"errors"
	"fmt"
	"iter"

	"github.com/mcheck/mcheck/spec"
)

// form is what docs/proofs/crdt.md says of the payloads of a type: what has become of the
// updates of which a version is made, whatever the order in which they came.
type form struct {
	name, doc string
	check     func(h *History, p *Value, seen Dots) error
}

// formed is a type with forms.
type formed interface {
	Forms() []form
}

// wrongPayloadError has the payload that a form expects.
type wrongPayloadError struct{ want Value }

func (e wrongPayloadError) Error() string { return fmt.Sprint("expected the payload ", e.want) }

// payloadIs is the form that a payload is what is given of the updates in it.
func payloadIs(name, doc string, want func(h *History, seen Dots) Value) []form {
	return []form{{name, doc, func(h *History, p *Value, seen Dots) error {
		if want := want(h, seen); *p != want {
			return wrongPayloadError{want}
		}
		return nil
	}}}
}

// forms are the properties that the versions have the forms of their type.
func (m *machine) forms(versions func(*State) iter.Seq[Version]) (all []spec.Property[State]) {
	data, ok := m.data.(formed)
	if !ok {
		return nil
	}
	for _, f := range data.Forms() {
		all = append(all, spec.Invariant(f.name, func(s *State) error {
			for v := range versions(s) {
				err := f.check(&s.History, &v.Payload, v.Seen)
				if wrong, ok := errors.AsType[wrongPayloadError](err); ok {
					return fmt.Errorf("the updates %v give %q instead of %q", v.Seen, m.plain(v.Payload), m.plain(wrong.want))
				}
				if err != nil {
					return err
				}
			}
			return nil
		}).Doc(f.doc).ReadsHistory())
	}
	return all
}

// lemmas are what the proof says of state-based types: every version that was ever sent
// has what it should.
func (g gossip) lemmas() []spec.Property[State] {
	versions := func(s *State) iter.Seq[Version] {
		return func(yield func(Version) bool) { s.Sent.All()(func(m Message) bool { return yield(m.Version) }) }
	}
	return append(g.forms(versions),
		spec.Invariant("PastsSeen", func(s *State) error {
			for v := range versions(s) {
				if err := s.History.closed(v.Seen); err != nil {
					return err
				}
			}
			return g.pastClosed(s)
		}).Doc("every version and every update's causal past is closed under causality").ReadsHistory())
}

// lemmas are what the proof says of operation-based types.
func (b broadcast) lemmas() []spec.Property[State] {
	versions := func(s *State) iter.Seq[Version] {
		return func(yield func(Version) bool) {
			for i := range b.Replicas.All() {
				if !yield(s.Replica.Get(i)) {
					return
				}
			}
		}
	}
	return append(b.forms(versions),
		spec.StepInvariant("DeliveredOnce", b.deliveredOnce).OfActions("Deliver").Doc("no operation is delivered twice"))
}

func (b broadcast) deliveredOnce(old, _ *State, step spec.Step) error {
	i, m := step.Args()[0].(Replica), step.Args()[1].(Message)
	if old.Replica.At(i).Seen.Has(m.ID) {
		return fmt.Errorf("%v is delivered to %v again", m, i)
	}
	return nil
}

// ownUpdatesSeen: a replica has its own updates, and each of them has seen the earlier.
func (m *machine) ownUpdatesSeen(s *State) error {
	made := s.History.Dots()
	for i := range m.Replicas.All() {
		if seen := s.Replica.At(i).Seen; seen.Count(i) < made.Count(i) {
			return fmt.Errorf("%v has %v, but not all of its own updates", i, seen)
		}
	}
	for d := range made.All() {
		if past := s.History.At(d).Past; past.Count(d.By) < int(d.N)-1 {
			return fmt.Errorf("%v has seen %v, but not all earlier updates of its replica", d, past)
		}
	}
	return nil
}

// The forms of the types.

// countsSeen are the numbers of the given updates, by their replica, that are of the kind.
func (h *History) countsSeen(seen Dots, kind Kind) (n counts) {
	for d := range h.Which(seen, Op{Kind: kind}) {
		*n.At(d.By)++
	}
	return n
}

// Forms implements formed.
func (c gCounter) Forms() []form {
	return payloadIs("CountsSeen", "each count is the number of the seen updates of its replica",
		func(h *History, seen Dots) Value { return Value{in: inCounts, counts: h.countsSeen(seen, Inc)} })
}

// Forms implements formed.
func (c pnCounter) Forms() []form {
	return payloadIs("CountsSeen", "each count is the number of the seen increments, or decrements, of its replica",
		func(h *History, seen Dots) Value {
			return Value{in: inBoth, both: incsAndDecs{h.countsSeen(seen, Inc), h.countsSeen(seen, Dec)}}
		})
}

// elementsSeen are those that one of the given updates is about.
func (h *History) elementsSeen(seen Dots, kind Kind) Elements {
	return elements(func(e Element) bool { return h.any(seen, Op{Kind: kind, Elem: e}) })
}

// Forms implements formed.
func (c gSet) Forms() []form {
	return payloadIs("ElementsSeen", "the elements are those of the updates that were seen",
		func(h *History, seen Dots) Value { return Value{in: inElements, elements: h.elementsSeen(seen, Add)} })
}

// Forms implements formed.
func (c twoPSet) Forms() []form {
	return payloadIs("ElementsSeen", "the elements are those of the updates that were seen",
		func(h *History, seen Dots) Value {
			return Value{in: inPhases, phases: twoPhases{h.elementsSeen(seen, Add), h.elementsSeen(seen, Remove)}}
		})
}

// tagsSeen are the additions of each element among the given updates, and the additions
// that the removals among them have seen.
func (c Config) tagsSeen(h *History, seen Dots) (p tagged) {
	for e := range c.Elements.All() {
		t, add := p.At(e), Op{Kind: Add, Elem: e}
		for d := range h.Which(seen, add) {
			t.Added.Add(d)
		}
		for r := range h.Which(seen, Op{Kind: Remove, Elem: e}) {
			for d := range h.Which(h.At(r).Past, add) {
				t.Removed.Add(d)
			}
		}
	}
	return p
}

// Forms implements formed, also for the set over a broadcast.
func (c orSet) Forms() []form {
	return payloadIs("TagsSeen",
		"the tags are the observed additions and the additions that the observed removals had seen",
		func(h *History, seen Dots) Value { return Value{in: inTagged, tagged: c.tagsSeen(h, seen)} })
}

// Forms implements formed.
func (c causalSet) Forms() []form {
	return payloadIs("TagsLeft", "the tags are the observed additions, except those that a removal had seen",
		func(h *History, seen Dots) Value {
			v, t := c.Initial(), c.tagsSeen(h, seen)
			for e := range c.Elements.All() {
				v.live.Set(e, t.At(e).Added.Minus(t.At(e).Removed))
			}
			return v
		})
}

// Forms implements formed, also for the register over a broadcast.
func (c lwwRegister) Forms() []form {
	return payloadIs("LatestSeen", "the payload is the latest write that was seen, with its time",
		func(h *History, seen Dots) Value { return Value{in: inStamped, stamped: c.latest(h, seen)} })
}

// Forms implements formed.
func (c rga) Forms() []form {
	inOrder := form{"InTreeOrder", "the atoms are in the order of their tree", func(_ *History, p *Value, _ Dots) error {
		var want atoms
		if c.appendTree(&p.atoms, Dot{}, &want); p.atoms != want {
			return fmt.Errorf("payload %v is out of order; in tree order its atoms are %v", p, want)
		}
		return nil
	}}
	return append([]form{inOrder},
		payloadIs("AtomsSeen", "the atoms are the observed insertions, and an atom is deleted if its deletion was observed",
			c.atomsSeen)...)
}

// appendTree appends to `to` those of the atoms that are in the subtree of what was
// inserted behind `parent`: of two children the later one first.
func (c rga) appendTree(of *atoms, parent Dot, to *atoms) {
	var before Stamped // nothing is later than the first child
	for {
		var next Atom
		for _, a := range of.All() {
			if a.Behind == parent && c.later(a.Stamped, next.Stamped) && (before == Stamped{} || c.later(before, a.Stamped)) {
				next = a
			}
		}
		if next == (Atom{}) {
			return
		}
		to.Append(next)
		c.appendTree(of, next.ID, to)
		before = next.Stamped
	}
}

func (c rga) atomsSeen(h *History, seen Dots) Value {
	var all atoms
	for d := range seen.All() {
		if op := h.At(d).Op; op.Kind == Insert {
			all.Append(Atom{Stamped: stamped(h, d), Behind: op.Ref, Deleted: h.any(seen, Op{Kind: Delete, Ref: d})})
		}
	}
	v := c.Initial()
	c.appendTree(&all, Dot{}, &v.atoms)
	return v
}
