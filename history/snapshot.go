package history

import (
	"bytes"
	"slices"
)

// isolation looks for moments at which each transaction takes its snapshot, and at which it commits.
//
// A state of the search is the committed world, and for each transaction a byte that says what it does, and while it
// is running two worlds: its snapshot, and what it has made of that.
type isolation struct {
	*trial
	calls  []*call
	size   int     // of a world
	writes [][]int // the objects that each transaction writes: some state that is known would change
	waits  [][]int // the transactions that must have committed before each begins
	quiet  []bool  // transactions that change no state that is known
	blind  []bool  // those that are possible in all of them, and so need no earlier snapshot than the last
}

// half is the beginning or the end of a transaction, which has a number.
type half struct {
	of  int
	end bool
}

// What a transaction does.
const (
	notBegun byte = iota
	running
	over
)

func (t *trial) isolated(calls []*call) Verdict {
	i := &isolation{trial: t, calls: calls, size: len(t.initial())}
	var events []span
	for k, c := range calls {
		i.writes, i.waits = append(i.writes, t.written(c)), append(i.waits, t.predecessors(calls[:k], c))
		i.quiet, i.blind = append(i.quiet, c.Answered() && t.idle(c)), append(i.blind, t.always(c))
		for _, end := range []bool{false, true} {
			events = append(events, span{call: half{k, end}})
		}
	}
	first := t.initial() + string(make([]byte, len(calls)*(1+2*i.size)))
	v := t.ask(events, first, func(state, event any) any { return i.step(state.(string), event.(half)) })
	for k, c := range calls {
		if v == Violated && i.blind[k] && !t.always(c) || v != Unknown && len(i.writes[k]) < len(t.written(c)) {
			return t.isolated(calls) // since more states are known now
		}
	}
	return v
}

// predecessors returns those of the earlier calls that the snapshot of a call must include.
func (t *trial) predecessors(earlier []*call, c *call) (all []int) {
	for k, e := range earlier {
		ordered := t.consistency == StrongSnapshot || t.consistency == SessionSnapshot && e.client == c.client
		if ordered && e.Answered() && e.before(c) {
			all = append(all, k)
		}
	}
	return all
}

// mayBegin reports whether the predecessors of a transaction have committed.
func (i *isolation) mayBegin(state []byte, k int) bool {
	return !slices.ContainsFunc(i.waits[k], func(before int) bool { return i.slot(state, before)[0] != over })
}

// slot returns what a state says of a transaction.
func (i *isolation) slot(state []byte, k int) []byte {
	return state[i.size+k*(1+2*i.size):][:1+2*i.size]
}

func (i *isolation) step(state string, h half) any {
	i.work += len(state) / 32
	after := []byte(state)
	if next, is := i.urgent(state, after); is && next != h {
		return nil
	}
	c, own, world := i.calls[h.of], i.slot(after, h.of), after[:i.size]
	switch {
	case !h.end:
		to, ok := i.take(string(world), c)
		if !ok || own[0] != notBegun || !i.mayBegin(after, h.of) {
			return nil
		}
		own[0] = running
		copy(own[1:], string(world)+to)
	case own[0] == over && !c.Answered(): // another's commit has ended it
	case own[0] != running || !i.commit(after, h.of):
		return nil
	}
	return string(after)
}

// urgent returns what can happen at once without making anything impossible, if there is such a thing: that a
// transaction reads, and changes nothing, or that one ends for which no earlier snapshot is of use.
func (i *isolation) urgent(state string, slots []byte) (next half, is bool) {
	for k, quiet := range i.quiet {
		switch is := i.slot(slots, k)[0]; {
		case is == running && (quiet || i.blind[k]):
			return half{k, true}, true
		case is == notBegun && quiet && i.mayBegin(slots, k):
			if _, ok := i.take(state[:i.size], i.calls[k]); ok {
				return half{k, false}, true
			}
		}
	}
	return half{}, false
}

// commit applies what a transaction has changed. It returns false if that makes another impossible: one that has begun
// and writes the same, or one that has not, and that read what will never be there again.
func (i *isolation) commit(state []byte, of int) bool {
	own, world := i.slot(state, of), state[:i.size]
	for k, c := range i.calls {
		if other := i.slot(state, k); k != of && other[0] == running && slices.ContainsFunc(i.writes[k], func(object int) bool { return slices.Contains(i.writes[of], object) }) {
			if c.Answered() {
				return false
			}
			clear(other)
			other[0] = over
		}
	}
	for at := 0; at < i.size; at += 4 {
		if from, to := own[1+at:][:4], own[1+i.size+at:][:4]; !bytes.Equal(from, to) {
			copy(world[at:], to)
		}
	}
	clear(own)
	own[0] = over
	committed := string(world)
	for k, c := range i.calls {
		if c.Answered() && i.slot(state, k)[0] == notBegun && i.hopeless(committed, c) {
			return false
		}
	}
	return true
}
