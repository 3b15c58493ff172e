package eval

import (
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// procedure is an operator or function that is compiled once and called, instead of being inlined. Its parameters
// and everything inside it have fixed slots, which a recursive call saves and restores.
type procedure struct {
	extent
	key       procedureKey
	byName    []*binding // the arguments for which it is specialized; nil for those that are passed in slots
	name      string
	params    []int
	open      bool // it is being compiled
	reentrant bool

	value  fn   // the body of an expression,
	action pred // or of an action
}

type procedureKey struct {
	body  ir.Expr
	scope *scope
	views
	target *frame
}

// call is a procedure in progress, and the position on the stack of the slots that it saved.
type call struct {
	slots []int
	base  int
}

// deferredError is the failure of an argument, which counts only if the procedure uses the argument.
type deferredError struct {
	slot int
	err  *Error
}

func (c *Context) failDeferred(slot int) {
	for _, d := range slices.Backward(c.deferred) {
		if d.slot == slot {
			panic(d.err)
		}
	}
	panic(failure("an argument cannot be evaluated"))
}

// procedure returns the procedure with a key and arguments. If it is fresh, the caller must define it.
func (u *compiler) procedure(key procedureKey, byName []*binding) (p *procedure, fresh bool) {
	for _, p := range u.procs {
		if p.key == key && slices.Equal(p.byName, byName) {
			p.reentrant = p.reentrant || p.open
			return p, false
		}
	}
	p = &procedure{extent: extent{region: u.newRegion()}, key: key, byName: byName}
	u.procs = append(u.procs, p)
	return p, true
}

func (u *compiler) define(p *procedure, compile func()) {
	p.open = true
	u.collect(&p.extent, compile)
	p.open = false
}

// begin starts a call whose arguments are on the stack from position args.
func (c *Context) begin(p *procedure, args int) {
	if c.depth+len(c.calls) >= MaxDepth {
		panic(tooDeep(p.name))
	}
	var saved []int
	if p.reentrant {
		saved = p.slots
	}
	c.calls = append(c.calls, call{saved, c.save(saved)})
	for i, slot := range p.params {
		c.slots[slot] = c.stack[args+i]
	}
	p.region.reset(c)
	c.work += 3
}

// leave ends the innermost call.
func (c *Context) leave() {
	last := c.calls[len(c.calls)-1]
	c.calls = c.calls[:len(c.calls)-1]
	c.restore(last.slots, last.base)
}

// apply calls a procedure of one argument.
func (p *procedure) apply(c *Context, x value.Value) value.Value {
	c.push(x)
	return p.call(c, len(c.stack)-1)
}

// call calls a procedure whose arguments are on the stack from position base, and removes them.
func (p *procedure) call(c *Context, base int) value.Value {
	c.begin(p, base)
	v := p.value(c)
	c.leave()
	c.pop(base)
	return v
}

// apply compiles the application e of an operator.
func (u *compiler) apply(e ir.Expr, b *binding, args []ir.Expr, v env) code {
	d := b.def
	if op := native(d); op != nil {
		return u.native(e, d, op, args, v)
	}
	if d.Body == nil {
		return u.refuse(source.Errorf(e.Pos(), "the constant %s has no value; give it one in the configuration", d.Name))
	}
	inRecursion := func(p *procedure) bool { return p.open && p.reentrant }
	if !d.Recursive && (u.nodes < inlineBudget || d.Nested || slices.ContainsFunc(u.procs, inRecursion)) {
		v.scope = u.inline(b, args, v.scope)
		return u.compile(d.Body, v)
	}
	p, pass, err := u.specialize(e, b, args, v, func(p *procedure, w env) {
		p.value = u.cached(u.compile(d.Body, w), u.depsOf(d.Body, w), w, site{base: 2}).function()
	})
	if err != nil {
		return u.refuse(err)
	}
	return code{fn: func(c *Context) value.Value {
		base, deferred := len(c.stack), len(c.deferred)
		pass(c)
		result := p.call(c, base)
		c.deferred = c.deferred[:deferred]
		return result
	}}
}

// specialize returns the procedure for an application, which body compiles if it is new, and the code that pushes
// the arguments.
func (u *compiler) specialize(
	e ir.Expr, b *binding, args []ir.Expr, v env, body func(*procedure, env),
) (*procedure, func(*Context), *source.Error) {
	const maxVersions = 8
	d, info := b.def, u.analysis.Def(b.def)
	byName := make([]*binding, len(args))
	all := *u.bindingDeps(b)
	var passed []int
	for i, a := range args {
		use, used := info.Use(d.Params[i])
		switch {
		case !used:
		case d.Params[i].Arity > 0 || use.Primed && u.depsOf(a, v).cur || u.mayAssign(a, v):
			byName[i] = u.argument(a, v.scope)
			x := u.bindingDeps(byName[i])
			all.cur, all.next = all.cur || x.cur, all.next || x.next || use.Primed
		default:
			passed = append(passed, i)
		}
	}
	all.cur = all.cur || v.cur != nil && v.cur.over != nil
	p, fresh := u.procedure(procedureKey{d.Body, b.scope, all.views(v), v.target}, byName)
	if fresh {
		versions := 0
		for _, q := range u.procs {
			if q.open && q.key.body == d.Body {
				versions++
			}
		}
		if versions >= maxVersions {
			return nil, nil, source.Unsupported(e.Pos(), "a recursion of "+d.Name+" that passes a new operator, "+
				"action or primed expression at each level")
		}
		p.name = d.Prefix + d.Name
		u.define(p, func() {
			w := v
			w.scope, w.loop, w.folded = &scope{parent: b.scope, owner: d}, p.region, false
			for i, name := range d.Params {
				if byName[i] != nil {
					w.scope = w.scope.bind(name, byName[i])
				} else if slices.Contains(passed, i) {
					slot := u.newSlot(p.region)
					p.params = append(p.params, slot)
					w.scope = w.scope.bind(name, &binding{slot: slot, region: p.region, mayFail: true})
				}
			}
			body(p, w)
		})
	}
	list := make([]operand, len(passed))
	for j, i := range passed {
		list[j] = u.value(args[i], v)
	}
	return p, func(c *Context) {
		for i, o := range list {
			if o.fn == nil {
				c.push(c.slots[o.slot])
				continue
			}
			x, err := c.try(o.fn)
			if c.push(x); err != nil {
				c.deferred = append(c.deferred, deferredError{p.params[i], err})
			}
		}
	}, nil
}

// mayAssign reports whether an argument of an action can give a value to a variable, or receive one.
func (u *compiler) mayAssign(e ir.Expr, v env) bool {
	if v.target == nil || !u.touches(e, v) {
		return false
	}
	switch x, w := u.resolve(e, v); x := x.(type) {
	case *ir.VarRef, *ir.Mapped, *ir.Case:
		return true
	case *ir.Apply, *ir.ParamRef:
		return u.callMayAssign(x, w)
	case *ir.Binder:
		return x.Kind == ir.Exists || x.Kind == ir.ForAll
	case *ir.Builtin:
		return slices.Contains([]ir.Op{ir.And, ir.Or, ir.Implies, ir.Eq, ir.In, ir.SubsetEq, ir.If, ir.Unchanged,
			ir.Square, ir.Angle, ir.Compose}, x.Op)
	}
	return false
}

// callMayAssign is mayAssign for an application that cannot be inlined. A recursive operator may be an action if it has
// primes of its own or is given an action. One that only computes with variables, as Sum(x') does, is a value.
func (u *compiler) callMayAssign(e ir.Expr, v env) bool {
	b, args := u.use(e, v.scope)
	if b == nil || b.def == nil || !b.def.Recursive || native(b.def) != nil {
		return false
	}
	return u.bindingDeps(b).next || slices.ContainsFunc(args, func(a ir.Expr) bool {
		return u.assignee(a, v) == nil && u.mayAssign(a, v)
	})
}

// continuation is what follows the call of a recursive action.
type continuation struct {
	rest   pred
	base   int // of the slots that the call saved
	parent *continuation
}

// callAction compiles the application of a recursive operator as an action.
func (u *compiler) callAction(e ir.Expr, b *binding, args []ir.Expr, v env, k pred) pred {
	p, pass, err := u.specialize(e, b, args, v, func(p *procedure, w env) {
		p.reentrant = true
		// The caller's continuation runs with the caller's slots, and then the procedure goes on with its own.
		swap := func(c *Context, base int) {
			for i, s := range p.slots {
				c.slots[s], c.stack[base+i] = c.stack[base+i], c.slots[s]
			}
		}
		p.action = u.action(b.def.Body, w, func(c *Context) bool {
			r := c.returns
			swap(c, r.base)
			c.returns = r.parent
			stop := r.rest(c)
			c.returns = r
			swap(c, r.base)
			return stop
		})
	})
	if err != nil {
		return u.refuse(err).pred()
	}
	return func(c *Context) bool {
		base, deferred := len(c.stack), len(c.deferred)
		pass(c)
		c.begin(p, base)
		c.returns = &continuation{k, base + len(p.params), c.returns}
		stop := p.action(c)
		c.returns = c.returns.parent
		c.leave()
		c.stack, c.deferred = c.stack[:base], c.deferred[:deferred]
		return stop
	}
}

// lazyDefinition returns the function that e names, if TLC treats the body of the function as a part of an action
// that applies it. That excludes the constants of a module, which TLC computes beforehand.
func (u *compiler) lazyDefinition(e ir.Expr) *ir.Binder {
	a, ok := e.(*ir.Apply)
	if !ok || len(a.Args) > 0 || !isFunction(a.Def.Body) || !a.Def.Nested && u.analysis.Level(a) == ir.ConstantLevel {
		return nil
	}
	f := a.Def.Body.(*ir.Binder)
	if slices.ContainsFunc(f.Bounds, func(b ir.Bound) bool { return b.Set == nil || b.Tuple && len(f.Bounds) > 1 }) {
		return nil
	}
	return f
}

// asOperator turns the function name == [x \in S |-> e] into the operator
// F(key) == IF key \in S THEN \E x \in {key} : e ELSE ~~name[key], of which the last branch reports the error.
func (u *compiler) asOperator(name ir.Expr, f *ir.Binder, v env) *binding {
	b, _ := u.use(name, v.scope)
	if b.operator != nil {
		return b.operator
	}
	op := func(op ir.Op, args ...ir.Expr) ir.Expr { return &ir.Builtin{Node: f.Node, Op: op, Args: args} }
	key := &ir.ParamRef{Node: f.Node, Param: &ir.Param{}}
	bound := ir.Bound{Tuple: f.Bounds[0].Tuple || len(f.Bounds) > 1, Set: op(ir.Set, key)}
	var sets []ir.Expr
	for _, x := range f.Bounds {
		bound.Params, sets = append(bound.Params, x.Params...), append(sets, x.Set)
	}
	dom := sets[0]
	if len(sets) > 1 {
		dom = op(ir.Product, sets...)
	}
	d := new(*b.def)
	d.Params, d.Recursive = []*ir.Param{key.Param}, true
	d.Body = op(ir.If, op(ir.In, key, dom),
		&ir.Binder{Node: f.Node, Kind: ir.Exists, Bounds: []ir.Bound{bound}, Body: f.Body},
		op(ir.Not, op(ir.Not, op(ir.Index, name, key))))
	b.operator = &binding{def: d, scope: b.scope}
	return b.operator
}
