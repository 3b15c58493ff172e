package numbered

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// This file hashes states so that images of each other mostly get the same key. A key is the hash of one image, so
// states with the same key are always images of each other. The image is that in which the nodes are sorted by colors,
// which summarise where the state mentions them. Nodes of one color keep their order; most of them are interchangeable.

// marksOf returns the first colors of the nodes in a state, less those in the zero state.
func (w *Worker) marksOf(s unsafe.Pointer) (marks colors) {
	if w.FirstNode < 0 {
		return marks
	}
	for k, signature := range w.marker.Signatures(s)[w.FirstNode:][:w.Nodes] {
		marks[k] = uint32(signature)
	}
	for k, signature := range w.marker.Signatures(w.blank)[w.FirstNode:][:w.Nodes] {
		marks[k] -= uint32(signature)
	}
	return marks
}

// note is what a worker needs of a part most often. With few nodes that is within two lines of the processor's cache.
type note struct {
	hashes    [recent]uint64 // of its images under the renamings
	renamings [recent]uint16 // each plus one
	entry     *entry         // or nil
	peers     uint32         // of that
	color     uint32         // see part
	marks     colors
}

const recent = 6

type colors [codec.MaxIndex]uint32

func blend(mark, color uint32) uint32 { return uint32(uint64(mark) * uint64(color|1) >> 16) }

// sorting returns the renaming that sorts the nodes of a state.
func (w *Worker) sorting(row, messages []uint32) uint32 {
	if w.FirstNode < 0 {
		return w.identity
	}
	var own, first colors
	for node, part := range row[:w.Nodes] {
		own[node] = w.notes[part].color
	}
	if ranks, tied := rank(own[:w.Nodes], &first); !tied {
		return w.ordering(ranks)
	}
	for _, part := range row {
		for k, mark := range w.notes[part].marks[:w.Nodes] {
			first[k] += mark
		}
	}
	if ranks, tied := rank(own[:w.Nodes], &first); !tied {
		return w.ordering(ranks)
	}
	second := first
	for node, part := range row[:w.Nodes] {
		for k, mark := range w.notes[part].marks[:w.Nodes] {
			second[node] += blend(mark, first[k])
			second[k] += blend(first[node], mark) - blend(first[node], 0)
		}
	}
	for _, m := range messages {
		f := &w.facts[m]
		second[f.to] += blend(f.toMark, first[f.from])
		second[f.from] += blend(f.fromMark, first[f.to])
	}
	ranks, _ := rank(own[:w.Nodes], &second)
	return w.ordering(ranks)
}

// rank returns the positions of the nodes in the order of two colors, four bits for each.
func rank(major []uint32, minor *colors) (ranks uint64, tied bool) {
	var color [codec.MaxIndex]uint64
	equal := uint64(0)
	for k := range major {
		c := uint64(major[k])<<31 | uint64(minor[k])>>1
		for j, earlier := range color[:k] {
			less := (c - earlier) >> 63
			ranks += less<<(4*j&63) + (1-less)<<(4*k&63)
			equal |= (c ^ earlier) - 1
		}
		color[k] = c
	}
	return ranks, equal>>63 != 0
}

// ordering returns the number of the renaming that gives the nodes these ranks.
func (w *Worker) ordering(ranks uint64) uint32 {
	if n, known := w.orders.numbers.Find(ranks); known {
		return w.orders.at[n]
	}
	perm := make([]uint8, w.renamer.Size())
	w.renamer.Types(func(first, size int) {
		for k := range size {
			if perm[first+k] = uint8(k + 1); first == w.FirstNode {
				perm[first+k] = uint8(ranks>>(4*k)&15 + 1)
			}
		}
	})
	renaming := w.renaming(perm)
	w.orders.numbers.Of(ranks)
	w.orders.at = append(w.orders.at, renaming)
	return renaming
}

// key hashes the image of a state. The local states must have entries.
func (w *Worker) key(row, messages []uint32, renaming uint32) uint64 {
	var control, network uint64
	for _, part := range row {
		control += w.imageOf(part, renaming)
	}
	images := w.images(renaming)
	for _, m := range messages {
		if images[m] == 0 {
			images[m] = uint16(1 + w.image(m, renaming))
		}
		network += w.facts[images[m]-1].key
	}
	return codec.Mix(control, network)
}

// imageOf hashes the image of a part. That of a local state covers its entry, so what is checked of the entries in one
// control state holds in all with the same key.
func (w *Worker) imageOf(part, renaming uint32) uint64 {
	n, k := &w.notes[part], renaming%recent
	if uint32(n.renamings[k]) != renaming+1 {
		w.recall(part, renaming)
	}
	return w.notes[part].hashes[k]
}

// recall puts the hash of an image into the note.
func (w *Worker) recall(part, renaming uint32) {
	key := scatter(part, renaming)
	hash, known := w.hashes.Get(key)
	if !known {
		hash = w.hashImage(part, renaming)
		w.hashes.Put(key, hash)
	}
	n := &w.notes[part]
	n.hashes[renaming%recent], n.renamings[renaming%recent] = hash, uint16(renaming+1)
}

// scatter returns another key for each pair of numbers.
func scatter(part, renaming uint32) uint64 {
	key := (uint64(renaming)<<32 | uint64(part) + 1) * 0x9E3779B97F4A7C15
	return key ^ key>>32
}

func (w *Worker) hashImage(part, renaming uint32) uint64 {
	hash := w.contents(part, renaming)
	if int(w.parts.at[part].at) == w.Nodes {
		return hash
	}
	sum := uint64(0)
	for _, m := range w.notes[part].entry.moves {
		step := codec.Mix(uint64(m.step.Action()), uint64(m.bound))
		if m.local != part {
			step = codec.Mix(step, w.contents(m.local, renaming))
		}
		w.sentOnce = w.unpack(w.sentOnce[:0], m.sent)
		sum += codec.Mix(step, w.key(nil, w.sentOnce, renaming))
	}
	return codec.Mix(hash, sum)
}

// contents hashes the image of a part, with its position.
func (w *Worker) contents(part, renaming uint32) uint64 {
	p := &w.parts.at[part]
	s, at := w.isolate(p), int(p.at)
	if perm := w.renamings.at[renaming]; perm != nil {
		w.renamer.Rename(s, perm)
		if at < w.Nodes && w.FirstNode >= 0 {
			at = int(perm[w.FirstNode+at]) - 1
		}
	}
	return codec.Mix(w.Parts.Rest(s), uint64(at))
}
