package impurities

import (
	"errors"
	"fmt"
	"iter"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/spec"
)

// disks is the state of three disks to which blocks are written until all are full. With
// room for n blocks on each there are (n+1)^3 states, and breadth-first search finds
// them in the order of the number of blocks.
type disks struct{ Used [3]uint8 }

func (s *disks) blocks() int { return int(s.Used[0]) + int(s.Used[1]) + int(s.Used[2]) }

// room is the number of blocks that each disk holds.
type room uint8

const (
	small  = room(9)  // 1,000 states
	medium = room(21) // 10,648 states
	large  = room(69) // 343,000 states
)

// single is one of the states of medium.
var single = disks{Used: [3]uint8{17, 4, 11}}

// before returns a number of blocks: the search finds at least so many states before
// it finds one with as many blocks.
func (n room) before(states int) int {
	byBlocks := make([]int, 3*int(n)+1)
	for a := range int(n) + 1 {
		for b := range int(n) + 1 {
			for c := range int(n) + 1 {
				byBlocks[a+b+c]++
			}
		}
	}
	for blocks, found := 0, 0; ; blocks++ {
		if found >= states {
			return blocks
		}
		found += byBlocks[blocks]
	}
}

func (n room) write(s *disks, d int) bool {
	if s.Used[d] == uint8(n) {
		return false
	}
	s.Used[d]++
	return true
}

func (n room) full(s *disks) bool { return s.Used == [3]uint8{uint8(n), uint8(n), uint8(n)} }

func (n room) withinRoom(s *disks) error {
	for d, used := range s.Used {
		if used > uint8(n) {
			return fmt.Errorf("disk %d holds %d blocks", d, used)
		}
	}
	return nil
}

// model returns the model with another action in place of write, unless that is nil, and
// with what change does to it.
func (n room) model(write func(*disks, int) bool, change func(*spec.Model[disks])) spec.Model[disks] {
	if write == nil {
		write = n.write
	}
	m := spec.Model[disks]{
		Name: "disks", Doc: "three disks are written until they are full",
		Init:       spec.Only(disks{}),
		Actions:    []spec.Action[disks]{spec.ForAll("Write", spec.Range(0, 2), write)},
		Properties: []spec.Property[disks]{spec.Invariant("WithinRoom", n.withinRoom), spec.Reachable("Full", n.full)},
		Terminal:   n.full,
		Fairness:   []spec.Fairness{spec.WF("Write")},
	}
	if change != nil {
		change(&m)
	}
	return m
}

// checking returns the model with another invariant.
func (n room) checking(invariant func(*disks) error) spec.Model[disks] {
	return n.model(nil, func(m *spec.Model[disks]) { m.Properties[0] = spec.Invariant("Invariant", invariant) })
}

// trimming returns a model where a write to a full disk empties the disk, and then says
// that nothing was done: in many states, but in none of the first ones.
func trimming(states int) spec.Checkable {
	late := large.before(states)
	return large.model(func(s *disks, d int) bool {
		if s.Used[d] == uint8(large) && s.blocks() >= late {
			s.Used[d] = 0
			return false
		}
		return large.write(s, d)
	}, nil)
}

func diskMistakes() []mistake {
	var calls [8]atomic.Int64 // variables of the program, one a model
	return []mistake{
		{
			name: "an action writes, sees that there was no room, and refuses",
			model: small.model(func(s *disks, d int) bool {
				s.Used[d]++
				return s.Used[d] <= uint8(small)
			}, nil),
		},
		{
			name: "an action changes one state of 10,648, and refuses",
			model: medium.model(func(s *disks, d int) bool {
				if *s == single {
					s.Used[d]--
					return false
				}
				return medium.write(s, d)
			}, nil),
		},
		{
			name: "an action for one disk of three changes one state of 10,648, and refuses",
			model: medium.model(func(s *disks, d int) bool {
				if *s == single && d == 1 {
					s.Used[0] = 0
					return false
				}
				return medium.write(s, d)
			}, nil),
		},
		{name: "an action changes the state and refuses, after 50,000 states", model: trimming(50_000)},
		{name: "an action changes the state and refuses, after 150,000 states", model: trimming(150_000)},
		{name: "an action changes the state and refuses, after 300,000 states", model: trimming(300_000)},
		{
			name:  "an action changes the state and refuses, after 300,000 states, with four workers",
			model: trimming(300_000), options: fourWorkers,
		},
		{
			name: "an action chooses by the order of a map",
			model: small.model(func(s *disks, _ int) bool {
				free := map[int]bool{}
				for k, used := range s.Used {
					if used < uint8(small) {
						free[k] = true
					}
				}
				for k := range free { // any disk that has room
					return small.write(s, k)
				}
				return false
			}, nil),
		},
		{
			name: "an action stores the time",
			model: small.model(func(s *disks, d int) bool {
				if s.Used[d] == uint8(small) {
					return false
				}
				s.Used[d] = uint8(time.Now().UnixNano()/100) % uint8(small)
				return true
			}, nil),
		},
		{
			name:  "an action fails one time in 100",
			model: medium.model(func(s *disks, d int) bool { return calls[0].Add(1)%100 != 0 && medium.write(s, d) }, nil),
		},
		{
			name: "an action fails every other time, after 150,000 states",
			model: func() spec.Checkable {
				late := large.before(150_000)
				return large.model(func(s *disks, d int) bool {
					return (s.blocks() < late || calls[1].Add(1)%2 != 0) && large.write(s, d)
				}, nil)
			}(),
		},
		{
			name: "an action fails every other time, in one state of 10,648",
			model: medium.model(func(s *disks, d int) bool {
				return (*s != single || calls[2].Add(1)%2 != 0) && medium.write(s, d)
			}, nil),
		},
		{
			name:  "an action stops after 1,000 writes",
			model: small.model(func(s *disks, d int) bool { return calls[3].Add(1) <= 1000 && small.write(s, d) }, nil),
		},
		{
			name:   "an action for one disk begins after 100,000 writes",
			model:  large.model(func(s *disks, d int) bool { return (d < 2 || calls[4].Add(1) > 100_000) && large.write(s, d) }, nil),
			missed: "violated: deadlock",
		},
		{
			name: "a bound changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Actions[0] = spec.ForAll("Write", spec.Range(0, 2), small.write).Bound("always", func(s *disks, d int) bool {
					s.Used[d] = min(s.Used[d], 7)
					return true
				})
			}),
		},
		{
			name: "the domain of an action changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Actions[0] = spec.ForEach("Write", func(s *disks) iter.Seq[int] {
					s.Used[0] = min(s.Used[0], 7)
					return spec.Range(0, 2)
				}, small.write)
			}),
		},
		{
			name: "an invariant corrects what it finds",
			model: small.checking(func(s *disks) error {
				s.Used[1] = min(s.Used[1], 7)
				return nil
			}),
		},
		{
			name: "an invariant changes one state of 10,648",
			model: medium.checking(func(s *disks) error {
				if *s == single {
					s.Used[1] = 0
				}
				return nil
			}),
		},
		{
			name: "an invariant changes the state, after 150,000 states",
			model: func() spec.Checkable {
				late := large.before(150_000)
				return large.checking(func(s *disks) error {
					if s.blocks() >= late {
						s.Used[1] = 0
					}
					return nil
				})
			}(),
		},
		{
			name: "an invariant compares with the state that it has seen last",
			model: small.checking(func(s *disks) error {
				if now := int64(s.Used[0]); now < calls[5].Swap(now) {
					return errors.New("blocks were lost")
				}
				return nil
			}),
		},
		{
			name: "an invariant fails one time in 500",
			model: small.checking(func(*disks) error {
				if calls[6].Add(1)%500 == 0 {
					return errors.New("unlucky")
				}
				return nil
			}),
		},
		{
			name: "a step invariant changes the state before the step",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Properties[0] = spec.StepInvariant("OneMore", func(old, now *disks, step spec.Step) error {
					old.Used[step.Args()[0].(int)]++
					if *old != *now {
						return errors.New("not one more")
					}
					return nil
				})
			}),
		},
		{
			name: "a witness changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Properties[1] = spec.Reachable("Full", func(s *disks) bool {
					s.Used[0] = max(s.Used[0], s.Used[1])
					return small.full(s)
				})
			}),
		},
		{
			name: "a constraint changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Constraints = []spec.Constraint[disks]{{Name: "always", Holds: func(s *disks) bool {
					s.Used[2] = min(s.Used[2], 7)
					return true
				}}}
			}),
		},
		{
			name: "a constraint ends the search after 500 states",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Constraints = []spec.Constraint[disks]{{Name: "500", Holds: func(*disks) bool { return calls[7].Add(1) <= 500 }}}
			}),
			missed: "violated: unreachable Full",
		},
		{
			name: "Terminal changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Terminal = func(s *disks) bool {
					s.Used[0]--
					return s.Used[0] == uint8(small)-1
				}
			}),
		},
		{
			name: "a predicate of a temporal property changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Properties = append(m.Properties, spec.Eventually("Filled", func(s *disks) bool {
					s.Used[0] = max(s.Used[0], s.Used[1])
					return small.full(s)
				}))
			}),
			options: liveness,
		},
		{
			name: "the mapping of a refinement changes the state",
			model: small.model(nil, func(m *spec.Model[disks]) {
				m.Properties = append(m.Properties, spec.Refines("Disks", small.model(nil, nil), func(s *disks) disks {
					abstract := *s
					s.Used[0] = 0
					return abstract
				}))
			}),
		},
	}
}
