package behaviour

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Elsewhere is the lane of steps that no node takes.
const Elsewhere = "environment"

// Heading returns the name that a diagram gives to a lane. It calls the lane Elsewhere "system" if that has a step of
// the protocol itself. Only a Go model says which steps these are.
func Heading(trace []explorer.Step, lane string) string {
	for _, step := range trace {
		ofProtocol := step.Action != "" && step.Event == "" && step.Origin == nil
		if lane == Elsewhere && step.Node == "" && ofProtocol {
			return "system"
		}
	}
	return lane
}

// Lanes names the nodes: those that take steps, send or receive.
func Lanes(trace []explorer.Step) (lanes []string) {
	add := func(name string) {
		if !slices.Contains(lanes, name) {
			lanes = append(lanes, name)
		}
	}
	alone := false
	for k, step := range trace {
		if step.Node != "" {
			add(step.Node)
		} else if k > 0 {
			alone = true
		}
		for _, m := range step.InFlight {
			if m.From != "" {
				add(m.From)
			}
			add(m.To)
		}
		for _, m := range Learned(&step) {
			add(m.From)
			add(m.To)
		}
	}
	if k := slices.Index(lanes, Elsewhere); k >= 0 { // it takes part in a message
		lanes, alone = slices.Delete(lanes, k, k+1), true
	}
	slices.Sort(lanes)
	if alone {
		lanes = append(lanes, Elsewhere)
	}
	return lanes
}

// Learned returns what a step carries between different nodes without a message, with both ends named.
func Learned(step *explorer.Step) (all []spec.Envelope) {
	for _, e := range step.Learned {
		e.From, e.To = cmp.Or(e.From, step.Node, Elsewhere), cmp.Or(e.To, step.Node, Elsewhere)
		if e.From != e.To {
			all = append(all, e)
		}
	}
	return all
}

// Message is a message of a trace from its sending on.
type Message struct {
	spec.Envelope
	Sent     int   // the position of the step that sends it
	Received []int // the positions of those that receive it
	// Unsent says that it was never in the network: it is received all the same, because
	// a faulty node sends what it likes, or the sender has a bug.
	Unsent bool
	stated identity // as the network has it
	gone   bool     // it has left the network without being received
}

// identity tells a message from all others, also from those that print alike.
type identity struct {
	spec.Envelope
	key uint64 // a hash of its value, or 0 if the trace has only envelopes
}

// identities returns what each step receives, and what is in flight after it. It uses the keys of the steps if all
// messages have one, because a message with a key is not equal to the same one without.
func identities(trace []explorer.Step) (received, inFlight [][]identity) {
	keyed := !slices.ContainsFunc(trace, func(s explorer.Step) bool {
		return len(s.Keys.Received) != len(s.Received) || len(s.Keys.InFlight) != len(s.InFlight)
	})
	identify := func(envelopes []spec.Envelope, keys []uint64) []identity {
		all := make([]identity, len(envelopes))
		for k, e := range envelopes {
			all[k].Envelope = e
			if keyed {
				all[k].key = keys[k]
			}
		}
		return all
	}
	for k := range trace {
		received = append(received, identify(trace[k].Received, trace[k].Keys.Received))
		inFlight = append(inFlight, identify(trace[k].InFlight, trace[k].Keys.InFlight))
	}
	return received, inFlight
}

// Lost reports whether the message is never received in a behaviour that returns to the
// state at position loop for ever, or is over if loop is -1. One that is on its way when
// the behaviour returns may be received in the next round.
func (m *Message) Lost(trace []explorer.Step, loop int) bool {
	return len(m.Received) == 0 && !m.Later(trace, loop)
}

// Later reports whether the message is received only in the next round: it is on its way
// at the end, and a step of the loop receives one like it.
func (m *Message) Later(trace []explorer.Step, loop int) bool {
	e := m.stated.Envelope
	return len(m.Received) == 0 && loop >= 0 && m.Sent > loop && slices.Contains(trace[len(trace)-1].InFlight, e) &&
		slices.ContainsFunc(trace[loop+1:], func(step explorer.Step) bool { return slices.Contains(step.Received, e) })
}

// Messages follows the messages of a trace: those that the network has more of
// after a step were sent in it.
func Messages(trace []explorer.Step) (all []*Message) {
	taken, inFlight := identities(trace)
	for row := range trace {
		have := map[identity]int{}
		if row > 0 {
			for _, m := range inFlight[row-1] {
				have[m]++
			}
		}
		for _, m := range taken[row] {
			sent := received(all, m)
			if sent == nil {
				sent = &Message{Envelope: m.Envelope, stated: m, Sent: row, Unsent: true}
				all = append(all, sent)
			}
			sent.Received = append(sent.Received, row)
		}
		for _, m := range inFlight[row] {
			if have[m]--; have[m] < 0 {
				all = append(all, sentIn(trace, row, m))
			}
		}
		for _, m := range taken[row] {
			have[m]--
		}
		for _, m := range all {
			if have[m.stated] > 0 && !m.gone && len(m.Received) == 0 {
				have[m.stated]--
				m.gone = true
			}
		}
	}
	return all
}

func sentIn(trace []explorer.Step, row int, m identity) *Message {
	sent := &Message{Envelope: m.Envelope, stated: m, Sent: row}
	if m.From == "" {
		sent.From = trace[row].Node
	}
	return sent
}

// received finds the message that is received: the first copy that was neither received
// nor lost before, or else the last copy again.
func received(all []*Message, m identity) (found *Message) {
	for _, sent := range all {
		if sent.stated != m || sent.Unsent || sent.gone && found != nil {
			continue
		}
		if found = sent; len(sent.Received) == 0 && !sent.gone {
			break
		}
	}
	return found
}
