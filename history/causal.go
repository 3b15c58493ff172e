package history

import (
	"fmt"
	"math/bits"
	"slices"
)

// MaxCausal is the largest number of operations that Check can judge for causal consistency where the history is not
// sequentially consistent: the bits of a set.
const MaxCausal = 64

// set is one of operations, by number.
type set uint64

func (s set) has(k int) bool { return s>>k&1 == 1 }

// causal looks for what each operation may have known: a set of operations that came before it.
type causal struct {
	*trial
	calls   []*call
	unseen  []*call // the same without their answers, as other clients know them
	clients [][]int // the answered operations of each, in order
	quiet   set     // operations that change nothing
	failed  map[string]bool
}

// knowledge is a state of the search. A client that knows an operation knows all that the operation knew.
type knowledge struct {
	next []int // operation of each client
	of   []set // each client
	past []set // of each operation that is done
	done set
}

func (t *trial) causal(calls []*call) Verdict {
	if t.selfContradiction(calls) {
		return Violated
	}
	if t.selfContradicting {
		return Holds // a conflict is looked for in the answers of one client only
	}
	if len(calls) > MaxCausal {
		const text = "causal consistency is checked for at most %d operations unless the history is sequentially consistent"
		t.limits.why = fmt.Errorf(text, MaxCausal)
		return Unknown
	}
	c := &causal{trial: t, calls: calls, failed: map[string]bool{}}
	for k, one := range calls {
		c.unseen = append(c.unseen, t.heardOf(one))
		for len(c.clients) <= one.client {
			c.clients = append(c.clients, nil)
		}
		c.clients[one.client] = append(c.clients[one.client], k)
	}
	for {
		c.quiet = 0
		for k, one := range c.unseen {
			if t.idle(one) {
				c.quiet |= 1 << k
			}
		}
		clear(c.failed)
		found := c.search(knowledge{next: make([]int, len(c.clients)), of: make([]set, len(c.clients)), past: make([]set, len(calls))})
		if t.limits.over() {
			return Unknown
		}
		if c.stillQuiet() {
			if found {
				return Holds
			}
			return Violated
		}
	}
}

// selfContradiction reports whether the answers of some client contradict each other even if the operations of all
// others took effect at any time, and any number of times. That is found out sooner.
func (t *trial) selfContradiction(calls []*call) bool {
	alone := *t
	alone.consistency = Sequential
	own, unseen := map[int][]*call{}, make([]*call, len(calls))
	for k, c := range calls {
		unseen[k] = t.heardOf(c)
		if c.Answered() {
			own[c.client] = append(own[c.client], c)
		}
	}
	for client, answered := range own {
		var others []*call
		for k, c := range calls {
			if c.client != client || !c.Answered() {
				others = append(others, unseen[k])
			}
		}
		if newTotal(&alone, answered, others).explain() == Violated {
			return true
		}
	}
	return false
}

// stillQuiet reports whether the search has seen no state that a quiet operation changes.
func (c *causal) stillQuiet() bool {
	for k, one := range c.unseen {
		if c.quiet.has(k) && !c.idle(one) {
			return false
		}
	}
	return true
}

// search lets clients go on. A client that can do so without learning anything does: to know less never makes an answer
// impossible later. Otherwise some client has to learn of an operation.
func (c *causal) search(k knowledge) bool {
	k = knowledge{slices.Clone(k.next), slices.Clone(k.of), slices.Clone(k.past), k.done}
	for moved := true; moved; {
		moved = false
		for client := range c.clients {
			for k.next[client] < len(c.clients[client]) && c.possible(&k, client, k.of[client]) {
				k.step(c, client)
				moved = true
			}
		}
	}
	if bits.OnesCount64(uint64(k.done)) == len(c.calls) {
		return true
	}
	id := fmt.Sprint(k)
	if c.failed[id] || c.limits.over() {
		return false
	}
	c.failed[id] = true
	for client := range c.clients {
		if k.next[client] < len(c.clients[client]) && c.learn(k, client, k.of[client], 0) {
			return true
		}
	}
	return false
}

// step does the next operation of a client. One without an answer may have had no effect, so that not even its client
// needs to know it.
func (k *knowledge) step(c *causal, client int) {
	one := c.clients[client][k.next[client]]
	k.next[client]++
	k.past[one] = k.of[client]
	k.done |= 1 << one
	if c.calls[one].Answered() {
		k.of[client] |= 1 << one
	}
}

// learn tries what a client may have learned before its next operation, from a number on.
func (c *causal) learn(k knowledge, client int, known set, from int) bool {
	for one := from; one < len(c.calls); one++ {
		if !k.done.has(one) || known.has(one) || c.quiet.has(one) || c.limits.over() {
			continue
		}
		more := known | k.past[one] | 1<<one
		if !c.possible(&k, client, more) {
			if c.learn(k, client, more, one+1) {
				return true
			}
			continue
		}
		was := k.of[client]
		k.of[client] = more
		if c.search(k) {
			return true
		}
		k.of[client] = was
	}
	return false
}

// possible reports whether there is an order of what a client knows, and of its next operation after that, in which
// the answers that it had are right.
func (c *causal) possible(k *knowledge, client int, known set) bool {
	next := c.clients[client][k.next[client]]
	if !c.calls[next].Answered() {
		return true
	}
	type place struct {
		left  set
		world string
	}
	failed := map[place]bool{}
	var order func(p place) bool
	order = func(p place) bool {
		if p.left == 0 {
			_, ok := c.take(p.world, c.calls[next])
			return ok
		}
		if failed[p] || c.limits.over() {
			return false
		}
		for one := range c.calls {
			if !p.left.has(one) || k.past[one]&p.left != 0 {
				continue
			}
			seen := c.unseen[one]
			if c.calls[one].client == client {
				seen = c.calls[one]
			}
			if to, ok := c.take(p.world, seen); ok && order(place{p.left &^ (1 << one), to}) {
				return true
			}
		}
		failed[p] = true
		return false
	}
	relevant := known
	for one := range c.calls {
		if known.has(one) && c.quiet.has(one) && c.calls[one].client != client {
			relevant &^= 1 << one
		}
	}
	return order(place{relevant, c.initial()})
}
