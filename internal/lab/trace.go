package lab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
	"github.com/mcheck/mcheck/spec"
)

// trace returns the story as a trace: a step for each event that is told.
func (s *story) trace(servers int) []explorer.Step {
	initial := make([]figure2.Variables, servers)
	for node := range initial {
		if len(s.told) == 0 {
			break
		}
		initial[node] = s.variables(node, s.told[0].at)
		// A server changes its variables before it sends the message that makes the first step visible.
		if earlier := s.variables(node, s.before()); node == s.told[0].node && earlier != nil {
			initial[node] = earlier
		}
	}
	states := [][]figure2.Variables{initial}
	steps := []explorer.Step{{}}
	letters := s.letters()
	for i, t := range s.told {
		step := explorer.Step{Action: t.label, Label: t.label}
		if place := s.place(t); place != "" {
			step.Label += " (" + place + ")"
		}
		shown := slices.Clone(states[len(states)-1])
		if t.node >= 0 && t.node < servers {
			shown[t.node] = s.variables(t.node, s.after(i))
			step.Node, step.Note = fmt.Sprintf("s%d", t.node), s.logged(t)
		}
		for _, l := range letters {
			switch row := len(steps); {
			case l.received == row:
				step.Received = append(step.Received, l.Envelope)
			case l.sent <= row && row < l.received:
				step.InFlight = append(step.InFlight, l.Envelope)
			}
		}
		states, steps = append(states, shown), append(steps, step)
	}
	names := s.changing()
	for name := range names {
		s.elide(states, name)
	}
	for i, now := range states {
		steps[i].State = state(now, names)
	}
	s.draw(steps, servers)
	return steps
}

// elide shortens the servers' logs in all states. It replaces the entries before the one of interest on which all
// servers agree throughout the story, and those behind it, by their number.
func (s *story) elide(states [][]figure2.Variables, name string) {
	var logs []*figure2.Variable
	var longest []string
	for _, servers := range states {
		for i, variables := range servers {
			servers[i] = slices.Clone(variables)
			for k := range servers[i] {
				if x := &servers[i][k]; x.Name == name && x.Slice && s.index > 0 && isLog(name) {
					logs = append(logs, x)
					if len(x.Items) > len(longest) {
						longest = x.Items
					}
				}
			}
		}
	}
	agreed := max(s.index-1, 0)
	for _, x := range logs {
		for k := range min(agreed, len(x.Items)) {
			if x.Items[k] != longest[k] {
				agreed = k
			}
		}
	}
	for _, x := range logs {
		var items []string
		if n := min(agreed, len(x.Items)); n == 1 {
			items = append(items, "1 entry")
		} else if n > 1 {
			items = append(items, fmt.Sprintf("%d entries", n))
		}
		end := min(s.index+1, len(x.Items))
		if agreed < end {
			items = append(items, x.Items[agreed:end]...)
		}
		if more := len(x.Items) - end; more > 0 {
			items = append(items, fmt.Sprintf("%d more", more))
		}
		x.Items = items
	}
}

// A letter is a message between two steps of the story, by their positions in the trace.
type letter struct {
	spec.Envelope
	sent, received int
}

// letters lists the messages that the story tells of: the requests that servers answer in
// it, the votes that make leaders, the replies that a finding rests on, and the request that the faulty step sends.
func (s *story) letters() []letter {
	var all []letter
	sent, heard := map[int]int{}, map[int]int{} // by call
	for at, e := range s.run {
		switch e.Kind {
		case simnet.Sent:
			sent[e.Call] = at
		case simnet.ReplyDelivered:
			heard[e.Call] = at
		}
	}
	for k, t := range s.told {
		e := s.run[t.at]
		from, to := fmt.Sprintf("s%d", e.Peer), fmt.Sprintf("s%d", e.Node)
		_, method, _ := strings.Cut(e.Name, ".")
		answers := func(u told) bool { return s.run[u.at].Kind == simnet.ReplySent && u.call == e.Call }
		if e.Kind == simnet.Sent && t.at == s.faulty && !slices.ContainsFunc(s.told, answers) {
			request := spec.Envelope{From: to, To: from, Text: fmt.Sprintf("%s %d", method, e.Call)}
			all = append(all, letter{request, k + 1, len(s.told) + 1})
		}
		if e.Kind != simnet.ReplySent {
			continue
		}
		for j := k - 1; j >= 0; j-- {
			if s.told[j].node == e.Peer && s.told[j].at <= sent[e.Call] {
				all = append(all, letter{spec.Envelope{From: from, To: to, Text: fmt.Sprintf("%s %d", method, e.Call)}, j + 1, k + 1})
				break
			}
		}
		at, ok := heard[e.Call]
		text := fmt.Sprintf("reply %d", e.Call)
		if v, vote := e.Value.(figure2.RequestVoteReply); vote && v.VoteGranted {
			text = fmt.Sprintf("vote %d", e.Call)
		} else if !s.marked[t.at] {
			continue
		}
		if !ok {
			continue
		}
		for j := k + 1; j < len(s.told); j++ {
			if s.told[j].node == e.Peer && s.told[j].at >= at {
				all = append(all, letter{spec.Envelope{From: to, To: from, Text: text}, k + 1, j + 1})
				break
			}
		}
	}
	return all
}

// changing lists the variables that change during the story: the others explain nothing.
func (s *story) changing() map[string]bool {
	names := map[string]bool{}
	last := map[[2]any]string{}
	if len(s.told) == 0 {
		return names
	}
	begin := s.before()
	for at, e := range s.run {
		v, _ := e.Value.(figure2.Variables)
		for _, x := range v {
			if s.hides(x.Name) {
				continue
			}
			key, text := [2]any{e.Node, x.Name}, fmt.Sprint(x.Text, x.Items)
			if before, ok := last[key]; s.evidence || ok && before != text && at > begin {
				names[x.Name] = true
			}
			last[key] = text
		}
	}
	return names
}

// hides says which variables have nothing to do with what the story is about: an election,
// what the servers' logs hold, or what a leader counts.
func (s *story) hides(name string) bool {
	has := func(part string) bool { return strings.Contains(strings.ToLower(name), part) }
	if s.evidence {
		return isEntries(strings.ToLower(name))
	}
	if s.index == 0 {
		return has("index") || has("applied") || isLog(name)
	}
	return has("next") || has("vote") || has("applied") || has("match") && !s.counts
}

func isLog(name string) bool {
	name = strings.ToLower(name)
	return strings.Contains(name, "log") || strings.Contains(name, "entries")
}

// state has a record for each server.
func state(servers []figure2.Variables, names map[string]bool) machine.Value {
	all := machine.Value{Kind: machine.FunctionValue}
	for i, variables := range servers {
		one := machine.Value{Kind: machine.RecordValue}
		for _, x := range variables {
			if !names[x.Name] {
				continue
			}
			v := machine.Value{Atom: x.Text}
			if x.Slice && isLog(x.Name) {
				v.Atom = "[" + strings.Join(x.Items, ", ") + "]" // its items have other indexes since elide
			} else if x.Slice {
				v = machine.Value{Kind: machine.ArrayValue}
				for _, item := range x.Items {
					v.Elems = append(v.Elems, machine.Value{Atom: item})
				}
			}
			one.Fields = append(one.Fields, machine.Field{Name: x.Name, Value: v})
		}
		all.Fields = append(all.Fields, machine.Field{Name: fmt.Sprintf("s%d", i), Value: one})
	}
	return machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{{Name: "servers", Value: all}}}
}

// maxLogged is how many lines of the server's own log a step shows.
const maxLogged = 2

// logged returns what the server has logged at the moment of the event.
func (s *story) logged(t told) string {
	var lines []string
	for at := t.at; at >= 0 && s.run[at].At == s.run[t.at].At && len(lines) < maxLogged; at-- {
		if e := s.run[at]; e.Kind == simnet.Logged && (e.Node == t.node || e.Node == simnet.NoNode) { // a timer belongs to no server
			lines = append(lines, e.Text)
		}
	}
	slices.Reverse(lines)
	return strings.Join(lines, "\n")
}
