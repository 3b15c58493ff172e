package variant

// This file finds out why one model cannot take a step of the other. Guards are opaque Go code, so it looks for similar
// states in which that model does take the step.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Occasion is a state in which a model takes a step, with that model's sentence for the step.
type Occasion struct {
	State    machine.Value
	Sentence string
}

// Circumstances are what is known of the state in which only one model takes the step of an example.
type Circumstances struct {
	State    machine.Value
	Previous string // the original's sentence for a step that leads to the state; may be empty
	// Occasions are states in which the other model takes a step with the same label. The most similar come first.
	Occasions []Occasion
	// Detour has the other model's sentences for a shortest run from State to such a state. It is nil if none was found.
	Detour []string
	// Alike has states in which both models take the step with one result. In those of Unlike, they differ in it.
	Alike  []Occasion
	Unlike []machine.Value
}

// CircumstancesOf examines an example of the comparison at some constants. It finds nothing if the copy has new fields.
func CircumstancesOf(ctx context.Context, e *catalog.Entry, at catalog.Constants, x Example) (found Circumstances) {
	if x.from == "" {
		return found
	}
	_ = limit.Call(func() { // the original's code may fail after an added step
		from, err := original.At(e, at)
		if err != nil {
			return
		}
		c, err := newComparison(&Effect{}, Build(e, at), from.Untyped(), true)
		if err != nil || c.edited.sharing != nil {
			return
		}
		found.Previous = c.original.previous(x, c.starts)
		refusing := c.original
		if x.Kind == Removes {
			refusing = c.edited
		}
		refusing.expand(x.from)
		found.State = refusing.worker.State()
		found.Occasions = refusing.occasions(ctx, x, c.starts)
		found.Detour = refusing.detour(ctx, x)
		found.Alike, found.Unlike = c.divide(ctx, x)
	})
	return found
}

// mostSearched limits the states of each search in this file, which only looks for an illustration.
const mostSearched = 3_000

// divide sorts the states in which a model takes the step of an example by whether the other model does the same.
func (c *comparison) divide(ctx context.Context, x Example) (alike []Occasion, unlike []machine.Value) {
	const mostVisited, mostKept = 10 * mostSearched, 300
	for _, queue := range [][]string{{x.from}, slices.Clone(c.starts)} {
		seen, alikeBefore, unlikeBefore := map[uint64]bool{}, len(alike), len(unlike)
		for k := 0; k < min(len(queue), mostVisited) && ctx.Err() == nil; k++ {
			c.edited.expand(queue[k])
			ours, weCan := c.edited.labelled(x.Action, x.label)
			if weCan || x.Kind == Removes {
				c.original.expand(queue[k])
				theirs, theyCan := c.original.labelled(x.Action, x.label)
				same := weCan && theyCan && ours.to == theirs.to
				if same && len(alike) < alikeBefore+mostKept {
					alike = append(alike, Occasion{c.original.worker.State(), c.original.example(x.Kind, theirs).Sentence})
				} else if !same && (weCan || theyCan) && len(unlike) < unlikeBefore+mostKept {
					unlike = append(unlike, c.original.worker.State())
				}
			}
			for _, t := range c.edited.steps {
				if id := c.fingerprint(t.to); !t.cut && !seen[id] { // symmetric states count once, to get further
					seen[id], queue = true, append(queue, t.to)
				}
			}
		}
	}
	return alike, unlike
}

// previous follows the actions that lead to an example, and returns the sentence of the last step, or "".
func (s *side) previous(x Example, states []string) string {
	for k, action := range x.After {
		var next []string
		seen := map[string]bool{}
		for _, state := range states[:min(len(states), mostSearched)] {
			s.expand(state)
			for _, t := range s.steps {
				if s.action(t) != action || seen[t.to] {
					continue
				}
				if t.to == x.from && k == len(x.After)-1 {
					return s.example(x.Kind, t).Sentence
				}
				seen[t.to] = true
				next = append(next, t.to)
			}
		}
		states = next
	}
	return ""
}

// detour searches breadth-first from the state of an example for one in which its step is possible.
func (s *side) detour(ctx context.Context, x Example) (sentences []string) {
	parents, queue := map[string]string{x.from: ""}, []string{x.from}
	for k := 0; k < min(len(queue), mostSearched) && ctx.Err() == nil; k++ {
		s.expand(queue[k])
		if _, ok := s.labelled(x.Action, x.label); ok {
			for state := queue[k]; state != x.from; state = parents[state] {
				s.expand(parents[state])
				last := s.steps[slices.IndexFunc(s.steps, func(t step) bool { return t.to == state })]
				sentences = slices.Insert(sentences, 0, s.example(x.Kind, last).Sentence)
			}
			return sentences
		}
		for _, t := range s.steps {
			if _, seen := parents[t.to]; !seen && !t.cut {
				parents[t.to] = queue[k]
				queue = append(queue, t.to)
			}
		}
	}
	return nil
}

// occasions searches on from the state of an example, and from the initial states.
func (s *side) occasions(ctx context.Context, x Example, starts []string) (all []Occasion) {
	const mostReturned = 200
	type candidate struct {
		state, sentence string
		distance        int
	}
	var found []candidate
	for _, queue := range [][]string{{x.from}, slices.Clone(starts)} {
		seen := map[string]bool{}
		for k := 0; k < min(len(queue), mostSearched) && ctx.Err() == nil; k++ {
			s.expand(queue[k])
			if t, ok := s.labelled(x.Action, x.label); ok {
				found = append(found, candidate{queue[k], s.example(x.Kind, t).Sentence, differingBytes(x.from, queue[k])})
			}
			for _, t := range s.steps {
				if !t.cut && !seen[t.to] {
					seen[t.to] = true
					queue = append(queue, t.to)
				}
			}
		}
	}
	sorting.StableFunc(found, func(a, b candidate) int { return a.distance - b.distance })
	for _, c := range found[:min(len(found), mostReturned)] {
		s.worker.LoadRaw([]byte(c.state))
		all = append(all, Occasion{s.worker.State(), c.sentence})
	}
	return all
}

func differingBytes(a, b string) int {
	n := max(len(a), len(b))
	for k := range min(len(a), len(b)) {
		if a[k] == b[k] {
			n--
		}
	}
	return n
}
