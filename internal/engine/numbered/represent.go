package numbered

import (
	"math/bits"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file turns numbered states into the encodings of their representatives.

// building is the scratch space for a representative.
type building struct {
	stage
	copy                    stage
	ranks                   [mostMessages / 64]uint64
	messages                []uint32
	control, elements, text []byte
	perm                    []uint8
	room                    codec.Slice // for the messages of the stage
}

// made holds the representatives that a worker has built in this round, each after a byte with its facts.
type made struct {
	numbers hashtable.Numbers // by fingerprint
	ends    []uint32
	texts   []byte
}

func (m *made) clear() {
	m.numbers.Clear()
	m.ends, m.texts = append(m.ends[:0], 0), m.texts[:0]
}

// State is a representative. It is valid until the worker is used again.
type State struct {
	Encoding []byte
	// Quiet says that the properties of states have nothing to report, and that no integer is large.
	Quiet bool
	// Current says that it is the current state of the interpreter. Make never sets it.
	Current bool
	// WithoutHistory is the fingerprint that it would have without its history variables, or 0 if they are all zero.
	WithoutHistory uint64
}

// Make returns a representative that the workers have met in this round. It returns false if they have not kept it.
// No worker may be expanding states.
func (w *Worker) Make(_ []byte, _ steps.Instance, fingerprint uint64) (s State, known bool) {
	for _, other := range w.workers {
		m := &other.made
		n, found := m.numbers.Find(fingerprint)
		if !found {
			continue
		}
		f := facts(m.texts[m.ends[n]])
		s = State{Encoding: m.texts[m.ends[n]+1 : m.ends[n+1]], Quiet: f&(quiet|large) == quiet}
		return s, f&history == 0 || w.try(func() { s.WithoutHistory = w.withoutHistory(s.Encoding) })
	}
	return s, false
}

// withoutHistory returns the fingerprint that a representative would have without its history variables.
func (w *Worker) withoutHistory(state []byte) uint64 {
	p := &w.parent
	w.load(state)
	for _, field := range w.History {
		field.In(p.s).SetZero()
	}
	p.row[w.Nodes] = w.rest(p.s)
	key := w.key(p.row, p.messages, w.sorting(p.row, p.messages)) + 1 // it need not be a state of the search
	fp, known := w.known.Get(key)
	if !known {
		fp = codec.Hash(w.represent(p.row, p.messages))
		w.known.Put(key, fp)
	}
	return fp
}

// fingerprint returns that of the state with a key. If it has to build the representative, it keeps it for Make.
func (w *Worker) fingerprint(key uint64, row, messages []uint32, f facts) uint64 {
	fp, known := w.known.Get(key)
	if known {
		return fp
	}
	text, m := w.represent(row, messages), &w.made
	fp = codec.Hash(text)
	w.known.Put(key, fp)
	if len(m.texts) > w.limit/4/len(w.workers) {
		return fp
	}
	if _, known := m.numbers.Of(fp); !known {
		if slices.ContainsFunc(messages, func(m uint32) bool { return w.facts[m].large }) {
			f |= large
		}
		m.texts = append(append(m.texts, byte(f)), text...)
		m.ends = append(m.ends, uint32(len(m.texts)))
	}
	return fp
}

// represent returns the encoding of a state's representative, which is valid until the next call.
func (w *Worker) represent(row, messages []uint32) []byte {
	b := &w.building
	w.assemble(b.s, row)
	renaming := w.identity
	if w.renamer != nil {
		renaming = w.renaming(w.renamer.Presort(b.s, true))
	}
	b.messages = w.sort(w.rename(b.messages[:0], messages, renaming))
	if w.renamer == nil || !w.renamer.Tied() {
		b.control = w.Layout.Append(b.control[:0], b.s)
		before, _, after := w.Parts.Split(b.control)
		b.text = w.Parts.Join(b.text[:0], before, len(b.messages), w.encode(b.messages), after)
		return b.text
	}
	if b.room.Len() < len(b.messages) {
		b.room = w.Net.Messages.Make(2 * len(b.messages))
	}
	sent := w.Net.Sent(b.s)
	*sent = b.room
	sent.Truncate(len(b.messages))
	for k, m := range b.messages {
		w.Net.Messages.Assign(w.Net.Messages.At(sent, k), w.messages.at[m].memory)
	}
	b.text = w.renamer.Canonical(b.text[:0], b.s, func() unsafe.Pointer {
		b.copy.mem.Copy(b.copy.s, b.s)
		return b.copy.s
	})
	return b.text
}

// sort sorts a set of messages.
func (w *Worker) sort(messages []uint32) []uint32 {
	b := &w.building
	for _, m := range messages {
		rank := w.facts[m].rank
		b.ranks[rank/64] |= 1 << (rank % 64)
	}
	messages = messages[:0]
	for k, word := range b.ranks[:(len(w.facts)+63)/64] {
		for b.ranks[k] = 0; word != 0; word &= word - 1 {
			messages = append(messages, w.ranked[64*k+bits.TrailingZeros64(word)])
		}
	}
	return messages
}

// block is how many bytes of a message are copied at once. The buffers have room for that many more.
const block = 16

// encode returns the encodings of messages.
func (w *Worker) encode(messages []uint32) []byte {
	b := &w.building
	b.elements = b.elements[:0]
	for _, m := range messages {
		s, end := w.spans[m], len(b.elements)
		b.elements = slices.Grow(b.elements, int(s.length)+block)[:end+int(s.length)]
		for at := uint32(0); at < s.length; at += block { // which is faster than a call of copy
			*(*[block]byte)(b.elements[end+int(at):][:block]) = [block]byte(w.texts[s.start+at:][:block])
		}
	}
	return b.elements
}
