package temporal

import (
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Limits of the expansion of a formula: its parts, and the definitions that enclose one.
const (
	maxParts = 200_000
	maxDepth = 1000
)

// term is a part of a temporal formula in which all parameters have been replaced.
type term struct {
	e     ir.Expr
	lets  [][]*ir.Def       // the definitions of the enclosing LETs, the outermost first
	names map[string]string // the text of what has replaced each identifier
	in    string            // the innermost enclosing definition of an instance, such as I!Spec
	depth int
}

// whole returns the term of a definition that a configuration names.
func whole(def *ir.Def) term { return term{e: &ir.Apply{Node: ir.Node{At: def.At}, Def: def}} }

func (t term) with(e ir.Expr) term {
	t.e = e
	return t
}

// arg returns an argument of a built-in operator.
func (t term) arg(k int) term { return t.with(t.e.(*ir.Builtin).Args[k]) }

// closed returns the expression within its LETs.
func (t term) closed() ir.Expr {
	e := t.e
	for _, defs := range slices.Backward(t.lets) {
		e = &ir.Let{Node: ir.Node{At: e.Pos()}, Defs: defs, Body: e}
	}
	return e
}

func is(e ir.Expr, op ir.Op) bool {
	b, ok := e.(*ir.Builtin)
	return ok && b.Op == op
}

func builtin(op ir.Op, args ...ir.Expr) ir.Expr {
	return &ir.Builtin{Node: ir.Node{At: args[0].Pos()}, Op: op, Args: args}
}

// expander takes temporal formulas apart.
type expander struct {
	ir.Analysis
	ev    Evaluator
	parts int
}

func newExpander(ev Evaluator) *expander {
	volatile := func(d *ir.Def) bool {
		op := library.Native(d.Module, d.Name)
		return op != nil && op.Effect
	}
	return &expander{Analysis: ir.Analysis{Volatile: volatile}, ev: ev}
}

// constant returns the truth of a predicate, if it is a constant.
func (x *expander) constant(t term) (truth, known bool, err error) {
	if !x.Info(t.e).Constant() {
		return false, false, nil
	}
	truth, err = x.ev.Truth(t.closed())
	return truth, true, err
}

// unfold replaces definitions, LETs and conditionals with constant conditions until the outermost operator is
// something else, or the term is a state predicate.
func (x *expander) unfold(t term) (term, error) {
	for x.Level(t.e) > ir.StateLevel {
		if x.parts++; x.parts > maxParts {
			return t, source.Unsupported(t.e.Pos(), fmt.Sprintf("a temporal formula with more than %d parts", maxParts))
		}
		switch e := t.e.(type) {
		case *ir.Let:
			t.e, t.lets = e.Body, append(slices.Clip(t.lets), e.Defs)
		case *ir.Apply:
			if t.depth == maxDepth {
				return t, source.Unsupported(e.At, fmt.Sprintf("a temporal formula with %d nested definitions", maxDepth))
			}
			if e.Def.Body == nil || e.Def.Library {
				return t, nil
			}
			t = t.enter(e)
		default:
			guards, values := branches(e)
			k, err := x.choose(t, guards)
			if k < 0 || err != nil {
				return t, err
			}
			if t.e = values[k]; t.e == nil {
				return t, source.Errorf(e.Pos(), "no condition of the CASE is true")
			}
		}
	}
	return t, nil
}

// branches returns the conditions of an IF or a CASE, and one more value than conditions. The last may be nil.
func branches(e ir.Expr) (guards, values []ir.Expr) {
	if c, ok := e.(*ir.Case); ok {
		return c.Guards, append(slices.Clip(c.Values), c.Other)
	}
	if is(e, ir.If) {
		args := e.(*ir.Builtin).Args
		return args[:1], args[1:]
	}
	return nil, nil
}

// choose returns the branch that constant conditions select, or -1.
func (x *expander) choose(t term, guards []ir.Expr) (int, error) {
	if guards == nil {
		return -1, nil
	}
	for k, g := range guards {
		truth, known, err := x.constant(t.with(g))
		if err != nil || !known {
			return -1, err
		}
		if truth {
			return k, nil
		}
	}
	return len(guards), nil
}

// enter returns the body of the operator that t applies.
func (t term) enter(a *ir.Apply) term {
	names := map[string]string{}
	if a.Def.Nested {
		maps.Copy(names, t.names)
	}
	for k, p := range a.Def.Params {
		names[p.Name] = t.with(a.Args[k]).operand()
	}
	if a.Def.Prefix != "" && !a.Def.Nested {
		t.in = a.Def.Prefix + a.Def.Name
	}
	t.e, t.names = ir.Expand(a), names
	t.depth++
	return t
}

// instances returns the body of a quantified formula for each value of its identifiers.
func (x *expander) instances(t term) ([]term, error) {
	b := t.e.(*ir.Binder)
	bound, body := b.Bounds[0], b.Body
	switch {
	case bound.Set == nil:
		return nil, source.Unsupported(b.At, "an unbounded quantifier over a temporal formula")
	case !x.Info(bound.Set).Constant():
		return nil, unsupported(bound.Set, "a quantifier over a temporal formula whose set depends on the state",
			`quantify over a constant set, as in \A x \in Constant : x \in Set => F`)
	case len(b.Bounds) > 1:
		body = &ir.Binder{Node: b.Node, Kind: b.Kind, Bounds: b.Bounds[1:], Body: b.Body}
	}
	elements, err := x.ev.Elements(t.with(bound.Set).closed())
	if err != nil {
		return nil, err
	}
	if len(elements) > maxParts {
		return nil, source.Unsupported(b.At, fmt.Sprintf("a temporal formula with more than %d parts", maxParts))
	}
	var out []term
	for _, element := range elements {
		v := element.(value.Value)
		values := []value.Value{v}
		if bound.Tuple {
			if !v.IsSeq() || len(v.Seq()) != len(bound.Params) {
				return nil, source.Errorf(bound.Set.Pos(), "%s is not a tuple of %d elements", v.Brief(), len(bound.Params))
			}
			values = v.Seq()
		}
		instance, with := t, map[*ir.Param]ir.Expr{}
		instance.names = map[string]string{}
		maps.Copy(instance.names, t.names)
		for k, p := range bound.Params {
			with[p] = &ir.Literal{Node: ir.Node{At: p.At}, Value: values[k]}
			instance.names[p.Name] = values[k].Brief()
		}
		out = append(out, instance.with(ir.Substitute(body, with)))
	}
	return out, nil
}

// conjuncts visits the conjuncts of a formula, which are unfolded unless they are state predicates. If lenient is
// set, a quantifier that cannot be expanded is visited as it is.
func (x *expander) conjuncts(t term, lenient bool, visit func(term) error) error {
	t, err := x.unfold(t)
	if err != nil {
		return err
	}
	if x.Level(t.e) < ir.TemporalLevel {
		return visit(t)
	}
	var parts []term
	switch b, _ := t.e.(*ir.Binder); {
	case is(t.e, ir.And):
		for _, e := range t.e.(*ir.Builtin).Args {
			parts = append(parts, t.with(e))
		}
	case b != nil && b.Kind == ir.ForAll:
		if parts, err = x.instances(t); err != nil && lenient {
			return visit(t)
		}
	case is(t.e, ir.Implies):
		var truth, known bool
		if truth, known, err = x.constant(t.arg(0)); !known {
			return visit(t)
		}
		if truth {
			parts = []term{t.arg(1)}
		}
	default:
		return visit(t)
	}
	for k := 0; k < len(parts) && err == nil; k++ {
		err = x.conjuncts(parts[k], lenient, visit)
	}
	return err
}

// subscripted unfolds an action, which must have the form [A]_v or <<A>>_v as op says.
func (x *expander) subscripted(t term, op ir.Op) (term, error) {
	u, err := x.unfold(t)
	if err == nil && !is(u.e, op) {
		err = notTemporal(t)
	}
	return u, err
}

// variables returns the variables of a subscript, and whether it is nothing but a variable or a tuple of them.
func (x *expander) variables(sub ir.Expr) (vars []int, plain bool) {
	var tuple func(e ir.Expr) bool
	tuple = func(e ir.Expr) bool {
		switch e := e.(type) {
		case *ir.VarRef:
			return true
		case *ir.Mapped:
			return tuple(e.Expr)
		case *ir.Let:
			return tuple(e.Body)
		case *ir.Apply:
			return len(e.Args) == 0 && !e.Def.Recursive && !e.Def.Library && tuple(e.Def.Body)
		case *ir.Builtin:
			return e.Op == ir.Tuple && !slices.ContainsFunc(e.Args, func(a ir.Expr) bool { return !tuple(a) })
		}
		return false
	}
	return x.Info(sub).Reads.Indexes(), tuple(sub)
}
