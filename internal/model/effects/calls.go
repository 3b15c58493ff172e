package effects

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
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
	return f.apply(f.eval(e.Fun), c)
}

func (f *frame) builtin(name string, c *site) value {
	all := value(nil).join(c.args...)
	switch name {
	case "append":
		return c.args[0].join(value(nil).join(c.args[1:]...).within(elements))
	case "copy", "delete", "clear", "close":
		f.write(c.exprs[0], value(nil).join(c.args[1:]...).data())
	case "panic": // the model may recover
		f.sink(all.join(f.control).effects().edit(func(m *mark) bool { return m.kind < timer }).doubted(true), "")
	case "len", "cap":
		return all.edit(func(m *mark) bool { return m.in == nil }).data()
	}
	return all.data()
}

// apply calls a function value.
func (f *frame) apply(callee value, c *site) (results []value) {
	all, doubt := value(nil).join(c.args...), f.doubt
	targets := callee.edit(func(m *mark) bool { return m.kind == isFunction || m.kind == isYield })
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
	if callee.has(isState) { // the yield of Init or of a domain
		f.change(all)
	}
	return []value{all.join(callee).data()}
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
		case *types.Pointer, *types.Map, *types.Slice, *types.Chan:
			written := callee.vars[p].edit(func(m *mark) bool {
				return m.kind >= clock && k < len(c.exprs) && !slices.Contains(c.args[k], *m)
			})
			if len(written) > 0 && !c.args[k].has(isState) {
				f.write(c.exprs[k], written)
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
			key += fmt.Sprintf("(%d %p %v %d %p %p %p)", m.kind, m.in, m.doubt, m.pos, m.fn, m.obj, m.env)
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

var (
	// mutator matches the functions and methods of the standard library and of mcheck that change their first argument.
	mutator = regexp.MustCompile(`^(Add|Remove|Set|Send|Append|Tail|Truncate|Drop|Store|Swap|CompareAndSwap|Write.*|` +
		`Fprint.*|Push.*|Pop|Insert.*|Sort.*|Slice|SliceStable|Ints|Strings|Reverse|Copy|Delete.*|Seed|Put.*)$`)
	// decoder matches those that write through their later arguments.
	decoder = regexp.MustCompile(`^(Unmarshal.*|Decode.*|[FS]scan.*|Read|As)$`)
	// wrapper matches those that return a writer to their first argument.
	wrapper = regexp.MustCompile(`^New(Encoder|Writer.*)$`)
	// output matches those whose results do not tell what was printed.
	output = regexp.MustCompile(`^(log|log/slog|os|io|testing)\.|^bufio\.(Write|Flush)|^errors\.New|` +
		`^fmt\.(Print|Fprint)|^encoding/(json|gob|xml)\.Encode`)
)

var processIDs = []string{"Getpid", "Getppid"}

// effectOf returns the effect of calling a function of the standard library, if it has one.
func effectOf(o *types.Func) (k kind, ok bool) {
	name := o.Name()
	if receiver := o.Signature().Recv(); receiver != nil {
		if from(o) == "hash/maphash" {
			return random, strings.HasPrefix(name, "Sum")
		}
		return goroutine, from(o) == "sync" && name == "Go"
	}
	switch from(o) {
	case "time", "context":
		if name == "AfterFunc" {
			return timer, true
		}
		return clock, strings.HasPrefix(name, "WithTimeout") || strings.HasPrefix(name, "WithDeadline") ||
			slices.Contains([]string{"Now", "Since", "Until", "After", "Tick", "NewTimer", "NewTicker"}, name)
	case "math/rand", "math/rand/v2", "crypto/rand":
		return random, !strings.HasPrefix(name, "New") && name != "Seed"
	case "os":
		return random, slices.Contains(processIDs, name)
	case "hash/maphash":
		return random, name == "MakeSeed"
	}
	return 0, false
}

// opaque calls a function whose body is not analysed. Its result depends on its arguments, and it calls those that are
// functions.
func (f *frame) opaque(o *types.Func, c *site) value {
	all := value(nil).join(c.args...)
	v := all.data().join(f.draw(o, c))
	// A deadline may be generous, and hashes may only be compared with each other.
	doubt := f.doubt || from(o) == "context" || strings.HasPrefix(o.Name(), "Sum")
	effect := mark{call: o.Name(), pos: c.pos, doubt: doubt}
	if o.Pkg() != nil {
		effect.call = strings.Replace(o.Pkg().Name()+"."+o.Name(), "sync.", "WaitGroup.", 1)
	}
	var ok bool
	if effect.kind, ok = effectOf(o); ok && effect.kind >= timer {
		f.later(effect, func() { f.apply(c.args[len(c.args)-1], &site{pos: c.pos}) })
		return nil
	} else if ok {
		v = v.join(value{effect})
	}
	shared := all.edit(func(m *mark) bool { return m.kind == isState })
	for _, arg := range c.args {
		if arg.has(isFunction) {
			yield := new(frame)
			params := slices.Repeat([]value{v.join(shared)}, 3)
			if arg.iterates() {
				params[0] = value{{kind: isYield, env: yield}}
			}
			v = v.join(value(nil).join(f.apply(arg, &site{pos: c.pos, args: params})...).data(), yield.yielded.data())
		}
	}
	f.mutate(o, c, v)
	switch results := o.Signature().Results(); {
	case o.Name() == "Errorf":
		return f.wrapped(c)
	case !ok && output.MatchString(from(o)+"."+o.Name()):
		return nil
	case wrapper.MatchString(o.Name()) && len(c.exprs) > 0 && from(f.object(c.exprs[0])) != "os":
		inner := c.args[0].edit(func(m *mark) bool { return m.kind == isWriter })
		return v.join(inner, value{{kind: isWriter, env: f, target: c.exprs[0]}})
	case results.Len() > 0 && o.Signature().Recv() != nil && !strings.HasPrefix(from(o), "math/"):
		return v.join(shared) // a method such as At returns a part of its receiver
	case from(o) == "maps" && o.Name() != "Clone" || from(o) == "slices" && (o.Name() == "All" || o.Name() == "Values"):
		return v.join(shared)
	}
	return v
}

// wrapped returns the marks of the errors among the arguments of a call, which its result may wrap.
func (f *frame) wrapped(c *site) (v value) {
	for k, e := range c.exprs {
		if e != nil && k < len(c.args) && isError(f.info.TypeOf(e)) {
			v = v.join(c.args[k].data())
		}
	}
	return v
}

func isError(t types.Type) bool { return t == types.Universe.Lookup("error").Type() }

// iterates reports whether v is a function literal that takes a function, as an iterator does.
func (v value) iterates() bool {
	return slices.ContainsFunc(v, func(m mark) bool {
		if m.fn == nil || m.fn.sig.Params().Len() != 1 {
			return false
		}
		_, ok := m.fn.sig.Params().At(0).Type().Underlying().(*types.Signature)
		return ok
	})
}

// draw returns the marks of a call that makes or uses a generator of math/rand. A generator that outlives the step
// gives other numbers each time that the step runs, whatever its seed.
func (f *frame) draw(o *types.Func, c *site) value {
	receiver := o.Signature().Recv()
	switch {
	case !strings.HasPrefix(from(o), "math/rand"):
	case receiver == nil && strings.HasPrefix(o.Name(), "New"):
		return value{{kind: isGenerator}}
	case o.Name() == "Seed":
		f.reseeded = f.reseeded || f.fn != nil && receiver != nil
	case receiver != nil && len(c.args) > 0 && !c.args[0].has(isGenerator) && !c.args[0].has(isState) && !f.reseeded &&
		f.fn != nil:
		doubt := f.doubt || len(c.args[0].effects()) == 0
		return value{{kind: random, call: "Rand." + o.Name() + " of a shared generator", pos: c.pos, doubt: doubt}}
	}
	return nil
}

// mutate writes v to the arguments that a function without a body changes.
func (f *frame) mutate(o *types.Func, c *site, v value) {
	v = v.data()
	for k, e := range c.exprs {
		if e == nil || k >= len(c.args) {
			continue
		}
		_, buffer := f.under(e).(*types.Slice)
		address, _ := ast.Unparen(e).(*ast.UnaryExpr)
		switch {
		case k == 0 && c.args[0].has(isWriter):
			for _, m := range c.args[0] {
				if m.kind == isWriter {
					m.env.write(m.target, v)
				}
			}
		case k > 0 && from(o) == "reflect" && strings.HasPrefix(o.Name(), "Set"): // what it writes to is not followed
			f.sink(c.args[k].doubted(true), "")
		case buffer && strings.HasPrefix(o.Name(), "Read"), o.Name() == "Need",
			k > 0 && decoder.MatchString(o.Name()) && (f.refers(e) || address != nil):
			f.write(e, v)
		case k == 0 && from(o) != "time" && mutator.MatchString(o.Name()), k == 1 && strings.HasPrefix(o.Name(), "Put"):
			if c.args[k].has(isState) && !output.MatchString(from(o)+".") {
				f.change(v)
			} else if !output.MatchString(from(o) + ".") {
				f.write(e, v)
			}
		}
	}
}
