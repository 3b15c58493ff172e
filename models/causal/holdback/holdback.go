// Package holdback answers exercises on causal broadcast that give an event diagram: which messages are held back, and
// until when. Such diagrams are larger than a state of the model, so it does not run the model.
package holdback

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/events"
)

// Reader is the diagram reader of the model causal.
var Reader catalog.DiagramReader = &worked.Solver{Doc: "the held-back messages", Solve: solve}

// run applies the delivery rule to a diagram. Reports store its JSON, which must not change.
type run struct {
	Messages  []message     `json:"messages"`
	Processes []process     `json:"processes"`
	OnArrival []ordering    `json:"on_arrival"`
	FIFO      []fifoProcess `json:"fifo_holdback"`
	d         *events.Diagram
	clocks    [][]int // by event: after it, but before the deliveries that it releases
}

type message struct {
	Name   string `json:"name"`
	Sender string `json:"sender"`
	Vector []int  `json:"vector"`
}

type process struct {
	Name      string     `json:"name"`
	Arrivals  []*arrival `json:"arrivals"`
	Delivered []string   `json:"delivered"` // in order, including its own messages
	Vector    []int      `json:"vector"`
	released  []*arrival // in the order of their delivery
}

// arrival is what becomes of a message at a process.
type arrival struct {
	Message  string   `json:"message"`
	WaitsFor []string `json:"waits_for,omitempty"` // its causes that were not delivered when it arrived
	Until    string   `json:"until,omitempty"`     // the message whose arrival releases it
	Vector   []int    `json:"vector"`              // of the process after the delivery; nil if there is none

	message, event, releasedAt int
}

func solve(in worked.Input) (*worked.Answer, error) {
	d, err := events.Read(in.Text)
	if err != nil {
		return nil, err
	}
	order, cycle := d.Order()
	if cycle != nil {
		return d.Impossible(cycle).Ignoring(d.Ignored), nil
	}
	if err := suitable(d); err != nil {
		return nil, err
	}
	r := &run{d: d, Messages: make([]message, len(d.Messages)), clocks: make([][]int, len(d.Events))}
	for _, p := range d.Processes {
		r.Processes = append(r.Processes,
			process{Name: p.Name, Arrivals: []*arrival{}, Delivered: []string{}, Vector: make([]int, len(d.Processes))})
	}
	for _, event := range order {
		r.step(event)
	}
	r.OnArrival = orderings(d, order)
	for p := range r.Processes {
		r.FIFO = append(r.FIFO, r.fifo(p, order))
	}
	return r.answer().Ignoring(d.Ignored), nil
}

// suitable rejects what has no meaning for causal broadcast, or more than one.
func suitable(d *events.Diagram) error {
	arrivals := 0
	for _, e := range d.Events {
		p := d.Processes[e.Process]
		if len(e.Sends)+len(e.Receives) > 1 {
			return p.Line.Errorf("%s has several messages, and their order matters: give each its own event", e.Name)
		}
		for _, m := range e.Receives {
			arrivals++
			if d.Events[d.Messages[m].From].Process == e.Process {
				return p.Line.Errorf("%s delivers its own message when it sends it: leave out %s", p.Name, e.Label)
			}
		}
	}
	for _, p := range d.Processes {
		if p.Checkpoints != nil {
			return p.Line.Errorf("causal delivery has no checkpoints: use the model clocks for a recovery line")
		}
	}
	if arrivals == 0 {
		return d.Processes[0].Line.Errorf(`no message arrives: expected send(m) and recv(m), or arrows such as "a -> d"`)
	}
	return nil
}

func (r *run) sender(m int) int { return r.d.Events[r.d.Messages[m].From].Process }

func (r *run) step(event int) {
	e := r.d.Events[event]
	p := &r.Processes[e.Process]
	for _, m := range e.Sends {
		r.Messages[m] = message{Name: r.d.Messages[m].Name, Sender: p.Name, Vector: r.deliver(p, m)}
	}
	for _, m := range e.Receives {
		a := &arrival{Message: r.Messages[m].Name, WaitsFor: r.missing(p, m), message: m, event: event}
		p.Arrivals = append(p.Arrivals, a)
		if a.WaitsFor == nil {
			a.Vector = r.deliver(p, m)
		}
	}
	r.clocks[event] = slices.Clone(p.Vector)
	ready := func(a *arrival) bool { return a.Vector == nil && r.missing(p, a.message) == nil }
	for k := slices.IndexFunc(p.Arrivals, ready); k >= 0; k = slices.IndexFunc(p.Arrivals, ready) {
		a := p.Arrivals[k]
		a.Vector = r.deliver(p, a.message)
		a.Until = p.Arrivals[len(p.Arrivals)-1].Message
		a.releasedAt = event
		p.released = append(p.released, a)
	}
}

// deliver returns the clock after the delivery.
func (r *run) deliver(p *process, m int) []int {
	p.Vector[r.sender(m)]++
	p.Delivered = append(p.Delivered, r.d.Messages[m].Name)
	return slices.Clone(p.Vector)
}

// missing returns the other messages that the timestamp of m counts, and the clock of p does not.
func (r *run) missing(p *process, m int) (names []string) {
	for k, other := range r.Messages {
		if unsent := other.Vector == nil; unsent || k == m {
			continue
		}
		sender := r.sender(k)
		if number := other.Vector[sender]; p.Vector[sender] < number && number <= r.Messages[m].Vector[sender] {
			names = append(names, other.Name)
		}
	}
	return names
}
