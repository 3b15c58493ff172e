package resolve

import (
	"errors"
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// units resolves the statements of a module or the definitions of a LET.
func (v *env) units(units []*syntax.Unit) {
	var pending []*symbol // declared RECURSIVE, and not yet defined
	for _, u := range units {
		v.spend(1+len(u.Decls), u.At)
		switch u.Kind {
		case syntax.Constants, syntax.Variables:
			for _, d := range u.Decls {
				v.declare(d, u.Kind == syntax.Variables, u.Doc)
			}
		case syntax.Recursive:
			for _, d := range u.Decls {
				s := v.newSymbol(d.Ident, make([]int, d.Arity))
				s.def.Params = append(s.def.Params, placeholders(d.Arity, d.At)...)
				s.def.Recursive = true
				v.add(d.Ident, s, true)
				pending = append(pending, s)
			}
		case syntax.OperatorDef, syntax.FunctionDef:
			i := slices.IndexFunc(pending, func(s *symbol) bool { return s.def.Name == u.Name })
			if i < 0 {
				// A definition between RECURSIVE and the definitions that it announces may be part of their cycle.
				s := v.define(u)
				s.def.Recursive = s.def.Recursive || len(pending) > 0 && callsRecursive(s.def)
				continue
			}
			v.defineRecursive(u, pending[i])
			pending = slices.Delete(pending, i, i+1)
		case syntax.Instance:
			v.instance(u)
		case syntax.Assume, syntax.Axiom:
			v.assume(u)
		case syntax.Theorem:
			v.theorem(u)
		case syntax.Inner:
			v.innerModule(u.Module)
		}
	}
	if len(pending) > 0 {
		fail(pending[0].at, "%s is declared RECURSIVE but never defined", pending[0].def.Name)
	}
}

// callsRecursive reports whether d refers to a recursive operator.
func callsRecursive(d *ir.Def) (found bool) {
	ir.Walk(d.Body, func(e ir.Expr) bool {
		var callee *ir.Def
		switch e := e.(type) {
		case *ir.Apply:
			callee = e.Def
		case *ir.Operator:
			callee = e.Def
		}
		found = found || callee != nil && callee.Recursive
		return !found
	})
	return found
}

// newDef returns a definition without a body. Its only parameters so far are those of instances.
func (v env) newDef(id syntax.Ident) *ir.Def {
	d := &ir.Def{Name: id.Name, Module: v.module.Name, At: id.At, Nested: v.let != nil || v.context.let != nil}
	if v.let == nil {
		d.Prefix, d.Library, d.InstanceParams = v.context.prefix, v.module.library, len(v.context.params)
		v.spend(d.InstanceParams, id.At)
		for _, p := range v.context.params {
			d.Params = append(d.Params, new(*p))
		}
	}
	return d
}

func (v env) newSymbol(id syntax.Ident, arities []int) *symbol {
	d := v.newDef(id)
	return &symbol{at: id.At, arities: arities, hidden: d.InstanceParams, def: d, shared: v.context == v.shared}
}

// inside returns the place of the body of d.
func (v env) inside(d *ir.Def) env {
	if v.let == nil {
		v.hidden = d.Params[:d.InstanceParams]
	}
	v.visible = labels{}
	return v
}

// complete gives d its parameters and its body, and lists it.
func (v env) complete(d *ir.Def, u *syntax.Unit) {
	inner := v.inside(d)
	params := slices.Clone(d.Params[:d.InstanceParams])
	for _, p := range u.Decls {
		params = append(params, inner.bindParam(p.Ident, p.Arity))
	}
	inner.defining = u
	d.At, d.Doc, d.Params, d.Body = u.At, u.Doc, params, inner.expr(u.Body)
	if len(inner.visible) > 0 {
		v.labels[d] = inner.visible
	}
	v.list(d)
	if v.let == nil && v.context.let == nil && !d.Library {
		v.checkLater(d.Body)
	}
}

func (v env) list(d *ir.Def) {
	if v.let != nil {
		v.let.Defs = append(v.let.Defs, d)
		return
	}
	v.spec.Defs = append(v.spec.Defs, d)
	if let := v.context.let; let != nil {
		let.Defs = append(let.Defs, d)
	}
}

func (v *env) define(u *syntax.Unit) *symbol {
	s := v.newSymbol(u.Ident, aritiesOf(u.Decls))
	if u.Kind == syntax.FunctionDef {
		v.add(u.Ident, s, u.Local)
		v.complete(s.def, u)
		s.def.Recursive = s.used
		return s
	}
	v.checkNew(u.Ident)
	v.complete(s.def, u)
	v.add(u.Ident, s, u.Local)
	return s
}

func (v env) defineRecursive(u *syntax.Unit, s *symbol) {
	if len(u.Decls) != len(s.arities) {
		fail(u.At, "%s has %s here, but %d in the RECURSIVE statement at %s", u.Name, count(len(u.Decls), "parameter"),
			len(s.arities), s.at)
	}
	for _, d := range u.Decls {
		if d.Arity > 0 && s.used {
			fail(d.At, "a RECURSIVE operator with an operator as a parameter cannot be used before its definition")
		}
	}
	s.arities = aritiesOf(u.Decls)
	v.complete(s.def, u)
	v.requireLeibniz(&ir.Operator{Node: ir.Node{At: u.At}, Def: s.def}, "a RECURSIVE operator")
	if v.let == nil && !u.Local {
		v.scope.exports[u.Name] = s
	}
}

func (v *env) assume(u *syntax.Unit) {
	var body ir.Expr
	if u.Name != "" {
		body = v.define(u).def.Body
	} else {
		body = v.inside(v.newDef(u.Ident)).expr(u.Body)
		v.checkLater(body)
	}
	if c := v.context; c != v.shared && !v.module.library && (u.Kind == syntax.Axiom || c.unit != nil) {
		closed := body
		if len(c.params) > 0 || c.let != nil {
			closed = refuse(ir.Node{At: u.At}, "an assumption of an instance with parameters", ir.ConstantLevel)
		}
		v.spec.Unchecked = append(v.spec.Unchecked, closed)
	}
	if u.Kind == syntax.Assume {
		v.scope.assumes = append(v.scope.assumes, ir.Assume{Name: u.Name, Body: body})
		if v.context.unit == nil {
			v.limitLevel(body, ir.ConstantLevel, "an assumption")
		}
	}
}

// theorem defines the name of a theorem. Its statement may use modules that exist only for the proof system, so an
// error in it is reported only if the configuration depends on it.
func (v *env) theorem(u *syntax.Unit) {
	if u.Name == "" {
		return
	}
	s := v.newSymbol(u.Ident, nil)
	tentative, depth, checks := v.tentative, v.depth, len(v.checks)
	v.tentative = true
	err := func() (err error) {
		defer source.Catch(&err)
		v.complete(s.def, u)
		return nil
	}()
	v.tentative, v.depth, v.checks = tentative, depth, v.checks[:checks]
	if cause, ok := errors.AsType[*source.Error](err); ok {
		s.def.Body = &ir.Refused{Node: ir.Node{At: u.Body.At}, Err: cause}
		v.list(s.def)
	}
	v.add(u.Ident, s, false)
}
