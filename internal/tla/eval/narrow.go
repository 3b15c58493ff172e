package eval

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// conditions returns the conjuncts, in order, that an element must satisfy to matter to a binder.
func conditions(e *ir.Binder) []ir.Expr {
	switch e.Kind {
	case ir.Exists, ir.Filter, ir.Choose:
		return flatten(e.Body)
	case ir.ForAll:
		if args, ok := operation(e.Body, ir.Implies); ok {
			return flatten(args[0])
		}
	}
	return nil
}

func flatten(e ir.Expr) []ir.Expr {
	args, ok := operation(e, ir.And)
	if !ok {
		return []ir.Expr{e}
	}
	var list []ir.Expr
	for _, a := range args {
		list = append(list, flatten(a)...)
	}
	return list
}

// narrowed compiles the set of a bound, without the elements that fail those of the first conditions that are cheap
// and do not depend on the enclosing loop. In \A p \in P : \E m \in msgs : m.type = "ack" /\ m.to = p, the messages
// of that type are selected once. The binder still tests all conditions, so any superset is as good.
func (u *compiler) narrowed(b ir.Bound, conds []ir.Expr, v env) code {
	const cheap, small = 6, 3
	if b.Set == nil || u.traced {
		return u.set(b, v)
	}
	var selection *ir.Binder
	var d *deps
	n := 0
	for ; n < len(conds) && u.weight(conds[n]) <= cheap; n++ {
		longer := &ir.Binder{Kind: ir.Filter, Bounds: []ir.Bound{b}, Body: &ir.Builtin{Op: ir.And, Args: conds[:n+1]}}
		x := u.depsOf(longer, v)
		if x.volatile || u.validity(x, v).id >= v.loop.id {
			break
		}
		selection, d = longer, x
	}
	if n == 0 {
		return u.set(b, v)
	}
	v.loop = u.validity(d, v)
	set := u.narrowed(b, conds[:n], v).operand()
	p, w := u.bind(b, v)
	whole, sift := u.newSlot(p.region), p.sifter(u.pred(selection.Body, w))
	attempt := func(c *Context) value.Value { return sift(c, c.slots[whole]) }
	k, _ := u.memoize(u.cached(code{fn: func(c *Context) value.Value {
		s := set.get(c)
		if s.Kind() != value.KindSet || s.IsLazy() || len(s.Elems()) <= small {
			return s
		}
		c.slots[whole] = s
		if fewer, err := c.try(attempt); err == nil {
			return fewer
		}
		return s
	}}, d, v, site{}), v.loop)
	return k
}

// sifter returns the function that selects the elements of a set that pass a test.
func (p *pattern) sifter(test pred) func(*Context, value.Value) value.Value {
	keep := func(c *Context) bool {
		if test(c) {
			c.push(c.slots[p.slot])
		}
		return false
	}
	return func(c *Context, s value.Value) value.Value {
		base := len(c.stack)
		p.search(c, s, keep, true)
		kept := c.pop(base)
		if !s.IsLazy() && len(kept) == len(s.Elems()) {
			return s
		}
		c.work += 3
		if s.IsLazy() && slices.ContainsFunc(kept, func(x value.Value) bool { return !x.IsNorm() }) {
			return value.Set(kept...)
		}
		return value.SortedSet(kept)
	}
}
