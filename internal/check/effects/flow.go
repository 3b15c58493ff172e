package effects

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
)

// flow interprets the model's code on marks instead of values. It takes every branch, and runs each loop twice.
type flow struct {
	*index
	role     string                 // of the entry that is running
	outer    map[types.Object]value // what captured and global variables were defined as
	stored   map[types.Object]value // what the model's code has assigned to them
	outside  map[types.Object]value // by field: the effects that any code writes to it, in any struct
	memo     map[string]*frame      // finished calls of declared functions
	active   map[*function]bool
	found    map[token.Pos]finding
	signals  value // the effects that decide a call which may cancel a context or release a lock
	reseeded bool  // the model's code seeds a generator
	budget   int   // of calls
}

// frame is one call of a function.
type frame struct {
	*flow
	fn      *function // nil outside the model's functions
	parent  *frame    // that made the literal
	vars    map[types.Object]value
	results []value
	yielded value
	self    value // the receiver of a method value

	control value     // the effects that decide whether the current statement runs
	decided token.Pos // of the first if statement with such an effect
	doubt   bool      // the constants of the model may keep it from running
	jumps   int       // counts the statements so far that skip others
	exits   int       // counts those that may leave a loop
	returns int       // counts those that leave the function
}

const maxCalls = 200_000

func newFlow(x *index) *flow {
	return &flow{
		index: x, outer: map[types.Object]value{}, stored: map[types.Object]value{},
		active: map[*function]bool{}, found: map[token.Pos]finding{}, budget: maxCalls,
		outside: map[types.Object]value{},
	}
}

// run returns the findings in the order of the source.
func (a *flow) run() (findings []finding) {
	a.memo = map[string]*frame{}
	a.background()
	for range 2 { // one action may store what an earlier one reads
		a.memo = map[string]*frame{}
		clear(a.found)
		for _, e := range a.entries {
			a.role = e.role
			(&frame{flow: a, doubt: e.doubt}).start(e)
		}
	}
	if a.budget < 0 {
		a.miss("the model calls too much code to follow all of it")
	}
	for _, pos := range slices.Sorted(maps.Keys(a.found)) {
		findings = append(findings, a.found[pos])
	}
	return findings
}

// background runs all goroutines and timers of the user's module, for what they store in variables.
func (a *flow) background() {
	for _, q := range a.analysed {
		for k := 0; q.own() && k < len(q.files); k++ {
			for n := range ast.Preorder(q.files[k]) {
				outside := &frame{flow: a, doubt: true}
				switch n := n.(type) {
				case *ast.GoStmt:
					outside.exec(n)
				case *ast.CallExpr:
					if o, ok := a.object(n.Fun).(*types.Func); ok && o.Name() == "AfterFunc" {
						outside.eval(n)
					}
				}
			}
		}
	}
}

// start calls an entry with the state. Its result is a condition, a domain or a part of a state.
func (f *frame) start(e entry) {
	state := value{{kind: isState}, {kind: fromState}}
	args := slices.Repeat([]value{state}, 8)
	var v value
	switch {
	case e.fn == nil:
		v = f.eval(e.expr)
	case e.bound && e.fn.sig.Recv() != nil:
		args[0] = f.receivers(e.fn)
		fallthrough
	default:
		v = value(nil).join(f.invoke(e.fn, nil, args).results...)
	}
	for range 3 { // a function may return an iterator
		if e.role == "Init" {
			f.sink(v, "reaches the state")
		} else {
			f.sink(v, "reaches a condition")
		}
		if !v.has(isFunction) {
			break
		}
		v = value(nil).join(f.apply(v, &site{args: slices.Repeat([]value{state}, 8)})...)
	}
}

var remedies = map[kind]string{
	clock:     "keep a clock in the state, and advance it in an action",
	random:    "make the choice a parameter of the action, as with spec.ForAllIn",
	timer:     "record the pending timer in the state, and let another action fire it",
	goroutine: "record the pending work in the state, and do it in another action",
}

// sink records that the model depends on the effects in v.
func (f *frame) sink(v value, how string) {
	for _, m := range v.effects() {
		at := f.fset.Position(m.pos)
		place := fmt.Sprintf("%s:%d", filepath.Base(at.Filename), at.Line)
		certain := !m.doubt && !f.doubt
		if q := f.find(func(q *pkg) bool { return q.Dir == filepath.Dir(at.Filename) }); q != nil && !q.own() {
			certain, place = false, q.path()+"/"+place
		}
		if old, ok := f.found[m.pos]; ok && (old.Certain || !certain) {
			continue
		}
		depends, what := "depends", ", which "+how
		if m.kind >= timer && how == "reaches the state" {
			what = ", which changes the state"
		}
		if !certain {
			depends, what = "may depend", ""
		}
		text := fmt.Sprintf("%s %s on %s at %s%s", f.role, depends, m.call, place, what)
		f.found[m.pos] = finding{m.call, text, "; a search sees only one outcome, so " + remedies[m.kind], certain}
	}
}

// owner returns the frame that has a variable, or nil if it is captured from outside the model's functions.
func (f *frame) owner(o types.Object) *frame {
	for ; f != nil && f.fn != nil; f = f.parent {
		if f.fn.Pos() <= o.Pos() && o.Pos() < f.fn.End() {
			return f
		}
	}
	return nil
}

func (f *frame) variable(o *types.Var) value {
	if owner := f.owner(o); owner != nil {
		return owner.vars[o]
	}
	if isError(o.Type()) {
		return f.stored[o]
	}
	return f.defined(o).join(f.stored[o], value{{kind: fromOutside}})
}

// defined returns the value that a variable or a field gets outside the model's functions. An effect there happens
// once, and may be meant to choose a constant of the model.
func (a *flow) defined(o types.Object) value {
	if v, ok := a.outer[o]; ok {
		return v
	}
	a.outer[o] = nil
	var all value
	defs, certain := a.definitions(o)
	for _, d := range defs {
		v := (&frame{flow: a}).eval(d.value)
		if d.field != nil {
			v = v.within(d.field)
		}
		chosen := d.call != nil && !a.live[d.decl] && !v.has(isGenerator) // by main or a test
		all = all.join(v.edit(func(m *mark) bool {
			m.doubt = m.doubt || m.kind >= clock || !certain
			isDrawnOnce := m.kind == random && isData(o.Type())
			return m.kind == isFunction || m.kind >= clock && !chosen && !isDrawnOnce
		}))
	}
	a.outer[o] = all
	return all
}

// isData reports whether the values of a type are only numbers and text, and hold no source of further ones.
func isData(t types.Type) bool {
	switch t := t.Underlying().(type) {
	case *types.Basic:
		return true
	case *types.Slice:
		_, isBasic := t.Elem().Underlying().(*types.Basic) // a slice may contain its own type
		return isBasic
	case *types.Array:
		return isData(t.Elem())
	case *types.Struct:
		return !slices.ContainsFunc(slices.Collect(t.Fields()), func(v *types.Var) bool { return !isData(v.Type()) })
	}
	return false
}

func (f *frame) eval(e ast.Expr) value {
	if e == nil || f.info.Types[e].Value != nil {
		return nil
	}
	v := f.marks(e)
	if t, ok := f.under(e).(*types.Basic); ok && t.Kind() != types.Invalid {
		return v.data()
	}
	return v
}

func (f *frame) marks(e ast.Expr) value {
	switch o := f.object(e).(type) {
	case *types.Func:
		m := mark{kind: isFunction, obj: o, pos: e.Pos()}
		if receiver := f.receiver(e); receiver != nil {
			m.env = &frame{self: f.eval(receiver)}
		}
		return value{m}
	case *types.Var:
		if from(o) == "crypto/rand" {
			return value{{kind: random, call: "rand.Reader", pos: e.Pos(), doubt: f.doubt}}
		}
		if !o.IsField() {
			return f.variable(o)
		}
	}
	switch e := e.(type) {
	case *ast.ParenExpr:
		return f.eval(e.X)
	case *ast.StarExpr:
		return f.eval(e.X)
	case *ast.UnaryExpr:
		return f.marks(e.X) // the address of a number in the state refers to the state
	case *ast.TypeAssertExpr:
		return f.eval(e.X)
	case *ast.BinaryExpr:
		if f.info.Types[e.Y].IsNil() { // which does not look at the fields
			return f.eval(e.X).edit(func(m *mark) bool { return m.in == nil || m.kind < clock }).data()
		}
		left := f.eval(e.X)
		skipped := (e.Op == token.LAND || e.Op == token.LOR) && left.fixed()
		return left.join(f.eval(e.Y).doubted(skipped)).data()
	case *ast.IndexExpr:
		// The elements are not told apart. Bytes are filled together.
		keyed := f.info.Types[e.Index].Value != nil && !types.Identical(f.under(e), types.Typ[types.Byte])
		return f.eval(e.X).part(elements).doubted(keyed).join(f.eval(e.Index).data())
	case *ast.SliceExpr:
		return f.eval(e.X).join(f.eval(e.Low), f.eval(e.High))
	case *ast.SelectorExpr:
		return f.field(e)
	case *ast.FuncLit:
		if fn := f.literals[e]; fn != nil {
			return value{{kind: isFunction, fn: fn, env: f}}
		}
	case *ast.CompositeLit:
		return f.composite(e)
	case *ast.CallExpr:
		return value(nil).join(f.call(e)...)
	}
	return nil
}

func (f *frame) field(e *ast.SelectorExpr) value {
	field, v := f.object(e), f.eval(e.X)
	if field == nil {
		return v
	}
	if s := f.info.Selections[e]; s != nil && len(s.Index()) > 1 { // promoted from an embedded field
		v = v.edit(func(m *mark) bool {
			if outer, ok := m.in.(*types.Var); ok && outer.Embedded() {
				m.in = nil
			}
			return true
		})
	}
	if !v.has(isState) {
		v = v.join(f.outside[field])
	}
	if v = v.part(field); f.ignored[field] {
		v = v.edit(func(m *mark) bool { return m.kind != isState && m.kind != fromState }).join(f.stored[field])
	}
	if _, ok := f.under(e).(*types.Signature); !ok {
		return v
	}
	if !v.has(isFunction) {
		return v.data().join(f.defined(field))
	}
	if len(f.defs[field]) > 1 { // an option may have replaced a default
		return v.join(f.defined(field)).doubted(true)
	}
	return v
}

func (f *frame) composite(e *ast.CompositeLit) (v value) {
	for k, element := range e.Elts {
		part, field := f.element(e, k)
		marks := f.eval(part)
		if field == nil {
			if pair, ok := element.(*ast.KeyValueExpr); ok {
				marks = marks.join(f.eval(pair.Key))
			}
			field = elements
		}
		if !f.ignored[field] {
			v = v.join(marks.within(field))
		}
		if embedded := f.promoting(e, field); embedded != nil && !f.ignored[field] {
			v = v.join(marks.within(embedded))
		}
	}
	return v
}

// receiver returns x if e is the method value x.f, or nil.
func (f *frame) receiver(e ast.Expr) ast.Expr {
	if s, ok := ast.Unparen(e).(*ast.SelectorExpr); ok {
		if selection := f.info.Selections[s]; selection != nil && selection.Kind() == types.MethodVal {
			return s.X
		}
	}
	return nil
}

// refers reports whether a write to a part of e reaches other values than e.
func (f *frame) refers(e ast.Expr) bool {
	switch f.under(e).(type) {
	case *types.Struct, *types.Array, *types.Basic:
		return false
	}
	return true
}

// assign gives v to a variable or a part of one, and reports whether that is part of the state.
func (f *frame) assign(to ast.Expr, v value) bool {
	if o, ok := f.object(to).(*types.Var); ok && (!o.IsField() || f.ignored[o]) {
		f.set(o, v)
		return false
	}
	switch to := to.(type) {
	case *ast.ParenExpr:
		return f.assign(to.X, v)
	case *ast.StarExpr:
		return f.write(to.X, v)
	case *ast.SelectorExpr:
		field := f.object(to)
		if f.store(to.X, v.within(field)) {
			return true
		}
		f.outside[field] = f.outside[field].join(v.join(f.control).effects().doubted(true))
	case *ast.IndexExpr:
		return f.write(to.X, v.within(elements).join(f.eval(to.Index).data()))
	case *ast.CallExpr, *ast.TypeAssertExpr:
		f.escape(v)
	}
	return false
}

// write stores v in a part of e, or in what e refers to.
func (f *frame) write(e ast.Expr, v value) bool {
	if f.aliased(e) {
		f.escape(v)
	}
	return f.store(e, v)
}

// store is write, without regard to other references to the same memory.
func (f *frame) store(e ast.Expr, v value) bool {
	switch whole := ast.Unparen(e).(type) {
	case *ast.SliceExpr:
		return f.write(whole.X, v)
	case *ast.UnaryExpr:
		return f.assign(whole.X, v)
	}
	if place := f.eval(e); f.refers(e) && place.has(isState) {
		f.change(v.join(place.choice()))
		return true
	}
	return f.assign(e, v)
}

// change notes that v is written to the state.
func (f *frame) change(v value) {
	f.sink(v, "reaches the state")
	for _, m := range f.control {
		if m.kind >= timer {
			f.sink(value{m}, "reaches the state")
		} else {
			f.sink(value{m}, "reaches a condition")
		}
	}
}

func (f *frame) set(o types.Object, v value) {
	owner := f.owner(o)
	for _, m := range f.control {
		// A goroutine's own variables are not shared, and a step may wait for what it computes.
		if m.doubt = m.doubt || m.kind == goroutine; m.kind < timer || owner != f {
			v = v.join(value{m})
		}
	}
	if v = v.doubted(f.doubt); owner != nil {
		owner.vars[o] = owner.vars[o].join(v)
	} else {
		f.stored[o] = f.stored[o].join(v.edit(func(m *mark) bool { return m.kind >= clock }))
	}
}

// values evaluates the right side of an assignment to n variables.
func (f *frame) values(exprs []ast.Expr, n int) (out []value) {
	for _, e := range exprs {
		if call, ok := ast.Unparen(e).(*ast.CallExpr); ok && len(exprs) < n {
			out = f.call(call)
		} else {
			out = append(out, f.eval(e))
		}
	}
	for len(out) < n {
		out = append(out, value(nil).join(out...).doubted(true)) // as ok in v, ok := m[k]
	}
	return out
}
