package machine

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// messages gives numbers to messages, and knows which of them a state has.
type messages struct {
	hashtable.Numbers
	stride int
	texts  []byte   // one after the other, as they are encoded
	latest []uint32 // the last state that had it, by number

	state uint32   // the number of the state at hand
	terms []uint64 // the hashes of its messages
	sum   uint64   // over them
	list  []uint32 // their numbers
}

// size returns how much memory they take, about, in bytes.
func (m *messages) size() int { return len(m.texts) + 4*len(m.latest) + m.Size() }

func (m *messages) text(id uint32) []byte { return m.texts[int(id)*m.stride:][:m.stride:m.stride] }

// id returns the number of a message, which is known by its hash.
func (m *messages) id(hash uint64, text []byte) uint32 {
	id, known := m.Of(hash)
	if !known {
		m.texts, m.latest = append(m.texts, text...), append(m.latest, 0)
	}
	return id
}

// take looks at the messages of another state, and returns their numbers.
func (m *messages) take(parts *codec.Parts, elements []byte) []uint32 {
	if m.state++; m.state == 0 { // every number has been used: begin again
		clear(m.latest)
		m.state = 1
	}
	m.terms, m.sum = parts.Elements(m.terms[:0], elements)
	m.list = slices.Grow(m.list[:0], len(m.terms))[:len(m.terms)]
	for k, hash := range m.terms {
		id := m.id(hash, elements[k*m.stride:][:m.stride])
		m.list[k], m.latest[id] = id, m.state
	}
	return m.list
}

// there reports whether the state at hand has a message.
func (m *messages) there(id uint32) bool { return m.latest[id] == m.state }
