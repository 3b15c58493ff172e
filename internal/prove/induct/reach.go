package induct

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// searcher visits the reachable states breadth-first, and notes the depth of each counterexample that it sees.
//
// On a derived space it also looks for the nearest states that violate a lemma or an implied invariant, or are outside
// the space. They replace the counterexamples of the enumeration, which are rarely reachable.
type searcher struct {
	machine.Ignore
	*run
	total   *tally
	worker  machine.Prover
	limit   uint64
	seen    map[uint64]bool
	next    [][]byte
	parent  []byte
	depth   int
	targets map[string][]*witness // not seen yet, by their state

	bounded  bool // a bound has excluded a state
	violated int  // the depth of the first violation, or 0
	left     bool // a reachable state is outside the derived space
}

// survey is what a search found out, besides the depths of counterexamples.
type survey struct {
	others   Reachability // of the counterexamples that it did not see
	enclosed uint64       // the number of reachable states, if all are known to be in the derived space
}

// search explores the reachable states, unless nothing depends on them.
func (r *run) search(ctx context.Context, total *tally) survey {
	s := &searcher{
		run: r, total: total, limit: r.opts.MaxReachable, seen: map[uint64]bool{}, depth: 1,
		targets: map[string][]*witness{},
	}
	for _, w := range total.witnesses() {
		s.targets[string(w.from)] = append(s.targets[string(w.from)], w)
	}
	switch {
	case len(s.targets) == 0 && (r.mode != Sampled || !r.Space.Derived()):
		return survey{others: Unknown}
	case r.mode == Sampled || total.refuted():
		s.limit = r.opts.briefReachable
	}
	if r.opts.Observer != nil {
		r.opts.Observer.Observe(Progress{Phase: "checking whether counterexamples are reachable"})
	}
	found := survey{others: Unknown}
	// Code that fails on reachable states is reported by a search of the model.
	_ = limit.Call(func() { found.others = s.explore(ctx) })
	if r.Space.Derived() && found.others != Unknown && !s.left {
		found.enclosed = uint64(len(s.seen))
	}
	return found
}

// explore runs the search, and returns what is known about the targets that it did not see.
func (s *searcher) explore(ctx context.Context) Reachability {
	s.worker = s.NewProver()
	s.worker.Keep(true)
	s.worker.Initial(func() {
		if s.worker.Within(false) < 0 {
			s.Successor(0, s.worker.Fingerprint())
		} else {
			s.bounded = true
		}
	})
	for len(s.next) > 0 {
		level := s.next
		s.next = nil
		s.depth++
		for _, s.parent = range level {
			settled := len(s.targets) == 0 && (!s.Space.Derived() || s.violated > 0)
			if uint64(len(s.seen)) > s.limit || ctx.Err() != nil || settled {
				return Unknown
			}
			s.expand()
		}
	}
	if s.bounded {
		return Unreached
	}
	return Unreachable
}

// expand takes the steps from the parent. If a module fails there, that state replaces the one in which the enumeration
// saw it fail, and the failure ends the search.
func (s *searcher) expand() {
	defer func() {
		cause := recover()
		if fault, ok := cause.(*machine.EvaluationError); ok && s.inspecting() {
			s.total.faultAt[0] = &witness{
				from: s.parent, depth: s.depth - 1, cause: fault.Error(), assertion: fault.Assertion != "",
			}
		}
		if cause != nil {
			panic(cause)
		}
	}()
	s.worker.Load(s.parent)
	s.worker.Expand(s, false)
}

// Successor implements machine.Sink.
func (s *searcher) Successor(step machine.Instance, fp uint64) {
	if s.seen[fp] {
		return
	}
	s.seen[fp] = true
	raw := s.worker.EncodeRaw(nil)
	s.next = append(s.next, raw)
	for _, w := range s.targets[string(raw)] {
		w.depth = s.depth
	}
	delete(s.targets, string(raw))
	if !s.inspecting() || !s.lemmasHold(step) {
		return
	}
	s.worker.CheckState(false, func(p int, _ error) {
		s.violated = s.depth
		s.replace(&s.total.impliedAt[p], &witness{from: raw, depth: s.depth})
	}, nil)
	if !s.left && s.Space.Locate(s.worker.Current(), nil) != nil {
		if s.left = true; s.parent != nil {
			s.replace(&s.total.outsideAt[step.Action()+1], s.stepped(step))
		}
	}
}

// Cut implements machine.Sink.
func (s *searcher) Cut(step machine.Instance, _ int) {
	if s.bounded = true; s.inspecting() {
		s.lemmasHold(step)
	}
}

// Refused implements machine.Sink.
func (s *searcher) Refused(machine.Instance, int) { s.bounded = s.bounded || s.worker.Moves() }

// inspecting reports whether the states at this depth are checked. If so, their parents satisfy all lemmas.
func (s *searcher) inspecting() bool {
	return s.Space.Derived() && (s.violated == 0 || s.violated == s.depth)
}

// lemmasHold checks the lemmas in the current state. The enumeration has reported the initial states that fail.
func (s *searcher) lemmasHold(step machine.Instance) bool {
	failing := s.worker.Failing()
	for _, i := range lemmasIn(failing) {
		if s.violated = s.depth; s.parent != nil {
			s.replace(&s.total.keptAt[i][step.Action()], s.stepped(step))
		}
	}
	return failing == 0
}

func (s *searcher) stepped(step machine.Instance) *witness {
	return &witness{from: s.parent, step: step, depth: s.depth - 1}
}

// replace makes a reachable state the counterexample of an obligation, unless it has such a one.
func (s *searcher) replace(slot **witness, w *witness) {
	old := *slot
	if old != nil && old.depth > 0 {
		return
	}
	if *slot = w; old == nil {
		return
	}
	key := string(old.from)
	s.targets[key] = slices.DeleteFunc(s.targets[key], func(x *witness) bool { return x == old })
	if len(s.targets[key]) == 0 {
		delete(s.targets, key)
	}
}
