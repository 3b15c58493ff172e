package figure

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

// fold returns, for each step, the step in whose row it is drawn. A bookkeeping step that receives nothing joins
// the previous step of its node. One that only receives joins the node's next step, if that receives the same
// message. Neither move can make an arrow point back in time.
func (s *story) fold(messages []*behaviour.Message) []int {
	sends := map[int]bool{}
	for _, m := range messages {
		sends[m.Sent] = sends[m.Sent] || !m.Unsent
	}
	host := make([]int, len(s.steps))
	for k := range host {
		host[k] = k
	}
	for k, step := range s.steps {
		if !step.Bookkeeping || k == 0 || k == s.last() || s.banner(k) != "" || s.faulty(k) || len(step.Learned) > 0 {
			continue
		}
		if len(step.Received) == 0 {
			if before := s.neighbour(k, -1); before > 0 && !s.interrupted(before) {
				host[k] = min(host[before], k)
			}
		} else if after := s.neighbour(k, 1); after > 0 && !sends[k] &&
			slices.Contains(s.steps[after].Received, step.Received[0]) {
			host[k] = after
		}
	}
	for k := len(host) - 1; k > 0; k-- {
		host[k] = host[host[k]]
	}
	return host
}

// neighbour returns the previous or next step of the node that takes step k, or 0. It does not look across the
// start of a loop, or a change of the network.
func (s *story) neighbour(k, direction int) int {
	for j := k + direction; j > 0 && j <= s.last() && (j > s.loop) == (k > s.loop); j += direction {
		if s.changesNetwork(j) {
			break
		}
		if s.steps[j].Node == s.steps[k].Node {
			return j
		}
	}
	return 0
}

// interrupted reports whether the node that takes step k crashes or restarts in it.
func (s *story) interrupted(k int) bool {
	event := s.steps[k].Event
	return event == spec.Crash || event == spec.Restart
}

// fate is what becomes of a message.
type fate int

const (
	delivered fate = iota
	forged         // it is received, but no step has sent it
	lost
	pending // it is still in the network at the end
)

// arrow is a message between two rows of the diagram. One that does not arrive has the same row at both ends.
type arrow struct {
	from, to       int // lanes
	sent, received int // steps
	text           string
	fate           fate
}

// arrows returns the messages between different nodes.
func (s *story) arrows(messages []*behaviour.Message, host []int, lanes []string) (all []arrow) {
	for _, m := range messages {
		a := arrow{from: laneOf(lanes, m.From), to: laneOf(lanes, m.To), sent: host[m.Sent], text: m.Text}
		if a.from == a.to || a.from < 0 || a.to < 0 {
			continue
		}
		a.text = strings.Replace(a.text, " "+m.From+"->"+m.To, "", 1)
		a.received, a.fate = a.sent, s.fateOf(m)
		if a.fate >= lost && m.Sent > 0 {
			all = append(all, a)
		}
		for _, k := range m.Received {
			if s.steps[k].Event == spec.Loss {
				continue
			}
			if a.received = s.arrival(m, host[k]); m.Unsent {
				a.sent = a.received
			}
			if !slices.Contains(all, a) {
				all = append(all, a)
			}
		}
	}
	return all
}

func (s *story) fateOf(m *behaviour.Message) fate {
	inNetwork := func(e spec.Envelope) bool { return e.To == m.To && e.Text == m.Text }
	switch {
	case m.Unsent:
		return forged
	case slices.ContainsFunc(m.Received, func(k int) bool { return s.steps[k].Event != spec.Loss }):
		return delivered
	case len(m.Received) == 0 && (m.Later(s.steps, s.loop) || slices.ContainsFunc(s.steps[s.last()].InFlight, inNetwork)):
		return pending
	}
	return lost
}

func laneOf(lanes []string, node string) int {
	return slices.Index(lanes, cmp.Or(node, behaviour.Elsewhere))
}

// lanes names the lifelines: the nodes that act or communicate, and those in the picture, in its order.
// The environment has one only if it takes part in a message, or if there is no node. In a user's model, it
// also has the steps without a node, other than events such as losses.
func (s *story) lanes(messages []*behaviour.Message) []string {
	var lanes []string
	add := func(name string) {
		if name != "" && !slices.Contains(lanes, name) {
			lanes = append(lanes, name)
		}
	}
	active := behaviour.Lanes(s.steps)
	for _, step := range s.steps {
		for _, m := range step.Received {
			active = append(active, m.From)
		}
	}
	for _, row := range s.pictures[0].Rows {
		if !s.derived && (row.Role != "" || row.Faulty || slices.Contains(active, row.Name)) {
			add(row.Name)
		}
	}
	for _, name := range s.nodes {
		add(name)
	}
	anonymous := slices.ContainsFunc(messages, func(m *behaviour.Message) bool {
		return m.From == "" || m.From == behaviour.Elsewhere || m.To == behaviour.Elsewhere
	})
	for k, step := range s.steps {
		if s.own && k > 0 && !s.changesNetwork(k) && step.Node == "" && (step.Event == "" || s.faulty(k)) {
			anonymous = true
		}
		anonymous = anonymous || slices.ContainsFunc(behaviour.Learned(&s.steps[k]), func(e spec.Envelope) bool {
			return e.From == behaviour.Elsewhere || e.To == behaviour.Elsewhere
		})
	}
	for _, name := range active {
		if name != behaviour.Elsewhere || anonymous {
			add(name)
		}
	}
	if len(lanes) == 0 {
		add(behaviour.Elsewhere)
	}
	return lanes
}
