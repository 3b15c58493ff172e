package diagram

import (
	"slices"

	"github.com/mcheck/mcheck/internal/exercise/events"
)

// cut has a number of events for each process.
type cut []int

func (c cut) has(e events.Event) bool { return e.Position < c[e.Process] }

// frontier returns the last event in the cut of each process that has one.
func (x *exercise) frontier(c cut) (last []int) {
	for p, count := range c {
		if count > 0 {
			last = append(last, x.d.Processes[p].Events[count-1])
		}
	}
	return last
}

// crossing is a message with one end in a cut.
type crossing struct {
	Send     string `json:"send"`
	Receive  string `json:"receive,omitempty"` // empty if no process receives it
	from, to int
}

// givenCut is a cut with the messages that cross it.
type givenCut struct {
	Events     cut        `json:"events"`
	Consistent bool       `json:"consistent"`
	Orphans    []crossing `json:"orphans,omitempty"` // received in the cut, but not sent in it
	InTransit  []crossing `json:"in_transit,omitempty"`
}

func (x *exercise) judge(c cut) givenCut {
	g := givenCut{Events: c}
	for _, m := range x.d.Messages {
		send := x.d.Events[m.From]
		if c.has(send) && m.To == nil {
			g.InTransit = append(g.InTransit, crossing{Send: send.Name})
		}
		for _, to := range m.To {
			receive := x.d.Events[to]
			switch message := (crossing{send.Name, receive.Name, m.From, to}); {
			case c.has(receive) && !c.has(send):
				g.Orphans = append(g.Orphans, message)
			case c.has(send) && !c.has(receive):
				g.InTransit = append(g.InTransit, message)
			}
		}
	}
	g.Consistent = g.Orphans == nil
	return g
}

// The states to which a process can return besides its checkpoints. No checkpoint has a space in its name.
const (
	initialState = "initial state"
	currentState = "current state"
)

// recovery is the latest consistent cut that consists of saved states.
type recovery struct {
	Line      []string `json:"line"` // by process
	Cut       givenCut `json:"cut"`
	rollbacks []rollback
}

// rollback is a state that had to be given up.
type rollback struct {
	process  int
	from, to string
	orphan   crossing
}

// states returns those from which a process can continue, in order.
func (x *exercise) states(p int) []events.Checkpoint {
	process := x.d.Processes[p]
	all := append([]events.Checkpoint{{Name: initialState}}, process.Checkpoints...)
	if survives := x.failed != nil && !slices.Contains(x.failed, p); survives {
		all = append(all, events.Checkpoint{Name: currentState, After: len(process.Events)})
	}
	return all
}

// recovery rolls back the receivers of orphans until there is none. It returns nil unless the diagram has a checkpoint
// or a failure.
func (x *exercise) recovery() *recovery {
	saves := func(p events.Process) bool { return p.Checkpoints != nil }
	if x.failed == nil && !slices.ContainsFunc(x.d.Processes, saves) {
		return nil
	}
	r, c := &recovery{Line: make([]string, len(x.d.Processes))}, make(cut, len(x.d.Processes))
	keepAtMost := func(p, count int) {
		for _, state := range x.states(p) {
			if state.After <= count {
				r.Line[p] = state.Name
				c[p] = state.After
			}
		}
	}
	for p := range c {
		keepAtMost(p, events.MaxEvents)
	}
	for r.Cut = x.judge(c); !r.Cut.Consistent; r.Cut = x.judge(c) {
		orphan := r.Cut.Orphans[0]
		e := x.d.Events[orphan.to]
		from := r.Line[e.Process]
		keepAtMost(e.Process, e.Position)
		r.rollbacks = append(r.rollbacks, rollback{e.Process, from, r.Line[e.Process], orphan})
	}
	return r
}
