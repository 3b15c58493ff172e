package resolve

import (
	"maps"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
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
	*path
	at      ir.Expr
	labels  labels                // that can be selected next
	with    map[*ir.Param]ir.Expr // the arguments for the parameters and bound identifiers on the way
	lets    []*ir.Let             // on the way
	unbound []*ir.Param           // bound identifiers on the way that have no argument
}

// selection resolves a name such as Op(a)!2!(b). The result is a copy of the subexpression.
func (p *path) selection(at ir.Node, s *symbol, hidden []ir.Expr, head syntax.Step, steps []syntax.Step) ir.Expr {
	refused := func(x ir.Expr) ir.Expr {
		p.taken = len(p.supply)
		return x
	}
	switch {
	case steps[0].Name == "=":
		fail(steps[0].At, "!= is not an operator; use # or /= for inequality")
	case s.def == nil || s.declared:
		fail(steps[0].At, "%s is not an instance or a definition, so ! cannot select a part of it", shown(head.Ident))
	case s.def.Body == nil:
		return refused(refuse(at, "a subexpression of a definition that is not complete", ir.ConstantLevel))
	case s.def.Library:
		return refused(refuse(at, "a subexpression of a built-in operator", ir.ConstantLevel))
	}
	w := &selector{path: p, with: map[*ir.Param]ir.Expr{}}
	w.open(s.def, append(hidden[:s.hidden:s.hidden], p.arguments(head, s.arities)...))
	for len(steps) > 0 {
		if binder := p.hiding[w.at]; binder != nil && steps[0].Name != ":" {
			w.at = binder
		}
		if whole, ok := w.at.(*ir.Refused); ok {
			return refused(&ir.Refused{Node: at, Err: whole.Err})
		}
		steps = w.step(steps)
	}
	// The subexpression is substituted before a LET is put around it, since it may come from one of the definitions.
	x := w.copy(w.at, at)
	for _, let := range slices.Backward(w.lets) {
		x = w.copy(&ir.Let{Node: ir.Node{At: x.Pos()}, Defs: let.Defs, Body: x}, at)
	}
	free := false
	ir.Walk(x, func(e ir.Expr) bool {
		ref, ok := e.(*ir.ParamRef)
		free = free || ok && slices.Contains(w.unbound, ref.Param)
		return !free
	})
	if free {
		return refuse(at, "a subexpression with a bound identifier that has no argument", ir.ConstantLevel)
	}
	return x
}

// copy substitutes the arguments in e, and counts the result against the limits.
func (w *selector) copy(e ir.Expr, at ir.Node) ir.Expr {
	var measure func(ir.Expr)
	measure = func(e ir.Expr) {
		w.descend(at.At)
		ir.Children(e, measure)
		w.depth--
	}
	e = ir.Substitute(e, w.with)
	measure(e)
	return e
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
	case step.Name == "" || step.Name == "@":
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
	if l := w.labels[step.Name]; l != nil && w.approach(w.at, l.body) {
		w.assign(l.params, w.arguments(step, make([]int, len(l.params))))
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
			w.lets = append(w.lets, let)
			w.open(d, w.arguments(step, arities))
			return
		}
	}
	fail(step.At, "the expression at %s has no label or LET definition %s%s", w.at.Pos(), step.Name,
		source.Suggest(step.Name, slices.Collect(maps.Keys(w.labels))))
}

// approach reports whether e contains target, and records what lies between them.
func (w *selector) approach(e, target ir.Expr) bool {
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
	ir.Children(e, func(x ir.Expr) { found = found || w.approach(x, target) })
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
