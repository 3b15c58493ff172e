package reduction

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// This file reduces the network of a state. It works on the numbers of messages, and writes messages into the state
// only on request, since a search has usually met the result before and needs only its hash:
//
//	Read(s), Strip(s), optionally Rename(s, perm), Settled(s), optionally Put(s)

// link is an unordered pair of nodes, possibly one node twice. A reply stays on the link of its request.
type link uint16

const linkBits = 5 // for a node, up to codec.MaxIndex

func linkOf(a, b uint8) link { return link(min(a, b))<<linkBits | link(max(a, b)) }

func (l link) nodes() (a, b int) { return int(l >> linkBits), int(l & (1<<linkBits - 1)) }

// question asks for the outcome of a link. The situation is a hash of its messages and of both local states.
type question struct {
	situation uint64
	word      uint64 // the outcome, if it is known
	known     bool
	link      link
}

// Settle reduces every message of s, a private copy of a state, and sends what can be sent from there, if
// sends are confluent.
func (r *Messages) Settle(s unsafe.Pointer) {
	r.Read(s)
	r.Strip(s)
	r.Settled(s)
	r.Put(s)
}

// Read makes s the state at hand, and returns a hash of it that is the same in all goroutines.
func (r *Messages) Read(s unsafe.Pointer) uint64 {
	r.given = r.given[:0]
	sent, sum := r.net.Sent(s), uint64(0)
	next := 0 // most messages are those of the parent, which saves looking them up
	for i := 0; i < sent.Len(); i++ {
		if same := r.order.Matching(sent, i, &r.memory, next); same > 0 {
			r.given = append(r.given, r.loaded[next:next+same]...)
			sum += r.prefixes[next+same] - r.prefixes[next]
			if i, next = i+same, next+same; i == sent.Len() {
				break
			}
		}
		var n uint32
		if m := r.order.At(sent, i); next < len(r.loaded) && r.order.Compare(r.message(r.loaded[next]), m) == 0 {
			n, next = r.loaded[next], next+1
		} else {
			n = r.number(m)
		}
		r.given = append(r.given, n)
		sum += r.facts[n].key
	}
	r.control, r.sum = r.Control(s), sum
	return r.Hash()
}

// Hash returns what Read would for the state at hand, with its messages, after Rename.
func (r *Messages) Hash() uint64 { return codec.Mix(r.control, r.sum) }

// Control returns a hash of s without its messages.
func (r *Messages) Control(s unsafe.Pointer) uint64 {
	sent := r.net.Sent(s)
	n := sent.Len()
	sent.Truncate(0)
	hash := r.Layout.Hash(s, &r.one)
	sent.Truncate(n)
	return hash
}

// Strip takes the messages out of s, the state at hand.
func (r *Messages) Strip(s unsafe.Pointer) { r.net.Sent(s).Truncate(0) }

// images caches what renamings make of messages.
type images struct {
	renamer *codec.Renamer    // of messages; made on first use
	perms   hashtable.Numbers // numbers the renamings, by hash
	rows    [][]uint32        // by renaming and message: the number of the image plus 1, or 0 if it is not known
	size    int               // in bytes, about
}

// Rename renames the messages that Strip has taken out. The caller has applied perm to the rest, s.
func (r *Messages) Rename(s unsafe.Pointer, perm []uint8) {
	r.control, r.sum = r.Layout.Hash(s, &r.one), 0
	row := r.row(perm)
	for k, m := range r.given {
		if row[m] == 0 {
			r.mem.Copy(r.hold, r.message(m))
			r.images.renamer.Rename(r.hold, perm)
			row[m] = 1 + r.number(r.hold)
		}
		r.given[k] = row[m] - 1
		r.sum += r.facts[row[m]-1].key
	}
}

// row returns the images under a renaming, with room for all messages that have a number.
func (r *Messages) row(perm []uint8) []uint32 {
	const overhead = 64 // bytes for each renaming
	c := &r.images
	if c.renamer == nil {
		c.renamer = r.layout.NewRenamer()
	}
	if c.size > r.limit/4 {
		*c = images{renamer: c.renamer}
	}
	n, known := c.perms.Of(codec.Hash(perm))
	if !known {
		c.rows, c.size = append(c.rows, nil), c.size+overhead
	}
	if more := len(r.facts) - len(c.rows[n]); more > 0 {
		c.rows[n], c.size = append(c.rows[n], make([]uint32, more)...), c.size+4*more
	}
	return c.rows[n]
}

// Settled returns a hash of the state that Settle makes of s, the state at hand, which has been stripped.
func (r *Messages) Settled(s unsafe.Pointer) uint64 {
	r.ask(s)
	for _, q := range r.asked {
		r.ofLinks.Prefetch(q.situation)
	}
	return r.answer(s)
}

// answer makes the reduced network of s from the outcomes of the links that ask has listed, and returns what Settled
// does.
func (r *Messages) answer(s unsafe.Pointer) uint64 {
	most := 0
	for k := range r.asked {
		q := &r.asked[k]
		if !q.known {
			if q.word, q.known = r.ofLinks.Get(q.situation); !q.known {
				q.word = r.findLink(s, *q)
			}
		}
		most += int(uint32(q.word))
	}
	r.looks++
	now, n, sum := slices.Grow(r.now[:0], most)[:most], 0, uint64(0)
	facts, looks := r.facts, r.looks
	for _, q := range r.asked {
		list := []uint32{uint32(q.word >> 32)}
		if uint32(q.word) != 1 {
			list = r.list(q.word)
		}
		for _, m := range list {
			f, fresh := &facts[m], uint64(0)
			if f.seen != looks { // compiled without a branch
				fresh = 1
			}
			f.seen, now[n] = looks, m
			n, sum = n+int(fresh), sum+fresh*f.key
		}
	}
	r.now = now[:n]
	return codec.Mix(r.control, sum)
}

// ask adds to the given messages those that s can send, and lists their links. To list all of them first lets cache
// misses overlap.
func (r *Messages) ask(s unsafe.Pointer) {
	clear(r.local[:])
	if r.sends != nil {
		r.given = r.appendList(r.given, r.sends.spontaneous(s, r.control))
	}
	r.looks++
	r.asked = r.asked[:0]
	for _, m := range r.given {
		f := &r.facts[m]
		if f.seen == r.looks {
			continue
		}
		if r.sums[f.link] == 0 {
			r.asked = append(r.asked, question{link: f.link})
		}
		f.seen = r.looks
		r.sums[f.link] += f.key
	}
	for k := range r.asked { // apart from the next loop, in which the model's code may panic
		q := &r.asked[k]
		q.situation, r.sums[q.link] = r.sums[q.link], 0
	}
	for k := range r.asked {
		q := &r.asked[k]
		a, b := q.link.nodes()
		q.situation = codec.Mix(codec.Mix(q.situation, r.node(s, a)), r.node(s, b))
	}
}

// findLink computes the union of the outcomes of the given messages on a link, and caches it if each of them is cached.
func (r *Messages) findLink(s unsafe.Pointer, q question) (word uint64) {
	for _, m := range r.given {
		if r.facts[m].link == q.link {
			r.known.Prefetch(r.situation(s, m))
		}
	}
	r.union = r.union[:0]
	cached := true
	for _, m := range r.given {
		if r.facts[m].link == q.link {
			word, local := r.outcome(s, m)
			r.union, cached = r.appendList(r.union, word), cached && local
		}
	}
	slices.Sort(r.union)
	if word = r.word(slices.Compact(r.union)); cached {
		r.ofLinks.Put(q.situation, word)
	}
	return word
}

// Put gives s, the state at hand, its reduced network.
func (r *Messages) Put(s unsafe.Pointer) {
	if r.room.Len() < len(r.now) {
		r.room = r.order.Make(2 * len(r.now))
	}
	r.roomMem.Reset()
	for k, m := range r.now {
		to := r.order.At(&r.room, k)
		r.order.Assign(to, r.message(m))
		if !r.order.Flat() {
			r.roomMem.Keep(to)
		}
	}
	sent := r.net.Sent(s)
	*sent = r.room
	sent.Truncate(len(r.now))
	r.order.Sort(sent)
}
