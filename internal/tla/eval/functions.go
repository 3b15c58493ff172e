package eval

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// fields is the operands of a record or tuple.
type fields struct {
	dom    value.Value // the zero Value for a tuple
	values []operand
	places []int // of each operand in the order of the domain
}

func (u *compiler) fields(e *ir.Record, v env) *fields {
	names := make([]value.Value, len(e.Fields))
	for i, f := range e.Fields {
		names[i] = u.opts.Names.String(f)
	}
	k := &fields{dom: value.Set(names...), values: u.operands(e.Values, v)}
	for _, name := range names {
		k.places = append(k.places, slices.Index(k.dom.Elems(), name))
	}
	return k
}

// push evaluates the fields onto the stack, after one free place, whose position it returns.
func (k *fields) push(c *Context) int {
	base, n := len(c.stack), 1+len(k.values)
	c.stack = slices.Grow(c.stack, n)[:base+n]
	for i, o := range k.values {
		x := o.get(c)
		c.stack[base+1+k.places[i]] = x
	}
	c.work += 2
	return base
}

// pop returns the value whose fields push evaluated, for one look-up in a set or function.
func (k *fields) pop(c *Context, base int, in value.Value) value.Value {
	switch block := c.pop(base); {
	case !in.IsLazy():
		return value.Borrow(k.dom, block)
	case k.dom.IsZero():
		return value.Tuple(block[1:]...)
	default:
		return value.Func(k.dom, block[1:]...)
	}
}

// transient compiles a record or tuple that is only looked up, and so need not be allocated. It returns nil for any
// other expression.
func (u *compiler) transient(e ir.Expr, v env) *fields {
	if u.depsOf(e, v).constant() {
		return nil
	}
	if r, ok := e.(*ir.Record); ok && !r.Set {
		return u.fields(r, v)
	}
	args, ok := operation(e, ir.Tuple)
	if !ok {
		return nil
	}
	k := &fields{values: u.operands(args, v)}
	for i := range args {
		k.places = append(k.places, i)
	}
	return k
}

func (u *compiler) record(e *ir.Record, v env) code {
	k, build := u.fields(e, v), value.Func
	if e.Set {
		build = value.RecordSet
	}
	return code{fn: func(c *Context) value.Value {
		c.work += 3
		return build(k.dom, c.pop(k.push(c))[1:]...)
	}}
}

// domain compiles the domain of [x \in S, ... |-> e].
func (u *compiler) domain(e *ir.Binder, v env) code {
	if len(e.Bounds) == 1 {
		return u.set(e.Bounds[0], v)
	}
	sets := make([]operand, len(e.Bounds))
	for i, b := range e.Bounds {
		sets[i] = u.set(b, v).operand()
	}
	return code{fn: func(c *Context) value.Value { return value.Product(c.pop(c.pushAll(sets))...) }}
}

// sortedDomain is domain, and fails like TLC if the elements are listed and cannot be compared.
func (u *compiler) sortedDomain(e *ir.Binder, v env) code {
	k := u.domain(e, v)
	if e.Bounds[0].Set == nil || len(e.Bounds) > 1 || u.formOf(e.Bounds[0].Set, v) < listed {
		return k
	}
	dom := k.operand()
	return code{fn: func(c *Context) value.Value {
		d := dom.get(c)
		value.MustSort(d)
		return d
	}}
}

// bindAll adds the identifiers of a function to the environment. The pattern takes an element of its domain.
func (u *compiler) bindAll(e *ir.Binder, v env) (*pattern, env) {
	if len(e.Bounds) == 1 {
		return u.bind(e.Bounds[0], v)
	}
	whole, v := u.bind(ir.Bound{}, v)
	for _, b := range e.Bounds {
		var part *pattern
		part, v = u.bind(b, v)
		whole.parts = append(whole.parts, part)
	}
	return whole, v
}

// within compiles a part of the body of a function.
func (u *compiler) within(f *ir.Binder, e ir.Expr, v env) operand {
	u.defining[f]++
	defer func() { u.defining[f]-- }()
	return u.operand(e, v)
}

// function compiles [x \in S |-> e].
func (u *compiler) function(e *ir.Binder, v env) code {
	dom := u.sortedDomain(e, v).operand()
	p, w := u.bindAll(e, v)
	body := u.within(e, e.Body, w)
	each := collector(body)
	lazy := u.escape(func(c *Context, x value.Value) value.Value {
		p.assign(c, x)
		return body.get(c)
	})
	return code{fn: func(c *Context) value.Value {
		d := dom.get(c)
		if isLarge(d, largestFunction) {
			return value.LazyFunc(d, lazy(c))
		}
		base := len(c.stack)
		p.search(c, d, each, true)
		c.work += 4
		return value.Func(d, c.pop(base)...)
	}}
}

// lazyFunction compiles a recursive function that its own body uses as a whole.
func (u *compiler) lazyFunction(e *ir.Binder, v env) code {
	dom, lazy := u.domain(e, v).operand(), u.escape(u.pointwise([]*ir.Binder{e}, v).apply)
	return code{fn: func(c *Context) value.Value { return value.LazyFunc(dom.get(c), lazy(c)) }}
}

// pointwise returns the procedure that computes f[x], or f[x][y] and so on if each function is the body of the one
// before.
func (u *compiler) pointwise(chain []*ir.Binder, v env) *procedure {
	f, last := chain[0], chain[len(chain)-1]
	d := *u.depsOf(f, v)
	p, fresh := u.procedure(procedureKey{body: last, scope: v.scope, views: d.views(v)}, nil)
	if !fresh {
		return p
	}
	p.name = "a function"
	if owner := v.scope.owner; owner != nil {
		p.name += " in " + owner.Name
	}
	u.define(p, func() {
		v.loop, v.folded = p.region, false
		for range chain {
			p.params = append(p.params, u.newSlot(p.region))
		}
		var enter []func(*Context)
		w := v
		for i, e := range chain {
			dom := u.domain(e, w).operand()
			has := func(c *Context, x value.Value) bool { return dom.get(c).Has(x) }
			if b := e.Bounds[0]; len(e.Bounds) == 1 && b.Set != nil {
				has = u.member(b.Set, w)
			}
			var names *pattern
			names, w = u.bindAll(e, w)
			enter = append(enter, func(c *Context) {
				x := c.slots[p.params[i]]
				if !has(c, x) {
					value.Fail("%v is not in the domain %v of the function", x, dom.get(c))
				}
				names.assign(c, x)
			})
		}
		body := u.within(f, last.Body, w)
		k := code{fn: func(c *Context) value.Value {
			for _, step := range enter {
				step(c)
			}
			return body.get(c)
		}}
		if p.reentrant || u.weight(last.Body) > 3 {
			d.slots = slices.Concat(d.slots, p.params)
			k = u.cached(k, &d, v, site{base: 2, always: p.reentrant})
		}
		p.value = k.function()
	})
	return p
}

// curried compiles f[x][y]..., if f is a recursive function whose body is a function. The inner functions may refer
// to their own values, so they cannot be computed as a whole.
func (u *compiler) curried(f ir.Expr, keys []ir.Expr, v env) (code, bool) {
	if args, ok := operation(f, ir.Index); ok {
		return u.curried(args[0], append([]ir.Expr{args[1]}, keys...), v)
	}
	a, ok := f.(*ir.Apply)
	if !ok || !a.Def.Recursive || len(keys) < 2 {
		return code{}, false
	}
	body, w := u.resolve(f, v)
	var chain []*ir.Binder
	for i := range keys {
		if !isFunction(body) {
			return code{}, false
		}
		chain = append(chain, body.(*ir.Binder))
		body = chain[i].Body
	}
	p, args := u.pointwise(chain, w), u.operands(keys, v)
	return code{fn: func(c *Context) value.Value { return p.call(c, c.pushAll(args)) }}, true
}

// index compiles f[x].
func (u *compiler) index(f, x ir.Expr, v env) code {
	if k, ok := u.curried(f, []ir.Expr{x}, v); ok {
		return k
	}
	if def, w := u.resolve(f, v); isFunction(def) {
		// As in TLC, only the value that is asked for is computed, since the others may be undefined.
		p, key := u.pointwise([]*ir.Binder{def.(*ir.Binder)}, w), u.operand(x, v)
		if p.reentrant || p.open || u.traced || !u.depsOf(f, v).constant() {
			return code{fn: func(c *Context) value.Value { return p.apply(c, key.get(c)) }}
		}
		v.folded = false
		return tabulated(u.compile(f, v).function(), p, key)
	}
	fun := u.operand(f, v)
	if k := u.transient(x, v); k != nil {
		return code{fn: func(c *Context) value.Value {
			in := fun.get(c)
			return in.Apply(k.pop(c, k.push(c), in))
		}}
	}
	k := u.compile(x, v)
	key := k.operand()
	if lit := k.lit; !lit.IsZero() {
		return code{fn: func(c *Context) value.Value { return fun.get(c).Apply(lit) }}
	}
	if a, b := fun.slot, key.slot; fun.fn == nil && key.fn == nil {
		return code{fn: func(c *Context) value.Value { return c.slots[a].Apply(c.slots[b]) }}
	}
	return code{fn: func(c *Context) value.Value { return fun.get(c).Apply(key.get(c)) }}
}

// tabulated applies a constant function through its table of values, if all of them can be computed.
func tabulated(whole fn, p *procedure, key operand) code {
	var table atomic.Pointer[value.Value]
	return code{fn: func(c *Context) value.Value {
		t := table.Load()
		if t == nil {
			f, _ := c.try(whole)
			t = &f
			table.Store(t)
		}
		if t.IsZero() || t.IsLazy() {
			return p.apply(c, key.get(c))
		}
		return t.Apply(key.get(c))
	}}
}

// update is one clause of an EXCEPT.
type update struct {
	path  []operand
	old   *pattern
	value operand
	at    []ir.Expr // the path in the source
}

func (u *compiler) except(e *ir.Except, v env) code {
	base := u.operand(e.Base, v)
	updates := make([]update, len(e.Updates))
	for i, up := range e.Updates {
		path := u.operands(up.Path, v)
		var b ir.Bound
		if up.Old != nil {
			b.Params = []*ir.Param{up.Old}
		}
		old, w := u.bind(b, v)
		w.loop, w.folded = v.loop, v.folded
		updates[i] = update{path, old, u.operand(up.Value, w), up.Path}
	}
	return code{fn: func(c *Context) value.Value {
		f := base.get(c)
		for i := range updates {
			f = updates[i].apply(c, f, 0)
		}
		return f
	}}
}

// apply returns f with the rest of the path, from position i, replaced. Outside the domain nothing changes.
func (up *update) apply(c *Context, f value.Value, i int) value.Value {
	key, at := up.path[i].get(c), -1
	var x value.Value
	if f.IsLazy() {
		x, _ = f.Lookup(key)
	} else if at = f.Find(key); at >= 0 {
		x = f.At(at)
	}
	switch {
	case x.IsZero():
		c.library.Comparison.MustFit(f, key)
		c.warnOutside(up.at[i].Pos(), f, key)
		return f
	case i+1 < len(up.path):
		x = up.apply(c, x, i+1)
	default:
		up.old.assign(c, x)
		x = up.value.get(c)
	}
	if c.work += 4; at < 0 {
		return f.Except(key, x)
	}
	return f.Replace(at, x)
}

// IdleExcepts returns the places of the EXCEPTs that have been evaluated with a key outside the domain.
func (p *Program) IdleExcepts() (all []source.Pos) {
	for at := range p.warned.Range {
		all = append(all, at.(source.Pos))
	}
	slices.SortFunc(all, func(a, b source.Pos) int { return cmp.Compare(a.String(), b.String()) })
	return all
}

// warnOutside warns, once for each place, of an EXCEPT that has no effect. That is valid, but usually a misspelt field.
func (c *Context) warnOutside(at source.Pos, f, key value.Value) {
	if !slices.Contains(c.program.spec.Files, at.File) {
		return
	}
	if _, warned := c.program.warned.LoadOrStore(at, true); !warned && c.library.Print != nil {
		c.library.Print("warning: " + source.Errorf(at, "this EXCEPT changes nothing: %s is not in the domain of %s",
			key.Brief(), f.Brief()).Error())
	}
}
