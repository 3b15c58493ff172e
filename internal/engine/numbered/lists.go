package numbered

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// listed stores a list of numbers, unless an equal one is known.
func (w *Worker) listed(list []uint32) place {
	key := uint64(len(list))
	for _, n := range list {
		key = codec.Mix(key, uint64(n))
	}
	key = codec.Mix(key, 0)
	if word, known := w.equal.Get(key); known && slices.Equal(w.list(place(word)), list) {
		return place(word)
	}
	p := w.listRoom.allocate(&w.lists, 4*(1+len(list)))
	*(*uint32)(w.lists.at(p)) = uint32(len(list))
	copy(w.list(p), list)
	w.equal.Put(key, uint64(p))
	return p
}

func (w *Worker) list(p place) []uint32 {
	length := (*uint32)(w.lists.at(p))
	return unsafe.Slice(length, 1+*length)[1:]
}

// set is a few messages in a word. The lowest byte is their number, and they follow; or it is long, and the place of a
// list follows.
type set uint64

const (
	messageBits = 14
	short       = 4
	long        = short + 1
)

func (w *Worker) pack(messages []uint32) set {
	if len(messages) > short {
		return set(w.listed(messages))<<8 | long
	}
	s := set(len(messages))
	for k, m := range messages {
		s |= set(m) << (8 + k*messageBits)
	}
	return s
}

// unpack appends the messages of a set.
func (w *Worker) unpack(to []uint32, s set) []uint32 {
	if uint8(s) == long {
		return append(to, w.list(place(s>>8))...)
	}
	const mask = 1<<messageBits - 1
	n := len(to) + int(uint8(s))
	s >>= 8
	return append(to, uint32(s&mask), uint32(s>>messageBits&mask), uint32(s>>(2*messageBits)&mask),
		uint32(s>>(3*messageBits)))[:n]
}

// distinct removes the repeated messages from a list.
func (w *Worker) distinct(list []uint32) []uint32 {
	w.stamp++
	for k := 0; w.stamp == 0 && k < len(w.facts); k++ {
		w.facts[k].seen = 0
	}
	w.stamp = max(w.stamp, 1)
	n, facts, stamp := 0, w.facts, w.stamp
	for _, m := range list {
		f, fresh := &facts[m], 0
		if f.seen != stamp { // compiled without a branch
			fresh = 1
		}
		f.seen, list[n] = stamp, m
		n += fresh
	}
	return list[:n]
}
