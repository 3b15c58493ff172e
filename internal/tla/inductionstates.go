package tla

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// generator is the space of a module. It has a variable for each listed part of a module's variable, and one for each
// possible element of a set.
type generator struct {
	machine.Space
	*inducer
	forms      []*form // by variable of the module
	first, end []int   // likewise: its range in States
	names      map[string]int
}

// generator returns the space that has the given types, and includes the given states.
func (n *inducer) generator(types map[int]ir.Expr, states []unsafe.Pointer, claims []*claim) *generator {
	g := &generator{inducer: n, first: make([]int, n.variables), end: make([]int, n.variables), names: map[string]int{}}
	var costs []float64
	for v := range n.variables {
		var seen []value.Value
		for _, s := range states {
			seen = append(seen, n.lookUp(n.hashes(s)[v]))
		}
		g.forms = append(g.forms, n.formOf(types[v], seen, maxValues))
		costs = append(costs, g.forms[v].cost())
	}
	if n.order == nil { // a wider space keeps the order
		n.order = arrange(costs, claims)
	}
	for _, v := range n.order {
		g.variable(v)
	}
	if n.variables == 0 {
		g.choice("state", 1, func() func(unsafe.Pointer, int) { return func(unsafe.Pointer, int) {} })
	}
	for v, f := range g.forms {
		g.cover(n.Spec.Variables[v].Name, f)
	}
	for _, v := range n.pointwise {
		g.Coverage = append(g.Coverage, machine.Coverage{
			Field: n.Spec.Variables[v].Name, Seen: true,
			Values: "no arguments besides those that " + n.typeOK.name + " mentions",
		})
	}
	g.Source = "the values in reachable states, since no type invariant was found (see --type)"
	if n.typeOK != nil {
		g.Type, g.Source, g.Lemmas = n.typeOK.name, n.typeOK.name, []*machine.Lemma{g.lemma(n.typeOK)}
		if slices.ContainsFunc(g.forms, func(f *form) bool { return !f.exact }) {
			g.Source += " and the values in reachable states"
		}
	}
	g.Locate = g.locate
	g.Widen = func(more []unsafe.Pointer) (wider *machine.Space) {
		_ = try(source.Pos{}, func() { // without a wider space the successors stay outside
			wider = &n.generator(types, slices.Concat(states, more), claims).Space
			wider.Source = strings.Replace(wider.Source, "reachable states", "reachable states and in successors", 1)
		})
		return wider
	}
	return g
}

// cost returns the logarithm of the number of values.
func (f *form) cost() (bits float64) {
	if f.isSet {
		return float64(len(f.values))
	}
	for _, part := range f.parts {
		bits += part.cost()
	}
	return bits + math.Log2(float64(max(1, len(f.values))))
}

// least returns the value for which all choices are 0.
func (f *form) least() value.Value {
	if f.isSet {
		return value.Set()
	}
	if f.parts == nil {
		return f.values[0]
	}
	var values []value.Value
	for _, part := range f.parts {
		values = append(values, part.least())
	}
	return value.Func(f.domain, values...)
}

// step returns how the k-th part of a form is selected, as in .term or [n1].
func (f *form) step(k int) string {
	key := f.domain.Elems()[k]
	if key.Kind() == value.KindString && (len(f.parts) == 1 || f.parts[0] != f.parts[1]) {
		return "." + key.Text()
	}
	return "[" + key.Brief() + "]"
}

func (g *generator) cover(name string, f *form) {
	switch {
	case f.parts == nil:
		g.Coverage = append(g.Coverage, machine.Coverage{Field: name, Values: f.text, Seen: !f.exact})
	case len(f.parts) > 1 && f.parts[0] == f.parts[1]:
		g.cover(name+"[i]", f.parts[0])
	default:
		for k, part := range f.parts {
			g.cover(name+f.step(k), part)
		}
	}
}

// variable adds the choices of a module's variable. The first one starts from the least value, and each changes a part.
func (g *generator) variable(v int) {
	g.first[v] = len(g.States)
	least := g.table.Put(g.forms[v].least()).Hash()
	add := func(name string, n int, path []int, edit func(old value.Value, k int) value.Value) {
		first := len(g.States) == g.first[v]
		g.choice(name, n, func() func(unsafe.Pointer, int) {
			type edited struct {
				from, to uint64
				k        int
			}
			var recent [64]edited
			return func(s unsafe.Pointer, k int) {
				word := &g.hashes(s)[v]
				if first {
					*word = least
				}
				if k == 0 {
					return
				}
				e := &recent[(*word+uint64(k)*7)%uint64(len(recent))]
				if e.from != *word || e.k != k {
					changed := replace(g.lookUp(*word), path, func(old value.Value) value.Value { return edit(old, k) })
					*e = edited{*word, g.table.Put(changed).Hash(), k}
				}
				*word = e.to
			}
		})
	}
	var walk func(name string, f *form, path []int)
	walk = func(name string, f *form, path []int) {
		for k, part := range f.parts {
			walk(name+f.step(k), part, append(slices.Clip(path), k))
		}
		switch {
		case f.parts != nil:
		case !f.isSet:
			add(name, len(f.values), path, func(_ value.Value, k int) value.Value { return f.values[k] })
		case len(f.values) == 0:
			add(name, 1, path, nil)
		default:
			for _, e := range f.values {
				add(name+"{"+e.Brief()+"}", 2, path, func(old value.Value, _ int) value.Value { return old.With(e) })
			}
		}
	}
	walk(g.Spec.Variables[v].Name, g.forms[v], nil)
	g.end[v] = len(g.States)
}

func replace(v value.Value, path []int, with func(value.Value) value.Value) value.Value {
	if len(path) == 0 {
		return with(v)
	}
	return v.Replace(path[0], replace(v.At(path[0]), path[1:], with))
}

func (g *generator) choice(name string, n int, setter func() func(unsafe.Pointer, int)) {
	if g.names[name]++; g.names[name] > 1 { // long values are abbreviated
		name = fmt.Sprintf("%s{%d}", name, g.names[name])
	}
	g.States = append(g.States, machine.Choice{Name: name, Fixed: func() int { return n }, Values: func() machine.Choices {
		return machine.Choices{Load: func(unsafe.Pointer) int { return n }, Set: setter()}
	}})
}

// lemma decides each conjunct of a claim as soon as its variables have values.
func (g *generator) lemma(c *claim) *machine.Lemma {
	l := &machine.Lemma{Name: c.name}
	if d := g.Spec.Names[c.name]; d != nil {
		l.Doc = d.Doc
	}
	for _, part := range c.conjuncts {
		after := 1
		for _, v := range part.reads {
			after = max(after, g.end[v])
		}
		l.Cases = append(l.Cases, machine.LemmaCase{Check: part.check, After: after})
	}
	return l
}

func (g *generator) locate(s unsafe.Pointer, choices []int) error {
	clear(choices)
	for v, hash := range g.hashes(s) {
		at := g.first[v]
		if outside := g.forms[v].locate(g.lookUp(hash), choices, &at); outside != nil {
			outside.Field = g.Spec.Variables[v].Name + outside.Field
			return outside
		}
	}
	return nil
}

// locate stores the choices that generate v from choices[*at] on, unless choices is nil.
func (f *form) locate(v value.Value, choices []int, at *int) *machine.Outside {
	switch {
	case f.parts != nil:
		if v.Kind() != value.KindFunc || v.Domain().Hash() != f.domain.Hash() {
			return &machine.Outside{Value: v.Brief(), Expected: "a function on " + f.domain.Brief()}
		}
		for k, part := range f.parts {
			if outside := part.locate(v.At(k), choices, at); outside != nil {
				outside.Field = f.step(k) + outside.Field
				return outside
			}
		}
	case f.isSet:
		if v.Kind() != value.KindSet {
			return &machine.Outside{Value: v.Brief(), Expected: f.text}
		}
		for _, e := range v.Elems() {
			k, ok := f.index[e.Hash()]
			if !ok {
				return &machine.Outside{Value: "a set with " + e.Brief(), Expected: f.text}
			}
			if choices != nil {
				choices[*at+k] = 1
			}
		}
		*at += max(1, len(f.values))
	default:
		k, ok := f.index[v.Hash()]
		if !ok {
			return &machine.Outside{Value: v.Brief(), Expected: f.text}
		}
		if choices != nil {
			choices[*at] = k
		}
		*at++
	}
	return nil
}
