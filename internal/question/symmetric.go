package question

// This file keeps symmetry for a question that names nodes. In a symmetric model, a goal can be reached in n steps if
// and only if one of its renamings can. So the search asks whether any renaming of a state satisfies the goal, which is
// a symmetric question, and the run that it finds is renamed afterwards.

import (
	"context"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// CheckSymmetric answers a question that names nodes with symmetry. It returns nil if the caller must search without.
// That search also reports any error.
func (a *answering) CheckSymmetric(ctx context.Context, o explorer.CheckOptions) *explorer.Result {
	if !a.regainsSymmetry() || !a.allowsSymmetry(&o) {
		return nil
	}
	m := a.Untyped()
	m.Symmetry = a.symmetry
	var g *group
	if limit.Call(func() { g = newGroup(m) }) != nil || g == nil {
		return nil
	}
	for k, name := range a.asked.Question.Properties() {
		p := a.parts[name]
		p.predicate = g.symmetric(p.predicate, p.goal)
		m.Properties[k] = a.property(name, p)
	}
	if found := o.Found; found != nil {
		o.Found = func(r *explorer.Result) {
			if a.renameRuns(g, r) {
				found(r)
			}
		}
	}
	r, err := explorer.Check(ctx, untyped{m}, o)
	if err != nil || len(r.Ledger.Symmetry) == 0 || !a.renameRuns(g, r) {
		return nil
	}
	return r
}

// regainsSymmetry reports whether only the names in the question have cost the model some symmetry. A copy does not
// qualify: it inherits the declaration, which a search only tests, and its edit may well concern the named node.
func (a *answering) regainsSymmetry() bool {
	q := a.asked.Question
	if q.Method == asking.Assigned || q.Moves() || q.Occurs() || a.asked.Base.Original != nil {
		return false
	}
	for _, p := range a.parts {
		if p.predicate.x.hidesNames() {
			return false
		}
	}
	return len(a.model.Symmetry) < len(a.symmetry)
}

func (a *answering) allowsSymmetry(o *explorer.CheckOptions) bool {
	temporal := o.Liveness || slices.ContainsFunc(a.model.Properties, func(p *machine.Property) bool {
		return p.Kind.Temporal() && slices.Contains(o.Properties, p.Name)
	})
	return !temporal && !o.NoReduction && o.Order != explorer.Simulate && len(o.From)+len(o.States) == 0
}

// renameRuns makes the runs of a result answer the question as it was asked, and reports whether that succeeded.
func (a *answering) renameRuns(g *group, r *explorer.Result) bool {
	ok := true
	renamed := func(b *explorer.Behaviour) *explorer.Behaviour {
		if b == nil || len(b.Trace) == 0 || !a.asked.Question.Adds(b.Property) {
			return b
		}
		out := *b // a search that is still running may share b
		failure := limit.Call(func() { out.Trace = a.renamedTrace(g, b) })
		ok = ok && failure == nil && out.Trace != nil
		return &out
	}
	r.Witness = renamed(r.Witness)
	r.Violations = slices.Clone(r.Violations)
	for k, v := range r.Violations {
		r.Violations[k] = renamed(v)
	}
	return ok
}

// renamedTrace returns a renaming of a run that reaches its goal or violates its invariant, or nil. It does not rely on
// symmetry, since each step is taken on the model.
func (a *answering) renamedTrace(g *group, b *explorer.Behaviour) []explorer.Step {
	exact := a.Untyped()
	exact.Symmetry = a.symmetry // it is not used, but decides how states are encoded
	m, err := exact.Compile(machine.CompileOptions{Properties: []string{b.Property}})
	if err != nil {
		return nil
	}
	var labels []string
	for _, step := range b.Trace[1:] {
		labels = append(labels, step.Label)
	}
	hidden := slices.DeleteFunc(slices.Clone(m.History), func(name string) bool { // a trace omits unused history
		return slices.ContainsFunc(b.Trace[0].State.Fields, func(f machine.Field) bool { return f.Name == name })
	})
	nav := explorer.NewNavigator(m)
	found, err := nav.Along(labels, hidden, func(k int, s machine.Value) bool { return s.Equal(b.Trace[k].State) })
	if err != nil || found.Steps < len(labels) || len(found.Ends) == 0 {
		return nil
	}
	path, p := found.Path(), a.parts[b.Property]
	for _, perm := range g.relevant(p.predicate.x) {
		if g.decides(p, path, perm) {
			return g.replay(nav, path, perm, hidden)
		}
	}
	return nil
}

// decides reports whether a renamed path ends by reaching a goal, or by violating an invariant.
func (g *group) decides(p part, path []*explorer.Place, perm []uint8) bool {
	state := func(k int) unsafe.Pointer { return g.decoded(g.renamed(path[k].Key(), perm)) }
	last := len(path) - 1
	if p.predicate.ofSteps {
		return p.predicate.holds(state(last-1), state(last)) == p.goal
	}
	return p.predicate.holds(state(last), nil) == p.goal
}

// replay returns the trace of a renamed path, or nil if the model lacks one of its steps.
func (g *group) replay(nav *explorer.Navigator, path []*explorer.Place, perm []uint8, hidden []string) []explorer.Step {
	places, err := nav.Initial()
	if err != nil {
		return nil
	}
	trace := make([]explorer.Step, len(path))
	for k, was := range path {
		key := g.renamed(was.Key(), perm)
		i := slices.IndexFunc(places, func(p *explorer.Place) bool { return p.Action == was.Action && p.Key() == key })
		if i < 0 {
			return nil
		}
		if trace[k], err = nav.Show(places[i], hidden); err != nil {
			return nil
		}
		ahead, err := nav.Ahead(places[i])
		if err != nil {
			return nil
		}
		places = ahead.Places
	}
	return trace
}
