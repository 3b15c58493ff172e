package question

import (
	"context"
	"fmt"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// censusStates bounds a census.
const censusStates = 200_000

// census is a breadth-first search without reductions. Unlike explorer.Check, it keeps every state or step that
// violates an invariant, with the run that leads there, and can be continued.
type census struct {
	machine.Ignore
	name   string
	layout *codec.Layout
	worker machine.Worker
	along  []string // if not nil, the labels of the only steps to take

	seen     map[uint64]bool
	states   []*visit
	expanded int      // how many of the states have been expanded
	hits     []*visit // in order of depth
}

// visit is a state with the step that first led to it.
type visit struct {
	raw     []byte // nil for a step that is a hit
	parent  *visit
	step    machine.Instance
	depth   int
	initial int // the position of the run's first state among the initial ones
}

func newCensus(model *machine.Model, invariants ...*machine.Property) (c *census, err error) {
	m := untyped{model}.Untyped()
	m.Properties, m.Induction = invariants, nil
	m.Symmetry = nil // or else the machine encodes states otherwise than c.layout
	c = &census{name: m.Name, seen: map[uint64]bool{}}
	if c.layout, err = layoutOf(m); err != nil {
		return nil, err
	}
	compiled, err := m.Compile(machine.CompileOptions{})
	if err != nil {
		return nil, err
	}
	defer c.caught(&err)
	c.worker = compiled.NewWorker()
	position := 0
	c.worker.Initial(func() {
		c.add(&visit{initial: position}, c.worker.Fingerprint())
		position++
	})
	c.worker.Keep(true)
	return c, nil
}

func layoutOf(m *machine.Model) (*codec.Layout, error) {
	layout, err := codec.Of(m.State, m.Domains)
	if err != nil {
		return nil, err
	}
	return layout, m.LearnIgnored(layout)
}

func (c *census) caught(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("--given: model %s fails in the search for the given state: %v", c.name, cause)
	}
}

// add records the worker's state, if it is new.
func (c *census) add(v *visit, fingerprint uint64) {
	if c.seen[fingerprint] {
		return
	}
	c.seen[fingerprint] = true
	v.raw = c.worker.EncodeRaw(nil)
	c.states = append(c.states, v)
	c.worker.CheckState(false, func(int, error) { c.hits = append(c.hits, v) }, func(int) {})
}

func (c *census) after(step machine.Instance) *visit {
	parent := c.states[c.expanded]
	return &visit{parent: parent, step: step, depth: parent.depth + 1, initial: parent.initial}
}

// Successor implements machine.Sink.
func (c *census) Successor(step machine.Instance, fingerprint uint64) {
	depth := c.states[c.expanded].depth
	allowed := c.along == nil || depth < len(c.along) && c.along[depth] == c.worker.Label(step)
	if allowed && !c.seen[fingerprint] {
		c.add(c.after(step), fingerprint)
	}
}

// Violated implements machine.Sink.
func (c *census) Violated(step machine.Instance, _ int, _ error) {
	c.hits = append(c.hits, c.after(step))
}

// finished reports whether every reachable state has been visited.
func (c *census) finished() bool { return c.expanded == len(c.states) }

// until searches further levels until it has found enough, all states, or censusStates of them.
func (c *census) until(ctx context.Context, enough func() bool) (err error) {
	defer c.caught(&err)
	for !c.finished() && len(c.states) <= censusStates && !enough() {
		for end := len(c.states); c.expanded < end && len(c.states) <= censusStates; c.expanded++ {
			if ctx.Err() != nil {
				return limit.Cause(ctx)
			}
			c.worker.LoadRaw(c.states[c.expanded].raw)
			c.worker.Expand(c, false)
		}
	}
	return nil
}

func (c *census) hasHit() bool { return len(c.hits) > 0 }

// nearest returns the hits of the least depth.
func (c *census) nearest() []*visit {
	return slices.DeleteFunc(slices.Clone(c.hits), func(v *visit) bool { return v.depth > c.hits[0].depth })
}

// run returns the steps that lead to a visit.
func (c *census) run(v *visit) answer.Run {
	run := answer.Run{Initial: v.initial, Steps: make([]string, v.depth)}
	for ; v.parent != nil; v = v.parent {
		c.worker.LoadRaw(v.parent.raw)
		run.Steps[v.depth-1] = c.worker.Label(v.step)
	}
	return run
}

// startIn makes visited states the initial ones of m.
func (c *census) startIn(m *machine.Model, visits []*visit) {
	layout := c.layout
	m.Symmetry = nil
	m.Init = func(yield func(unsafe.Pointer) bool) {
		for _, v := range visits {
			state := layout.New()
			layout.NewScratch().Decode(state, v.raw)
			if !yield(state) {
				return
			}
		}
	}
}
