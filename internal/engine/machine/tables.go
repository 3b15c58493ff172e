package machine

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/numbered"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// NewTables returns tables of about so many bytes for a search on numbered states. It returns nil unless a state
// consists of a growing set of messages and a rest without slices, and the machine has reductions or symmetry. Without
// these, Worker.TransitionCache is faster.
func (m *Machine) NewTables(bytes int) *numbered.Tables {
	net := m.model.Network
	if !m.reduces && !m.layout.Symmetric() || m.Interpreted != nil || m.CapsGaps {
		return nil
	}
	if net == nil || net.Kind != steps.GrowingSet {
		return nil
	}
	at := net.At + unsafe.Offsetof(steps.Channel{}.Messages)
	holds := func(f codec.Field) bool { return f.Offset <= at && at < f.Offset+f.Type.Size() }
	elsewhere := func(a *steps.Action) bool { return a.Receives != nil && a.Receives != net }
	copies := func(r *refinement) bool { return r != nil && r.all.Networks > 0 } // the mapping would copy no messages
	named := slices.IndexFunc(m.layout.Domains(), func(d codec.Domain) bool { return d.Type == net.Name })
	parts := m.layout.Parts(at)
	if parts == nil || named < 0 || slices.ContainsFunc(m.history, holds) || slices.ContainsFunc(m.actions, elsewhere) ||
		slices.ContainsFunc(m.refinements, copies) {
		return nil
	}
	model := numbered.Model{
		Options: m.reduction, Parts: parts, Integers: m.integers, History: m.history,
		Nodes: m.layout.Domains()[named].Size, FirstNode: m.layout.FirstRenamed(named), Reduces: m.reduces,
	}
	model.Net, model.Layout, model.Actions = net, m.layout, m.actions
	model.Confluent = model.Confluent && m.reduces
	return numbered.New(model, bytes)
}

// NewJudge returns the properties of a worker of a machine that has tables.
func NewJudge(of Worker) numbered.Judge {
	w := of.(*worker)
	return &judge{w: w, identity: w.NewIdentityWatch()}
}

// judge implements numbered.Judge.
type judge struct {
	w        *worker
	identity *IdentityWatch // or nil
}

func (j *judge) From() {
	for _, r := range j.w.refiners {
		r.parent = nil
	}
}

func (j *judge) Step(action int, before, after unsafe.Pointer, step Step, stays bool) bool {
	w := j.w
	if !stays && w.counters.Flipped(before, after) && w.counters.Overflown(before, after) != nil {
		return false
	}
	for _, k := range w.ofSteps[action] {
		switch p := w.properties[k]; {
		case stays && p.Refines != nil && w.Refinement(k).(*refiner).parent != nil: // the step stutters
		case p.Step != nil && p.Step(before, after, step) != nil:
			return false
		case p.Step == nil && w.pending[k] && p.SeenStep(before, after, step):
			return false
		}
	}
	for k := range w.model.Constraints {
		if !w.model.Constraints[k].Holds(after) {
			return false
		}
	}
	return true
}

func (j *judge) State(s unsafe.Pointer) bool {
	for _, k := range j.w.ofStates {
		switch p := j.w.properties[k]; {
		case p.Initial:
		case p.State != nil && p.State(s) != nil:
			return false
		case p.State == nil && j.w.pending[k] && p.Seen(s):
			return false
		}
	}
	return true
}

func (j *judge) Anonymous() bool { return j.identity == nil || j.identity.Take() == NoRead }
