package machine

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// stepLog records the steps that a worker of an interpreted model takes in a round, so that the search need not
// evaluate them again when it makes the new states. A step that is missing is evaluated again.
//
// The words of a parent are followed by its steps, in order. A step is a word with the instance in its high half and
// a mask in its low half, followed by the words of the successor that the mask selects. Bit k selects every word
// whose index is k modulo 32.
type stepLog struct {
	parents hashtable.Numbers // by hash
	starts  []uint32          // in words, by number
	words   []uint64
}

func (l *stepLog) clear() {
	l.parents.Clear()
	l.starts, l.words = l.starts[:0], l.words[:0]
}

// open begins the steps from a parent. It returns false if they are not to be added.
func (l *stepLog) open(parent []uint64, limit int) bool {
	if 8*len(l.words) >= limit {
		return false
	}
	if _, known := l.parents.Of(codec.Hash(bytesOf(parent))); known {
		return false
	}
	l.starts, l.words = append(l.starts, uint32(len(l.words))), append(l.words, parent...)
	return true
}

func (l *stepLog) add(id Instance, from, to []uint64) {
	var mask uint32
	for k := range to {
		if to[k] != from[k] {
			mask |= 1 << (k % 32)
		}
	}
	l.words = append(l.words, uint64(id)<<32|uint64(mask))
	for k := range to {
		if mask>>(k%32)&1 != 0 {
			l.words = append(l.words, to[k])
		}
	}
}

// logCursor reads the steps from one parent.
type logCursor struct {
	log  *stepLog // nil if no log has the parent
	rest []uint64
}

func (l *stepLog) find(parent []uint64) logCursor {
	n, known := l.parents.Find(codec.Hash(bytesOf(parent)))
	if !known {
		return logCursor{}
	}
	words := l.words[l.starts[n]:]
	if int(n)+1 < len(l.starts) {
		words = l.words[l.starts[n]:l.starts[n+1]]
	}
	if !slices.Equal(words[:len(parent)], parent) {
		return logCursor{}
	}
	return logCursor{l, words[len(parent):]}
}

// read fills to with the result of a step, and reports whether the log has it. Steps must be read in order.
func (c *logCursor) read(id Instance, from, to []uint64) bool {
	for len(c.rest) > 0 && Instance(c.rest[0]>>32) <= id {
		head := c.rest[0]
		c.rest = c.rest[1:]
		for k := range to {
			if to[k] = from[k]; head>>(k%32)&1 != 0 {
				to[k], c.rest = c.rest[0], c.rest[1:]
			}
		}
		if Instance(head>>32) == id {
			return true
		}
	}
	return false
}
