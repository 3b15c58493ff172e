package smt

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

const maxBranches = 512

// action is a named part of the next-state relation.
type action struct {
	name string
	expr ir.Expr
}

// split returns the disjuncts of e, under the names of the definitions that they apply. Their disjunction is e.
func (t *translator) split(e ir.Expr, name string) (list []action, named bool) {
	switch e := e.(type) {
	case *ir.Builtin:
		if e.Op == ir.Or {
			for _, x := range e.Args {
				more, has := t.split(x, name)
				list, named = append(list, more...), named || has
			}
			return list, named
		}
	case *ir.Binder:
		if e.Kind == ir.Exists {
			list, named = t.split(e.Body, name)
			for i, a := range list {
				list[i].expr = &ir.Binder{Node: e.Node, Kind: ir.Exists, Bounds: e.Bounds, Body: a.expr}
			}
			return list, named
		}
	case *ir.Apply:
		if t.transparent(e.Def) && !e.Def.Nested {
			name = e.Def.Prefix + e.Def.Name
			if list, named = t.split(ir.Expand(e), name); !named {
				list = []action{{name, e}}
			}
			return list, true
		}
	}
	return []action{{name, e}}, false
}

// named is a value to show in a counterexample.
type named struct {
	name  string
	value value
}

// branch is one way through Init or an action. A variable's value is the expression that is assigned to it, whatever
// its type, so nothing is assumed about the state that the branch leads to.
type branch struct {
	condition truth
	frame     *frame // of Init it has no next frame, and its own variables are assigned
	choices   []named
}

func (b branch) target() *frame {
	if b.frame.next != nil {
		return b.frame.next
	}
	return b.frame
}

func (b branch) given(c truth) []branch {
	if b.condition = all(b.condition, c); b.condition.may == no {
		return nil
	}
	return []branch{b}
}

// choosing records the values that env gives to the identifiers of a bound.
func (b branch) choosing(bound ir.Bound, env *binding) branch {
	for _, p := range bound.Params {
		b.choices = append(slices.Clone(b.choices), named{p.Name, env.find(p).value})
	}
	return b
}

func (b branch) assign(i int, v value) branch {
	target := &frame{vars: slices.Clone(b.target().vars)}
	target.vars[i] = &v
	if b.frame.next != nil {
		target = &frame{vars: b.frame.vars, next: target}
	}
	b.frame, b.condition.must = target, and(b.condition.must, not(v.bad))
	return b
}

// branches returns the ways through a formula, from a frame.
func (t *translator) branches(a action, from *frame) []branch {
	list := t.run(a.expr, nil, branch{condition: exactly(yes), frame: from})
	for _, b := range list {
		if i := slices.Index(b.target().vars, nil); i >= 0 {
			t.at = a.expr.Pos()
			t.fail("%s does not give a value to variable %s", a.name, t.spec.Variables[i].Name)
		}
	}
	return list
}

// unassigned returns the index of the variable without a value that e is, or -1.
func (t *translator) unassigned(e ir.Expr, env *binding, b branch, primed bool) int {
	switch e, env := t.unfolded(e, env); e := e.(type) {
	case *ir.VarRef:
		if i := e.Var.Index; i >= 0 && primed == (b.frame.next != nil) && b.target().vars[i] == nil {
			return i
		}
	case *ir.Builtin:
		if e.Op == ir.Prime && !primed {
			return t.unassigned(e.Args[0], env, b, true)
		}
	}
	return -1
}

// assigns reports whether e may give a value to a variable. A wrong "no" leads to a refusal.
func (t *translator) assigns(e ir.Expr, env *binding, b branch) bool {
	info := t.analysis.Info(e)
	vars := info.Primed
	if b.frame.next == nil {
		vars = info.Reads
	}
	return slices.ContainsFunc(vars.Indexes(), func(i int) bool { return b.target().vars[i] == nil }) ||
		slices.ContainsFunc(info.Free, func(u ir.Use) bool {
			arg := env.find(u.Param)
			return arg != nil && arg.expr != nil && (u.Primed || t.assigns(arg.expr, arg.env, b))
		})
}

func (t *translator) each(list []branch, f func(branch) []branch) (out []branch) {
	for _, b := range list {
		if out = append(out, f(b)...); len(out) > maxBranches {
			t.refuse(fmt.Sprintf("an action with more than %d cases", maxBranches))
		}
	}
	return out
}

func (t *translator) run(e ir.Expr, env *binding, b branch) (out []branch) {
	t.spend()
	if !t.assigns(e, env, b) {
		t.watcher.formula(e, env, b, true)
		return b.given(t.test(e, env, b.frame))
	}
	e, env = t.unfolded(e, env)
	defer t.locate(e)()
	then := func(list []branch, x ir.Expr) []branch {
		return t.each(list, func(b branch) []branch { return t.run(x, env, b) })
	}
	switch e := e.(type) {
	case *ir.Binder:
		if e.Kind == ir.Exists {
			return t.runExists(e.Bounds, e.Body, env, b)
		}
	case *ir.Case:
		none := exactly(yes)
		for i, g := range e.Guards { // any arm whose guard holds may be taken; the evaluator takes the first
			for _, b := range b.given(none) {
				t.watcher.formula(g, env, b, false)
			}
			c := t.test(g, env, b.frame)
			out = append(out, then(b.given(truth{and(none.must, c.must), c.may}), e.Values[i])...)
			none = all(none, c.not())
		}
		if e.Other != nil {
			return append(out, then(b.given(none), e.Other)...)
		}
		t.watcher.note(e, b, none.may)
		for i := range t.spec.Variables {
			if b.target().vars[i] == nil {
				b = b.assign(i, undefined)
			}
		}
		return append(out, b.given(truth{no, none.may})...)
	case *ir.Builtin:
		switch e.Op {
		case ir.And:
			out = []branch{b}
			for _, x := range e.Args {
				out = then(out, x)
			}
			return out
		case ir.Or:
			for _, x := range e.Args {
				out = append(out, t.run(x, env, b)...)
			}
			return out
		case ir.If:
			t.watcher.formula(e.Args[0], env, b, false)
			c := t.test(e.Args[0], env, b.frame)
			return append(then(b.given(c), e.Args[1]), then(b.given(c.not()), e.Args[2])...)
		case ir.Implies:
			t.watcher.formula(e.Args[0], env, b, false)
			c := t.test(e.Args[0], env, b.frame)
			return append(then(b.given(c), e.Args[1]), b.given(c.not())...)
		case ir.Unchanged:
			return t.unchanged(e.Args[0], env, b)
		case ir.Square:
			return append(t.run(e.Args[0], env, b), t.unchanged(e.Args[1], env, b)...)
		case ir.Eq, ir.In, ir.SubsetEq:
			i := t.unassigned(e.Args[0], env, b, false)
			if i < 0 {
				break
			}
			if e.Op == ir.Eq {
				t.watcher.operand(e.Args[1], env, b)
				return []branch{b.assign(i, t.eval(e.Args[1], env, b.frame))}
			}
			t.watcher.set(e.Args[1], env, b)
			s, bad := t.typing(e, env, b.frame)
			v := t.pick(s, t.fresh(t.spec.Variables[i].Name), nil)
			return b.assign(i, v.unless(bad)).given(exactly(s.contains(v)).unless(bad))
		}
	}
	t.watcher.formula(e, env, b, true)
	return b.given(t.test(e, env, b.frame))
}

func (t *translator) unchanged(e ir.Expr, env *binding, b branch) []branch {
	if i := t.unassigned(e, env, b, true); i >= 0 {
		return []branch{b.assign(i, *b.frame.vars[i])}
	}
	e, env = t.unfolded(e, env)
	if tuple, ok := e.(*ir.Builtin); ok && tuple.Op == ir.Tuple {
		out := []branch{b}
		for _, x := range tuple.Args {
			out = t.each(out, func(b branch) []branch { return t.unchanged(x, env, b) })
		}
		return out
	}
	t.watcher.operand(&ir.Builtin{Node: ir.Node{At: e.Pos()}, Op: ir.Unchanged, Args: []ir.Expr{e}}, env, b)
	return b.given(t.compare(t.primed(e, env, b.frame), t.eval(e, env, b.frame)))
}

// runExists replaces the bound identifiers with unknowns, with one branch for each of their forms.
func (t *translator) runExists(bounds []ir.Bound, body ir.Expr, env *binding, b branch) (out []branch) {
	if len(bounds) == 0 {
		return t.run(body, env, b)
	}
	s, bad := t.domain(bounds[0], env, b.frame)
	t.watcher.set(bounds[0].Set, env, b)
	try := func(c truth, x value) {
		out = append(out, t.each(b.given(c), func(b branch) []branch {
			inner := t.bind(bounds[0], x, env)
			return t.runExists(bounds[1:], body, inner, b.choosing(bounds[0], inner))
		})...)
	}
	for _, a := range t.pick(s, t.fresh(bounds[0].Params[0].Name), nil).alts {
		try(exactly(and(not(bad), a.guard, s.has(a.shape))), a.value())
	}
	if t.watcher == nil { // it has noted why the set may be undefined
		try(truth{no, bad}, undefined)
	}
	return out
}
