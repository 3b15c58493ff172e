package question

// This file finds the values that make a goal true or an invariant false at the end of a run.

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Values returns the equations, one per line, that decide the question at the end of a run. It may return none.
func (a *answering) Values(v *explorer.Behaviour) (string, error) {
	asked, ok := a.parts[v.Property]
	if !ok {
		return "", nil
	}
	// Only a property sees the Go values of a state, so the run is replayed with one that reports them.
	p, model := asked.predicate, a.Untyped()
	report := func(before, after unsafe.Pointer, _ machine.Step) error {
		if p.holds(before, after) != asked.goal {
			return nil
		}
		at := valuation{x: p.x, before: p.x.values(before), after: p.x.values(after), names: map[string]string{}}
		if equations := at.deciding(p.x.body); equations != nil {
			return errors.New(strings.Join(equations, "\n"))
		}
		return nil
	}
	property := checking(report, p.ofSteps)
	property.Name, property.ReadsHistory = v.Property, a.vocabulary.readsHistory(p.x)
	model.Properties = []*machine.Property{property}
	m, err := model.Compile(machine.CompileOptions{Properties: []string{v.Property}})
	if err != nil {
		return "", err
	}
	path, err := behaviour.NewGuide(m).Along(v.Trace)
	if err != nil {
		return "", err
	}
	return path[len(path)-1].Violated[v.Property], nil
}

// OfSteps reports whether a goal or invariant is about steps, so that its values are those around the last one.
func (a *answering) OfSteps(property string) bool { return a.parts[property].predicate.ofSteps }

// valuation evaluates the parts of an expression in one state or step.
type valuation struct {
	x             *expression
	before, after eval.State
	definitions   []*ir.Def         // of the enclosing LETs
	names         map[string]string // the values of the bound identifiers that stand for a word or a number
}

// Limits of what is still easy to read.
const (
	mostPerQuantifier = 6
	longestValue      = 100
)

// deciding returns equations for the parts of an expression that decide its value.
func (v valuation) deciding(e ir.Expr) (equations []string) {
	switch e := e.(type) {
	case *ir.Let:
		v.definitions = slices.Concat(v.definitions, e.Defs)
		return v.deciding(e.Body)
	case *ir.VarRef:
		return v.equation(e)
	case *ir.Binder:
		return v.quantified(e)
	case *ir.Apply:
		return v.applied(e)
	case *ir.Builtin:
		if slices.Contains([]ir.Op{ir.Index, ir.Prime, ir.Domain, ir.Unchanged}, e.Op) {
			return v.equation(e)
		}
		for k, arg := range e.Args {
			isCondition := e.Op == ir.And || e.Op == ir.Or || e.Op == ir.Implies
			endsIfTrue := e.Op == ir.Or || e.Op == ir.Implies && k == 1
			if isCondition && v.is(arg, endsIfTrue) {
				return v.deciding(arg)
			}
		}
	}
	return v.operands(e)
}

func (v valuation) operands(e ir.Expr) (equations []string) {
	ir.Children(e, func(part ir.Expr) { equations = union(equations, v.deciding(part)) })
	return equations
}

func (v valuation) applied(e *ir.Apply) []string {
	name, analysis := e.Def.Name, library.Analysis()
	switch isInfix := identifier.FindString(name) != name; {
	case name == "_Has" && v.is(e, false):
		return v.equation(builtin(ir.Domain, e.Args[0]))
	case name == "_Has":
		return nil
	case isInfix || strings.HasPrefix(name, "_"):
		return v.operands(e)
	case analysis.Level(e) == ir.ConstantLevel:
		return nil
	case len(e.Args) == 1:
		if set, ok := e.Args[0].(*ir.Binder); ok { // the members say more than IsQuorum or Cardinality of them
			return v.equation(set)
		}
	}
	return v.equation(e)
}

// quantified explains a quantifier by the element that decides it, or else by all elements if they are few.
func (v valuation) quantified(e *ir.Binder) (equations []string) {
	first, body := e.Bounds[0], e.Body
	set, ok := v.value(first.Set)
	isQuantifier := e.Kind == ir.ForAll || e.Kind == ir.Exists
	if !isQuantifier || first.Tuple || !ok || set.Kind() != value.KindSet {
		return v.equation(e)
	}
	if len(e.Bounds) > 1 {
		body = &ir.Binder{Kind: e.Kind, Bounds: e.Bounds[1:], Body: e.Body}
	}
	bound, listable := first.Params[0], true
	for _, element := range set.Elems() {
		inner := v
		inner.names = maps.Clone(v.names)
		if element.Kind() != value.KindFunc { // a record keeps its name, as in m.term
			inner.names[bound.Name] = element.String()
		}
		instance := ir.Substitute(body, map[*ir.Param]ir.Expr{bound: &ir.Literal{Value: element}})
		if v.is(instance, e.Kind == ir.Exists) {
			return inner.deciding(instance)
		}
		if listable {
			own := inner.deciding(instance)
			equations = union(equations, own)
			listable = own != nil && element.Kind() != value.KindFunc && len(equations) <= mostPerQuantifier
		}
	}
	if !listable || equations == nil {
		return v.equation(e)
	}
	return equations
}

// bareName matches a name. It also matches fields and operators with a backslash, to skip them.
var bareName = regexp.MustCompile(`\.\.|[.\\]?\w+`)

// equation returns "TEXT = VALUE", or nothing if the expression has no text, no value or a long one.
func (v valuation) equation(e ir.Expr) []string {
	result, ok := v.value(e)
	text := strings.Join(strings.Fields(e.Pos().Text()), " ")
	if !ok || text == "" || len(result.String()) > longestValue {
		return nil
	}
	text = bareName.ReplaceAllStringFunc(text, func(name string) string { return cmp.Or(v.names[name], name) })
	if b, ok := e.(*ir.Builtin); ok && b.Op == ir.Domain && b.Pos() == b.Args[0].Pos() { // the user has not typed it
		text = "DOMAIN " + text
	}
	if b, ok := e.(*ir.Binder); ok && b.Kind != ir.Filter && b.Kind != ir.Map {
		text = "(" + text + ")"
	}
	return []string{text + " = " + result.String()}
}

func (v valuation) is(e ir.Expr, truth bool) bool {
	result, ok := v.value(e)
	return ok && result.String() == value.Bool(truth).String()
}

// value reports false for a part that has no value, such as an entry beyond the end of a log.
func (v valuation) value(e ir.Expr) (result value.Value, ok bool) {
	program := v.x.program()
	compiled, err := program.Compile(&ir.Let{Defs: v.definitions, Body: e})
	if err == nil {
		result, err = program.NewContext().Value(compiled, v.before, v.after)
	}
	return result, err == nil
}

func union(a, b []string) []string {
	return append(a, slices.DeleteFunc(slices.Clone(b), func(text string) bool { return slices.Contains(a, text) })...)
}
