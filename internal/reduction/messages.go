package reduction

import (
	"bytes"
	"fmt"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/codec"
	"github.com/mcheck/mcheck/internal/hashtable"
	"github.com/mcheck/mcheck/internal/steps"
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
// The outcome of a message is what the reductions leave of it and, if sends are confluent, the replies. A reduced network
// is the union of its messages' outcomes. An outcome usually depends on the message and on the local states of its sender
// and receiver only. These are its situation, for which the outcome is cached.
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

	numbers hashtable.Numbers
	all     codec.Slice // the messages, by number
	facts   []fact      // about each message, by number
	kept    *codec.Scratch
	known   hashtable.Memo    // by a hash of the situation: the outcome, as word encodes it
	lists   []uint32          // the outcomes that are not a single message, one after the other
	words   hashtable.Numbers // numbers these lists, by hash
	begin   []uint32          // where each begins in lists, by number

	loads   uint64                     // how many states were loaded
	looks   uint64                     // how many were reduced; the latest is the state at hand
	now     []uint32                   // the reduced network of the state at hand
	local   [codec.MaxIndex + 1]uint64 // hashes of its nodes' local states; 0 if they are not known
	asked   []question                 // outcomes of its messages that are to be looked up
	found   []uint32                   // the outcome that find is computing
	room    codec.Slice
	roomMem *codec.Scratch
}

// fact is what is known of a message.
type fact struct {
	from, to int32
	loaded   uint64 // the last state with it that was loaded
	seen     uint64 // the last state at hand that had it
}

// question asks for the outcome of a message. The situation is a hash of the message and of both local states.
type question struct {
	situation uint64
	message   uint32
}

const (
	knownSize    = 1 << 17
	mostMessages = 1 << 16 // after which all are forgotten
	mostLists    = 1 << 20 // likewise
)

// New returns the reductions for one goroutine.
func New(o *Options) *Messages {
	layout := o.Layout.Part(o.Net.Message)
	r := &Messages{
		Options: o, net: o.Net, order: o.Net.Messages, layout: layout, nodes: o.Layout.Part(o.Net.Node), hold: layout.New(), before: layout.New(),
		mem: layout.NewScratch(), kept: layout.NewScratch(), known: hashtable.NewMemo(knownSize), roomMem: layout.NewScratch(),
	}
	if o.Confluent {
		r.sends = newSends(r)
	}
	return r
}

// Load sets the reduced state from which the next steps start.
func (r *Messages) Load(parent unsafe.Pointer) {
	if len(r.facts) > mostMessages || len(r.lists) > mostLists {
		r.forget()
	}
	if r.sends != nil { // then Idle need not know the messages of the parent
		return
	}
	r.loads++
	sent := r.net.Sent(parent)
	for i := range sent.Len() {
		r.facts[r.number(r.order.At(sent, i))].loaded = r.loads
	}
}

// forget makes room for other messages.
func (r *Messages) forget() {
	r.numbers, r.all, r.facts, r.kept = hashtable.Numbers{}, codec.Slice{}, r.facts[:0], r.layout.NewScratch()
	r.known.Clear()
	r.words, r.begin, r.lists = hashtable.Numbers{}, r.begin[:0], r.lists[:0]
}

// number returns the number of a message.
func (r *Messages) number(m unsafe.Pointer) uint32 {
	n, known := r.numbers.Of(r.layout.Key(m, &r.one))
	if !known {
		r.order.Insert(&r.all, int(n), m)
		r.kept.Keep(r.message(n))
		r.facts = append(r.facts, fact{from: int32(r.net.Sender(m)), to: int32(r.net.To(m))})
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

// have adds a message to the reduced network, unless it is there.
func (r *Messages) have(m uint32) {
	if f := &r.facts[m]; f.seen != r.looks {
		f.seen = r.looks
		r.now = append(r.now, m)
	}
}

// haveAll adds the messages of an outcome, which is given as a word.
func (r *Messages) haveAll(word uint64) {
	if uint32(word) == 1 {
		r.have(uint32(word >> 32))
		return
	}
	for _, m := range r.list(word) {
		r.have(m)
	}
}

// find computes the outcome of a message in s. It caches the outcome, unless that has a reply between other nodes, whose
// states are not part of the situation.
func (r *Messages) find(s unsafe.Pointer, q question) (word uint64) {
	r.found = r.found[:0]
	r.left(s, q.message)
	between := true // all replies are between the message's two nodes
	for k := 0; r.sends != nil && k < len(r.found); k++ {
		for _, answer := range r.sends.receive(s, r.found[k]) {
			f, g := &r.facts[answer], &r.facts[q.message]
			between = between && (f.from == g.from || f.from == g.to) && (f.to == g.from || f.to == g.to)
			r.left(s, answer)
		}
		if len(r.found) > mostSends {
			panic(&EndlessSends{})
		}
	}
	if word = r.word(r.found); between {
		r.known.Put(q.situation, word)
	}
	return word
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

// look makes another state the one at hand.
func (r *Messages) look() {
	r.looks++
	r.now = r.now[:0]
	clear(r.local[:])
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

// Settle reduces every message of s, a private copy of a state, and sends what can be sent from there, if
// sends are confluent.
func (r *Messages) Settle(s unsafe.Pointer) {
	r.Settled(s)
	r.Put(s)
}

// Settled returns a hash of the state that Settle would make of s. Put then makes it.
func (r *Messages) Settled(s unsafe.Pointer) uint64 {
	r.look()
	sent := r.net.Sent(s)
	messages := *sent
	*sent = none
	hash := r.Layout.Hash(s, &r.one)
	if r.sends != nil {
		r.sends.spontaneous(s, hash)
	}
	*sent = messages
	r.ask(s, sent)
	r.answer(s)
	set := uint64(0)
	for _, m := range r.now {
		set += r.numbers.Key(m)
	}
	return codec.Mix(hash, set)
}

// ask notes which outcomes are needed for messages in s.
func (r *Messages) ask(s unsafe.Pointer, messages *codec.Slice) {
	for i := range messages.Len() {
		m := r.number(r.order.At(messages, i))
		if f := &r.facts[m]; f.seen != r.looks {
			r.asked = append(r.asked, question{codec.Mix(codec.Mix(uint64(m), r.node(s, int(f.from))), r.node(s, int(f.to))), m})
		}
	}
}

// Running names the step that is tried, to find out what it sends; it returns "" if none is.
func (r *Messages) Running() string {
	if r.sends == nil || !r.sends.acting {
		return ""
	}
	return r.sends.steps.Running()
}

// answer looks up the outcomes that ask has noted, and adds them to the reduced network of s, the state at hand. To note
// all of them first lets cache misses overlap.
func (r *Messages) answer(s unsafe.Pointer) {
	for _, q := range r.asked {
		r.known.Prefetch(q.situation)
	}
	for _, q := range r.asked {
		word, known := r.known.Get(q.situation)
		if !known {
			word = r.find(s, q)
		}
		r.haveAll(word)
	}
	r.asked = r.asked[:0]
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
