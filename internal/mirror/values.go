package mirror

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Converter is a module that can convert the values of either side to TLA+.
type Converter interface {
	// ValueHasher returns a function that has the same result for values that are equal in TLA+.
	ValueHasher() func(machine.Value) uint64
	// Converts reports whether the module has a definition for the Go value of a field.
	Converts(field string) bool
	// Aliased reports whether states are shown through an ALIAS, whose fields need not be the variables of their names.
	Aliased() bool
}

// Values describes the comparison of the variables.
type Values struct {
	Equal       []string          `json:"equal"`
	Differences []ValueDifference `json:"differences"` // the earliest first
	// Uncompared lists the variables for which the other side has none of that name and shape.
	Uncompared []Property `json:"uncompared"`
	// Ignored lists the variables that Options.IgnoreValues has left out.
	Ignored []string `json:"ignored,omitempty"`
	// Converted reports that the module defines the Go value of a variable, which only the walks compare.
	Converted bool `json:"-"`
	// Scripts has the model's steps to the first difference of each variable that Options.Converted excuses.
	Scripts [][]string `json:"-"`
}

// ValueDifference is the first step after which a variable differs.
type ValueDifference struct {
	Variable  string `json:"variable"`
	Behaviour []Step `json:"behaviour"`
	Model     string `json:"model"`
	Module    string `json:"module"`
	// Flattened reports that the variable is a FIFO with several links, for which the module has one sequence.
	Flattened bool `json:"-"`
}

// variable is a variable of one side, or a field of one, or the same field of all values of a function.
type variable struct {
	name    string
	path    []string
	samples []machine.Value // states of its side
	byLink  bool            // it is a FIFO, which the module mirrors as a function from links
}

func (v *variable) within(outer *variable) bool {
	return len(outer.path) <= len(v.path) && slices.Equal(outer.path, v.path[:len(outer.path)])
}

// isNamed reports whether a name is that of the variable, or of a field on the way to it.
func (v *variable) isNamed(name string) bool {
	same := func(own string) bool { return strings.EqualFold(own, name) }
	return same(v.name) || slices.ContainsFunc(v.path, same)
}

func (v *variable) in(state machine.Value) machine.Value {
	for _, name := range v.path {
		if state.Kind != machine.FunctionValue && !state.Resizable {
			state, _ = state.At(name)
			continue
		}
		column := machine.Value{Kind: state.Kind, Keys: state.Keys, GoMap: state.GoMap, Resizable: state.Resizable}
		for _, f := range state.Fields {
			f.Value, _ = f.Value.At(name)
			column.Fields = append(column.Fields, f)
		}
		for _, e := range state.Elems {
			e, _ = e.At(name)
			column.Elems = append(column.Elems, e)
		}
		state = column
	}
	if v.byLink {
		return ByLink(state)
	}
	return state
}

// parts lists the variables within one, each before its own parts.
func (v *variable) parts(state machine.Value) (all []*variable) {
	value, prefix := v.in(state), v.name+"."
	if value.Kind == machine.FunctionValue || value.Resizable {
		for _, first := range mapping(value) {
			value = first
			break
		}
		if !strings.Contains(v.name, "[i].") {
			prefix = strings.TrimSuffix(v.name, "[i]") + "[i]."
		}
	}
	if value.Kind != machine.RecordValue {
		return nil
	}
	for _, f := range value.Fields {
		part := &variable{
			name: strings.TrimPrefix(prefix+f.Name, "."), path: append(slices.Clip(v.path), f.Name), samples: v.samples,
		}
		all = append(append(all, part), part.parts(state)...)
	}
	return all
}

// shape has the kinds of values that were seen at each position of a variable.
type shape map[string][]string

func (v *variable) shape(f *form, side Side) shape {
	s := shape{}
	for _, state := range v.samples {
		s.observe("", f.normal(v.in(state), side))
	}
	return s
}

// observe adds a normal value to the shape.
func (s shape) observe(position string, x machine.Value) {
	var names []string
	for _, f := range x.Fields {
		names = append(names, f.Name)
		s.observe(position+"."+f.Name, f.Value)
	}
	for _, e := range x.Elems {
		s.observe(position+"[]", e)
	}
	slices.Sort(names)
	kind := strconv.Itoa(int(x.Kind)) + strings.Join(names, ",")
	switch x.Atom.(type) {
	case bool:
		kind = "Boolean"
	case int64, uint64:
		kind = "number"
	}
	if !slices.Contains(s[position], kind) {
		s[position] = append(s[position], kind)
	}
}

// matches reports whether a variable of the model and one of the module have the same name, and a kind of value in
// common wherever both have values.
func (v *variable) matches(other *variable) bool {
	if !strings.EqualFold(v.path[len(v.path)-1], other.path[len(other.path)-1]) {
		return false
	}
	isFunction := func(state machine.Value) bool { return other.in(state).Kind == machine.FunctionValue }
	v.byLink = v.byLink || IsFIFO(v.in(v.samples[0])) && slices.ContainsFunc(other.samples, isFunction)
	f := newForm()
	inModel := v.shape(f, Model)
	inModule := other.shape(f, Module)
	for position, ours := range inModel {
		theirs := inModule[position]
		if theirs != nil && !slices.ContainsFunc(ours, func(kind string) bool { return slices.Contains(theirs, kind) }) {
			return false
		}
	}
	return !*f.misfit
}

// variables lists those of a side, with a sample of its states.
func (g *graph) variables() []*variable {
	const samples = 200
	var whole variable
	for n := g.states(); n > 0; n -= 1 + g.states()/samples {
		whole.samples = append(whole.samples, g.contents(int32(n)))
	}
	return whole.parts(g.contents(1))
}

func (g *graph) contents(n int32) machine.Value { return Contents(g.model, g.view(n)) }

// converts reports whether the module defines the Go value of a variable of the model.
func (c *comparison) converts(v *variable) bool {
	return c.Converted != nil && slices.ContainsFunc(v.path, c.Converted)
}

// pairVariables returns the variables to compare, and a result that lists those that are left.
func (c *comparison) pairVariables() (matched [][2]*variable, r *Values) {
	all := [2][]*variable{c.graphs[0].variables(), c.graphs[1].variables()}
	paired := func(side int, v *variable) bool {
		return slices.ContainsFunc(matched, func(p [2]*variable) bool { return v.within(p[side]) || p[side].within(v) })
	}
	for _, exact := range []bool{true, false} {
		for _, ours := range all[0] {
			k := slices.IndexFunc(all[1], func(theirs *variable) bool {
				whole := len(ours.path) == 1 || len(theirs.path) == 1
				named := strings.EqualFold(ours.name, theirs.name) || !exact && whole
				return named && !paired(1, theirs) && ours.matches(theirs)
			})
			if k >= 0 && !paired(0, ours) {
				matched = append(matched, [2]*variable{ours, all[1][k]})
			}
		}
	}
	r = &Values{Equal: []string{}, Differences: []ValueDifference{}, Uncompared: []Property{}}
	r.Converted = slices.ContainsFunc(all[0], c.converts)
	for side, g := range c.graphs {
		var last *variable
		for _, v := range all[side] {
			if !paired(side, v) && (last == nil || !v.within(last)) {
				last = v
				r.Uncompared = append(r.Uncompared, Property{v.name, g.side})
			}
		}
	}
	return matched, r
}

// compareValues compares the variables of graphs that have the same steps. A step may have several counterparts, so a
// variable differs only if the graphs are no longer bisimilar with its values as labels. It returns nil if ctx ends.
func (p *partition) compareValues(ctx context.Context, actions []Action) *Values {
	pairs, r := p.pairVariables()
	pairs = slices.DeleteFunc(pairs, func(pair [2]*variable) bool {
		ignored := !p.Strict && slices.ContainsFunc(p.IgnoreValues, pair[0].isNamed)
		if ignored {
			r.Ignored = append(r.Ignored, pair[0].name)
		}
		return ignored
	})
	hashes := p.hashVariables(ctx, pairs)
	if hashes == nil {
		return nil
	}
	for len(hashes) > 0 {
		valued := *p.comparison
		valued.value = func(side, n int) (sum uint64) {
			for k, h := range hashes {
				sum += h[side][n] * uint64(2*k+1)
			}
			return sum
		}
		steps, at := valued.refine(actions).firstValue(p)
		before := len(hashes)
		for _, k := range slices.Sorted(maps.Keys(hashes)) {
			if hashes[k][0][at[0]] == hashes[k][1][at[1]] {
				continue
			}
			delete(hashes, k)
			if field := pairs[k][0]; p.converts(field) {
				r.Uncompared = append(r.Uncompared, Property{field.name, Model})
				r.Scripts = append(r.Scripts, Script(steps))
				continue
			}
			ours, theirs := pairs[k][0].in(p.graphs[0].contents(at[0])), pairs[k][1].in(p.graphs[1].view(at[1]))
			r.Differences = append(r.Differences,
				ValueDifference{pairs[k][0].name, steps, ours.String(), theirs.String(), HasLinks(ours)})
		}
		if len(hashes) == before {
			break
		}
	}
	for _, k := range slices.Sorted(maps.Keys(hashes)) {
		r.Equal = append(r.Equal, pairs[k][0].name)
	}
	return r
}

// Script returns the labels of the model's steps in a behaviour, without the initial state.
func Script(behaviour []Step) (labels []string) {
	for _, s := range behaviour[1:] {
		labels = append(labels, s.Model)
	}
	return labels
}

// firstValue returns a shortest behaviour to nodes with different values, or the roots if there is none. It follows the
// counterparts that the partition without values accepts.
func (p *partition) firstValue(bySteps *partition) (steps []Step, at [2]int32) {
	for !p.bisimilar() && p.separation(at) > 0 {
		_, _, answers := p.attack(at)
		rank := func(both pair) []int32 { return []int32{bySteps.separation(both.nodes()), p.separation(both.nodes())} }
		best := slices.MaxFunc(answers, func(a, b pair) int { return slices.Compare(rank(a), rank(b)) })
		steps, at = append(steps, p.step(best)), best.nodes()
	}
	return steps, at
}

// Differ reports whether a variable differs. The values may be nil.
func (v *Values) Differ() bool { return v != nil && len(v.Differences) > 0 }

// LeftOut reports whether a variable of the model was not compared.
func (v *Values) LeftOut() bool {
	return slices.ContainsFunc(v.Uncompared, func(p Property) bool { return p.Side == Model })
}

// Differing names the variables that differ.
func (v *Values) Differing() []string {
	return display.Convert(v.Differences, func(d ValueDifference) string { return d.Variable })
}

func (v *Values) writeDifferences(p *page) {
	for _, d := range v.Differences {
		when := "in an initial state"
		if last := len(d.Behaviour) - 1; last > 0 {
			when = "after step " + strconv.Itoa(last) + ", " + d.Behaviour[last].name
		}
		p.line("%s differs %s: it is %s in the model and %s in the module.", d.Variable, when, d.Model, d.Module)
	}
	p.behaviour("Behaviour", v.Differences[0].Behaviour)
}

func (v *Values) writeScope(p *page, walked bool) {
	var left []string
	for _, u := range v.Uncompared {
		left = append(left, u.Name+" ("+string(u.Side)+")")
	}
	p.list("Variables with equal values", v.Equal)
	p.list("Variables not compared, because they differ on purpose", v.Ignored)
	if walked { // the walks have compared the others
		return
	}
	p.list("Variables not compared, because the other side has none of that name and shape", left)
}
