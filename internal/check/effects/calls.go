package effects

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// site is a call.
type site struct {
	pos   token.Pos
	args  []value
	exprs []ast.Expr // of the arguments, as far as they are known
}

// on returns the call with a receiver as its first argument.
func (c *site) on(receiver value, e ast.Expr) *site {
	return &site{c.pos, append([]value{receiver}, c.args...), append([]ast.Expr{e}, c.exprs...)}
}

// call returns the results of a call.
func (f *frame) call(e *ast.CallExpr) []value {
	c := &site{pos: e.Pos(), exprs: e.Args}
	n := len(e.Args)
	if n == 1 {
		if tuple, ok := f.info.TypeOf(e.Args[0]).(*types.Tuple); ok {
			n = tuple.Len()
		}
	}
	c.args = f.values(e.Args, n)
	if f.info.Types[e.Fun].IsType() {
		return c.args
	}
	switch o := f.object(e.Fun).(type) {
	case *types.Builtin:
		return []value{f.builtin(o.Name(), c)}
	case *types.Func:
		if receiver := f.receiver(e.Fun); receiver != nil {
			c = c.on(f.marks(receiver), receiver)
		}
		return f.static(o, c)
	}
	if method, ok := e.Fun.(*ast.SelectorExpr); ok && f.object(method) == nil { // of a type that was not loaded
		whole := c.on(f.marks(method.X), method.X)
		for k := range min(len(whole.exprs), len(whole.args)) {
			f.mayWrite(whole, k, k == 0)
		}
	}
	callee := f.eval(e.Fun)
	if !callee.has(isFunction) && !callee.has(isYield) && !callee.has(isState) {
		return merge(f.apply(callee, c), f.unknown(e.Fun, c))
	}
	return f.apply(callee, c)
}

func (f *frame) builtin(name string, c *site) value {
	all := value(nil).join(c.args...)
	switch name {
	case "append":
		return c.args[0].join(value(nil).join(c.args[1:]...).within(elements))
	case "copy", "delete", "clear", "close":
		f.write(c.exprs[0], value(nil).join(c.args[1:]...).rearranged())
	case "panic": // the model may recover
		f.sink(all.join(f.control).effects().edit(func(m *mark) bool { return m.kind < timer }).doubted(true), "")
	case "len", "cap":
		return all.edit(func(m *mark) bool { return m.in == nil }).data()
	}
	return all.rearranged()
}

// apply calls a function value.
func (f *frame) apply(callee value, c *site) (results []value) {
	all, doubt := value(nil).join(c.args...), f.doubt
	targets := callee.edit(func(m *mark) bool { return m.kind == isFunction || m.kind == isYield })
	defer f.chosenBy(callee)()
	for _, m := range targets {
		f.doubt = doubt || m.doubt || len(targets) > 1 // a later assignment may have replaced it
		switch {
		case m.kind == isYield:
			m.env.yielded = m.env.yielded.join(all, f.control)
		case m.fn != nil:
			results = merge(results, f.descend(m.fn, m.env, c))
		case m.env != nil:
			results = merge(results, f.static(m.obj, c.on(m.env.self, nil)))
		case c.pos == token.NoPos:
			results = merge(results, f.static(m.obj, &site{m.pos, c.args, c.exprs}))
		default:
			results = merge(results, f.static(m.obj, c))
		}
	}
	f.doubt = doubt
	if len(targets) > 0 {
		return merge(results, slices.Repeat([]value{callee.effects()}, len(results)))
	}
	f.signals = f.signals.join(f.control.doubted(true))
	if callee.has(isState) { // the yield of Init or of a domain
		f.change(all)
	}
	return []value{all.join(callee).data()}
}

// chosenBy makes the effects that have chosen a callee decide what runs, until the result is called.
func (f *frame) chosenBy(callee value) (done func()) {
	control := f.control
	f.control = control.join(callee.choice())
	return func() { f.control = control }
}

func merge(a, b []value) []value {
	out := make([]value, max(len(a), len(b)))
	copy(out, a)
	for k, v := range b {
		out[k] = out[k].join(v)
	}
	return out
}

// static calls a declared function or a method.
func (f *frame) static(o *types.Func, c *site) (results []value) {
	if fn := f.funcs[o]; fn != nil {
		return f.descend(fn, nil, c)
	}
	if receiver := o.Signature().Recv(); receiver != nil && types.IsInterface(receiver.Type()) {
		methods, doubt := f.implementations(o), f.doubt
		if len(c.args) > 0 && len(methods) > 1 {
			defer f.chosenBy(c.args[0])()
		}
		for _, m := range methods {
			f.doubt = doubt || len(methods) > 1
			results = merge(results, f.descend(f.funcs[m], nil, c))
		}
		if f.doubt = doubt; len(methods) > 0 {
			return results
		}
	}
	return slices.Repeat([]value{f.opaque(o, c)}, max(1, o.Signature().Results().Len()))
}

func parameters(sig *types.Signature) []*types.Var {
	params := slices.Collect(sig.Params().Variables())
	if sig.Recv() != nil {
		return slices.Insert(params, 0, sig.Recv())
	}
	return params
}

// descend calls a function with a body, and passes back what it has written through its parameters.
func (f *frame) descend(fn *function, parent *frame, c *site) []value {
	callee := f.invoke(fn, parent, c.args)
	params := parameters(fn.sig)
	if fn.sig.Variadic() { // the callee has its own slice
		params = params[:len(params)-1]
	}
	for k, p := range params {
		switch p.Type().Underlying().(type) {
		case *types.Pointer, *types.Map, *types.Slice, *types.Chan, *types.Interface:
			written := callee.vars[p].edit(func(m *mark) bool {
				return (m.kind >= clock || m.kind == isFunction) && k < len(c.exprs) && !slices.Contains(c.args[k], *m)
			})
			if len(written) > 0 && !c.args[k].has(isState) {
				f.store(c.exprs[k], written)
			}
		}
	}
	return callee.results
}

// invoke runs the body of a function, unless it has run with the same marks.
func (f *frame) invoke(fn *function, parent *frame, args []value) *frame {
	callee := &frame{
		flow: f.flow, fn: fn, parent: parent, vars: map[types.Object]value{},
		results: make([]value, fn.sig.Results().Len()), control: f.control, doubt: f.doubt,
	}
	key := fmt.Sprintf("%p %v", fn, f.doubt)
	for _, v := range append(slices.Clip(args), f.control) {
		for _, m := range v {
			key += fmt.Sprintf("(%d %p %v %v %d %p %p %p)", m.kind, m.in, m.deep, m.doubt, m.pos, m.fn, m.obj, m.env)
		}
		key += ";"
	}
	if done := f.memo[key]; done != nil {
		return done
	}
	f.budget--
	if f.active[fn] || f.budget < 0 {
		for k := range callee.results {
			callee.results[k] = value(nil).join(args...).data()
		}
		return callee
	}
	params := parameters(fn.sig)
	for k, v := range args {
		if k < len(params) || fn.sig.Variadic() {
			p := params[min(k, len(params)-1)]
			callee.vars[p] = callee.vars[p].join(v)
		}
	}
	f.active[fn] = true
	callee.exec(fn.body)
	f.active[fn] = false
	for k := range callee.results {
		callee.results[k] = callee.results[k].join(callee.vars[fn.sig.Results().At(k)])
	}
	if _, declared := fn.Node.(*ast.FuncDecl); declared { // a literal also depends on what it captures
		f.memo[key] = callee
	}
	return callee
}
