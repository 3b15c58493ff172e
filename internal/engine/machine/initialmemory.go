package machine

import (
	"bytes"
	"fmt"
	"strings"
)

// This file finds a model that stores a package-level or captured value in its initial state, changes it through the
// state, and reads it through the variable. The search changes only copies, so it never reads the change.

// readsInitial names code that, on a copy of the state at hand, sees what the steps have written to the memory of the
// initial state. It returns "" if there is none.
func (s *overlapSearch) readsInitial() (reader string) {
	if !s.at.initial.Changed() {
		return ""
	}
	written := s.at.initial.Now()
	differs := func(observe func() []byte) bool {
		s.at.initial.Restore()
		before := observe()
		written.Restore()
		return !bytes.Equal(before, observe())
	}
	defer written.Restore()
	for _, p := range s.properties {
		if p.State != nil && differs(func() []byte { return fmt.Append(nil, p.State(s.before.state) == nil) }) {
			return "property " + p.Name
		}
	}
	for a, act := range s.actions {
		successors := func() (all []byte) {
			s.copied.From(s.before.state)
			for s.copied.Of(a); s.copied.Next(); {
				if s.copied.Refused < 0 {
					all = s.layout.Append(append(all, 1), s.copied.After)
				}
			}
			return all
		}
		if differs(successors) {
			return "action " + act.Name
		}
	}
	return ""
}

func (s *overlapSearch) explainInitial(reader string) string {
	now := s.view(s.before.state)
	written := s.at.initial.Now()
	s.at.initial.Restore()
	s.before.take(s.original.At)
	field, _, _ := strings.Cut(differing("", now, s.view(s.before.state)), " = ")
	written.Restore()
	return fmt.Sprintf("%s and a package-level or captured variable share memory, so a write to one changes the other: "+
		"%s reads the variable after the steps %v; store a copy in the initial state, such as slices.Clone(x)",
		field, reader, s.at.trail.labels())
}
