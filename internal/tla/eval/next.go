package eval

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// generating returns the frame of the state that a unit generates, whose slots start at base.
func (u *compiler) generating(base int) *view {
	return &view{&frame{base: base, partial: true, counted: true}, u.unit.root}
}

// start empties the generated state, in which a previous unit may have left values, and then runs body.
func (u *compiler) start(base int, body pred) pred {
	n := len(u.spec.Variables)
	return func(c *Context) bool {
		clear(c.slots[base : base+n])
		return body(c)
	}
}

// unassigned returns the error for a state that lacks values. In the advice, $ stands for the first such variable.
func (p *Program) unassigned(state State, at source.Pos, what, prime, advice string) *Error {
	var names []string
	for i, x := range state {
		if x.IsZero() {
			names = append(names, p.spec.Variables[i].Name+prime)
		}
	}
	advice = strings.ReplaceAll(advice, "$", strings.TrimSuffix(names[0], prime))
	err := failure("%s does not give a value to %s; %s", what, strings.Join(names, ", "), advice)
	err.Pos = at
	return err
}

func tooMany(what string) *Error {
	err := failure("%s generates more than %d states at once, counting duplicates, which is the limit",
		what, MaxSuccessors)
	err.Unsupported = true
	return err
}

// initial compiles a whole unit that passes the initial states to Context.yield.
func (u *compiler) initial(e ir.Expr) pred {
	v := u.top()
	v.cur, v.next = u.generating(0), nil
	v.target = v.cur.frame
	p, n := u.Program, len(u.spec.Variables)
	return u.start(0, u.action(e, v, func(c *Context) bool {
		state := c.slots[:n:n]
		if c.assigned < n {
			panic(p.unassigned(state, e.Pos(), "the initial predicate", "", "add a conjunct $ = e or $ \\in S"))
		}
		if c.times > MaxSuccessors {
			panic(tooMany("the initial predicate"))
		}
		if table := p.opts.Table; table != nil {
			for i, x := range state {
				state[i] = table.Put(x)
			}
		}
		for range c.times {
			if !c.yield(state) {
				return true
			}
		}
		return false
	}))
}

// disjuncts returns the parts of e through which a next-state relation is split, and the operator that they belong
// to. It returns nil if e is not split.
func disjuncts(e ir.Expr, owner *ir.Def) ([]ir.Expr, *ir.Def) {
	switch e := e.(type) {
	case *ir.Builtin:
		if e.Op == ir.Or {
			return e.Args, owner
		}
	case *ir.Binder:
		if e.Kind == ir.Exists {
			return []ir.Expr{e.Body}, owner
		}
	case *ir.Let:
		return []ir.Expr{e.Body}, owner
	case *ir.Apply:
		if d := e.Def; d.Body != nil && !d.Recursive && native(d) == nil {
			return []ir.Expr{d.Body}, d
		}
	}
	return nil, owner
}

// splitter finds the disjuncts of a formula.
type splitter map[ir.Expr][]disjunct

// disjunct is a part of a next-state relation, with the operator to which it belongs.
type disjunct struct {
	formula ir.Expr
	owner   *ir.Def
}

// split lists them for e, which stands in owner. The list is empty if the operators form a cycle.
func (s splitter) split(e ir.Expr, owner *ir.Def) []disjunct {
	parts, owner := disjuncts(e, owner)
	if parts == nil {
		return []disjunct{{e, owner}}
	}
	list, known := s[e]
	if known {
		return list
	}
	s[e] = nil
	for _, x := range parts {
		inside := s.split(x, owner)
		if len(inside) == 0 {
			return nil
		}
		for _, d := range inside {
			if !slices.Contains(list, d) {
				list = append(list, d)
			}
		}
	}
	s[e] = list
	return list
}

// next compiles a whole unit that appends the steps of one action of e to Context.out.
func (u *compiler) next(e ir.Expr, a *Action, withArgs bool) pred {
	n := len(u.spec.Variables)
	v := u.top()
	v.next = u.generating(n)
	v.target = v.next.frame
	split := splitter{}
	var compile func(ir.Expr, *ir.Def, env) pred
	compile = func(e ir.Expr, owner *ir.Def, v env) pred {
		parts, inside := disjuncts(e, owner)
		if parts == nil || u.nodes > maxNodes {
			var args []fn
			if withArgs {
				args = u.arguments(a, v)
			}
			return u.action(e, v, u.keeping(u.emit(a, args)))
		}
		u.nodes++
		if b, ok := e.(*ir.Binder); ok {
			body := func(w env) pred { return u.choosing(b, w, owner != a.Def, compile(b.Body, owner, w)) }
			return trace(u, e, v, u.loop(b.Bounds, conditions(b), v, true, body))
		}
		_, w, _ := u.open(e, v)
		var list []pred
		for _, x := range parts {
			if slices.ContainsFunc(split.split(x, inside), func(d disjunct) bool { return d.owner == a.Def }) {
				list = append(list, compile(x, inside, w))
			}
		}
		return trace(u, e, v, some(list))
	}
	run := u.start(n, compile(e, nil, v))

	unit := u.unit
	unit.needsCur = true
	for i := range n {
		if u.reads[i] || u.keeps[i] && u.readsNext[i] {
			unit.key = append(unit.key, i)
		}
	}
	unit.cacheable, unit.salt = !u.volatile && !u.opts.NoCache && len(unit.key) < n, u.newSalt()
	return run
}

// arguments compiles the arguments of an action, inside its body.
func (u *compiler) arguments(a *Action, v env) []fn {
	args := make([]fn, len(a.Params))
	for i, p := range a.Params {
		text := p.Name
		if b := v.scope.param(p); b.expr != nil {
			text = b.expr.Pos().Text()
		}
		arg, fallback := u.value(&ir.ParamRef{Param: p}, v), u.opts.Names.String(text)
		norm := func(c *Context) value.Value { return arg.get(c).Norm() }
		args[i] = func(c *Context) value.Value {
			if x, err := c.try(norm); err == nil {
				return x
			}
			return fallback
		}
	}
	return args
}

// emit returns the continuation that records a step.
func (u *compiler) emit(a *Action, args []fn) pred {
	p, n, table := u.Program, len(u.spec.Variables), u.opts.Table
	return func(c *Context) bool {
		next := c.slots[n : 2*n]
		if c.assigned < n {
			panic(p.unassigned(next, a.At, "the action "+a.Name, "'", "add a conjunct $' = e or UNCHANGED $"))
		}
		if len(c.out)+c.times > MaxSuccessors {
			err := tooMany("the action " + a.Name)
			err.Pos, err.located = a.At, true
			c.out, c.changes = nil, nil
			panic(err)
		}
		first := len(c.changes)
		for i, x := range next {
			if c.kept[i] {
				continue
			}
			if c.Unstored {
				x = x.Norm()
			} else if table != nil && x != c.slots[i] {
				x = table.Put(x)
			}
			c.changes = append(c.changes, Change{i, x})
		}
		s := Successor{Changes: c.changes[first:len(c.changes):len(c.changes)]}
		c.work += 4 + 4*len(s.Changes)
		for _, arg := range args {
			s.Args = append(s.Args, arg(c))
		}
		for range c.times {
			c.out = append(c.out, s)
		}
		return false
	}
}

func (c *Context) successors(en *entry, cur State) ([]Successor, error) {
	c.out, c.changes, c.tainted = c.out[:0], c.changes[:0], false
	if err := c.run(en, cur, nil); err != nil {
		return nil, err
	}
	return c.out, nil
}

// cloneSuccessors copies steps out of the buffers of a context.
func cloneSuccessors(list []Successor) []Successor {
	if len(list) == 0 {
		return nil
	}
	total := 0
	for _, s := range list {
		total += len(s.Changes)
	}
	list, changes := slices.Clone(list), make([]Change, 0, total)
	for i, s := range list {
		first := len(changes)
		changes = append(changes, s.Changes...)
		list[i].Changes = changes[first:len(changes):len(changes)]
	}
	return list
}
