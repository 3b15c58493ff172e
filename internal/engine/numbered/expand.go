package numbered

import (
	"math/bits"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Expansion lists the steps from a state. It is valid until the worker is used again.
type Expansion struct {
	Enabled []uint64 // the number of steps, by action
	Refused []Refusal
	// Steps has the first step to each other state and perhaps later ones, in order. Fingerprints are of those states.
	Steps        []steps.Instance
	Fingerprints []uint64
	// Large says that the state has a large integer: see codec.Large. Quiet says that its properties have nothing to
	// report, if that is known.
	Large, Quiet bool
}

// Refusal is a step that a bound refuses.
type Refusal struct {
	Step  steps.Instance
	Bound int
}

// parent is the state that is being expanded.
type parent struct {
	stage    // its control state, sealed
	row      []uint32
	messages []uint32 // in order
	large    bool     // one of them is
	keys     []uint64 // of their receipts
	facts    facts

	key      uint64 // from which those of its steps are made
	renaming uint32 // that these are made with

	links []uint8 // that have messages
	sums  [codec.MaxIndex * codec.MaxIndex]uint64
}

// load makes a state the parent.
func (w *Worker) load(state []byte) {
	p := &w.parent
	before, elements, after := w.Parts.Split(state)
	w.buffer = w.Parts.Join(w.buffer[:0], before, 0, nil, after)
	p.mem.Decode(p.s, w.buffer)
	w.Net.In(p.s).Sealed = w.seal
	w.number(p.row, p.s, nil)
	w.learn(p.s, p.row)
	for _, link := range p.links {
		p.sums[link] = 0
	}
	for _, m := range p.messages {
		w.facts[m].had = false
	}
	p.messages, p.links, p.large = w.parse(p.messages[:0], elements), p.links[:0], false
	for _, m := range p.messages {
		f := &w.facts[m]
		if p.sums[f.link] == 0 {
			p.links = append(p.links, f.link)
		}
		p.sums[f.link] += f.key
		p.large, f.had = p.large || f.large, true
	}
}

// Salts keep apart the keys of what was evaluated in any image, in this one, and in this one with a certificate.
const (
	anyImage = iota
	thisImage
	certified
)

// Expand returns the steps from a state, or nil if the tables cannot describe them. The state need not be a
// representative; its fingerprint is then not left out. If literal is set, nothing is concluded from other images of
// the state, so that a model that is not symmetric shows.
func (w *Worker) Expand(state []byte, literal bool) (x *Expansion) {
	if w.yield.resting() {
		return nil
	}
	defer func() { _ = recover() }()
	w.asked++
	p, b := &w.parent, &w.batch
	w.load(state)
	salt := uint64(thisImage)
	if p.renaming = w.identity; !literal {
		salt, p.renaming = anyImage, w.sorting(p.row, nil)
	}
	p.key = w.key(p.row, nil, p.renaming) + salt
	w.controls.Prefetch(p.key)
	p.keys = p.keys[:0]
	for _, m := range p.messages {
		p.keys = append(p.keys, w.receiptKey(m, p.row[w.facts[m].to]))
		w.receipts.Prefetch(p.keys[len(p.keys)-1])
	}
	p.facts = w.control(p.key, p.s, p.row)
	require(p.facts&hidden == 0)
	w.taking.begun = false
	if w.cert != nil {
		p.key, p.renaming = w.key(p.row, nil, w.identity)+certified, w.identity
		w.certify()
	}
	w.collect()
	w.resolve()
	own := codec.Hash(state)
	b.Steps, b.Fingerprints = b.Steps[:0], b.Fingerprints[:0]
	for k := range b.successors {
		if s := &b.successors[k]; s.fingerprint != own {
			b.Steps, b.Fingerprints = append(b.Steps, s.step), append(b.Fingerprints, s.fingerprint)
		}
	}
	b.Large, b.Quiet = p.large || p.facts&large != 0, p.facts&quiet != 0
	w.answered++
	return &b.Expansion
}

// collect counts the steps from the parent, and lists those that may lead to other states.
func (w *Worker) collect() {
	p, b := &w.parent, &w.batch
	b.Enabled = slices.Grow(b.Enabled[:0], len(w.Actions))[:len(w.Actions)]
	clear(b.Enabled)
	b.Refused, b.successors, b.rows = b.Refused[:0], b.successors[:0], b.rows[:0]
	for _, local := range p.row[:w.Nodes] {
		for _, m := range w.notes[local].entry.moves {
			switch {
			case p.facts&unpredicted(m.step.Action()) != 0:
			case m.bound != 0:
				b.Refused = append(b.Refused, Refusal{m.step, int(m.bound) - 1})
			default:
				w.offer(m, 0)
			}
		}
	}
	if p.facts>>factBits != 0 {
		require(w.try(w.runActions))
	}
	b.received, b.positions = b.received[:0], b.positions[:0]
	for k, m := range p.messages {
		r := w.receipt(p.keys[k], m, p.row[w.facts[m].to])
		for idle := uint16(r); idle != 0; idle &= idle - 1 {
			b.Enabled[w.handlers[bits.TrailingZeros16(idle)]]++
		}
		b.received = w.movesIn(b.received, r)
		for _, n := range b.received[len(b.positions):] {
			memory.Prefetch(unsafe.Pointer(&w.moves.at[n]))
			b.positions = append(b.positions, k)
		}
	}
	for i, n := range b.received {
		w.offer(w.moves.at[n], b.positions[i])
	}
}

// offer counts a move, and lists it unless it changes nothing or is listed. k is the position of the message that a
// handler receives.
func (w *Worker) offer(m move, k int) {
	b := &w.batch
	b.Enabled[m.step.Action()]++
	if m.stays && (w.Confluent || len(w.news(m.sent)) == 0) {
		return
	}
	for i := 0; k > 0 && i < len(b.successors); i++ {
		if b.successors[i].move == m {
			return
		}
	}
	s, row := w.insert(successor{move: m, step: m.step + steps.Instance(k)})
	if !m.stays {
		memory.Prefetch(unsafe.Pointer(&w.notes[m.local]))
		memory.Prefetch(unsafe.Pointer(&w.notes[m.local].marks))
		row[m.node], s.changed = m.local, 1<<m.node
	}
}

// insert lists a successor, with a copy of the parent's row.
func (w *Worker) insert(s successor) (*successor, []uint32) {
	b := &w.batch
	at := len(b.successors)
	b.successors = append(b.successors, s)
	for ; at > 0 && b.successors[at-1].step > s.step; at-- {
		b.successors[at] = b.successors[at-1]
	}
	s.row, b.rows = int32(len(b.rows)), append(b.rows, w.parent.row...)
	b.successors[at] = s
	return &b.successors[at], b.rows[s.row:]
}

// news returns those of some messages that the parent lacks. They are valid until the next call.
func (w *Worker) news(sent set) []uint32 {
	b := &w.batch
	b.news = w.unpack(b.news[:0], sent)
	n := 0
	for _, m := range b.news {
		b.news[n] = m
		if !w.facts[m].had {
			n++
		}
	}
	return b.news[:n]
}

// Image returns the encoding of a state under a renaming that is drawn from a seed.
func (w *Worker) Image(buf, state []byte, seed uint64) []byte {
	b := &w.building
	b.mem.Decode(b.s, state)
	b.perm = w.renamer.Draw(b.perm[:0], &seed)
	w.renamer.Rename(b.s, b.perm)
	return w.Layout.Append(buf, b.s)
}
