package lab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// maxChanges is how many steps are added for changes of variables. If there are more, consecutive changes of a server
// share a step.
const maxChanges = 30

// addChanges adds a step for each moment at which a server changes a displayed variable and has no step yet.
func (s *story) addChanges(servers int) {
	if len(s.told) == 0 {
		return
	}
	names := s.changing()
	var added []told
	for node := range servers {
		displayed := func(lower string) bool {
			for name := range names {
				if strings.EqualFold(name, lower) {
					return true
				}
			}
			return false
		}
		for _, w := range writes(s.run, node, len(s.run), displayed) {
			same := func(t told) bool { return t.node == node && s.run[t.at].At == s.run[w.at].At }
			shown := slices.ContainsFunc(s.told, same) || len(added) > 0 && same(added[len(added)-1])
			if w.at > s.told[0].at && !shown {
				added = append(added, told{at: w.at, node: node, label: s.occasion(w.at), change: true})
			}
		}
	}
	s.told = append(s.told, added...)
	slices.SortStableFunc(s.told, func(a, b told) int { return a.at - b.at })
	if len(added) > maxChanges {
		s.mergeChanges()
	}
}

// mergeChanges keeps only the last of the added steps of a server between two of its other steps.
func (s *story) mergeChanges() {
	var kept []told
	earlier := map[int]int{}
	for i, t := range s.told {
		next := slices.IndexFunc(s.told[i+1:], func(u told) bool { return u.node == t.node })
		if t.change && next >= 0 && s.told[i+1+next].change {
			earlier[t.node]++
			continue
		}
		if n := earlier[t.node]; n > 0 {
			t.label += fmt.Sprintf(", the last of %d steps shown as one", n+1)
		}
		earlier[t.node], kept = 0, append(kept, t)
	}
	s.told = kept
}

// occasion describes the event that makes a server change its variables.
func (s *story) occasion(at int) string {
	change := s.run[at]
	for _, e := range slices.Backward(s.run[:at]) {
		switch {
		case e.At != change.At:
			return s.outcome(at)
		case e.Node != change.Node:
		case e.Kind == simnet.Delivered, e.Kind == simnet.ReplyDelivered:
			return other(e)
		case e.Kind == simnet.Started:
			return fmt.Sprintf("s%d restarts", e.Node)
		}
	}
	return s.outcome(at)
}

// outcome describes a change that no message has caused by what follows it.
func (s *story) outcome(at int) string {
	change := s.run[at]
	for _, e := range s.run[at:] {
		if e.At != change.At {
			break
		}
		if e.Node != change.Node {
			continue
		}
		switch v := e.Value.(type) {
		case figure2.Proposed:
			return fmt.Sprintf("s%d accepts command %s as entry %d of term %d", e.Node, v.Command, v.Index, v.Term)
		case figure2.RequestVote:
			return fmt.Sprintf("s%d starts an election for term %d", e.Node, v.Term)
		}
	}
	return fmt.Sprintf("s%d updates its state", change.Node)
}

// after returns the index of the last event whose changes belong to the i-th step: the end of its moment, unless its
// server has another step in it.
func (s *story) after(i int) int {
	t := s.told[i]
	same := func(u told) bool { return u.node == t.node && s.run[u.at].At == s.run[t.at].At }
	if slices.ContainsFunc(s.told[i+1:], same) {
		return min(t.at+1, len(s.run)-1) // the variables are recorded right after the event
	}
	end := t.at
	for end+1 < len(s.run) && s.run[end+1].At == s.run[t.at].At {
		end++
	}
	return end
}

// before returns the index of the last event before the moment of the first step, so that this step shows its changes.
func (s *story) before() int {
	at := s.told[0].at
	for at >= 0 && s.run[at].At == s.run[s.told[0].at].At {
		at--
	}
	return at
}

// variables returns those of a server after the event at an index.
func (s *story) variables(node, at int) figure2.Variables {
	for _, e := range slices.Backward(s.run[:at+1]) {
		if v, ok := e.Value.(figure2.Variables); ok && e.Node == node {
			return v
		}
	}
	return nil
}

// place returns file and line of the handler or call site of a step, or "".
func (s *story) place(t told) string {
	e := s.run[t.at]
	if stall, ok := e.Value.(simnet.Step); ok {
		return stallPlace(stall)
	}
	if _, ok := e.Value.(figure2.Applied); ok { // the harness records it, after the server has advanced lastApplied
		if all := writes(s.run, e.Node, t.at, named("applied")); len(all) > 0 {
			e = s.run[all[len(all)-1].at]
		}
	}
	place, _, _ := strings.Cut(e.Site, "\n")
	return place[strings.LastIndex(place, "/")+1:]
}
