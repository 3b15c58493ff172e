package eval

import (
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// The two forms of compiled code.
type (
	fn   = func(*Context) value.Value
	pred = func(*Context) bool
)

// code is a compiled expression in its cheapest form: the first of lit, test and fn that is set, or else slot.
type code struct {
	lit  value.Value
	test pred
	fn   fn
	slot int
}

// operand is code in the form in which other code evaluates it.
type operand struct {
	fn   fn
	slot int
}

func (o operand) get(c *Context) value.Value {
	if o.fn != nil {
		return o.fn(c)
	}
	return c.slots[o.slot]
}

func (k code) operand() operand {
	if lit := k.lit; !lit.IsZero() {
		return operand{fn: func(*Context) value.Value { return lit }}
	}
	if test := k.test; test != nil {
		return operand{fn: func(c *Context) value.Value { return value.Bool(test(c)) }}
	}
	return operand{k.fn, k.slot}
}

func (k code) function() fn {
	o := k.operand()
	if o.fn != nil {
		return o.fn
	}
	return o.get
}

func (k code) pred() pred {
	if k.test != nil {
		return k.test
	}
	o := k.operand()
	return func(c *Context) bool { return o.get(c).Bool() }
}

func (k code) trivial() bool { return k.test == nil && k.fn == nil }

const (
	// maxNesting limits the depth of an expression with all operators inlined.
	maxNesting = 5000 + syntax.MaxChain
	// inlineBudget is the number of expressions in a unit after which operators are no longer inlined.
	inlineBudget = 50_000
	// maxNodes limits the number of expressions in a unit.
	maxNodes = 2_000_000
)

// compiler compiles one unit.
type compiler struct {
	*Program
	unit   *unit
	traced bool
	err    *source.Error // the first one

	globals map[*ir.Def]*binding
	procs   []*procedure
	extents []*extent
	regions int
	nodes   int
	nesting int

	// The variables whose current and next values the code reads, and those that UNCHANGED copies without reading.
	reads, readsNext, keeps []bool
	volatile                bool

	recording bool // the action records its choices
}

func (p *Program) newCompiler(traced bool) *compiler {
	n := len(p.spec.Variables)
	p.units++
	return &compiler{
		Program: p, traced: traced, globals: map[*ir.Def]*binding{},
		unit:  &unit{id: p.units, size: 2 * n, sites: 1, root: &region{}},
		reads: make([]bool, n), readsNext: make([]bool, n), keeps: make([]bool, n),
	}
}

// top returns the environment of a whole unit, in which both states are given.
func (u *compiler) top() env {
	root := u.unit.root
	return env{
		scope: &scope{}, loop: root,
		cur: &view{&frame{}, root}, next: &view{&frame{base: len(u.spec.Variables)}, root},
	}
}

// refuse records an error of compilation, and returns code that fails with it.
func (u *compiler) refuse(err *source.Error) code {
	if u.err == nil {
		u.err = err
	}
	return fails(&Error{Pos: err.Pos, Message: err.Message, Unsupported: err.Unsupported})
}

func fails(err *Error) code { return code{fn: func(*Context) value.Value { panic(err) }} }

// descend counts an expression against the limits. The caller decrements u.nesting when it is done.
func (u *compiler) descend(e ir.Expr) *source.Error {
	u.nodes++
	u.nesting++
	switch {
	case u.nesting > maxNesting:
		u.nodes = maxNodes
		return source.Errorf(e.Pos(), "operators are nested more than %d deep; check whether the configuration "+
			"replaces an operator by one that uses it", maxNesting)
	case u.nodes > maxNodes:
		return source.Unsupported(e.Pos(), "a formula that expands to more than two million subexpressions")
	}
	return nil
}

// expression compiles a whole unit that stores the value of e as the result.
func (u *compiler) expression(e ir.Expr) pred {
	o := u.conjuncts(e, u.top()).operand()
	return func(c *Context) bool {
		c.result = o.get(c)
		return false
	}
}

// conjuncts compiles e so that it and each of its conjuncts has a cache, since each reads fewer variables.
func (u *compiler) conjuncts(e ir.Expr, v env) code {
	d := u.depsOf(e, v)
	if u.traced || d.constant() {
		return u.compile(e, v)
	}
	x, w := u.resolve(e, v)
	and, ok := x.(*ir.Builtin)
	switch {
	case !ok:
		return u.compile(e, v)
	case and.Op != ir.And:
		return u.cached(u.compile(e, v), d, v, site{base: min(u.weight(x), 12)})
	}
	if err := u.descend(e); err != nil {
		return u.refuse(err)
	}
	list := make([]pred, len(and.Args))
	for i, a := range and.Args {
		list[i] = u.conjuncts(a, w).pred()
	}
	u.nesting--
	return u.cached(code{test: all(list)}, d, v, site{base: len(list)})
}

func (u *compiler) operand(e ir.Expr, v env) operand { return u.compile(e, v).operand() }

func (u *compiler) operands(list []ir.Expr, v env) []operand {
	out := make([]operand, len(list))
	for i, e := range list {
		out[i] = u.operand(e, v)
	}
	return out
}

func (u *compiler) pred(e ir.Expr, v env) pred {
	k := u.compile(e, v)
	if k.test != nil {
		return k.test
	}
	return trace(u, e, v, k.pred())
}

// compile compiles an expression that assigns nothing.
func (u *compiler) compile(e ir.Expr, v env) code {
	defer func() { u.nesting-- }()
	if err := u.descend(e); err != nil {
		return u.refuse(err)
	}
	k := u.place(e, v)
	k.fn, k.test = trace(u, e, v, k.fn), trace(u, e, v, k.test)
	return k
}

// place decides how often e is evaluated: once for all, once for each entry of an outer region, or each time.
func (u *compiler) place(e ir.Expr, v env) code {
	switch e := e.(type) {
	case *ir.Literal:
		return code{lit: u.literal(e)}
	case *ir.VarRef:
		return u.variable(e, e.Var, v)
	case *ir.Mapped:
		if v.cur.owns(e.Var) {
			return u.variable(e, e.Var, v)
		}
		return u.compile(e.Expr, v)
	}
	if b, _ := u.use(e, v.scope); b != nil && (b.expr != nil || b.def == nil) {
		return u.reference(b, v)
	}
	d := u.depsOf(e, v)
	if d.constant() && !v.folded && !u.traced {
		return u.fold(e, v)
	}
	if r := u.validity(d, v); r.id < v.loop.id && !d.volatile && u.weight(e) >= 3 {
		v.loop = r
		k, _ := u.memoize(u.compound(e, d, v), r)
		return k
	}
	return u.compound(e, d, v)
}

func (u *compiler) compound(e ir.Expr, d *deps, v env) code {
	switch e := e.(type) {
	case *ir.Apply, *ir.ParamRef:
		if b, args := u.use(e, v.scope); b != nil {
			return u.apply(e, b, args, v)
		}
	case *ir.Mapped:
		return u.compile(e.Expr, v)
	case *ir.Builtin:
		return u.builtin(e, v)
	case *ir.Binder:
		return u.cached(u.binder(e, v), d, v, site{expr: e})
	case *ir.Record:
		return u.record(e, v)
	case *ir.Except:
		return u.except(e, v)
	case *ir.Case:
		return u.cases(e, v)
	case *ir.Let:
		v.scope = v.scope.let(e.Defs)
		return u.compile(e.Body, v)
	case *ir.Enabled:
		return u.cached(code{test: u.enabled(e, v)}, d, v, site{base: 4})
	case *ir.Fair:
		return u.refuse(temporal(e))
	case *ir.Refused:
		return u.refuse(e.Err)
	}
	return u.refuse(source.Errorf(e.Pos(), "expected an expression that has a value"))
}

func temporal(e ir.Expr) *source.Error {
	return source.Errorf(e.Pos(), "a temporal formula cannot be evaluated in a state or a step")
}

func (u *compiler) literal(e *ir.Literal) value.Value {
	switch x := e.Value.(type) {
	case bool:
		return value.Bool(x)
	case int64:
		return value.Int(x)
	case string:
		return u.opts.Names.String(x)
	case ir.ModelValue:
		return u.opts.Names.Model(string(x))
	}
	return e.Value.(value.Value)
}

func (u *compiler) variable(e ir.Expr, x *ir.Var, v env) code {
	if v.cur == nil {
		return u.refuse(source.Errorf(e.Pos(), "the variable %s has no value here", x.Name))
	}
	f := v.cur.frame
	slot := u.slotOf(f, x)
	first := f.region == nil && f.base == 0
	switch {
	case first:
		u.reads[x.Index], u.unit.needsCur = true, u.unit.needsCur || !f.partial
	case f.region == nil:
		u.readsNext[x.Index], u.unit.needsNext = true, u.unit.needsNext || !f.partial
	}
	if !f.partial {
		return code{slot: slot}
	}
	name := x.Name + "'"
	if first {
		name = x.Name
	}
	return code{fn: func(c *Context) value.Value {
		if c.slots[slot].IsZero() {
			panic(failure("%[1]s is used before it has a value; give it one in an earlier conjunct, "+
				"with %[1]s = e or %[1]s \\in S", name))
		}
		return c.slots[slot]
	}}
}

// reference compiles a name that takes no arguments.
func (u *compiler) reference(b *binding, v env) code {
	if slot := b.slot; b.expr == nil {
		if !b.mayFail {
			return code{slot: slot}
		}
		return code{fn: func(c *Context) value.Value {
			if c.slots[slot].IsZero() {
				c.failDeferred(slot)
			}
			return c.slots[slot]
		}}
	}
	v.scope = b.scope
	if f, ok := b.expr.(*ir.Binder); ok && u.defining[f] > 0 && b.def != nil && b.def.Recursive {
		return u.lazyFunction(f, v)
	}
	d := u.seenFrom(u.bindingDeps(b), b.expr, v)
	key := d.views(v)
	if k, ok := b.codes[key]; ok {
		return k
	}
	var k code
	v.loop, v.folded = u.validity(d, v), false
	switch {
	case u.isName(b.expr, v):
		k = u.compile(b.expr, v)
	case !u.traced && (d.constant() || !d.cur && b.def != nil && !b.def.Nested):
		// A constant definition is evaluated once even if it prints.
		k = u.fold(b.expr, v)
	default:
		k = u.compile(b.expr, v)
		if _, own := b.expr.(*ir.Binder); !own && b.def != nil && !b.def.Nested && u.weight(b.expr) >= 10 {
			k = u.cached(k, d, v, site{expr: b.expr, base: 4})
		}
		var peek fn
		if k, peek = u.memoize(k, v.loop); b.peek == nil {
			b.peek = peek
		}
	}
	if k.trivial() && b.peek == nil {
		b.peek = k.function()
	}
	if b.codes == nil {
		b.codes = map[views]code{}
	}
	b.codes[key] = k
	return k
}

// isName reports whether e is a literal or a name without arguments, which needs no memory of its own.
func (u *compiler) isName(e ir.Expr, v env) bool {
	switch e.(type) {
	case *ir.Literal, *ir.VarRef:
		return true
	}
	b, _ := u.use(e, v.scope)
	return b != nil && (b.expr != nil || b.def == nil)
}

// memoize evaluates k at most once for each entry of r. peek returns the value if it is there.
func (u *compiler) memoize(k code, r *region) (_ code, peek fn) {
	if k.trivial() {
		return k, k.function()
	}
	f, slot := k.function(), u.newSlot(r)
	r.memos = append(r.memos, slot)
	return code{fn: func(c *Context) value.Value {
		v := c.slots[slot]
		if v.IsZero() {
			v = f(c)
			c.slots[slot] = v
		}
		return v
	}}, operand{slot: slot}.get
}

// constant is a value that is computed on first use and shared by all contexts. Goroutines that race compute it
// twice rather than wait, because a faulty constant may need itself.
type constant struct {
	value   atomic.Pointer[value.Value]
	compute fn
}

func (k *constant) get(c *Context) value.Value {
	if v := k.value.Load(); v != nil {
		return *v
	}
	v := k.compute(c).Settle()
	k.value.CompareAndSwap(nil, &v)
	return *k.value.Load()
}

// fold compiles a constant expression. One without free names is a unit of its own, which all units share.
func (u *compiler) fold(e ir.Expr, v env) code {
	if len(u.analysis.Info(e).Free) > 0 || u.usesLocal(e) {
		v.folded, v.loop = true, u.unit.root
		k := u.compound(e, u.depsOf(e, v), v)
		if k.trivial() {
			return k
		}
		return code{fn: (&constant{compute: k.function()}).get}
	}
	k := u.constants[e]
	if k == nil {
		k = &constant{}
		u.constants[e] = k
		own := u.newCompiler(false)
		own.nesting = u.nesting
		w := own.top()
		w.folded = true
		body := own.compound(e, own.depsOf(e, w), w)
		if own.err != nil {
			u.refuse(own.err)
		}
		f, unit, p := body.function(), own.unit, u.Program
		k.compute = func(c *Context) value.Value { return p.borrow(unit, c.depth+len(c.calls), f) }
		if !body.lit.IsZero() {
			k.value.Store(&body.lit)
		}
		u.nodes = max(u.nodes, own.nodes)
	}
	if known := k.value.Load(); known != nil {
		return code{lit: *known}
	}
	return code{fn: k.get}
}

// usesLocal reports whether e refers to a definition of an enclosing LET.
func (u *compiler) usesLocal(e ir.Expr) (found bool) {
	own := map[*ir.Def]bool{}
	ir.Walk(e, func(x ir.Expr) bool {
		switch x := x.(type) {
		case *ir.Let:
			for _, d := range x.Defs {
				own[d] = true
			}
		case *ir.Apply:
			found = found || x.Def.Nested && !own[x.Def]
		case *ir.Operator:
			found = found || x.Def.Nested && !own[x.Def] && x.Def.Name != ir.Lambda
		}
		return !found
	})
	return found
}

// weight estimates the cost of e, where an operation that does not allocate counts as 1.
func (u *compiler) weight(e ir.Expr) int {
	const heavy = 100
	if w, ok := u.weights[e]; ok {
		return w
	}
	u.weights[e] = heavy // for a recursion
	w := 0
	switch e := e.(type) {
	case *ir.Binder, *ir.Enabled:
		w = 10
	case *ir.Record, *ir.Except:
		w = 3
	case *ir.Builtin:
		switch w = 1; e.Op {
		case ir.Cup, ir.Cap, ir.Minus, ir.SubsetEq, ir.Union, ir.Set, ir.Tuple, ir.Domain:
			w = 3
		case ir.PowerSet, ir.Product, ir.Functions:
			w = 6
		}
	case *ir.Apply:
		switch {
		case native(e.Def) != nil && e.Def.Module == "Naturals" && e.Def.Name != "..":
			w = 1
		case native(e.Def) != nil:
			w = 2
		case e.Def.Body != nil && len(e.Args) > 0:
			w = u.weight(e.Def.Body)
		}
	}
	ir.Children(e, func(x ir.Expr) { w += u.weight(x) })
	u.weights[e] = min(w, heavy)
	return u.weights[e]
}
