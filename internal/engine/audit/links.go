package audit

// This file finds a link of a FIFO that a refused message blocks for good.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// BlockedLink is a link whose first message is never received after some state, while its receiver would handle a
// later one. So a node that has crashed or finished, and refuses all messages, does not block its links.
type BlockedLink struct {
	At              *State
	From, To        string
	Refused, Behind string // the first message, and the one that would be handled
}

// How many states are searched for a step that frees a link: within the model's bounds, and then beyond them.
const (
	withinStates = 5000
	beyondStates = 1000
)

type linkCheck struct {
	*sampler
	found *BlockedLink
	// moves has the states from which the first message of a link is known to leave it in some run.
	moves map[headState]bool
	// gaveUp says that a state had too many successors to decide a link. Its neighbours will have as many.
	gaveUp bool
}

// head is the first message of a link.
type head struct {
	link *steps.Link
	key  uint64 // its hash
}

type headState struct {
	key uint64
	raw string
}

// hasLinks reports whether a model receives messages from a FIFO.
func hasLinks(m *machine.Machine) bool {
	for action := range m.Actions {
		if machine.ChannelOf(m, action) == steps.Links {
			return true
		}
	}
	return false
}

func (c *linkCheck) hasGivenUp() bool { return c != nil && c.gaveUp }

func (c *linkCheck) resume() {
	if c != nil {
		c.gaveUp = false
	}
}

func (c *linkCheck) finding() *BlockedLink {
	if c == nil {
		return nil
	}
	return c.found
}

func (c *linkCheck) examine(v *view) {
	for k := 0; c != nil && k+1 < len(v.mail) && c.found == nil && !c.gaveUp; k++ {
		holdsUp := !v.mail[k].waits && v.mail[k+1].waits && !v.canReceive(k)
		if !holdsUp {
			continue
		}
		behind := c.handledBehind(v, k)
		if behind < 0 || !c.stays(v.State, head{v.mail[k].link, c.mailOf(v).Key(k)}) {
			continue
		}
		mail, link := c.mailOf(v), v.mail[k].link
		c.found = &BlockedLink{
			At: v.State, From: link.From.Name, To: link.To.Name, Refused: mail.Text(k), Behind: mail.Text(behind),
		}
	}
}

// mayFree reports whether a step counts as a way to free a link. A loss does, since the search then tries the messages
// behind the lost one. The failure of a node does not, and neither does a loss that the search has not taken.
func (s step) mayFree() bool { return !s.event.IsFault() || s.event == machine.Loss && !s.beyond }

func (v *view) canReceive(k int) bool {
	return slices.ContainsFunc(v.steps, func(s step) bool { return s.receives == k && s.mayFree() })
}

// handledBehind returns the first message behind the k-th that would be handled if it were at the front, or -1.
func (c *linkCheck) handledBehind(v *view, k int) int {
	for behind := k + 1; behind < len(v.mail) && v.mail[behind].waits; behind++ {
		freed := c.expand(&State{Raw: c.mailOf(v).Without(k, behind-k)}, false)
		if slices.ContainsFunc(freed.steps, func(s step) bool { return s.receives == k && c.handles(freed, s) }) {
			return behind
		}
	}
	return -1
}

// stays reports whether the message is at the front of its link in all runs from a state. A message that only waits
// for a step that a bound refuses, such as the tick of a clock, does not stay: the protocol would go on.
func (c *linkCheck) stays(at *State, first head) bool {
	leaves, exhausted := c.leaves(at, first, false, withinStates)
	if leaves || !exhausted {
		c.gaveUp = !leaves
		return false
	}
	leaves, _ = c.leaves(at, first, true, beyondStates)
	return !leaves
}

// leaves searches at most so many states for a run in which the message is received or dropped.
func (c *linkCheck) leaves(at *State, first head, beyond bool, limit int) (leaves, exhausted bool) {
	queue, seen := []*State{{Raw: at.Raw}}, map[string]bool{string(at.Raw): true}
	for ; len(queue) > 0 && limit > 0; queue, limit = queue[1:], limit-1 {
		var v *view
		if !c.moves[headState{first.key, string(queue[0].Raw)}] {
			v = c.expand(queue[0], beyond)
		}
		if v == nil || c.frees(v, first) {
			for on := queue[0]; on != nil; on = on.Before {
				c.moves[headState{first.key, string(on.Raw)}] = true
			}
			return true, false
		}
		for _, by := range v.steps {
			if by.mayFree() && !seen[string(by.to)] {
				seen[string(by.to)], queue = true, append(queue, &State{Raw: by.to, Before: v.State})
			}
		}
	}
	return false, len(queue) == 0
}

// frees reports whether the message can be received in a state, or has been dropped on the way there.
func (c *linkCheck) frees(v *view, first head) bool {
	if v.mail == nil { // the model's code has failed, so nothing is known
		return false
	}
	mail := c.mailOf(v)
	for k, m := range v.mail {
		if !m.waits && m.link.Compare(first.link) == 0 && mail.Key(k) == first.key {
			return v.canReceive(k)
		}
	}
	return true
}
