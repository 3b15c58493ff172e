package resolve

import (
	"maps"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// labels holds the outermost labels of a definition or of a labeled expression.
type labels map[string]*label

type label struct {
	at     source.Pos
	body   ir.Expr
	params []*ir.Param
	inner  labels
}

func (v env) label(e *syntax.Expr) ir.Expr {
	l := &label{at: e.At, inner: labels{}}
	for _, id := range e.Names {
		s := v.lookup(id.Name)
		if s == nil || s.param == nil {
			fail(id.At, "the parameters of a label must be bound identifiers, which %s is not", id.Name)
		}
		if slices.Contains(l.params, s.param) {
			fail(id.At, "%s occurs twice among the parameters of the label", id.Name)
		}
		l.params = append(l.params, s.param)
	}
	if old := v.visible[e.Text]; old != nil && old.at != e.At {
		fail(e.At, "label %s is already used at %s", e.Text, old.at)
	}
	v.visible[e.Text] = l
	v.visible = l.inner
	l.body = v.expr(e.Args[0])
	return l.body
}

// selector walks from the body of a definition to one of its subexpressions.
type selector struct {
	env
	at      ir.Expr
	labels  labels                // that can be selected next
	with    map[*ir.Param]ir.Expr // the arguments for the parameters and bound identifiers on the way
	lets    []*ir.Let             // on the way
	unbound []*ir.Param           // bound identifiers on the way that have no argument
}

// selection resolves a name such as Op(a)!2!(b). The result is a copy of the subexpression.
func (v env) selection(at ir.Node, s *symbol, hidden []ir.Expr, head syntax.Step, steps []syntax.Step,
	arity int) ir.Expr {
	if steps[0].Name == "=" {
		fail(steps[0].At, "!= is not an operator; use # or /= for inequality")
	}
	if s.def == nil || s.declared {
		fail(steps[0].At, "%s is not an instance or a definition, so ! cannot select a part of it", shown(head.Ident))
	}
	refused := func(what string) ir.Expr {
		if arity == 0 {
			return refuse(at, what, ir.ConstantLevel)
		}
		return v.wrap(at, arity, func([]ir.Expr) ir.Expr { return refuse(at, what, ir.ConstantLevel) })
	}
	switch {
	case arity > 0:
		return refused("a subexpression as an operator argument")
	case s.def.Body == nil:
		return refused("a subexpression of a definition that is not complete")
	case s.def.Library:
		return refused("a subexpression of a built-in operator")
	}
	w := &selector{env: v, with: map[*ir.Param]ir.Expr{}}
	w.open(s.def, append(hidden[:s.hidden:s.hidden], v.arguments(head, s.arities)...))
	for len(steps) > 0 {
		if _, ok := w.at.(*ir.Refused); ok {
			return w.at
		}
		if steps[0].Name == "@" {
			return refused("the selector !@")
		}
		steps = w.step(steps)
	}
	x := w.at
	for _, let := range slices.Backward(w.lets) {
		x = &ir.Let{Node: ir.Node{At: x.Pos()}, Defs: let.Defs, Body: x}
	}
	x = ir.Substitute(x, w.with)
	free := false
	w.measure(x, 0, at.At, func(e ir.Expr) {
		ref, ok := e.(*ir.ParamRef)
		free = free || ok && slices.Contains(w.unbound, ref.Param)
	})
	if free {
		return refused("a subexpression with a bound identifier that has no argument")
	}
	return x
}

// measure counts a copied expression against the limits, and visits its parts.
func (w *selector) measure(e ir.Expr, depth int, at source.Pos, visit func(ir.Expr)) {
	if w.spend(1, at); w.depth+depth > syntax.MaxDepth {
		panic(syntax.TooDeep(at))
	}
	visit(e)
	ir.Children(e, func(x ir.Expr) { w.measure(x, depth+1, at, visit) })
}

func (w *selector) assign(params []*ir.Param, args []ir.Expr) {
	for i, p := range params {
		w.with[p] = args[i]
	}
}

func (w *selector) open(d *ir.Def, args []ir.Expr) {
	w.assign(d.Params, args)
	w.at, w.labels = d.Body, w.env.labels[d]
}

// step follows the first selector, or the first two, and returns the others.
func (w *selector) step(steps []syntax.Step) []syntax.Step {
	step := steps[0]
	switch {
	case !step.Selector:
		w.named(step)
		return steps[1:]
	case step.Name == ":":
		return steps[1:]
	case step.Name == "":
		binder, ok := w.at.(*ir.Binder)
		if !ok {
			fail(step.At, "this selector needs an expression that binds identifiers, but the one at %s does not", w.at.Pos())
		}
		params := boundBy(binder)
		step.Name = "this selector"
		w.assign(params, w.arguments(step, make([]int, len(params))))
		w.at = binder.Body
		return steps[1:]
	}
	if c, ok := w.at.(*ir.Case); ok {
		var arms [][]ir.Expr
		for i := range c.Guards {
			arms = append(arms, []ir.Expr{c.Guards[i], c.Values[i]})
		}
		if c.Other != nil {
			arms = append(arms, []ir.Expr{nil, c.Other})
		}
		arm := arms[w.position(step, len(arms))]
		if len(steps) < 2 || !steps[1].Selector || arm[w.position(steps[1], 2)] == nil {
			fail(step.At, "this selects an arm of a CASE; continue with !1 for its guard or !2 for its value")
		}
		w.at = arm[w.position(steps[1], 2)]
		return steps[2:]
	}
	if let, ok := w.at.(*ir.Let); ok {
		w.lets = append(w.lets, let)
	}
	parts := operands(w.at)
	w.at = parts[w.position(step, len(parts))]
	if op, ok := w.at.(*ir.Operator); ok {
		w.at = refuse(op.Node, "selecting an operator argument", ir.ConstantLevel)
	}
	return steps[1:]
}

// position returns the index that a selector denotes among n operands.
func (w *selector) position(step syntax.Step, n int) int {
	i, _ := strconv.Atoi(step.Name)
	if step.Name == "<<" {
		i = 1
	} else if step.Name == ">>" && n <= 2 {
		i = n
	}
	if i < 1 || i > n {
		fail(step.At, "cannot select !%s: the expression at %s has %s", step.Name, w.at.Pos(), count(n, "operand"))
	}
	return i - 1
}

// named selects a label, or a definition of a LET.
func (w *selector) named(step syntax.Step) {
	if l := w.labels[step.Name]; l != nil && w.descend(w.at, l.body) {
		w.assign(l.params, w.arguments(step, make([]int, len(l.params))))
		w.unbound = slices.DeleteFunc(w.unbound, func(p *ir.Param) bool { return w.with[p] != nil })
		w.at, w.labels = l.body, l.inner
		return
	}
	if let, ok := w.at.(*ir.Let); ok {
		for _, d := range let.Defs {
			if d.Name != step.Name || d.Prefix != "" {
				continue
			}
			var arities []int
			for _, p := range d.Params {
				arities = append(arities, p.Arity)
			}
			// The body is copied here, since the LET around it still holds the definition.
			args := w.arguments(step, arities)
			w.lets = append(w.lets, let)
			w.at, w.labels = ir.Expand(&ir.Apply{Def: d, Args: args}), nil
			if len(args) == 0 {
				w.labels = w.env.labels[d]
			}
			return
		}
	}
	fail(step.At, "the expression at %s has no label or LET definition %s%s", w.at.Pos(), step.Name,
		source.Suggest(step.Name, slices.Collect(maps.Keys(w.labels))))
}

// descend reports whether e contains target, and records what lies between them.
func (w *selector) descend(e, target ir.Expr) bool {
	if e == target {
		return true
	}
	lets, unbound := len(w.lets), len(w.unbound)
	switch e := e.(type) {
	case *ir.Let:
		w.lets = append(w.lets, e)
	case *ir.Binder:
		w.unbound = append(w.unbound, boundBy(e)...)
	case *ir.Operator:
		w.unbound = append(w.unbound, e.Def.Params...)
	case *ir.Except:
		for _, u := range e.Updates {
			w.unbound = append(w.unbound, u.Old)
		}
	}
	found := false
	ir.Children(e, func(x ir.Expr) { found = found || w.descend(x, target) })
	if !found {
		w.lets, w.unbound = w.lets[:lets], w.unbound[:unbound]
	}
	return found
}

func boundBy(e *ir.Binder) []*ir.Param {
	var params []*ir.Param
	for _, b := range e.Bounds {
		params = append(params, b.Params...)
	}
	return params
}

// operands returns the subexpressions that can be selected by position.
func operands(e ir.Expr) []ir.Expr {
	var parts []ir.Expr
	switch e := e.(type) {
	case *ir.Mapped:
	case *ir.Apply:
		parts = e.Args[e.Def.InstanceParams:]
	case *ir.Let:
		parts = []ir.Expr{e.Body}
	case *ir.Except:
		parts = []ir.Expr{e.Base}
	case *ir.Binder:
		for _, b := range e.Bounds {
			// x, y \in S has one operand.
			if b.Set != nil && (len(parts) == 0 || parts[len(parts)-1].Pos() != b.Set.Pos()) {
				parts = append(parts, b.Set)
			}
		}
	default:
		ir.Children(e, func(x ir.Expr) { parts = append(parts, x) })
	}
	return parts
}
