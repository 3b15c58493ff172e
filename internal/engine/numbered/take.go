package numbered

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file takes steps in the parent's whole control state, for the properties, the certificate, and the actions that
// are not predicted.

// taking is the scratch space for that.
type taking struct {
	steps    *steps.Steps
	begun    bool           // with the parent
	with, to unsafe.Pointer // with has the message that is received
}

func (w *Worker) begin() *taking {
	x := &w.taking
	if !x.begun {
		x.begun = true
		x.steps.From(w.parent.s)
		w.judge.From()
		if w.cert != nil {
			w.cert.Load(w.parent.s)
		}
	}
	return x
}

// runActions lists the steps of the actions that the entries do not predict in the parent.
func (w *Worker) runActions() {
	p, b, st := &w.parent, &w.batch, w.begin().steps
	for a, act := range w.Actions {
		if act.Receives != nil || p.facts&unpredicted(a) == 0 {
			continue
		}
		for st.Of(a); st.Next(); {
			if st.Refused >= 0 {
				b.Refused = append(b.Refused, Refusal{st.Instance, st.Refused})
				continue
			}
			m := move{step: st.Instance, sent: w.pack(w.sentIn(st.After)), stays: w.sameControl(st.After, p.s)}
			if m.stays {
				w.offer(m, 0)
				continue
			}
			b.Enabled[a]++
			require(w.judge.Step(a, p.s, st.After, st.Step(), false))
			s, row := w.insert(successor{move: m, step: m.step, judged: true})
			s.facts = w.arrive(row, st.After)
			for node := range w.Nodes {
				if row[node] != p.row[node] {
					s.changed |= 1 << node
				}
			}
		}
	}
}

// arrive changes a copy of the parent's row into that of the state after a step, and returns the facts about it.
func (w *Worker) arrive(row []uint32, after unsafe.Pointer) facts {
	s := w.sealed(w.taking.to, after)
	w.number(row, s, w.parent.s)
	return w.reached(row, s)
}

// reached returns the facts about s, a successor's control state.
func (w *Worker) reached(row []uint32, s unsafe.Pointer) facts {
	w.learn(s, row)
	f := w.control(w.key(row, nil, w.sorting(row, nil))+anyImage, s, row)
	require(f&hidden == 0 || !w.Confluent) // what it sends is not known
	return f & (quiet | large | history)
}

// stepKey is the same for steps that properties cannot tell apart, unless they read arguments.
func (w *Worker) stepKey(m *move) uint64 {
	p := &w.parent
	step := w.imageOf(m.local, p.renaming) + uint64(m.step.Action())
	if w.cert != nil { // which sees the messages
		step = codec.Mix(step, uint64(m.sent))
	}
	return codec.Mix(p.key, step)
}

// judged returns the facts about the control state to which a move of one node leads, after judging the step.
func (w *Worker) judged(s *successor, row []uint32) facts {
	word, known := w.edges.Get(s.key)
	if f := facts(word); known && f&rerun == 0 {
		require(f&hidden == 0)
		return f
	}
	f := hidden
	if !known && !w.whole(&s.move) && w.try(func() { f = w.assume(&s.move, row) }) {
		w.edges.Put(s.key, uint64(f))
		return f
	}
	rest := row[w.Nodes]
	if !w.try(func() { f = w.arrive(row, w.take(s)) }) {
		f = hidden
	} else if row[w.Nodes] != rest || w.Actions[s.step.Action()].Receives == nil {
		f |= rerun
	}
	w.edges.Put(s.key, uint64(f))
	require(f&hidden == 0)
	return f
}

// whole reports whether a move has to be taken by the model's code: for a history or a certificate to record it.
func (w *Worker) whole(m *move) bool {
	act := w.Actions[m.step.Action()]
	return act.Receives != nil && (act.History != nil || w.cert != nil)
}

// assume judges a move without running its code. The properties cannot read its arguments.
func (w *Worker) assume(m *move, row []uint32) facts {
	x, action := w.begin(), m.step.Action()
	w.Layout.Assign(x.to, w.parent.s)
	w.ofNodes.Assign(w.node(x.to, int(m.node)), w.parts.at[m.local].memory)
	require(w.judge.Step(action, w.parent.s, x.to, steps.Receipt(w.Actions[action].Name, w.seal), false))
	return w.reached(row, x.to)
}

// take runs the code of a step, judges it, and returns the state after it.
func (w *Worker) take(s *successor) unsafe.Pointer {
	st, action := w.begin().steps, s.step.Action()
	step := steps.Receipt(w.Actions[action].Name, w.seal) // other messages lead to the same move
	if w.Actions[action].Receives == nil {
		require(st.Apply(s.step))
		step = st.Step()
	} else {
		channel := w.Net.In(w.taking.with)
		channel.Messages.Truncate(0)
		w.Net.Send(channel, w.messages.at[w.parent.messages[s.step.Value()]].memory)
		st.In(action, w.taking.with)
		require(st.Apply(s.move.step))
		if w.cert != nil {
			w.cert.Observe(st.After)
		}
	}
	require(w.judge.Step(action, w.parent.s, st.After, step, false))
	return st.After
}

// certify tells the certificate of the steps of the actions, of the parent's messages, and of the replies that change
// no node.
func (w *Worker) certify() {
	p := &w.parent
	if _, known := w.edges.Get(p.key); !known {
		require(w.try(w.observeActions))
		w.edges.Put(p.key, 0)
	}
	tell := func(m uint32, when string) {
		it := w.messages.at[m]
		w.cert.Sent(it.memory, w.parts.at[p.row[it.from]].memory, w.parts.at[p.row[it.to]].memory, when)
	}
	for _, m := range p.messages {
		key := codec.Mix(w.situation(m, p.row), 1)
		if _, known := w.outcomes.Get(key); known {
			continue
		}
		tell(m, "the reductions were applied")
		local := true
		for _, reply := range w.unpack(nil, w.replies(m, p.row[w.facts[m].to])) {
			tell(reply, "sending it")
			local = local && w.between(reply, m)
		}
		if local {
			w.outcomes.Put(key, 0)
		}
	}
}

func (w *Worker) observeActions() {
	st := w.begin().steps
	w.cert.Observe(w.parent.s)
	for a, act := range w.Actions {
		if act.Receives != nil {
			continue
		}
		for st.Of(a); st.Next(); {
			if st.Refused < 0 {
				w.cert.Observe(st.After)
			}
		}
	}
}
