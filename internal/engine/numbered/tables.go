package numbered

import (
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Model is what the tables are about.
type Model struct {
	reduction.Options
	Parts    *codec.Parts
	Integers *codec.Integers
	History  []codec.Field
	Nodes    int
	// FirstNode is the position of the first node in a renaming, or -1 if nodes are not renamed.
	FirstNode int
	// Reduces says that some reduction of messages is in use.
	Reduces bool
}

// Judge evaluates a model's properties for one goroutine. Its methods report whether there is nothing to report.
type Judge interface {
	// From announces steps from another state.
	From()
	// Step judges a step of an action. stays says that it changes nothing but the network.
	Step(action int, before, after unsafe.Pointer, step steps.Step, stays bool) bool
	State(s unsafe.Pointer) bool
	// Anonymous reports whether no code has read the identity of a symmetric element since the previous call.
	Anonymous() bool
}

// Tables are shared by the workers of one search.
type Tables struct {
	Model
	shape
	handlers []int // among the actions
	limit    int   // of their size, in bytes
	workers  []*Worker

	mu      sync.Mutex // for all
	all     values
	version atomic.Uint64 // grows with all
	lists   arena

	controls hashtable.Shared // by the key of a control state: its facts
	edges    hashtable.Shared // by the key of a step: the facts about the control state after it
	receipts hashtable.Shared // by message and receiver: a receipt
	outcomes hashtable.Shared // by message, sender and receiver: an outcome
	links    hashtable.Shared // likewise, by all messages between two nodes
	equal    hashtable.Shared // by the hash of a list: its place
	known    hashtable.Shared // by the key of a state: its fingerprint

	stale bool // the properties have changed
	yield yield
}

// New returns empty tables that grow to about limit bytes, or nil if the nodes have no places of their own in a state.
func New(m Model, limit int) *Tables {
	h, ok := shapeOf(&m)
	if !ok {
		return nil
	}
	t := &Tables{Model: m, shape: h, limit: limit}
	for a, act := range m.Actions {
		if act.Receives != nil {
			t.handlers = append(t.handlers, a)
		}
	}
	t.lists.init(limit / 2)
	t.Prepare(0)
	return t
}

// Invalidate makes Prepare forget what the properties have said.
func (t *Tables) Invalidate() { t.stale = true }

// Prepare makes room for a round of so many states, and forgets the states that the previous one has made. No worker
// may be running.
func (t *Tables) Prepare(states int) {
	for _, w := range t.workers {
		w.made.clear()
		t.yield.asked += w.asked
		t.yield.answered += w.answered
		w.asked, w.answered = 0, 0
	}
	if t.yield.review(states) {
		return
	}
	if t.all.crowded(t.limit/4) || t.lists.size() > t.limit/4 {
		t.all, t.stale = values{}, true
		t.lists.clear()
		for _, m := range []*hashtable.Shared{&t.receipts, &t.outcomes, &t.links, &t.equal} {
			m.Clear()
		}
		for _, w := range t.workers {
			w.forget()
		}
	}
	if t.stale {
		t.stale = false
		t.controls.Clear()
		t.edges.Clear()
	}
	t.controls.Reserve(states/2, t.limit/16)
	t.edges.Reserve(states, t.limit/16)
	t.receipts.Reserve(states/4, t.limit/16)
	t.equal.Reserve(states/16, t.limit/64)
	if t.Reduces {
		t.outcomes.Reserve(states, t.limit/8)
		t.links.Reserve(states, t.limit/8)
	}
	t.known.Reserve(states, t.limit/8)
}

// yield decides whether the tables are used. They rest while they cannot describe most states, which changes as a
// search goes on.
type yield struct {
	asked, answered int // states, since the last review
	total           int // the states of all rounds
	wakes           int // the total at which they are tried again
}

func (y *yield) resting() bool { return y.total < y.wakes }

// review is called before a round of so many states. It reports whether the tables rest.
func (y *yield) review(states int) bool {
	y.total += states
	if y.asked < 1<<12 {
		return y.resting()
	}
	if 2*y.answered < y.asked {
		y.wakes = 8 * y.total
	}
	y.asked, y.answered = 0, 0
	return y.resting()
}

// Free gives back the memory outside the heap.
func (t *Tables) Free() {
	t.lists.free()
	for _, m := range []*hashtable.Shared{&t.controls, &t.edges, &t.receipts, &t.outcomes, &t.links, &t.equal, &t.known} {
		m.Free()
	}
}
