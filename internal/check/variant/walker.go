package variant

// This file takes the walks of comparison.sample from tables. Steps keep their order and use the same random numbers.
// Tables only suggest where to look: each example comes from a comparison of whole states.

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

type walker struct {
	comparison *comparison
	tables     *tables // nil if the models do not suit them
	random     *rand.Rand
	counts     bool // all states count in Effect.States, which takes time

	at       *control
	network  []*message // in the order of the state
	byAction [][]move   // the steps from there
}

func newWalker(c *comparison) *walker {
	return &walker{
		comparison: c, tables: newTables(c.edited, c.original), random: newRandom(),
		byAction: make([][]move, len(c.edited.model.Actions)),
	}
}

// sample takes further walks. It returns false if tables cannot do so, as when the model reads its network or panics.
func (w *walker) sample(ctx context.Context, budget int) bool {
	t := w.tables
	if t == nil {
		return false
	}
	reads := t.seal.Reads()
	failure := limit.Call(func() {
		for budget > 0 && !t.invalid && ctx.Err() == nil {
			budget -= w.walk()
		}
	})
	if failure != nil || t.invalid || t.seal.Reads() != reads {
		w.tables = nil
	}
	return w.tables != nil
}

// walk takes one walk, and returns the number of states that it has compared.
func (w *walker) walk() (states int) {
	c := w.comparison
	weights := c.weights(w.random)
	start := c.starts[w.random.IntN(len(c.starts))]
	var taken []steps.Instance
	w.begin(start)
	for states < walkLength {
		states++
		if differs := w.listSteps(); w.tables.invalid {
			return states
		} else if differs {
			c.count(c.fingerprint(w.state()))
			c.visit(w.state(), func(x *Example) {
				x.walk = w.replay(start, taken)
				x.After = slices.Clone(x.walk.actions)
			})
		} else if w.counts {
			c.count(c.fingerprint(w.state()))
		}
		next, ok := w.choose(weights)
		if !ok {
			break
		}
		taken = append(taken, next.id)
		w.take(next)
	}
	if w.agreesWithModel() {
		c.compareProperties(w.state())
	} else {
		w.tables.invalid = true
	}
	return states
}

func (w *walker) begin(state string) {
	t := w.tables
	if t.entries > maxEntries {
		t.forget()
	}
	for _, m := range w.network {
		m.present = false
	}
	w.network = w.network[:0]
	t.memory.Decode(t.state, []byte(state))
	w.send(t.drain(t.net.Sent(t.state)))
	w.at = t.control(string(t.layout.Append(nil, t.state)))
}

// listSteps fills byAction, and reports whether the two sides may differ in a way that has no example yet.
func (w *walker) listSteps() (differs bool) {
	for k := range w.byAction {
		w.byAction[k] = w.byAction[k][:0]
	}
	differs = w.list(&w.at.entry, 0)
	for position, m := range w.network {
		if e := w.tables.delivery(w.at.locals[m.to], m); e != &ignored && w.list(e, position) {
			differs = true
		}
	}
	return differs
}

// list is listSteps for one entry. The parameter of a handler is the position of its message.
func (w *walker) list(e *entry, position int) (differs bool) {
	for k := range e.moves {
		if m := &e.moves[k]; m.changes() {
			action := m.id.Action()
			w.comparison.noteTaken(m.id)
			w.byAction[action] = append(w.byAction[action], move{m.id + steps.Instance(position), m.to, m.sent})
		}
	}
	return slices.ContainsFunc(e.differences, func(d difference) bool {
		return d.changes() && w.comparison.lacks(d.kind, w.tables.models[0].Actions[d.id.Action()].Name)
	})
}

// agreesWithModel tests the tables in the current state.
func (w *walker) agreesWithModel() bool {
	edited := w.comparison.edited
	w.listSteps()
	edited.expand(w.state())
	same := func(m move, s step) bool { return m.id == s.id }
	return !w.tables.invalid && slices.EqualFunc(slices.Concat(w.byAction...), edited.steps, same)
}

func (w *walker) choose(weights []float64) (chosen *move, ok bool) {
	total := 0.0
	for action, moves := range w.byAction {
		for k := range moves {
			total += weights[action]
			if w.random.Float64()*total < weights[action] {
				chosen = &moves[k]
			}
		}
	}
	return chosen, total > 0
}

func (w *walker) take(m *move) {
	t := w.tables
	switch {
	case m.to == "":
	case t.models[0].Actions[m.id.Action()].Receives == nil:
		w.at = t.control(m.to)
	default:
		receiver := w.network[m.id.Value()].to
		t.memory.Decode(t.state, []byte(w.at.encoding))
		copy(t.nodeAt(t.net.Local(t.state, receiver+1)), m.to)
		t.buf = t.layout.Append(t.buf[:0], t.state)
		w.at = t.control(string(t.buf))
	}
	w.send(m.sent)
}

func (w *walker) send(all []*message) {
	order := func(a, b *message) int { return w.tables.net.Messages.Compare(a.at, b.at) }
	for _, m := range all {
		if m.present {
			continue
		}
		k, found := slices.BinarySearchFunc(w.network, m, order)
		w.tables.invalid = w.tables.invalid || found // the two differ only in their padding
		w.network = slices.Insert(w.network, k, m)
		m.present = true
	}
}

// state returns the encoding of the current state.
func (w *walker) state() string {
	t := w.tables
	t.memory.Decode(t.state, []byte(w.at.encoding))
	for k, m := range w.network {
		t.net.Messages.Insert(t.net.Sent(t.state), k, m.at)
	}
	t.buf = t.layout.Append(t.buf[:0], t.state)
	return string(t.buf)
}

// replay takes the steps of the walk on the model, for their labels. It panics unless they lead to the current state.
func (w *walker) replay(state string, taken []steps.Instance) *walk {
	out, s := &walk{start: state}, w.comparison.edited
	for _, id := range taken {
		s.expand(state)
		next := s.steps[slices.IndexFunc(s.steps, func(t step) bool { return t.id == id })]
		out.actions = append(out.actions, s.action(next))
		out.labels = append(out.labels, s.worker.Label(id))
		state = next.to
	}
	if state != w.state() {
		panic("variant: the tables disagree with the model")
	}
	return out
}
