package impurities

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// queues is the state of a producer and a consumer: numbers wait in In, and are moved to Out.
type queues struct {
	In, Out []uint8
	Left    uint8 // numbers still to be produced
}

const longest = 3

func produce(s *queues, x int) bool {
	if s.Left == 0 || len(s.In) == longest {
		return false
	}
	s.Left--
	s.In = append(s.In, uint8(x))
	return true
}

func move(s *queues) bool {
	if len(s.In) == 0 || len(s.Out) == longest {
		return false
	}
	s.Out = append(s.Out, s.In[0])
	s.In = slices.Delete(s.In, 0, 1)
	return true
}

// clear replaces the first number that is not zero by zero.
func clear(s *queues) bool {
	i := slices.IndexFunc(s.Out, func(x uint8) bool { return x != 0 })
	if i < 0 {
		return false
	}
	s.Out[i] = 0
	return true
}

func short(s *queues) error {
	if len(s.In) > longest || len(s.Out) > longest {
		return fmt.Errorf("%d and %d numbers wait", len(s.In), len(s.Out))
	}
	return nil
}

func queueModel(change func(*spec.Model[queues])) spec.Model[queues] {
	m := spec.Model[queues]{
		Name: "queues", Doc: "numbers are produced, moved and cleared",
		Init: spec.Only(queues{Left: 5}),
		Actions: []spec.Action[queues]{
			spec.ForAll("Produce", spec.Range(0, 2), produce),
			spec.Do("Move", move),
			spec.Do("Clear", clear),
		},
		Properties:    []spec.Property[queues]{spec.Invariant("Short", short)},
		AllowDeadlock: true,
	}
	if change != nil {
		change(&m)
	}
	return m
}

func moving(move func(*queues) bool) spec.Checkable {
	return queueModel(func(m *spec.Model[queues]) { m.Actions[1] = spec.Do("Move", move) })
}

func queueMistakes() []mistake {
	defaults := []uint8{2, 1}
	var last []uint8
	var in *[]uint8
	return []mistake{
		{
			name: "an action makes two slices share memory",
			model: moving(func(s *queues) bool {
				if len(s.In) < 2 || len(s.Out) > 0 {
					return false
				}
				s.Out = s.In
				return true
			}),
			says: "In and Out share memory",
		},
		{
			name: "an action writes to a slice that all states share",
			model: moving(func(s *queues) bool {
				if len(s.Out) > 0 {
					return false
				}
				s.Out = defaults
				s.Out[0] = (s.Out[0] + 1) % 3
				return true
			}),
		},
		{
			// Whether the second number overwrites the first depends on the slice's capacity.
			name: "an action appends to the same slice twice",
			model: moving(func(s *queues) bool {
				if len(s.In) == 0 || len(s.In) == longest || len(s.Out) > 0 {
					return false
				}
				s.Out = append(s.In, 1)
				s.In = append(s.In, 2)
				return true
			}),
			says: "In and Out share memory",
		},
		{
			name: "an action deletes from a slice, and refuses",
			model: moving(func(s *queues) bool {
				rest := slices.Delete(s.In, 0, min(1, len(s.In)))
				if len(rest) == 0 || len(s.Out) == longest {
					return false
				}
				s.In = rest
				return true
			}),
		},
		{
			name: "an invariant sorts a slice",
			model: queueModel(func(m *spec.Model[queues]) {
				m.Properties[0] = spec.Invariant("Sorted", func(s *queues) error {
					slices.Sort(s.Out)
					return nil
				})
			}),
		},
		{
			name: "an invariant keeps a slice, and an action reads it",
			model: queueModel(func(m *spec.Model[queues]) {
				m.Properties[0] = spec.Invariant("Kept", func(s *queues) error {
					last = s.Out
					return nil
				})
				m.Actions[2] = spec.Do("Clear", func(s *queues) bool { return len(last) == len(s.Out) && clear(s) })
			}),
			missed: "holds",
		},
		{
			name: "an action keeps a pointer into the first state that it sees",
			model: queueModel(func(m *spec.Model[queues]) {
				m.Actions[2] = spec.Do("Clear", func(s *queues) bool {
					if in == nil {
						in = &s.In
					}
					return len(*in) > 0 && clear(s)
				})
			}),
			missed: "holds",
		},
	}
}
