package resolve

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// argument resolves an expression if arity is 0, and otherwise an operator with that many parameters.
func (v env) argument(e *syntax.Expr, arity int) ir.Expr {
	switch {
	case arity == 0:
		return v.expr(e)
	case e.Kind == syntax.Name && len(e.Path[len(e.Path)-1].Args) == 0:
		return v.operator(e, arity)
	case e.Kind != syntax.Lambda:
		fail(e.At, "expected an operator with %s, found an expression; use the name of an operator, or LAMBDA",
			count(arity, "parameter"))
	case len(e.Names) != arity:
		fail(e.At, "expected an operator with %s, but this LAMBDA has %d", count(arity, "parameter"), len(e.Names))
	}
	d := &ir.Def{Name: ir.Lambda, Module: v.module.Name, At: e.At, Nested: true}
	for _, id := range e.Names {
		d.Params = append(d.Params, v.bindParam(id, 0))
	}
	d.Body = v.expr(e.Args[0])
	return &ir.Operator{Node: ir.Node{At: e.At}, Def: d}
}

// path resolves the steps of a name such as I(a)!Op(b)!2.
type path struct {
	env
	// If the name is passed as an operator, its steps take their missing arguments from supply.
	supply []ir.Expr
	taken  int
}

// operator resolves a name that is passed as an operator.
func (v env) operator(e *syntax.Expr, arity int) ir.Expr {
	v.descend(e.At)
	p := &path{env: v}
	op := v.wrap(ir.Node{At: e.At}, arity, func(params []ir.Expr) ir.Expr {
		p.supply = params
		return p.name(e)
	})
	v.depth--
	if p.taken != arity {
		fail(e.At, "expected an operator with %s, but %s has %d", count(arity, "parameter"), e.At.Text(), p.taken)
	}
	if call, ok := op.Def.Body.(*ir.Apply); ok && slices.Equal(call.Args, p.supply) {
		op.Def = call.Def
	}
	return op
}

// arguments resolves the arguments of one step.
func (p *path) arguments(step syntax.Step, arities []int) []ir.Expr {
	var args []ir.Expr
	if p.supply != nil && len(step.Args) == 0 {
		for _, arity := range arities {
			if arity > 0 {
				fail(step.At, "%s cannot be an argument, because it has an operator as a parameter", shown(step.Ident))
			}
			// If the supply is too small, operator reports it.
			args = append(args, p.supply[p.taken%len(p.supply)])
			p.taken++
		}
		return args
	}
	if len(step.Args) != len(arities) {
		advice := ""
		if len(arities) == 0 {
			advice = "; to apply a function, use square brackets"
		}
		fail(step.At, "%s takes %s, but is given %d%s", shown(step.Ident), count(len(arities), "argument"),
			len(step.Args), advice)
	}
	for i, arg := range step.Args {
		args = append(args, p.argument(arg, arities[i]))
	}
	return args
}

// name resolves a name with its arguments and selectors.
func (p *path) name(e *syntax.Expr) ir.Expr {
	at, step, rest := ir.Node{At: e.At}, e.Path[0], e.Path[1:]
	s := p.lookup(step.Name)
	if s == nil {
		p.unknown(step.Ident)
	}
	hidden := p.hiddenArgs(at)
	for s.members != nil {
		if len(rest) == 0 || rest[0].Selector {
			fail(step.At, "%s is an instance of a module; use one of its definitions, as in %[1]s!Name", step.Name)
		}
		hidden = append(hidden[:s.hidden:s.hidden], p.arguments(step, s.arities)...)
		s = p.member(s, step.Name, rest[0].Ident)
		step, rest = rest[0], rest[1:]
	}
	if len(rest) > 0 {
		return p.selection(at, s, hidden, step, rest)
	}
	x := s.apply(at, hidden, p.arguments(step, s.arities))
	if enabled, ok := x.(*ir.Enabled); ok && s.builtin != nil {
		p.fillOver(&enabled.Over)
	}
	if call, ok := x.(*ir.Apply); ok && s.instance != nil && len(step.Args) > 0 {
		p.refuseCapture(call, s.instance.variables)
	}
	return x
}
