package effects

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
)

// This file handles the places where the analysis cannot follow a value or a call. None of them leads to an error.

var (
	// pure matches the functions that keep nothing of their arguments, except in their results.
	pure = regexp.MustCompile(`^(time|strconv|math|math/(bits|rand|rand/v2)|cmp|errors|unicode|runtime|runtime/debug)\.|` +
		`^fmt\.(Sprint|Errorf|Print)|^(log|log/slog|testing)\.|^encoding/json\.Marshal|^\.Error$`)
	// pureFunction matches those that do so unless they are methods.
	pureFunction = regexp.MustCompile(`^(strings|bytes|path|path/filepath|encoding/hex|context)\.`)
	// followed matches those whose changes mutate describes completely.
	followed = regexp.MustCompile(`^(` + module + `/[a-z/]+|slices|maps|sync|sync/atomic|expvar)\.|^fmt\.Fprint|` +
		`^(strings|bytes)\.(Write.*|String|Len)$|^encoding/json\.(NewEncoder|Encode)$`)
)

// escape warns of the effects in v, and of those that decide whether the current statement runs.
func (f *frame) escape(v value) {
	if f.fn != nil {
		f.sink(v.join(f.control).doubted(true), "")
	}
}

// contained reports whether all that a call without a body does with its arguments is followed or is output.
func (f *frame) contained(o *types.Func, c *site) bool {
	name := from(o) + "." + o.Name()
	return pure.MatchString(name) || followed.MatchString(name) ||
		o.Signature().Recv() == nil && pureFunction.MatchString(name) || len(c.exprs) > 0 && f.console(c.exprs[0])
}

// console reports whether e is standard output or standard error, or a writer that is made for one of them.
func (f *frame) console(e ast.Expr) bool {
	if call, ok := e.(*ast.CallExpr); ok {
		return from(f.object(call.Fun)) == "log" || len(call.Args) > 0 && f.console(call.Args[0])
	}
	return slices.Contains([]string{"os", "io"}, from(f.object(e)))
}

// aliased reports whether e refers to memory that may be read under another name. Fields and package variables are
// taken to be the one name of what they refer to.
func (f *frame) aliased(e ast.Expr) bool {
	switch ast.Unparen(e).(type) {
	case *ast.UnaryExpr, *ast.SliceExpr, *ast.SelectorExpr, *ast.IndexExpr:
		return false
	}
	v, ok := f.object(e).(*types.Var)
	return f.refers(e) && !f.console(e) && !(ok && v.Kind() == types.PackageVar)
}

// replace notes that an assignment may remove the effects that a variable, or a part of it, has had so far.
func (f *frame) replace(to ast.Expr) {
	var part types.Object
	for {
		switch e := ast.Unparen(to).(type) {
		case *ast.SelectorExpr:
			to, part = e.X, f.object(e)
		case *ast.IndexExpr:
			to = e.X
		case *ast.StarExpr:
			to = e.X
		default:
			if o := f.object(e); o != nil && f.owner(o) != nil {
				vars := f.owner(o).vars
				vars[o] = vars[o].edit(func(m *mark) bool {
					m.doubt = m.doubt || m.kind >= clock && (part == nil || m.in == nil || m.in == part)
					return true
				})
			}
			return
		}
	}
}

// noteValue records e if it is a function that is not called on the spot.
func (x *index) noteValue(e ast.Expr, called bool) {
	_, literal := e.(*ast.FuncLit)
	if _, declared := x.object(e).(*types.Func); !called && (literal || declared) {
		x.functions = append(x.functions, e)
	}
}

// receivers returns the marks of all receivers to which the program binds a method.
func (f *frame) receivers(method *function) value {
	v := value{{kind: fromOutside}}
	for _, e := range f.functions {
		if receiver := f.receiver(e); receiver != nil && f.funcs[f.object(e)] == method {
			v = v.join(f.eval(receiver).edit(func(m *mark) bool { return m.kind >= clock }).doubted(true))
		}
	}
	return v
}

// unknown calls a function of unknown origin, as if it were any function of its type that the program uses as a value.
func (f *frame) unknown(callee ast.Expr, c *site) (results []value) {
	f.escape(value(nil).join(c.args...))
	for _, e := range f.functions {
		if types.Identical(f.under(e), f.under(callee)) {
			results = merge(results, f.apply((&frame{flow: f.flow}).eval(e).doubted(true), c))
		}
	}
	for k, v := range results {
		results[k] = v.doubted(true)
	}
	return results
}

// callBack runs the methods that a function without a body can call through its parameters, as sort.Sort calls Less.
func (f *frame) callBack(o *types.Func, c *site, args value) (v value) {
	doubt := f.doubt
	f.doubt = true
	for k, p := range parameters(o.Signature()) {
		wanted, ok := p.Type().Underlying().(*types.Interface)
		if !ok || k >= min(len(c.exprs), len(c.args)) || c.exprs[k] == nil {
			continue
		}
		for name := range wanted.Methods() {
			for _, m := range f.methodsOf(f.info.TypeOf(c.exprs[k]), name.Name()) {
				if fn := f.funcs[m]; fn != nil {
					v = v.join(f.descend(fn, nil, &site{pos: c.pos, args: []value{c.args[k], args, args}})...)
				}
			}
		}
	}
	f.doubt = doubt
	return v.data().doubted(true)
}
