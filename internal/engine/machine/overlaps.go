package machine

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"sync/atomic"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file decides whether a model writes through overlapping slices, which copying separates. The search only notes
// that slices can overlap: see steps.Action.Overlaps. A second search then runs the actions on a state that is never
// copied, and compares each step with the same step on a copy. It tells states apart by their capacities and
// overlaps too.

// watching returns actions whose steps are examined for overlap, if the state can have any.
func (c *Machine) watching(actions []*steps.Action) []*steps.Action {
	if c.model.Interpreted != nil || !c.layout.CanOverlap() {
		return actions
	}
	c.overlaps = new(atomic.Bool)
	return changed(actions, func(a *steps.Action) {
		a.Overlaps = c.overlaps
		if a.Receives != nil && a.Receives.Err == nil && !c.layout.Graph() {
			a.Handler = a.Watched(c.layout)
		}
	})
}

func changed(actions []*steps.Action, change func(*steps.Action)) (all []*steps.Action) {
	for _, a := range actions {
		its := *a
		change(&its)
		all = append(all, &its)
	}
	return all
}

// watchInitial examines an initial state for overlap.
func (c *Machine) watchInitial(of *codec.Scratch, s unsafe.Pointer) {
	if c.overlaps == nil {
		return
	}
	var spans codec.Spans
	spans.Add(nil, of, s)
	if spans.Overlap() {
		c.overlaps.Store(true)
	}
}

// CanOverlap reports whether the state can hold slices that overlap.
func (c *Machine) CanOverlap() bool { return c.overlaps != nil }

// CopiesMayDiffer reports whether the state has slices, maps or pointers that a copy does not keep as they are.
func (c *Machine) CopiesMayDiffer() bool {
	return c.CanOverlap() || c.model.Interpreted == nil && c.layout.Graph()
}

// SawOverlap reports whether the machine's workers have met a state or a step in which slices may overlap.
func (c *Machine) SawOverlap() bool { return c.overlaps != nil && c.overlaps.Load() }

// OverlapScope limits SearchOverlaps. The zero value means all behaviours.
type OverlapScope struct {
	// Follows, unless it is nil, reports whether to take a step after so many others.
	Follows func(before int, label string) bool
	States  uint64 // 0 means no limit
	// Holds says that the invariants hold on copies, so that any failure is a difference.
	Holds bool
	// Slow, unless it is nil, is called once if there are many states.
	Slow func()
	// ChangesArgument, unless it is nil, is told the actions that write to an argument that is a part of the state.
	ChangesArgument func(action string)
}

const manyOverlapStates = 100_000

// SearchOverlaps returns an error if a step in the scope has another result on the original state than on a copy.
// It returns false if ctx or scope.States has ended it early.
func (c *Machine) SearchOverlaps(ctx context.Context, scope OverlapScope) (complete bool, err error) {
	initialMemory.Lock()
	defer initialMemory.Unlock()
	s := &overlapSearch{walker: c.newWalker(), ctx: ctx, scope: scope, capper: newWorker(c)}
	s.sharing = steps.New(c.layout, changed(s.unwatched(), func(a *steps.Action) {
		params := a.Params
		a.Params = func() steps.Params { return params().Uncopied() }
	}))
	for s.again = true; s.again; {
		if difference := s.run(); difference != "" {
			return false, &CopyError{c.Name, difference}
		}
	}
	return !s.stopped, nil
}

// overlapSearch is a breadth-first search in which a state is brought back by restoring its memory. Between two states,
// all memory is as the model has left it.
type overlapSearch struct {
	*walker
	ctx     context.Context
	scope   OverlapScope
	sharing *steps.Steps // like direct, but its parameters share their slices with the state
	capper  *worker

	seen           map[[2]uint64]struct{}
	queue          []overlapState
	at             overlapState
	initial        codec.Saved // the memory of all initial states
	stopped, again bool

	// Memory outside the state that actions store in it, and its contents.
	outside, contents [][]byte

	spans, ofCopy      codec.Spans
	key, got, expected []byte
}

type overlapState struct {
	saved   codec.Saved
	initial codec.Saved // the memory that its initial state referred to
	trail   *trail
	depth   int
}

// trail lists steps, the last one first.
type trail struct {
	label  string
	before *trail
}

func (t *trail) labels() (labels []string) {
	for ; t != nil; t = t.before {
		labels = append(labels, t.label)
	}
	slices.Reverse(labels)
	return labels
}

func (s *overlapSearch) over() bool {
	s.stopped = s.stopped || s.ctx.Err() != nil || s.scope.States > 0 && uint64(len(s.seen)) > s.scope.States
	return s.stopped
}

// run returns the first difference, or "".
func (s *overlapSearch) run() (difference string) {
	s.seen, s.queue, s.initial, s.again = map[[2]uint64]struct{}{}, nil, nil, false
	s.original = s.layout.NewOriginal(s.layout.New())
	s.start()
	for len(s.queue) > 0 && !s.over() && !s.again && difference == "" {
		s.at, s.queue[0] = s.queue[0], overlapState{}
		s.queue = s.queue[1:]
		difference = s.expand()
		for _, memory := range s.outside[len(s.contents):] {
			s.contents = append(s.contents, bytes.Clone(memory))
		}
	}
	return difference
}

func (s *overlapSearch) start() {
	defer func() { // an iterator may ignore the result of yield
		if s.stopped {
			_ = recover()
		}
	}()
	for state := range s.model.Init {
		if s.over() {
			return
		}
		s.layout.Assign(s.original.At, state)
		pristine := s.original.Save()
		s.admit(state, overlapState{initial: pristine[1:]}, nil)
		pristine.Restore()
		s.initial = append(s.initial, pristine...)
	}
}

// admit queues the original, which has the given value, unless it is known. The label is nil for an initial state.
func (s *overlapSearch) admit(value unsafe.Pointer, from overlapState, label func() string) {
	if slices.ContainsFunc(s.model.Constraints, func(c Constraint) bool { return !c.Holds(value) }) {
		return
	}
	if w := s.capper; w.capping != nil { // there is no end to the states otherwise
		w.steps.Memory.Copy(w.work, value)
		w.capGaps(w.work)
		value = w.work
	}
	s.key = s.layout.Append(s.key[:0], value)
	n := len(s.key)
	s.key = s.spans.Shape(s.key, s.layout, s.original.At, s.outside)
	if s.scope.Follows != nil && label != nil { // a behaviour may pass through a state twice
		s.key = binary.AppendUvarint(s.key, uint64(from.depth+1))
	}
	key := [2]uint64{codec.Hash(s.key[:n]), codec.Hash(s.key[n:])}
	if _, known := s.seen[key]; known {
		return
	}
	s.seen[key] = struct{}{}
	if len(s.seen) == manyOverlapStates && s.scope.Slow != nil {
		s.scope.Slow()
	}
	s.original.Separate(&s.spans)
	next := overlapState{saved: s.original.Save(), initial: from.initial}
	if label != nil {
		next.trail, next.depth = &trail{label(), from.trail}, from.depth+1
	}
	s.queue = append(s.queue, next)
}

// expand compares all steps from the state at hand.
func (s *overlapSearch) expand() (difference string) {
	defer s.at.saved.Now().Restore()
	defer func() {
		switch cause := recover(); {
		case cause == nil:
		case s.running == "":
			difference = fmt.Sprintf("the model panics after the steps %v: %v", s.at.trail.labels(), cause)
		default:
			difference = s.explain(fmt.Sprintf("%s panics (%v) on the original state but not on a copy",
				s.running, cause))
		}
	}()
	s.at.saved.Restore()
	s.before.take(s.original.At)
	if reader := s.readsInitial(); reader != "" {
		return s.explainInitial(reader)
	}
	if difference = s.invariants(s.scope.Holds); difference != "" {
		return s.explain(difference)
	}
	s.copied.From(s.before.state)
	for a, act := range s.actions {
		n := s.copied.Params(a).Load(s.before.state)
		if own := s.direct.Params(a).Load(s.original.At); own != n {
			return s.explain(fmt.Sprintf("the domain of %s has %d values on the original state but %d on a copy",
				act.Name, own, n))
		}
		s.sharing.Params(a).Load(s.original.At)
		s.copied.Of(a)
		running := "action " + act.Name
		for k := range n {
			label := func() string { return s.label(act, s.copied.Params(a).Args(k)) }
			if s.scope.Follows != nil && !s.scope.Follows(s.at.depth, label()) {
				continue
			}
			s.copied.Try(k)
			if s.copied.Refused < 0 {
				s.running = running
				difference = s.mirror(label)
				s.running = ""
			}
			if difference != "" {
				return difference
			}
			if s.copied.Enabled {
				s.copied.Restore()
			}
		}
	}
	return ""
}

// mirror runs the instance that was just tried on a copy on the original too, and then restores that.
//
// An argument that comes from the state shares its slices, so that the action can store them. But an action may
// change its argument, which is its own: if that causes a difference, the action is run again with a copy.
func (s *overlapSearch) mirror(label func() string) (difference string) {
	if !s.copied.Enabled {
		if s.direct.Mirror(s.copied, s.original.At, codec.Detach) {
			return s.explain("action " + label() + " is enabled on the original state but disabled on a copy")
		}
		if !s.at.saved.Changed() {
			return ""
		}
	}
	s.ofCopy.Reset()
	s.ofCopy.Add(nil, s.copied.Memory, s.copied.After)
	s.expected = s.layout.Append(s.expected[:0], s.copied.After)
	detached := s.copied.Enabled && !s.agreesSharing()
	if detached {
		s.at.saved.Restore()
		if !s.direct.Mirror(s.copied, s.original.At, codec.Detach) {
			return s.explain("action " + label() + " is disabled on the original state but enabled on a copy")
		}
	}
	s.got = s.layout.Append(s.got[:0], s.original.At)
	if !bytes.Equal(s.got, s.expected) {
		return s.explain("action " + label() + " gives " + differing("", s.view(s.original.At), s.view(s.copied.After)))
	}
	for k, contents := range s.contents {
		if !bytes.Equal(contents, s.outside[k]) {
			return s.explain("action " + label() + " changes memory outside the state")
		}
	}
	if detached && s.scope.ChangesArgument != nil {
		s.scope.ChangesArgument(s.actions[s.copied.Instance.Action()].Name)
	}
	if s.copied.Enabled {
		s.findOutside()
		s.admit(s.copied.After, s.at, label)
	}
	s.at.saved.Restore()
	return ""
}

func (s *overlapSearch) agreesSharing() (agrees bool) {
	defer func() { _ = recover() }()
	return s.sharing.Mirror(s.copied, s.original.At, s.at.saved.DetachOthers) &&
		bytes.Equal(s.layout.Append(s.got[:0], s.original.At), s.expected)
}

// findOutside notes the slices that the step has stored both in the original and in the copy.
func (s *overlapSearch) findOutside() {
	s.spans.Reset()
	s.spans.Add(s.got[:0], s.copied.Memory, s.original.At)
	for _, memory := range s.spans.Common(&s.ofCopy) {
		if !slices.ContainsFunc(s.outside, func(o []byte) bool { return &o[0] == &memory[0] && len(o) >= len(memory) }) {
			s.outside = append(s.outside, memory)
			// An initial state may have held it, and earlier steps may have written to it.
			s.again = s.again || s.initial.Holds(memory)
		}
	}
}

// explain adds to a difference, which the original shows now, its cause, the steps that lead to it and the remedy.
func (s *overlapSearch) explain(difference string) string {
	after := s.at.saved.Now()
	s.at.saved.Restore()
	overlaps := s.original.Overlaps(s.outside)
	var was [][]byte
	for _, o := range overlaps {
		was = append(was, bytes.Clone(o.Memory))
	}
	after.Restore()
	var written []codec.Overlap
	for k, o := range overlaps {
		if !bytes.Equal(o.Memory, was[k]) {
			written = append(written, o)
		}
	}
	where := fmt.Sprintf("%s, after the steps %v", difference, s.at.trail.labels())
	all := slices.Concat(written, s.original.Overlaps(s.outside))
	if len(all) == 0 {
		return where + ": " + copyRemedy
	}
	if all[0].Second == "" {
		all[0].Second = "a package-level or captured slice"
	}
	return fmt.Sprintf("%s and %s share memory, so a write to one changes the other: %s; %s",
		all[0].First, all[0].Second, where, overlapRemedy)
}

const overlapRemedy = "store slices.Clone(x) instead of x or x[i:j], and append to a clone if the result goes elsewhere"
