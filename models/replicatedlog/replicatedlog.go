package replicatedlog

import (
	"fmt"
	"iter"

	"github.com/mcheck/mcheck/spec"
)

// MaxSlots is the largest number of slots.
const MaxSlots = 4

// PerSlot is a sequence of values of V, the k-th for slot k.
type PerSlot[V any] = spec.Vec[V, [MaxSlots]V]

// State holds the module's variable, for entries of type E.
type State[E any] struct {
	Chosen PerSlot[spec.Set[E]] // chosen[s]
}

// Config holds the constants, and the bug that is built in ("" for none).
type Config[E any] struct {
	Entries iter.Seq[E]      // Entry
	Domains []spec.AnyDomain // of the index types in entries; their elements are alike
	Slots   int
	Batch   int  // how many entries a step can choose
	InOrder bool // a slot has to wait for those before it
	Bug     string
}

// The bugs.
const (
	ChooseAgain = "choose-again"
	ChangeMind  = "change-mind"
	LeaveGap    = "leave-gap"
)

// choose: the entries are chosen for a slot and those behind it. None of these has an
// entry yet; with InOrder all before them have.
func (c Config[E]) choose(s *State[E], slot int, entries PerSlot[E]) bool {
	if slot+entries.Len()-1 > c.Slots || c.InOrder && c.Bug != LeaveGap && s.gapBefore(slot) {
		return false
	}
	for k := range entries.All() {
		if s.Chosen.At(slot+k-1).Len() > 0 && c.Bug != ChooseAgain && c.Bug != ChangeMind {
			return false
		}
	}
	for k, e := range entries.All() {
		chosen := s.Chosen.At(slot + k - 1)
		if c.Bug == ChangeMind {
			*chosen = spec.Set[E]{}
		}
		chosen.Add(e)
	}
	return true
}

// gapBefore reports whether a slot before the given one has no entry.
func (s *State[E]) gapBefore(slot int) bool {
	for before := range spec.Range(1, slot-1) {
		if s.Chosen.At(before).Len() == 0 {
			return true
		}
	}
	return false
}

// batches iterates over all non-empty sequences of at most n entries, shorter ones first.
func (c Config[E]) batches(n int) iter.Seq[PerSlot[E]] {
	var extend func(batch PerSlot[E], length int, yield func(PerSlot[E]) bool) bool
	extend = func(batch PerSlot[E], length int, yield func(PerSlot[E]) bool) bool {
		if batch.Len() == length {
			return yield(batch)
		}
		for e := range c.Entries {
			longer := batch
			longer.Append(e)
			if !extend(longer, length, yield) {
				return false
			}
		}
		return true
	}
	return func(yield func(PerSlot[E]) bool) {
		for length := 1; length <= n; length++ {
			if !extend(PerSlot[E]{}, length, yield) {
				return
			}
		}
	}
}

// candidates iterates over the slots, each with the batches that fit between it and the end of the log.
// It omits the slots that choose would reject because they are already filled.
func (c Config[E]) candidates(s *State[E]) iter.Seq2[int, PerSlot[E]] {
	return func(yield func(int, PerSlot[E]) bool) {
		for slot := range spec.Range(1, c.Slots) {
			if c.Bug == "" && s.Chosen.At(slot).Len() > 0 {
				continue
			}
			for batch := range c.batches(min(c.Batch, c.Slots-slot+1)) {
				if !yield(slot, batch) {
					return
				}
			}
		}
	}
}

// Model returns the specification for the given constants.
func (c Config[E]) Model() spec.Model[State[E]] {
	return c.model(spec.ForAll2("Choose", spec.Product(spec.Range(1, c.Slots), c.batches(c.Batch)), c.choose))
}

// model returns the specification with the given form of its only action.
func (c Config[E]) model(choose *spec.Action2[State[E], int, PerSlot[E]]) spec.Model[State[E]] {
	var init State[E]
	for range c.Slots {
		init.Chosen.Append(spec.Set[E]{})
	}
	properties := []spec.Property[State[E]]{
		spec.Invariant("Agreement", agreement[E]).Doc("at most one entry is chosen for a slot"),
		spec.StepInvariant("Stability", stability[E]).Doc("an entry that is chosen for a slot stays chosen"),
		spec.Reachable("Full", func(s *State[E]) bool { return !s.gapBefore(c.Slots + 1) }).Doc("an entry is chosen for every slot"),
	}
	if c.InOrder {
		properties = append(properties, spec.Invariant("NoGaps", noGaps[E]).Doc("the log has no gaps"))
	} else {
		properties = append(properties, spec.Reachable("Gap", func(s *State[E]) bool { return noGaps(s) != nil }).
			Doc("a slot has an entry while an earlier slot is empty").Needs("slots >= 2", c.Slots >= 2))
	}
	return spec.Model[State[E]]{
		Name:     "replicatedlog",
		Doc:      about,
		Domains:  c.Domains,
		Symmetry: c.Domains,
		Init:     spec.Only(init),
		Actions: []spec.Action[State[E]]{
			choose.Cites("entries are chosen for empty slots"),
		},
		Properties:    properties,
		AllowDeadlock: true, // when the log is full, all is done

		Sentences: sentences(),
	}
}

// Implements claims that a protocol with state S implements the replicated log, the
// entries that it takes for chosen in a slot being given.
func Implements[S, E any](c Config[E], chosen func(s *S, slot int) spec.Set[E]) spec.Property[S] {
	// A protocol can have millions of batches, and this property is checked only on request. ForEach2 enumerates them
	// during the check, whereas ForAll2 would do so whenever the protocol's model is constructed.
	abstract := c.model(spec.ForEach2("Choose", c.candidates, c.choose))
	return spec.Refines("ReplicatedLog", abstract, func(s *S) (log State[E]) {
		for slot := range spec.Range(1, c.Slots) {
			log.Chosen.Append(chosen(s, slot))
		}
		return log
	}).OnRequest()
}

func agreement[E any](s *State[E]) error {
	for slot, entries := range s.Chosen.All() {
		if entries.Len() > 1 {
			return fmt.Errorf("in slot %d, %v are chosen", slot, entries)
		}
	}
	return nil
}

func stability[E any](old, new *State[E], _ spec.Step) error {
	for slot, was := range old.Chosen.All() {
		is := new.Chosen.Get(slot)
		for e := range was.All() {
			if !is.Has(e) {
				return fmt.Errorf("in slot %d, %v was chosen and then %v", slot, was, is)
			}
		}
	}
	return nil
}

func noGaps[E any](s *State[E]) error {
	for slot, entries := range s.Chosen.All() {
		if entries.Len() > 0 && s.gapBefore(slot) {
			return fmt.Errorf("%v is chosen in slot %d, after an empty slot", entries, slot)
		}
	}
	return nil
}
