package machine

import (
	"bytes"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file caches the transitions of models whose network only grows. A state of such a model consists of a
// set of messages and the rest, its control state. There are many states, since messages stay in the network,
// but few control states and few messages. So a worker runs the model's code once for each control state, and
// once for each message that is received there: see fill.go. Then it expands a state by looking its steps up,
// and makes no successor for that.

// TransitionCache expands and makes states without running the model's code, as far as their steps are cached.
type TransitionCache interface {
	// Expand reports to the sink what Worker.Load and Worker.Expand would, and returns the
	// number of successors. It returns false, and reports nothing, unless all steps are cached.
	Expand(state []byte, sink BulkSink) (successors int, known bool)
	// Make makes current the state to which a step leads from the state with encoding from, and appends
	// its encoding to buf. It returns false if the step is not cached.
	Make(buf, from []byte, step Instance) (made []byte, known bool)
	// WithoutHistory is that of Worker, for the state that Make made.
	WithoutHistory() (fingerprint uint64, differs bool)
}

// transitionCache is that of one worker.
type transitionCache struct {
	w     *worker
	parts *codec.Parts
	steps *steps.Steps // from control states without messages

	byRest   map[string]*controlState // by their encodings
	latest   *controlState
	messages messages
	effects  []effect
	single   map[effect]outcome // outcomes of one effect
	sealing  steps.Seal         // of the networks of control states
	size     int                // of all but the messages, in bytes, about
	asked    int                // calls of Expand since the cache was emptied
	known    int                // how many of them it could answer
	hopeless bool               // it answered too few to be worth the effort

	changes []changes // of the state that is being expanded, by action

	made          *controlState // the control state of the state that Make made
	madeSum       uint64        // the sum over its messages' hashes, if it has history variables
	memory        []uint64      // of its messages
	key, encoding []byte
	empty, with   stage          // a control state without messages, and with one
	mem           *codec.Scratch // of control states, whose only slice is empty
}

// stage is a state that is used again and again.
type stage struct {
	s   unsafe.Pointer
	mem *codec.Scratch
}

func newStage(l *codec.Layout) stage { return stage{l.New(), l.NewScratch()} }

// BulkSink is a Sink that takes several successors at once, if only their fingerprints are needed.
type BulkSink interface {
	Sink
	// Enabled returns the numbers of enabled steps by action, to which the caller adds.
	Enabled() []uint64
	// Successors reports, in order, the steps that change the state, and the fingerprints of the states that they
	// lead to. Both slices are valid during the call only; the current state is undefined then.
	Successors(steps []Instance, fingerprints []uint64)
}

// changes are steps that change the state, in order, and the fingerprints of those that they lead to.
type changes struct {
	steps        []Instance
	fingerprints []uint64
}

// controlState is a state but for its messages.
type controlState struct {
	before, after  []byte // its encoding, on both sides of the messages
	visits         int
	state          unsafe.Pointer // without messages; nil until enter has prepared it
	rest           uint64         // its part of fingerprints
	withoutHistory uint64         // likewise, without history variables
	hasHistory     bool           // it has history variables
	alone          outcome        // what happens if no message is received
	answers        []outcome      // and if one is, by message
}

// effect is a step, or one that a bound refuses.
type effect struct {
	step  Instance      // of a handler: its action
	to    *controlState // nil if it is the same
	bound int8          // that refuses it, or -1
	last  bool          // of an outcome
	sends uint8         // so many different messages:
	sent  [maxSent]uint32
}

// maxSent is how many messages a step may send that is cached.
const maxSent = 6

// outcome is a list of effects: those of transitionCache.effects from there on, up to one that is the last.
type outcome uint32

const (
	untried outcome = iota
	opaque          // it depends on more than the control state and the message, or there is something to report
	nothing
	firstEffect
)

var (
	worthwhile = 16      // visits after which it pays to cache the steps of a control state
	cacheSize  = 1 << 25 // bytes, after which the cache is emptied
)

func (w *worker) TransitionCache() TransitionCache {
	if w.cached = w.newTransitionCache(); w.cached == nil {
		return nil
	}
	return w.cached
}

// newTransitionCache returns nil if states do not consist of a control state and messages, or if the worker has to
// do more with steps than to report fingerprints.
func (w *worker) newTransitionCache() *transitionCache {
	net := w.model.Network
	if !w.simple || net == nil || net.Kind != steps.GrowingSet || len(w.refiners) > 0 || len(w.model.Constraints) > 0 {
		return nil
	}
	if _, reflects := usersOfReflection.Load(w.model.ownState()); reflects {
		return nil
	}
	at := net.At + unsafe.Offsetof(steps.Channel{}.Messages)
	if slices.ContainsFunc(w.history, func(g codec.Field) bool { return g.Offset <= at && at < g.Offset+g.Type.Size() }) {
		return nil
	}
	for _, a := range w.actions {
		if its := a.Receives; its != nil && (its.Kind != steps.GrowingSet || its.At != net.At) {
			return nil // it receives messages from somewhere else
		}
	}
	parts := w.layout.Parts(at)
	if parts == nil {
		return nil
	}
	c := &transitionCache{w: w, parts: parts, steps: steps.New(w.layout, w.actions), sealing: steps.NewSeal(), changes: make([]changes, len(w.actions))}
	c.empty, c.with, c.mem = newStage(w.layout), newStage(w.layout), w.layout.NewScratch()
	c.forget()
	return c
}

func (c *transitionCache) forget() {
	c.byRest, c.latest, c.size, c.asked, c.known = map[string]*controlState{}, &controlState{}, 0, 0, 0
	c.messages = messages{stride: c.parts.Stride()}
	c.effects, c.single = make([]effect, firstEffect), map[effect]outcome{}
}

// ready empties the cache if it is full, and reports whether it is worth the effort.
func (c *transitionCache) ready() bool {
	if c.size+c.messages.size() > cacheSize {
		c.hopeless = c.known < c.asked/2
		c.forget()
	}
	return !c.hopeless
}

// Expand implements TransitionCache.
func (c *transitionCache) Expand(state []byte, sink BulkSink) (successors int, known bool) {
	if !c.ready() {
		return 0, false
	}
	c.asked++
	e, elements := c.controlOf(state)
	if e.visits++; e.visits < worthwhile {
		return 0, false
	}
	c.enter(e)
	if e.alone == untried {
		e.alone = c.fill(e, nil)
	}
	if e.alone == opaque {
		return 0, false
	}
	list := c.messages.take(c.parts, elements)
	for _, id := range list {
		if c.answer(e, id) == opaque {
			return 0, false
		}
	}
	successors = c.follow(e, e.alone, 0, sink)
	for k, id := range list {
		if o := e.answers[id]; o != nothing {
			successors += c.follow(e, o, Instance(k), sink)
		}
	}
	for a := range c.changes { // in which order Worker.Expand reports them
		x := &c.changes[a]
		if len(x.steps) > 0 {
			sink.Successors(x.steps, x.fingerprints)
		}
		x.steps, x.fingerprints = x.steps[:0], x.fingerprints[:0]
	}
	c.known++
	return successors, true
}

// follow counts the steps of an outcome in the sink, and collects those that change the state. If the outcome
// is that of a message, k is its position in the network. follow returns the number of successors.
func (c *transitionCache) follow(e *controlState, o outcome, k Instance, sink BulkSink) (successors int) {
	if o == nothing {
		return 0
	}
	enabled := sink.Enabled()
	for {
		x := &c.effects[o]
		if x.bound >= 0 {
			sink.Refused(x.step+k, int(x.bound))
		} else {
			successors++
			enabled[x.step.Action()]++
			rest, sum, changed := e.rest, c.messages.sum, x.to != nil
			if changed {
				rest = x.to.rest
			}
			for _, id := range x.sent[:x.sends] {
				if !c.messages.there(id) {
					sum, changed = sum+c.messages.Key(id), true
				}
			}
			if changed {
				to := &c.changes[x.step.Action()]
				to.steps, to.fingerprints = append(to.steps, x.step+k), append(to.fingerprints, c.parts.Fingerprint(rest, sum))
			}
		}
		if x.last {
			return successors
		}
		o++
	}
}

// controlOf returns the control state of a state, and the messages.
func (c *transitionCache) controlOf(state []byte) (*controlState, []byte) {
	before, elements, after := c.parts.Split(state)
	if e := c.latest; !bytes.Equal(before, e.before) || !bytes.Equal(after, e.after) {
		c.key = append(append(c.key[:0], before...), after...)
		if e = c.byRest[string(c.key)]; e == nil {
			key := string(c.key)
			text := unsafe.Slice(unsafe.StringData(key), len(key))
			e = &controlState{before: text[:len(before)], after: text[len(before):]}
			c.byRest[key] = e
			c.size += 2*len(key) + int(unsafe.Sizeof(*e))
		}
		c.latest = e
	}
	return c.latest, elements
}

// answer returns the outcome of a message in a control state: what the handlers do with it.
func (c *transitionCache) answer(e *controlState, id uint32) outcome {
	if int(id) >= len(e.answers) {
		more := make([]outcome, c.messages.Len()-len(e.answers)+8)
		e.answers = append(e.answers, more...)
		c.size += 4 * len(more)
	}
	if e.answers[id] == untried {
		o := c.fill(e, c.messages.text(id))
		e.answers[id] = o
	}
	return e.answers[id]
}

// Make implements TransitionCache.
func (c *transitionCache) Make(buf, from []byte, step Instance) (made []byte, known bool) {
	if !c.ready() {
		return buf, false
	}
	e, elements := c.controlOf(from)
	if e.visits < worthwhile {
		return buf, false
	}
	c.enter(e)
	x := c.effectOf(e, elements, step)
	if x == nil {
		return buf, false
	}
	if c.made = e; x.to != nil {
		c.made = x.to
	}
	c.key = append(c.key[:0], elements...)
	for _, id := range x.sent[:x.sends] {
		message := c.messages.text(id)
		if at, sent := c.parts.Search(c.key, message); !sent {
			c.key = append(c.key, message...)
			copy(c.key[at+len(message):], c.key[at:])
			copy(c.key[at:], message)
		}
	}
	if c.made.hasHistory {
		c.madeSum = c.parts.Sum(c.key)
	}
	w := c.w
	w.layout.Assign(w.work, c.made.state)
	w.reduced = nil
	c.memory = c.parts.Put(w.work, c.key, c.memory)
	return c.parts.Join(buf, c.made.before, c.key, c.made.after), true
}

// WithoutHistory implements TransitionCache.
func (c *transitionCache) WithoutHistory() (fingerprint uint64, differs bool) {
	if !c.made.hasHistory {
		return 0, false
	}
	return c.parts.Fingerprint(c.made.withoutHistory, c.madeSum), true
}

func (c *transitionCache) numberOf(message []byte) uint32 {
	return c.messages.id(c.parts.Element(message), message)
}

// effectOf returns the effect that a step is, or nil.
func (c *transitionCache) effectOf(e *controlState, elements []byte, step Instance) *effect {
	o, want := untried, step
	if c.w.actions[step.Action()].Receives == nil {
		if e.alone == untried {
			e.alone = c.fill(e, nil)
		}
		o = e.alone
	} else {
		k, n := step.Value(), c.parts.Stride()
		o = c.answer(e, c.numberOf(elements[k*n:][:n]))
		want -= Instance(k)
	}
	if o < firstEffect {
		return nil
	}
	for ; ; o++ {
		if x := &c.effects[o]; x.step == want {
			return x
		} else if x.last {
			return nil
		}
	}
}
