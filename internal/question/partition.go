package question

// This file forbids the steps that receive a message from another side of a partition.

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/play"
)

// severance is the partition that is in force throughout a search.
type severance struct {
	partition.Partition
	network *partition.Network
	earlier map[machine.Envelope]bool // what roaming nodes delivered before it
	// disables makes the blocked steps impossible. Otherwise they are beyond a bound, where fairness would demand them.
	disables bool
}

// Partition returns the one that restricts the search, in the model's names.
func (a *answering) Partition() partition.Partition { return a.cut.Partition }

// readPartition takes the partition from the end of the story, or else from the flag.
func (a *answering) readPartition() (err error) {
	q := a.asked.Question
	if !partition.In(q) {
		return nil
	}
	if a.story != nil {
		a.cut.network, a.cut.Partition = a.story.Network, a.story.Partition()
		return nil
	}
	if a.hasOwnForm() {
		if !search.InProgressForm(a.asked.Base, a.constants) {
			return errors.New("progress under a partition needs the constants of the form for progress")
		}
		if a.cut.Partition, err = cutOfForm(a.asked.Base, q, a.constants); err != nil {
			return err
		}
		return a.admitProgress()
	}
	if a.cut.network, err = partition.NetworkOf(a.asked.Base, a.constants, a.model); err != nil {
		return err
	}
	flag := partition.Flag(q)
	if a.cut.Partition, err = flag.Read(a.cut.network.Nodes, a.cut.network.Roaming); err != nil {
		return err
	}
	if err := flag.Locate(a.cut.network.Admits(a.cut.Partition)); err != nil || !q.Progress {
		return err
	}
	a.cut.disables = true
	return a.admitProgress()
}

// apply restricts m from its initial states on, and reports whether that changes a handler.
func (s *severance) apply(m *machine.Model) (handlers bool) {
	m.Symmetry, m.AllowDeadlock = nil, true
	if !s.disables { // fairness would demand the forbidden steps, so that any temporal property held vacuously
		m.Properties = slices.DeleteFunc(m.Properties, func(p *machine.Property) bool { return p.Kind.Temporal() })
	}
	s.noteEarlier(m)
	whole := m.Network
	m.Network = s.dropping(whole)
	for k, a := range m.Actions {
		if a.Receives != nil && a.Receives == whole {
			a = a.Receive(m.Network)
		}
		if s.network.Restricts(a) && a.Receives != nil {
			a, handlers = s.handler(*a), true
		} else if s.network.Restricts(a) {
			a = s.bounded(*a)
		} else if slices.Contains(s.network.Presuming, a.Name) && a.Received != nil {
			a = s.presuming(*a)
		}
		m.Actions[k] = a
	}
	return handlers
}

func (s *severance) noteEarlier(m *machine.Model) {
	s.earlier = map[machine.Envelope]bool{}
	for _, node := range s.Roaming {
		for state := range m.Init {
			for _, e := range s.network.Links.Delivered(reflect.NewAt(m.State, state).Interface(), node) {
				s.earlier[e] = true
			}
		}
	}
}

// dropping drops the blocked messages before any other reduction, which may erase their senders.
func (s *severance) dropping(net *steps.Network) *steps.Network {
	if net == nil || len(net.Reductions) == 0 {
		return net
	}
	out, crosses := *net, s.crossing(net)
	out.Reductions = slices.Insert(slices.Clone(net.Reductions), 0, steps.Reduction{
		Name: "a message across the partition", Drop: func(m, _, _ unsafe.Pointer) bool { return crosses(m) },
	})
	return &out
}

func (s *severance) crossing(net *steps.Network) func(message unsafe.Pointer) bool {
	var blocked [codec.MaxIndex + 1][codec.MaxIndex + 1]bool
	nodes := min(len(s.network.Nodes), codec.MaxIndex)
	for i := 1; i <= nodes; i++ {
		blocked[0][i], blocked[i][0] = true, true // a message without an end is on no side
		for j := 1; j <= nodes; j++ {
			blocked[i][j] = s.Separates(codec.Name(net.NameOf(i)), codec.Name(net.NameOf(j)))
		}
	}
	return func(m unsafe.Pointer) bool { return blocked[net.Sender(m)][net.To(m)] }
}

// handler makes a handler ignore messages, since it can have no bound.
func (s *severance) handler(a steps.Action) *steps.Action {
	handle, crosses := a.Handler, s.crossing(a.Receives)
	a.Handler = func(node, m unsafe.Pointer, out *steps.Outbox) bool { return !crosses(m) && handle(node, m, out) }
	return a.Receive(a.Receives)
}

func (s *severance) bounded(a steps.Action) *steps.Action {
	allows := reflect.MakeFunc(reflect.TypeOf(a.Update), func(in []reflect.Value) []reflect.Value {
		blocked := func(e machine.Envelope) bool { return s.blocks(in[0].Interface(), e) }
		return []reflect.Value{reflect.ValueOf(!slices.ContainsFunc(received(&a, in), blocked))}
	})
	if s.disables {
		a.Update = guarded(reflect.ValueOf(a.Update), allows).Interface()
	}
	// A disabled action keeps the bound, since the engine does not call the Update of an action that has none.
	a.Bounds = append(slices.Clip(a.Bounds), steps.Bound{Name: asking.Severance, Allows: allows.Interface()})
	return &a
}

// guarded returns an update that is impossible unless allows is true. A model lists the messages only of a step that is
// possible, so allows may panic for another. For a possible step, the action's bound repeats the panic and reports it.
func guarded(update, allows reflect.Value) reflect.Value {
	forbids := func(in []reflect.Value) bool {
		defer func() { _ = recover() }()
		return !allows.Call(in)[0].Bool()
	}
	return reflect.MakeFunc(update.Type(), func(in []reflect.Value) []reflect.Value {
		if forbids(in) {
			return []reflect.Value{reflect.ValueOf(false)}
		}
		return update.Call(in)
	})
}

// presuming makes an action that does without its messages receive only those that can arrive.
func (s *severance) presuming(a steps.Action) *steps.Action {
	declared := reflect.ValueOf(a.Received)
	a.Received = reflect.MakeFunc(declared.Type(), func(in []reflect.Value) []reflect.Value {
		messages := slices.Clone(declared.Call(in)[0].Interface().([]machine.Envelope))
		return []reflect.Value{reflect.ValueOf(slices.DeleteFunc(messages, s.Blocks))}
	}).Interface()
	return &a
}

// received returns the messages of a step, given its state and its arguments.
func received(a *steps.Action, in []reflect.Value) []machine.Envelope {
	if a.Mailbox == nil {
		return reflect.ValueOf(a.Received).Call(in)[0].Interface().([]machine.Envelope)
	}
	message := in[1].Interface()
	link := steps.LinkOf(message.(interface{ Ends() (from, to any) }).Ends())
	if link.From.Missing || link.To.Missing {
		panic(audit.MissingEnd(codec.Sprint(message), link))
	}
	return []machine.Envelope{{From: link.From.Name, To: link.To.Name}}
}

// blocks decides about a message in a state. A roaming node is on the side that it has reached since the cut.
func (s *severance) blocks(state any, m machine.Envelope) bool {
	from, to := s.Side(m.From), s.Side(m.To)
	isKnown := to != 0 && (from != 0 || slices.Contains(s.Roaming, m.From))
	if s.Partial() {
		isKnown = s.Has(m.From) && s.Has(m.To)
	}
	if !isKnown {
		known := "Links.Nodes has only %q"
		if s.network.Links.Nodes == nil {
			known = "a sample of the states had only %q; list all nodes in catalog.Links"
		}
		panic(fmt.Sprintf("a message goes from %q to %q, but "+known, m.From, m.To, s.network.Nodes))
	}
	if from != 0 || s.Partial() {
		return s.Blocks(m)
	}
	elsewhere := func(e machine.Envelope) bool { return s.Side(e.To) != to && !s.earlier[e] }
	return slices.ContainsFunc(s.network.Links.Delivered(state, m.From), elsewhere)
}

// fitPartition returns the least number of nodes from that of c at which the names of a partition exist. It returns
// nil if there is none; building the model then reports the error.
func fitPartition(e *catalog.Entry, c catalog.Constants, q asking.Question, fixed map[string]int) map[string]int {
	name := cmp.Or(e.Nodes.Param, "nodes")
	k := slices.IndexFunc(e.Params, func(p catalog.Param) bool { return p.Name == name })
	if _, isFixed := fixed[name]; isFixed || k < 0 {
		return nil
	}
	for n := c.Int(name); n <= e.Params[k].Max; n++ {
		larger := c.With(name, n)
		model, err := search.Make(e, larger)
		if err != nil {
			continue
		}
		network, err := partition.NetworkOf(e, larger, model.Untyped())
		if err != nil {
			return nil
		}
		if _, err := partition.Flag(q).Read(network.Nodes, network.Roaming); !errors.Is(err, partition.ErrUnknownNode) {
			return changed(c, larger)
		}
	}
	return nil
}

// withSenders returns the entry whose messages have senders, if a question needs them.
func withSenders(e *catalog.Entry, q asking.Question) *catalog.Entry {
	if e.Questions == nil || e.Questions.Links == nil || e.Questions.Links.New == nil || !play.NeedsSenders(q) {
		return e
	}
	out := *e
	out.New, out.Correct = e.Questions.Links.New, nil
	return &out
}
