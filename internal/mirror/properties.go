package mirror

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// propertySuffix ends the name of a module's action property that is named after an action: PProp == [][P]_vars.
const propertySuffix = "Prop"

// properties are the safety properties of both sides.
type properties struct {
	names      []string          // of the compared ones, as the model has them
	numbers    [2]map[string]int // for each side, the index in names of each machine.Property that is evaluated
	uncompared []Property
}

// claim is a named property, which may consist of several machine.Property values.
type claim struct {
	name                  string
	initial, state, steps []string // the names of the parts, by what they are evaluated on
}

func claims(m *machine.Model) (all []*claim) {
	for _, p := range m.Properties {
		if p == nil || p.Kind == machine.KindReachable || p.Kind.Temporal() {
			continue
		}
		name := cmp.Or(p.PartOf, p.Name)
		c := claimNamed(all, name)
		if c == nil {
			c = &claim{name: name}
			all = append(all, c)
		}
		switch {
		case p.Kind == machine.KindRefinement:
			c.initial, c.steps = append(c.initial, p.Name), append(c.steps, p.Name)
		case p.Kind == machine.KindStepInvariant:
			c.steps = append(c.steps, p.Name)
		case p.Initial:
			c.initial = append(c.initial, p.Name)
		default:
			c.state = append(c.state, p.Name)
		}
	}
	return all
}

func claimNamed(all []*claim, name string) *claim {
	if k := slices.IndexFunc(all, func(c *claim) bool { return c.name == name }); k >= 0 {
		return all[k]
	}
	return nil
}

func (c *claim) kind() [3]bool { return [3]bool{c.initial != nil, c.state != nil, c.steps != nil} }

func matchProperties(models [2]*machine.Model) *properties {
	p := &properties{names: []string{}, numbers: [2]map[string]int{{}, {}}, uncompared: []Property{}}
	theirs := claims(models[1])
	for _, ours := range claims(models[0]) {
		k := slices.IndexFunc(theirs, func(c *claim) bool {
			return c.kind() == ours.kind() && (c.name == ours.name || strings.TrimSuffix(c.name, propertySuffix) == ours.name)
		})
		if k < 0 {
			p.uncompared = append(p.uncompared, Property{ours.name, Model})
			continue
		}
		for side, c := range []*claim{ours, theirs[k]} {
			for _, part := range slices.Concat(c.initial, c.state, c.steps) {
				p.numbers[side][part] = len(p.names)
			}
		}
		p.names, theirs = append(p.names, ours.name), slices.Delete(theirs, k, k+1)
	}
	for _, c := range theirs {
		p.uncompared = append(p.uncompared, Property{c.name, Module})
	}
	return p
}

// total returns the property that is false where p cannot be evaluated. A check stops at the first violation, so a
// property may rely on those before it; a comparison continues.
func total(p *machine.Property) *machine.Property {
	failed := func(err *error) {
		if cause := recover(); cause != nil {
			*err = fmt.Errorf("it cannot be evaluated: %w", asError(cause))
		}
	}
	q := p.Copy()
	if p.State != nil {
		q.State = func(s unsafe.Pointer) (err error) {
			defer failed(&err)
			return p.State(s)
		}
	}
	if p.Step != nil {
		q.Step = func(old, next unsafe.Pointer, by machine.Step) (err error) {
			defer failed(&err)
			return p.Step(old, next, by)
		}
	}
	return q
}

// whyFalse returns the message of a property that a state violates, or a step from it if to is not 0.
func (g *graph) whyFalse(property int, n, to int32) string {
	r := &reason{graph: g, property: property, to: g.nodes[to].state}
	switch {
	case n == 0:
	case to == 0:
		g.worker.Restore([]byte(g.nodes[n].state))
		g.worker.CheckState(false, r.note, func(int) {})
	default:
		g.worker.LoadRaw([]byte(g.nodes[n].state))
		g.worker.Expand(r, false)
	}
	return r.text
}

// reason is a sink that keeps the message of one violation.
type reason struct {
	machine.Ignore
	graph    *graph
	property int
	to, text string
}

func (r *reason) note(property int, err error) {
	if r.text == "" && r.graph.numbers[property] == r.property {
		r.text = err.Error()
	}
}

// Violated implements machine.Sink.
func (r *reason) Violated(_ machine.Instance, property int, err error) {
	if string(r.graph.worker.EncodeRaw(nil)) == r.to {
		r.note(property, err)
	}
}
