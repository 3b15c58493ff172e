package numbered

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file numbers the values of which there are few. The tables have all of them behind a lock, and each worker has a
// copy of those that it has needed so far.

// values are immutable once they have a number.
type values struct {
	parts     series[part]
	entries   series[*entry] // by local state
	messages  series[message]
	moves     series[move]
	renamings series[[]uint8]
}

// series numbers values by their hashes.
type series[T any] struct {
	numbers hashtable.Numbers
	at      []T
}

type message struct {
	memory   unsafe.Pointer
	marks    [2]uint32 // of these: see part
	from, to uint8     // nodes, from 0
	large    bool      // see codec.Large
}

// A move is a step that may change the state, as far as it is the same in many states.
type move struct {
	sent  set
	step  steps.Instance // of a handler: with the value 0
	local uint32         // the new state of the node
	bound uint16         // one more than the bound that refuses it, or 0
	node  uint8          // that takes it
	stays bool           // it changes nothing but the network
}

// Limits of the numbers. A state that needs more is left to the interpreter.
const (
	mostMessages  = 1 << messageBits
	mostMoves     = 1<<moveBits - 1
	mostRenamings = 1 << 13
	mostValues    = 1 << 30
)

// crowded reports whether the values take about so many bytes, or are about to run out of numbers.
func (v *values) crowded(bytes int) bool {
	size := 128 * (2*len(v.parts.at) + len(v.moves.at))
	size += 2 * len(v.renamings.at) * len(v.messages.at)
	return size > bytes || len(v.messages.at) > mostMessages*3/4 || len(v.moves.at) > mostMoves/2 ||
		len(v.renamings.at) == mostRenamings
}

// follow copies the values that another series has beyond those of s.
func (s *series[T]) follow(other *series[T]) {
	for _, key := range other.numbers.Keys()[len(s.at):] {
		s.numbers.Of(key)
	}
	s.at = other.at
}

// add returns the number of a value that the worker has not met, in one of the series of the tables.
func add[T any](w *Worker, s *series[T], most int, key uint64, value T) uint32 {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(s.at) >= most {
		panic(opaque{})
	}
	n, known := s.numbers.Of(key)
	if !known {
		s.at = append(s.at, value)
		w.version.Add(1)
	}
	w.copyValues()
	return n
}

// sync gives the worker the values that others have numbered. It follows each read of a shared table.
func (w *Worker) sync() {
	if w.version.Load() != w.synced {
		w.catchUp()
	}
}

func (w *Worker) catchUp() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.copyValues()
}

func (w *Worker) copyValues() {
	for _, p := range w.all.parts.at[len(w.parts.at):] {
		w.notes = append(w.notes, note{color: p.color, marks: p.marks})
	}
	w.parts.follow(&w.all.parts)
	w.entries.follow(&w.all.entries)
	w.moves.follow(&w.all.moves)
	w.renamings.follow(&w.all.renamings)
	w.synced = w.version.Load()
	w.messages.follow(&w.all.messages)
	for len(w.facts) < len(w.messages.at) {
		w.addFact()
	}
}

// fact is what a worker needs of a message most often.
type fact struct {
	key              uint64 // its hash
	fromMark, toMark uint32
	link             uint8
	from, to         uint8
	rank             uint16 // in the order of messages
	seen             uint16 // the last set that had it: see Worker.stamp
	had              bool   // the parent has it
	large            bool
}

// span is where a message is in Worker.texts.
type span struct{ start, length uint32 }

// linkOf numbers an unordered pair of nodes, possibly one node twice.
func linkOf(a, b uint8) uint8 { return min(a, b)*codec.MaxIndex + max(a, b) }

func (w *Worker) addFact() {
	n := uint32(len(w.facts))
	m := &w.messages.at[n]
	rank, _ := slices.BinarySearchFunc(w.ranked, m.memory, func(other uint32, m unsafe.Pointer) int {
		return w.Net.Messages.Compare(w.messages.at[other].memory, m)
	})
	f := fact{key: w.messages.numbers.Key(n), link: linkOf(m.from, m.to), from: m.from, to: m.to, large: m.large}
	f.fromMark, f.toMark = m.marks[0], m.marks[1]
	w.facts, w.ranked = append(w.facts, f), slices.Insert(w.ranked, rank, n)
	start := len(w.texts)
	w.texts = slices.Grow(w.Parts.AppendElement(w.texts, m.memory), block)
	w.spans = append(w.spans, span{uint32(start), uint32(len(w.texts) - start)})
	for ; rank < len(w.ranked); rank++ {
		w.facts[w.ranked[rank]].rank = uint16(rank)
	}
}

// message returns the number of a message.
func (w *Worker) message(m unsafe.Pointer) uint32 {
	w.element = w.Parts.AppendElement(w.element[:0], m)
	key, text, _ := w.Parts.First(w.element)
	if n, known := w.messages.numbers.Find(key); known {
		return n
	}
	require(w.ofMessages.Within(m) == nil)
	return w.addMessage(key, text)
}

// parse appends the numbers of encoded messages.
func (w *Worker) parse(to []uint32, elements []byte) []uint32 {
	for len(elements) > 0 {
		key, text, rest := w.Parts.First(elements)
		n, known := w.messages.numbers.Find(key)
		if !known {
			n = w.addMessage(key, text)
		}
		to, elements = append(to, n), rest
	}
	return to
}

func (w *Worker) addMessage(key uint64, text []byte) uint32 {
	own := w.ofMessages.New()
	w.Parts.DecodeElement(own, text)
	from, to := w.Net.Sender(own), w.Net.To(own)
	require(to > 0)
	alone := w.Layout.New()
	w.Net.Send(w.Net.In(alone), own)
	large := w.Integers.Any(codec.Large, alone)
	marks := w.marksOf(alone)
	m := message{memory: own, from: uint8(from - 1), to: uint8(to - 1), large: large}
	m.marks = [2]uint32{marks[m.from], marks[m.to]}
	return add(w, &w.all.messages, mostMessages, key, m)
}

// moved returns the number of a move.
func (w *Worker) moved(m move) uint32 {
	key := codec.Mix(codec.Mix(uint64(m.sent), uint64(m.step)<<32|uint64(m.local)), uint64(m.node))
	if m.stays {
		key++
	}
	if n, known := w.moves.numbers.Find(key); known {
		return n
	}
	return add(w, &w.all.moves, mostMoves, key, m)
}

// renaming returns the number of a renaming; nil stands for the identity.
func (w *Worker) renaming(perm []uint8) uint32 {
	key := codec.Hash(perm)
	if n, known := w.renamings.numbers.Find(key); known {
		return n
	}
	return add(w, &w.all.renamings, mostRenamings, key, slices.Clone(perm))
}

// images returns the numbers of the renamed messages plus one, or 0 where they are not known yet.
func (w *Worker) images(renaming uint32) []uint16 {
	if more := int(renaming) + 1 - len(w.renamed); more > 0 {
		w.renamed = append(w.renamed, make([][]uint16, more)...)
	}
	if more := len(w.facts) - len(w.renamed[renaming]); more > 0 {
		w.renamed[renaming] = append(w.renamed[renaming], make([]uint16, more)...)
	}
	return w.renamed[renaming]
}

// rename appends the images of messages.
func (w *Worker) rename(to, messages []uint32, renaming uint32) []uint32 {
	images := w.images(renaming)
	to = slices.Grow(to, len(messages))
	out := to[len(to):][:len(messages)]
	for k, m := range messages {
		if images[m] == 0 {
			images[m] = uint16(1 + w.image(m, renaming))
		}
		out[k] = uint32(images[m] - 1)
	}
	return to[:len(to)+len(messages)]
}

func (w *Worker) image(m, renaming uint32) uint32 {
	perm := w.renamings.at[renaming]
	if perm == nil {
		return m
	}
	w.ofMessages.Assign(w.held, w.messages.at[m].memory)
	w.messageRenamer.Rename(w.held, perm)
	return w.message(w.held)
}
