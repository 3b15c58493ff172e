package explore

import (
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// Stage is what a page needs, besides the rest of a View, to draw a state and to run the model from it.
type Stage struct {
	// Skipped is the number of steps that are left out at the start of View.Steps: at most Request.Skip.
	Skipped int `json:"skipped,omitempty"`
	// Picture is the model's own picture of the state, if it draws one.
	Picture *picture.State `json:"picture,omitempty"`
	// Network says that the state has a network, even if it is empty.
	Network bool `json:"network,omitempty"`
	// Repeats has the labels of the enabled steps that change nothing, such as sending a message again. View.Next
	// leaves them out.
	Repeats []string `json:"repeats,omitempty"`
	// Bounds explains View.Refused.
	Bounds []Bound `json:"bounds,omitempty"`
	// Limits has the constants that set those bounds, by Bound.Needs, as far as they are known.
	Limits map[string][]Limit `json:"limits,omitempty"`
	// Names has the nodes that people call otherwise than the model does: see catalog.Entry.Rename.
	Names map[string]string `json:"names,omitempty"`
}

// Bound is a step that the protocol could take but for a bound of the model.
type Bound struct {
	Label string         `json:"label"`
	Needs string         `json:"needs"` // the bounds of its action, such as currentTerm < 3
	Event spec.EventKind `json:"event,omitempty"`
	Named string         `json:"named,omitempty"` // see Step.Named
}

// Traffic is the part of a step that decides when a running page takes it.
type Traffic struct {
	Event       spec.EventKind `json:"event,omitempty"`       // empty for a step of the protocol itself
	Bookkeeping bool           `json:"bookkeeping,omitempty"` // the step only serves another one
	Sent        []Message      `json:"sent,omitempty"`
	Received    []Message      `json:"received,omitempty"`
	Learned     []Message      `json:"learned,omitempty"` // passes between nodes without a message
}

func traffic(before, after explorer.Step) *Traffic {
	t := &Traffic{
		Event: after.Event, Bookkeeping: after.Bookkeeping,
		Received: messages(after.Received), Learned: messages(behaviour.Learned(&after)),
	}
	had := map[spec.Envelope]int{}
	if after.Action != "" { // all messages of an initial state are new
		for _, m := range before.InFlight {
			had[m]++
		}
	}
	var sent []spec.Envelope
	for _, m := range after.InFlight {
		if had[m]--; had[m] < 0 {
			sent = append(sent, m)
		}
	}
	t.Sent = messages(sent)
	return t
}

func messages(all []spec.Envelope) (out []Message) {
	for _, m := range all {
		out = append(out, Message{From: m.From, To: m.To, Text: m.Text})
	}
	return out
}

// stageProperties names the properties that are evaluated at each step of a stage. Like a check, it omits the
// refinements that are on request: they enumerate the abstract model's steps, which at the constants of a lecture
// can be millions. Request.Find still searches for their violations.
func (s *subject) stageProperties() []string {
	names := []string{}
	for _, p := range s.declared {
		if p.Kind != machine.KindRefinement || !p.OnRequest || p.Name == s.violates() {
			names = append(names, p.Name)
		}
	}
	return names
}

// stage describes the last state of a trace, which may be empty.
func (w *walk) stage(trace []explorer.Step, ahead *explorer.Ahead) *Stage {
	s := &Stage{Network: w.machine.Networks > 0, Limits: map[string][]Limit{}}
	if len(trace) > 0 {
		s.Picture = trace[len(trace)-1].Picture
	}
	for _, p := range ahead.Places {
		if w.repeats(p) {
			s.Repeats = append(s.Repeats, p.Label)
		}
	}
	for _, r := range ahead.Refused {
		if action := w.machine.Actions[r.Action]; r.Moves {
			b := Bound{Label: r.Label, Needs: strings.Join(action.Bounds, " and "), Event: action.Environment}
			if name := w.nav.RefusalName(w.last(), r); name != r.Label {
				b.Named = name
			}
			s.Bounds = append(s.Bounds, b)
			if limits := w.limits()[action.Name]; limits != nil {
				s.Limits[b.Needs] = limits
			}
		}
	}
	return s
}

// name fills in Stage.Names.
func (v *View) name(rename func(string) string) {
	v.Stage.Names = map[string]string{}
	for _, steps := range [][]Step{v.Steps, v.Next} {
		for _, s := range steps {
			if name := rename(s.Process); name != s.Process {
				v.Stage.Names[s.Process] = name
			}
		}
	}
}

// repeats reports whether a step from the end of the walk belongs in Stage.Repeats.
func (w *walk) repeats(p *explorer.Place) bool {
	return w.staged && w.last() != nil && p.Key() == w.last().Key() && len(p.Violated) <= len(w.last().Violated)
}

// skip leaves out up to n steps that the page already has. The faulty step stays, since later steps can move it.
func (v *View) skip(n int) {
	if faulty := slices.IndexFunc(v.Steps, func(s Step) bool { return s.Wrong != "" }); faulty >= 0 {
		n = min(n, faulty)
	}
	v.Stage.Skipped = max(0, min(n, len(v.Steps)))
	v.Steps = v.Steps[v.Stage.Skipped:]
}

// resume returns what the last request for a stage has computed, if it was about the same subject. A running page
// asks for a path that is one step longer each time. The caller has the result to itself until it calls keep.
func (s *Service) resume(of *subject) *walks {
	s.lock.Lock()
	defer s.lock.Unlock()
	in := s.kept
	s.kept = nil
	if in == nil || in.subject != of || in.most != s.Steps {
		in = s.walks(of)
		in.staged = true
	}
	return in
}

// keep saves what is known about the states on a walk for resume, and forgets all others.
func (s *Service) keep(w *walk) {
	on := map[*explorer.Place]bool{nil: true}
	for _, p := range w.path {
		on[p] = true
	}
	only(w.choices, on)
	only(w.shown, on)
	only(w.told, on)
	only(w.wrong, on)
	only(w.needs, on)
	only(w.twins, on)
	s.lock.Lock()
	defer s.lock.Unlock()
	s.kept = w.walks
}

func only[V any](m map[*explorer.Place]V, on map[*explorer.Place]bool) {
	maps.DeleteFunc(m, func(p *explorer.Place, _ V) bool { return !on[p] })
}
