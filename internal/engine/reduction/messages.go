package reduction

import (
	"bytes"
	"fmt"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// ImpureError says that the model's code has changed what it must not, or depends on more than the state.
type ImpureError struct{ What string }

func (e *ImpureError) Error() string { return e.What }

// Options say what is reduced, and how.
type Options struct {
	Net     *steps.Network
	Layout  *codec.Layout // of states
	Actions []*steps.Action
	Active  []bool // by reduction of the network: it is used
	// Causal says that Network.Possible may be relied on.
	Causal bool
	// Named says that it matters which handler changes a node, since history variables may record it.
	Named bool
	// Confluent says that all messages that can be sent from a state are added to its network.
	Confluent bool
}

// Messages applies the reductions to the networks of states, for one goroutine. A network must be a growing set.
//
// The outcome of a message is what the reductions leave of it and, if sends are confluent, the replies. A reduced
// network is the union of its messages' outcomes. An outcome usually depends on the message and on the local states of
// its sender and receiver only. These are its situation, for which the outcome is cached. So is the union of the
// outcomes of all messages on a link: see settle.go.
type Messages struct {
	*Options
	net           *steps.Network
	order         *codec.Order // of messages
	layout, nodes *codec.Layout
	hold          unsafe.Pointer // a copy of the message that the model's code is looking at
	mem           *codec.Scratch // for it
	before        unsafe.Pointer // the same, before it is normalized
	one, two      []byte
	sends         *sends // nil if sends are not confluent
	receipts      receipts
	images        images

	// Caches. Their keys are hashes of everything that the cached code can read.
	numbers  hashtable.Numbers
	all      codec.Slice // the messages, by number
	facts    []fact      // about each message, by number
	kept     *codec.Scratch
	known    hashtable.Memo    // by the situation of a message: its outcome, as word encodes it
	ofLinks  hashtable.Memo    // by the situation of a link: the union of its messages' outcomes
	controls hashtable.Memo    // by a state without messages: what actions send there
	lists    []uint32          // the outcomes that are not a single message, one after the other
	words    hashtable.Numbers // numbers these lists, by hash
	begin    []uint32          // where each begins in lists, by number
	limit    int               // of the size of the caches, in bytes

	// The parent.
	loads    uint64      // how many states were loaded
	loaded   []uint32    // the messages of the latest, in order
	prefixes []uint64    // the sums of the keys of its first 0, 1, 2, ... messages
	memory   codec.Slice // a copy of these messages, if they are flat

	*hand // the state at hand

	// Scratch space.
	looks   uint64                      // a stamp for fact.seen
	sums    [1 << (2 * linkBits)]uint64 // by link: the sum of the keys of the given messages; 0 between calls
	found   []uint32                    // the outcome of a message, while it is computed
	union   []uint32                    // the outcome of a link, likewise
	ahead   []uint64                    // situations that will be looked up soon
	touched uint32                      // keeps the compiler from removing reads that only fill the processor's cache
	room    codec.Slice
	roomMem *codec.Scratch
}

// hand is what is known of a state whose network is being reduced.
type hand struct {
	control uint64                     // its hash without messages
	sum     uint64                     // of the keys of its messages, before Settled
	given   []uint32                   // its messages before the reductions
	now     []uint32                   // its reduced network
	asked   []question                 // the links that have messages
	local   [codec.MaxIndex + 1]uint64 // hashes of its nodes' local states; 0 if they are not known
}

// fact is what is known of a message.
type fact struct {
	key      uint64 // its hash
	loaded   uint64 // the last state with it that was loaded
	seen     uint64 // the last value of Messages.looks at which it was met
	from, to uint8
	link     link
}

// mostMessages is the number of messages after which all are forgotten.
const mostMessages = 1 << 16

// New returns the reductions for one goroutine. Their caches grow to about limit bytes.
func New(o *Options, limit int) *Messages {
	layout := o.Layout.Part(o.Net.Message)
	r := &Messages{
		Options: o, net: o.Net, order: o.Net.Messages, layout: layout, nodes: o.Layout.Part(o.Net.Node),
		hold: layout.New(), before: layout.New(), hand: new(hand), prefixes: []uint64{0},
		mem: layout.NewScratch(), kept: layout.NewScratch(), roomMem: layout.NewScratch(), limit: limit,
		known: hashtable.MemoWithin(limit / 4), ofLinks: hashtable.MemoWithin(limit / 4),
		controls: hashtable.MemoWithin(limit / 4),
	}
	r.receipts = newReceipts(r, limit/16)
	if o.Confluent {
		r.sends = newSends(r)
	}
	return r
}

// Load sets the reduced state from which the next steps start.
func (r *Messages) Load(parent unsafe.Pointer) {
	if len(r.facts) > mostMessages || 4*len(r.lists)+r.words.Size()+4*len(r.begin) > r.limit/4 {
		r.forget()
	}
	r.loads++
	r.loaded, r.prefixes = r.loaded[:0], r.prefixes[:1]
	sent := r.net.Sent(parent)
	if r.order.Flat() {
		r.order.CopyFlat(&r.memory, sent)
	}
	for i := range sent.Len() {
		m := r.number(r.order.At(sent, i))
		r.loaded, r.facts[m].loaded = append(r.loaded, m), r.loads
		r.prefixes = append(r.prefixes, r.prefixes[i]+r.facts[m].key)
	}
}

// forget makes room for other messages.
func (r *Messages) forget() {
	r.numbers, r.all, r.facts, r.kept = hashtable.Numbers{}, codec.Slice{}, r.facts[:0], r.layout.NewScratch()
	r.known.Clear()
	r.ofLinks.Clear()
	r.controls.Clear()
	r.images = images{renamer: r.images.renamer}
	r.words, r.begin, r.lists = hashtable.Numbers{}, r.begin[:0], r.lists[:0]
}

// number returns the number of a message.
func (r *Messages) number(m unsafe.Pointer) uint32 {
	key := r.layout.Key(m, &r.one)
	n, known := r.numbers.Of(key)
	if !known {
		r.order.Insert(&r.all, int(n), m)
		r.kept.Keep(r.message(n))
		from, to := uint8(r.net.Sender(m)), uint8(r.net.To(m))
		r.facts = append(r.facts, fact{key: key, from: from, to: to, link: linkOf(from, to)})
	}
	return n
}

func (r *Messages) message(n uint32) unsafe.Pointer { return r.order.At(&r.all, int(n)) }

// reduce applies the active reductions to the message held, in order, and reports whether it is kept.
func (r *Messages) reduce(from, to unsafe.Pointer) bool {
	for k := range r.Active {
		if r.Active[k] && !r.apply(&r.net.Reductions[k], from, to) {
			return false
		}
	}
	return true
}

// apply applies a reduction to the message held. The reduction may overwrite fields, but not elements of
// slices, whose memory may also belong to the sender's state.
func (r *Messages) apply(reduction *steps.Reduction, from, to unsafe.Pointer) (kept bool) {
	if r.layout.Flat() {
		return reduction.Apply(r.hold, from, to)
	}
	r.layout.Assign(r.before, r.hold)
	r.one = r.layout.Append(r.one[:0], r.before)
	kept = reduction.Apply(r.hold, from, to)
	if r.two = r.layout.Append(r.two[:0], r.before); !bytes.Equal(r.one, r.two) {
		panic(&ImpureError{What: fmt.Sprintf(
			"the reduction %q modifies a sequence or set of the message, which a node may share; replace it instead",
			reduction.Name)})
	}
	return kept
}

// outcome returns the outcome of a message in s, the state at hand, as a word. local is false if it has a reply between
// other nodes, whose states are not part of the situation; then it is not cached.
func (r *Messages) outcome(s unsafe.Pointer, m uint32) (word uint64, local bool) {
	situation := r.situation(s, m)
	if word, known := r.known.Get(situation); known {
		return word, true
	}
	r.found, local = r.found[:0], true
	r.left(s, m)
	for k := 0; r.sends != nil && k < len(r.found); k++ {
		local = local && r.between(r.found[k], m) // a reduction may have changed its receiver
		for _, answer := range r.sends.receive(s, r.found[k]) {
			local = local && r.between(answer, m)
			r.left(s, answer)
		}
		if len(r.found) > mostSends {
			panic(&EndlessSends{})
		}
	}
	if word = r.word(r.found); local {
		r.known.Put(situation, word)
	}
	return word, local
}

// between reports whether the sender and the receiver of a message are among those of m.
func (r *Messages) between(message, m uint32) bool {
	f, g := &r.facts[message], &r.facts[m]
	return (f.from == g.from || f.from == g.to) && (f.to == g.from || f.to == g.to)
}

// situation hashes a message and the local states of its sender and receiver in s, the state at hand.
func (r *Messages) situation(s unsafe.Pointer, m uint32) uint64 {
	f := &r.facts[m]
	return codec.Mix(codec.Mix(f.key, r.node(s, int(f.from))), r.node(s, int(f.to)))
}

// left adds to found what the reductions leave of a message in s.
func (r *Messages) left(s unsafe.Pointer, m uint32) {
	r.mem.Copy(r.hold, r.message(m))
	from, to := int(r.facts[m].from), int(r.facts[m].to)
	kept := r.reduce(r.net.Local(s, from), r.net.Local(s, to))
	for _, node := range [...]int{from, to} {
		if was := r.node(s, node); r.nodes.Hash(r.net.Local(s, node), &r.one) != was {
			panic(&ImpureError{What: fmt.Sprintf("a reduction changed the state of %v, which it may only read", r.net.NameOf(node))})
		}
	}
	if !kept {
		return
	}
	if left := r.number(r.hold); !slices.Contains(r.found, left) {
		r.found = append(r.found, left)
	}
}

// word encodes a list of messages. The lower half is its length. The upper half is the message, if there is one, or else
// the position in lists, where equal lists are stored once.
func (r *Messages) word(list []uint32) uint64 {
	if len(list) == 1 {
		return uint64(list[0])<<32 | 1
	}
	hash := uint64(len(list))
	for _, m := range list {
		hash = codec.Mix(hash, uint64(m))
	}
	n, known := r.words.Of(hash)
	if !known {
		r.begin = append(r.begin, uint32(len(r.lists)))
		r.lists = append(r.lists, list...)
	}
	return uint64(r.begin[n])<<32 | uint64(len(list))
}

// list returns the messages that word has encoded, unless it is a single one.
func (r *Messages) list(word uint64) []uint32 { return r.lists[word>>32:][:uint32(word)] }

// appendList appends the messages that word has encoded.
func (r *Messages) appendList(to []uint32, word uint64) []uint32 {
	if uint32(word) == 1 {
		return append(to, uint32(word>>32))
	}
	return append(to, r.list(word)...)
}

// node returns a hash of a node's local state in s, the state at hand.
func (r *Messages) node(s unsafe.Pointer, node int) uint64 {
	h := &r.local[node]
	if *h == 0 {
		*h = r.nodes.Hash(r.net.Local(s, node), &r.one)
	}
	return *h
}

// merge walks along the sorted messages in had, to tell of others, in the same order, whether they are there.
type merge struct {
	order *codec.Order
	had   *codec.Slice
	next  int // in had
}

func (m *merge) has(e unsafe.Pointer) bool {
	for m.next < m.had.Len() {
		c := m.order.Compare(m.order.At(m.had, m.next), e)
		if c > 0 {
			break
		}
		if m.next++; c == 0 {
			return true
		}
	}
	return false
}

// Grew reports whether s has all messages of parent.
func (r *Messages) Grew(s, parent unsafe.Pointer) bool {
	now, m := r.net.Sent(s), merge{order: r.order, had: r.net.Sent(parent)}
	if r.order.SameElements(now, m.had) { // as most often
		return true
	}
	found := 0
	for i := 0; i < now.Len() && found < m.had.Len(); i++ {
		if m.has(r.order.At(now, i)) {
			found++
		}
	}
	return found == m.had.Len()
}

// Idle reports whether the step from parent, which is reduced, to s changed nothing: parent has all messages
// that the step sent, or the reductions drop them.
func (r *Messages) Idle(s, parent unsafe.Pointer) bool {
	channel := r.net.At
	if !r.Layout.Equal(s, parent, channel, channel+unsafe.Sizeof(steps.Channel{})) {
		return false
	}
	now, had := r.net.Sent(s), r.net.Sent(parent)
	if now.Len() == had.Len() {
		return true
	}
	if r.sends != nil {
		return true // whatever can be sent was sent
	}
	r.Settle(s)
	return !slices.ContainsFunc(r.now, func(m uint32) bool { return r.facts[m].loaded != r.loads })
}

// OnlySends reports whether the step from parent to s sent new messages, and did nothing else.
func (r *Messages) OnlySends(s, parent unsafe.Pointer) bool {
	now, had := r.net.Sent(s), r.net.Sent(parent)
	return now.Len() > had.Len() && r.alike(s, now, parent, had)
}

// alike reports whether two states differ in their messages only, which are given.
func (r *Messages) alike(s unsafe.Pointer, now *codec.Slice, parent unsafe.Pointer, had *codec.Slice) bool {
	sent := *now
	*now = *had
	same := r.equal(r.Layout, s, parent)
	*now = sent
	return same
}

// equal reports whether two values are equal.
func (r *Messages) equal(l *codec.Layout, p, q unsafe.Pointer) bool {
	if l.Equal(p, q, 0, 0) {
		return true
	}
	r.one, r.two = l.Append(r.one[:0], p), l.Append(r.two[:0], q)
	return bytes.Equal(r.one, r.two)
}

var none codec.Slice

// Running names the step that is tried, to find out what it sends; it returns "" if none is.
func (r *Messages) Running() string {
	if r.sends == nil || !r.sends.acting {
		return ""
	}
	return r.sends.steps.Running()
}
