package variant

import (
	"cmp"
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// Changed is a step of a copy that neither the original nor one of its bugs takes.
type Changed struct {
	Label, Node   string
	Before, After machine.Value
	Received      string // the message of a handler
	Unsent        string // the message that the action is declared to receive, if it is not in the network
	Own           string // the sentence of the copy; empty if the action is new, or receives what was not sent
	Sent          []string
	Instead       *Original // nil unless the original has a step with this label
}

// Original is what the original does in place of a changed step.
type Original struct {
	After    machine.Value
	Sent     []string
	Sentence string
}

// Constructor is the type of Entry.New.
type Constructor = func(catalog.Constants) (spec.Checkable, error)

// Adapt returns a constructor whose models claim nothing that only the original vouches for. The function describe
// gives the sentences of the steps that the edit has changed.
func Adapt(e *catalog.Entry, construct Constructor, describe func(Changed) string) Constructor {
	return func(c catalog.Constants) (spec.Checkable, error) {
		model, err := construct(c)
		if err != nil || model == nil || c.Bug != "" {
			return model, err
		}
		return &adapted{entry: e, constants: c, model: model, describe: describe}, nil
	}
}

type adapted struct {
	entry     *catalog.Entry
	constants catalog.Constants
	model     spec.Checkable
	describe  func(Changed) string

	mu     sync.Mutex
	edited *side
	// known has the original, and then the original with each of its bugs. The sentences are true of all their steps.
	known   []*side
	encoded []unsafe.Pointer // the initial states of edited, which is how it encodes them
}

// Unwrap returns the model as its author wrote it.
func (a *adapted) Unwrap() spec.Checkable { return a.model }

// Untyped implements spec.Checkable.
func (a *adapted) Untyped() *machine.Model {
	m := *a.model.Untyped()
	m.Lineage.Copy = !original.IsNew(a.entry, a.constants) // a new choice is the author's own model
	own := m.Describe
	if own != nil || m.Sentences != nil {
		m.Describe = func(before, after unsafe.Pointer, by machine.Step) string {
			if step := a.changed(before, after, by); step != nil {
				// The usual sentence of an action states what its guard guarantees, which the edit may have removed.
				// Any other sentence may count in a field that a new one has replaced.
				isUsual := own == nil || own(before, after, by) == ""
				if hasNewFields := a.edited.sharing != nil; (isUsual || hasNewFields) && step.Instead == nil {
					step.Own = ""
				}
				if a.entry.Rename != nil {
					step.Node = a.entry.Rename(step.Node)
				}
				return a.describe(*step)
			} else if own != nil {
				return own(before, after, by)
			}
			return ""
		}
	}
	if learns := m.Learns; learns != nil {
		m.Learns = func(before, after unsafe.Pointer, by machine.Step) []machine.Envelope {
			if a.changed(before, after, by) != nil {
				return nil
			}
			return learns(before, after, by)
		}
	}
	m.Properties = withWork(a.entry, a.constants, m.Properties)
	return excusingLimits(m)
}

// compile leaves known empty if the copy cannot be compared with its original.
func (a *adapted) compile() {
	a.known = []*side{}
	shared, err := original.Constants(a.entry, a.constants)
	if err != nil {
		return
	}
	m := *a.model.Untyped()
	m.Init = func(yield func(unsafe.Pointer) bool) { slices.Values(a.encoded)(yield) }
	if a.edited, err = newSide(&m); err != nil {
		return
	}
	sideWith := func(bug string) (s *side) {
		if with := Build(a.entry.Original, shared.WithBug(bug)); with != nil {
			s, _ = newSide(with) // it then vouches for no sentence
		}
		return s
	}
	correct := sideWith("")
	if correct == nil || a.edited.shareWith(correct) != nil {
		return
	}
	a.known = append(a.known, correct)
	for _, bug := range a.entry.Original.Bugs {
		if s := sideWith(bug.Name); s != nil && original.SameState(s.model, correct.model) && s.fits(correct) {
			a.known = append(a.known, s)
		}
	}
}

// changed returns nil if the model's own sentence may be used for a step.
func (a *adapted) changed(before, after unsafe.Pointer, by machine.Step) *Changed {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.encoded = []unsafe.Pointer{before, after}
	if a.known == nil {
		a.compile()
	}
	if len(a.known) == 0 {
		return nil
	}
	states := a.edited.initial()
	from, to := states[0], states[1]
	_ = limit.Call(func() { a.edited.expand(from) }) // the search reports a panic
	k := slices.IndexFunc(a.edited.steps, func(t step) bool { return t.to == to && a.edited.call(t) == by.Label() })
	if k < 0 {
		return nil
	}
	taken := a.edited.steps[k]
	vouches := func(s *side) bool {
		_ = limit.Call(func() { s.expand(a.edited.shared(from)) }) // its code may not be written for this state
		return slices.ContainsFunc(s.steps, func(t step) bool {
			// A sentence states the arguments of its step. A message with an added field may be printed differently.
			extended := a.edited.sharing != nil && s.machine.Actions[t.id.Action()].Handler
			return t.to == taken.shared && s.action(t) == by.Action && (extended || s.call(t) == by.Label())
		})
	}
	if slices.ContainsFunc(a.known, vouches) {
		return nil
	}
	return a.edited.contrast(taken, a.known[0])
}

// call returns the action of a step with all its arguments.
func (s *side) call(t step) string { return steps.Label(s.action(t), s.worker.Args(t.id)) }

// contrast compares a step with what the original does. Both sides must have expanded the same state.
func (s *side) contrast(t step, from *side) *Changed {
	w := s.worker
	c := &Changed{Label: w.Label(t.id), Node: w.Node(t.id), Before: w.State()}
	earlier, viewer := w.InFlight(), s.machine.NewWorker()
	drawn := s.machine.Picture([]byte(s.parent))
	unsent := func(m machine.Envelope) bool { return !WasSent(m, earlier, drawn) }
	switch received := w.Received(t.id); {
	case len(received) != 1:
	case s.machine.Actions[t.id.Action()].Handler:
		c.Received = received[0].Text
	case unsent(received[0]):
		c.Unsent = received[0].Text
	}
	delivered := c.Received != "" || !slices.ContainsFunc(w.Received(t.id), unsent)
	namesake := func(a machine.ActionInfo) bool { return a.Name == s.action(t) }
	if delivered && slices.ContainsFunc(from.machine.Actions, namesake) {
		c.Own = w.Sentence(t.id, []byte(t.to))
	}
	view := func(state string) (v machine.Value, sent []string) {
		viewer.LoadRaw([]byte(state))
		for _, m := range viewer.InFlight() {
			if !slices.Contains(earlier, m) && !slices.Contains(sent, m.Text) {
				sent = append(sent, m.Text)
				c.Node = cmp.Or(c.Node, m.From)
			}
		}
		return viewer.State(), sent
	}
	instead, ok := from.labelled(s.action(t), c.Label)
	if !ok || t.shared == from.parent {
		c.After, c.Sent = view(t.to)
		return c
	}
	// The two results can be contrasted only in the fields that they share.
	if s.sharing != nil {
		c.Before, earlier, viewer = from.worker.State(), from.worker.InFlight(), from.machine.NewWorker()
	}
	c.After, c.Sent = view(t.shared)
	state, sent := view(instead.to)
	c.Instead = &Original{state, sent, from.worker.Sentence(instead.id, []byte(instead.to))}
	return c
}

// WasSent reports whether a message that an action is declared to receive exists. An edit may remove that guard.
// What a Byzantine node sends need not be in the state, whose picture says which nodes those are.
func WasSent(m machine.Envelope, inFlight []machine.Envelope, drawn *picture.State) bool {
	isByzantineSender := func(r picture.Row) bool { return r.Faulty && r.Name == m.From }
	if drawn != nil && slices.ContainsFunc(drawn.Rows, isByzantineSender) {
		return true
	}
	return slices.ContainsFunc(inFlight, func(o machine.Envelope) bool { return o.Text == m.Text })
}
