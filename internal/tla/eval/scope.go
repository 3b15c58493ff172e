package eval

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// env is what the compiler knows about the place of an expression.
type env struct {
	scope     *scope
	cur, next *view   // where unprimed and primed variables are; nil if they have no meaning here
	target    *frame  // the state that an action or initial predicate is building
	loop      *region // the innermost region that repeats the expression
	folded    bool    // the expression is a part of a constant that is evaluated once
}

// primed returns the environment of e in e'.
func (v env) primed() env {
	v.cur, v.next = v.next, nil
	return v
}

// scope is a list of the names that are visible, the innermost first.
type scope struct {
	parent  *scope
	owner   *ir.Def   // the operator in whose text the scope lies
	name    *ir.Param // an identifier,
	local   *ir.Def   // or a definition of a LET
	binding *binding
}

// binding is the meaning of a name: an operator if def is set, an expression that is evaluated on demand if expr is
// set, and otherwise a slot.
type binding struct {
	def   *ir.Def
	expr  ir.Expr
	scope *scope // of def or expr

	slot    int
	region  *region // that assigns the slot
	mayFail bool    // the slot is empty if the evaluation of the argument failed

	operator *binding // for a function: the operator that applies it as an action
	deps     *deps
	codes    map[views]code
	peek     fn // returns the value if it has been computed, for error messages
}

func (s *scope) bind(p *ir.Param, b *binding) *scope {
	return &scope{parent: s, owner: s.owner, name: p, binding: b}
}

func (s *scope) param(p *ir.Param) *binding {
	for ; s != nil; s = s.parent {
		if s.name == p {
			return s.binding
		}
	}
	return nil
}

// let adds definitions, which can all see each other.
func (s *scope) let(defs []*ir.Def) *scope {
	outer := s
	for _, d := range defs {
		s = &scope{parent: s, owner: s.owner, local: d}
	}
	for t := s; t != outer; t = t.parent {
		t.binding = define(t.local, s)
	}
	return s
}

func define(d *ir.Def, s *scope) *binding {
	b := &binding{def: d, scope: s}
	if len(d.Params) == 0 && native(d) == nil && (!d.Recursive || isFunction(d.Body)) {
		b.expr = d.Body
	}
	return b
}

func isBinder(e ir.Expr, kind ir.BinderKind) bool {
	b, ok := e.(*ir.Binder)
	return ok && b.Kind == kind
}

func isFunction(e ir.Expr) bool { return isBinder(e, ir.Function) }

// definition returns the binding of an operator.
func (u *compiler) definition(d *ir.Def, s *scope) *binding {
	if d.Nested {
		for t := s; t != nil; t = t.parent {
			if t.local == d {
				return t.binding
			}
		}
		return define(d, s) // a LAMBDA
	}
	b := u.globals[d]
	if b == nil {
		b = define(d, &scope{owner: d})
		u.globals[d] = b
	}
	return b
}

// use returns the binding of the name that e refers to and the arguments, or nil if e is something else.
func (u *compiler) use(e ir.Expr, s *scope) (*binding, []ir.Expr) {
	switch e := e.(type) {
	case *ir.Apply:
		return u.definition(e.Def, s), e.Args
	case *ir.ParamRef:
		return s.param(e.Param), e.Args
	}
	return nil, nil
}

// argument returns the binding that passes e by name.
func (u *compiler) argument(e ir.Expr, s *scope) *binding {
	if op, ok := e.(*ir.Operator); ok {
		// An operator parameter that is passed on stays the same operator, so that a recursion is compiled once.
		if r, ok := op.Def.Body.(*ir.ParamRef); ok && op.Def.Nested && passesOn(r.Args, op.Def.Params) {
			if b := s.param(r.Param); b != nil {
				return b
			}
		}
		if a, ok := op.Def.Body.(*ir.Apply); ok && op.Def.Name == ir.Lambda && passesOn(a.Args, op.Def.Params) {
			return u.definition(a.Def, s)
		}
		return u.definition(op.Def, s)
	}
	if r, ok := e.(*ir.ParamRef); ok && len(r.Args) == 0 {
		if b := s.param(r.Param); b != nil {
			return b
		}
	}
	return &binding{expr: e, scope: s}
}

func passesOn(args []ir.Expr, params []*ir.Param) bool {
	return slices.EqualFunc(args, params, func(a ir.Expr, p *ir.Param) bool {
		r, ok := a.(*ir.ParamRef)
		return ok && r.Param == p && len(r.Args) == 0
	})
}

// inline returns the scope of the body of an operator, with the arguments passed by name.
func (u *compiler) inline(b *binding, args []ir.Expr, caller *scope) *scope {
	s := &scope{parent: b.scope, owner: b.def}
	for i, p := range b.def.Params {
		s = s.bind(p, u.argument(args[i], caller))
	}
	return s
}

// open takes one step towards what e stands for: through a name, a LET, a prime or a mapped variable.
func (u *compiler) open(e ir.Expr, v env) (ir.Expr, env, bool) {
	switch e := e.(type) {
	case *ir.Let:
		v.scope = v.scope.let(e.Defs)
		return e.Body, v, true
	case *ir.Mapped:
		if !v.cur.owns(e.Var) {
			return e.Expr, v, true
		}
	case *ir.Builtin:
		if e.Op == ir.Prime && v.next != nil {
			return e.Args[0], v.primed(), true
		}
	}
	switch b, args := u.use(e, v.scope); {
	case b == nil:
	case b.expr != nil:
		v.scope = b.scope
		return b.expr, v, true
	case b.def != nil && b.def.Body != nil && !b.def.Recursive && native(b.def) == nil:
		v.scope = u.inline(b, args, v.scope)
		return b.def.Body, v, true
	}
	return e, v, false
}

// resolve opens e as far as possible.
func (u *compiler) resolve(e ir.Expr, v env) (ir.Expr, env) {
	for i, more := 0, true; more && i < maxNesting; i++ {
		e, v, more = u.open(e, v)
	}
	return e, v
}

// region is a part of the code that assigns slots each time that it is entered: the whole unit, the body of a
// quantifier, the body of a procedure. Of two regions that are both active, the one with the larger id is inside.
type region struct {
	id    int
	memos []int // the slots that hold values that depend on the region's slots
}

func (r *region) reset(c *Context) {
	for _, s := range r.memos {
		c.slots[s] = value.Value{}
	}
}

func inner(a, b *region) *region {
	if a == nil || b != nil && b.id > a.id {
		return b
	}
	return a
}

func (u *compiler) newRegion() *region {
	u.regions++
	return &region{id: u.regions}
}

// extent collects the slots of a region and of those inside it, for code that may be entered while it is active.
type extent struct {
	region *region
	slots  []int
}

func (u *compiler) newSlot(r *region) int {
	slot := u.unit.size
	u.unit.size++
	for _, x := range u.extents {
		if x.region.id <= r.id {
			x.slots = append(x.slots, slot)
		}
	}
	return slot
}

// collect adds the slots that compile allocates to x.
func (u *compiler) collect(x *extent, compile func()) {
	u.extents = append(u.extents, x)
	compile()
	u.extents = u.extents[:len(u.extents)-1]
}

// frame holds a state in slots.
type frame struct {
	// The states of a unit have consecutive slots from base. Other frames, which have a region, get them on demand.
	base   int
	region *region
	slots  map[*ir.Var]int

	over    []*ir.Var // variables of an instance that have their own slots
	partial bool      // variables may be unassigned
	counted bool      // it is the state that the unit generates, and Context.assigned counts its variables
	exists  bool      // it belongs to ENABLED, so the number of solutions does not matter
}

// view is a frame during a time in which it does not change, which starts when region is entered.
type view struct {
	*frame
	stable *region
}

func (w *view) owns(x *ir.Var) bool { return w != nil && slices.Contains(w.over, x) }

// newFrame returns an empty frame. Entering its region empties it.
func (u *compiler) newFrame() *frame {
	return &frame{region: u.newRegion(), slots: map[*ir.Var]int{}, partial: true}
}

func (u *compiler) slotOf(f *frame, x *ir.Var) int {
	if f.region == nil {
		return f.base + x.Index
	}
	slot, ok := f.slots[x]
	if !ok {
		slot = u.newSlot(f.region)
		f.slots[x], f.region.memos = slot, append(f.region.memos, slot)
	}
	return slot
}

// deps is what the value of an expression depends on, once its free names are resolved.
type deps struct {
	cur, next     bool
	reads, primed ir.VarSet
	slots         []int
	region        *region // the innermost one that assigns any of the slots
	volatile      bool
}

func (d *deps) constant() bool { return !d.cur && !d.next && d.region == nil && !d.volatile }

// views identifies the states that some code reads.
type views struct{ cur, next *view }

func (d *deps) views(v env) (w views) {
	if d.cur {
		w.cur = v.cur
	}
	if d.next {
		w.next = v.next
	}
	return w
}

// validity returns the region between two entries of which the value does not change.
func (u *compiler) validity(d *deps, v env) *region {
	r, w := inner(u.unit.root, d.region), d.views(v)
	for _, x := range []*view{w.cur, w.next} {
		if x != nil {
			r = inner(r, x.stable)
		}
	}
	return r
}

func (u *compiler) depsOf(e ir.Expr, v env) *deps {
	return u.seenFrom(u.resolveInfo(u.analysis.Info(e), v.scope), e, v)
}

// seenFrom corrects d for the primed variables of an instance under ENABLED, which vary even if they are mapped to
// constants.
func (u *compiler) seenFrom(d *deps, e ir.Expr, v env) *deps {
	if d.cur || v.cur == nil || v.cur.over == nil {
		return d
	}
	varies := len(u.analysis.Info(e).Free) > 0
	ir.Reach(e, func(x ir.Expr) bool {
		_, mapped := x.(*ir.Mapped)
		varies = varies || mapped
		return !varies
	})
	d = new(*d)
	d.cur = varies
	return d
}

func (u *compiler) resolveInfo(n ir.Info, s *scope) *deps {
	d := &deps{
		cur: n.Level >= ir.StateLevel || !n.Reads.Empty(), next: n.Level >= ir.ActionLevel || !n.Primed.Empty(),
		reads: n.Reads, primed: n.Primed, volatile: n.Volatile,
	}
	for _, use := range n.Free {
		b := s.param(use.Param)
		if b == nil {
			d.volatile = true
			continue
		}
		x := u.bindingDeps(b)
		for _, slot := range x.slots {
			if !slices.Contains(d.slots, slot) {
				d.slots = append(d.slots, slot)
			}
		}
		d.region, d.volatile = inner(d.region, x.region), d.volatile || x.volatile
		d.cur, d.reads = d.cur || x.cur, d.reads.Union(x.reads)
		if use.Raises {
			d.next, d.primed = d.next || x.next, d.primed.Union(x.primed)
		}
		if use.Primed {
			d.next, d.primed = d.next || x.cur, d.primed.Union(x.reads)
		}
	}
	// An operator argument that primes its own arguments may be applied to anything here.
	for _, use := range n.Free {
		if b := s.param(use.Param); b != nil && b.def != nil && u.bindingDeps(b).next {
			d.primed = d.primed.Union(d.reads)
		}
	}
	return d
}

func (u *compiler) bindingDeps(b *binding) *deps {
	switch {
	case b.deps != nil:
	case b.expr != nil:
		b.deps = u.resolveInfo(u.analysis.Info(b.expr), b.scope)
	case b.def != nil:
		b.deps = u.resolveInfo(u.analysis.Info(&ir.Operator{Def: b.def}), b.scope)
	default:
		b.deps = &deps{slots: []int{b.slot}, region: b.region}
	}
	return b.deps
}
