package effects

import (
	"go/ast"
	"go/constant"
	"go/types"
	"reflect"
	"slices"
	"strings"
)

// function is a function with a body: a declaration or a literal.
type function struct {
	ast.Node
	body *ast.BlockStmt
	sig  *types.Signature
}

// A definition gives a value to a variable, a parameter or a field.
type definition struct {
	value ast.Expr
	field types.Object  // the field of the variable that is set; nil for all of it
	call  *ast.CallExpr // that passes the value to a parameter
	whole ast.Expr      // the struct whose field is set
	decl  ast.Node      // the top-level declaration that has it
}

// An entry is where the search enters the model's code: a function, or else an expression.
type entry struct {
	role  string
	fn    *function
	bound bool // fn is a method whose receiver is not a parameter
	expr  ast.Expr
	doubt bool // it may belong to another model
}

// index relates the names in a program to their definitions.
type index struct {
	*program
	subject
	decls     map[types.Object]ast.Node // top-level declarations
	funcs     map[types.Object]*function
	methods   map[string][]*types.Func
	literals  map[*ast.FuncLit]*function
	defs      map[types.Object][]definition
	ignored   map[types.Object]bool // fields that are not part of the state
	calls     []definition          // every call, with its declaration
	functions []ast.Expr            // those that are used as values
	entries   []entry
	builders  map[ast.Node]bool // the declarations that put the model together
	live      map[ast.Node]bool // those to which they refer, directly or not
}

func newIndex(p *program, s subject) *index {
	p.info = &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{},
		Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
		Implicits: map[ast.Node]types.Object{}, Instances: map[*ast.Ident]types.Instance{},
	}
	x := &index{
		program: p, subject: s, decls: map[types.Object]ast.Node{}, funcs: map[types.Object]*function{},
		methods: map[string][]*types.Func{}, literals: map[*ast.FuncLit]*function{},
		defs: map[types.Object][]definition{}, ignored: map[types.Object]bool{},
		builders: map[ast.Node]bool{}, live: map[ast.Node]bool{},
	}
	for _, q := range p.analysed {
		p.check(q)
		for _, f := range q.files {
			for _, d := range f.Decls {
				if group, ok := d.(*ast.GenDecl); ok {
					for _, one := range group.Specs {
						x.declare(one)
					}
				} else {
					x.declare(d)
				}
			}
		}
	}
	for _, r := range s.Roots {
		x.locate(r)
	}
	x.findWrapped()
	x.findInit()
	return x
}

// object returns what an expression names, as it was declared, or nil.
func (x *index) object(e ast.Expr) types.Object {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return origin(x.info.ObjectOf(e))
	case *ast.SelectorExpr:
		return x.object(e.Sel)
	case *ast.IndexExpr:
		if f, ok := x.object(e.X).(*types.Func); ok {
			return f
		}
	case *ast.IndexListExpr:
		return x.object(e.X)
	}
	return nil
}

func origin(o types.Object) types.Object {
	switch o := o.(type) {
	case *types.Var:
		return o.Origin()
	case *types.Func:
		return o.Origin()
	}
	return o
}

// under returns the underlying type of an expression, which is invalid if it is not known.
func (x *index) under(e ast.Expr) types.Type {
	if t := x.info.TypeOf(e); t != nil {
		return t.Underlying()
	}
	return types.Typ[types.Invalid]
}

// named returns the named type that t is or points to, or nil.
func named(t types.Type) *types.Named {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		t = p.Elem()
	}
	n, _ := types.Unalias(t).(*types.Named)
	return n
}

func from(o types.Object) string {
	if o == nil || o.Pkg() == nil {
		return ""
	}
	return o.Pkg().Path()
}

// text returns the value of a constant string, or "".
func (x *index) text(e ast.Expr) string {
	if v := x.info.Types[e].Value; v != nil && v.Kind() == constant.String {
		return constant.StringVal(v)
	}
	return ""
}

// element returns the value of an element of a composite literal, and its field if it has one.
func (x *index) element(lit *ast.CompositeLit, k int) (ast.Expr, types.Object) {
	t := x.under(lit)
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem().Underlying()
	}
	pair, keyed := lit.Elts[k].(*ast.KeyValueExpr)
	switch s, ok := t.(*types.Struct); {
	case ok && keyed:
		return pair.Value, x.object(pair.Key)
	case keyed:
		return pair.Value, nil
	case ok && k < s.NumFields():
		return lit.Elts[k], s.Field(k).Origin()
	}
	return lit.Elts[k], nil
}

// promoting returns the embedded field of a literal's struct that has the given field, or nil if there is none. Since
// Go 1.27, a literal may name a promoted field.
func (x *index) promoting(lit *ast.CompositeLit, field types.Object) types.Object {
	t := x.under(lit)
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem().Underlying()
	}
	s, ok := t.(*types.Struct)
	if !ok {
		return nil
	}
	if _, path, _ := types.LookupFieldOrMethod(s, true, field.Pkg(), field.Name()); len(path) > 1 {
		return s.Field(path[0]).Origin()
	}
	return nil
}

// declare indexes a top-level declaration.
func (x *index) declare(decl ast.Node) {
	define := func(o types.Object, d definition) {
		if d.decl = decl; o != nil {
			x.defs[o] = append(x.defs[o], d)
		}
	}
	assign := func(to ast.Expr, value ast.Expr) {
		if part, ok := to.(*ast.IndexExpr); ok {
			to = part.X
		}
		d := definition{value: value}
		if s, ok := to.(*ast.SelectorExpr); ok && x.info.Selections[s] != nil {
			d.whole = s.X
			if _, variable := s.X.(*ast.Ident); variable {
				define(x.object(s.X), definition{value: value, field: x.object(s)})
			}
		}
		define(x.object(to), d)
	}
	called := map[ast.Node]bool{}
	for n := range ast.Preorder(decl) {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			called[n.Sel] = true
			x.noteValue(n, called[n])
		case *ast.Ident:
			x.noteValue(n, called[n] || x.info.Uses[n] == nil)
		case *ast.FuncDecl:
			if f, ok := x.info.Defs[n.Name].(*types.Func); ok && n.Body != nil {
				x.decls[f], x.funcs[f] = n, &function{n, n.Body, f.Signature()}
				if n.Recv != nil {
					x.methods[f.Name()] = append(x.methods[f.Name()], f)
				}
			}
		case *ast.FuncLit:
			if sig, ok := x.under(n).(*types.Signature); ok {
				x.literals[n] = &function{n, n.Body, sig}
				x.noteValue(n, called[n])
			}
		case *ast.TypeSpec:
			x.decls[x.object(n.Name)] = n
		case *ast.StructType:
			if s, ok := x.under(n).(*types.Struct); ok {
				for k := range s.NumFields() {
					x.ignored[s.Field(k)] = x.ignored[s.Field(k)] || reflect.StructTag(s.Tag(k)).Get("spec") == "-"
				}
			}
		case *ast.ValueSpec:
			for k, name := range n.Names {
				if n == decl {
					x.decls[x.object(name)] = n
				}
				if len(n.Values) > 0 {
					assign(name, n.Values[min(k, len(n.Values)-1)])
				}
			}
		case *ast.AssignStmt:
			for k, to := range n.Lhs {
				assign(to, n.Rhs[min(k, len(n.Rhs)-1)])
			}
		case *ast.RangeStmt:
			assign(n.Value, n.X)
		case *ast.CompositeLit:
			for k := range n.Elts {
				value, field := x.element(n, k)
				define(field, definition{value: value, whole: n})
			}
		case *ast.CallExpr:
			called[n.Fun] = true
			x.calls = append(x.calls, definition{call: n, decl: decl})
			if f, ok := x.object(n.Fun).(*types.Func); ok && f.Signature().Params().Len() > 0 {
				for k, arg := range n.Args {
					params := f.Signature().Params()
					define(params.At(min(k, params.Len()-1)), definition{value: arg, call: n})
				}
				if from(f) == specPath && f.Name() == "IgnoreFields" {
					x.ignoreFields(n)
				}
			}
		}
	}
}

// ignoreFields notes the fields that a call of spec.IgnoreFields names.
func (x *index) ignoreFields(call *ast.CallExpr) {
	instance, ok := call.Fun.(*ast.IndexExpr)
	for k := 0; ok && k < len(call.Args); k++ {
		var field types.Object
		t := x.info.TypeOf(instance.Index)
		for name := range strings.SplitSeq(x.text(call.Args[k]), ".") {
			var in *types.Package
			if n := named(t); n != nil {
				in = n.Obj().Pkg()
			}
			if field, _, _ = types.LookupFieldOrMethod(t, true, in, name); field == nil {
				return
			}
			t = field.Type()
		}
		x.ignored[origin(field)] = true
	}
}

// reach marks a declaration or an expression as live, with all to which it refers.
func (x *index) reach(n ast.Node) {
	if n == nil || x.live[n] {
		return
	}
	x.live[n] = true
	for n := range ast.Preorder(n) {
		if name, ok := n.(*ast.Ident); ok && x.info.Uses[name] != nil {
			x.reach(x.decls[x.object(name)])
			if t := named(x.info.Uses[name].Type()); t != nil {
				x.reach(x.decls[t.Obj()])
			}
		}
	}
}

// definitions returns those of a variable that can apply to this model, and whether all of them certainly do.
func (x *index) definitions(o types.Object) (defs []definition, certain bool) {
	defs = x.defs[o]
	names := map[string]bool{}
	byName := keep(defs, func(d definition) bool { // as in step("Send", func...), for a helper step
		if d.call == nil || !slices.Contains(x.Names, x.text(d.call.Args[0])) {
			return false
		}
		names[x.text(d.call.Args[0])] = true
		return true
	})
	if len(names) > 0 && len(names) == len(byName) {
		return byName, true
	}
	// A variable is what the last assignment made it, wherever that is. A parameter or a field has many instances.
	if v, ok := o.(*types.Var); ok && (v.IsField() || v.Kind() == types.ParamVar) {
		defs = keep(byName, func(d definition) bool { return x.live[d.decl] || x.live[d.value] })
	}
	return defs, len(defs) == 1
}

// implementations returns the methods that a call of an interface's method can run in this model.
func (x *index) implementations(method *types.Func) []*types.Func {
	wanted, _ := method.Signature().Recv().Type().Underlying().(*types.Interface)
	receiver := func(f *types.Func) *types.Named { return named(f.Signature().Recv().Type()) }
	all := slices.DeleteFunc(slices.Clone(x.methods[method.Name()]), func(f *types.Func) bool {
		t := receiver(f)
		if t == nil || wanted == nil {
			return true
		}
		for m := range wanted.Methods() { // by name, since either type may be generic
			if o, _, _ := types.LookupFieldOrMethod(t, true, m.Pkg(), m.Name()); o == nil {
				return true
			}
		}
		return f.Signature().Params().Len() != method.Signature().Params().Len()
	})
	live := func(f *types.Func) bool { return x.live[x.decls[receiver(f).Obj()]] }
	declares := func(q *pkg) bool { return q.types == method.Pkg() }
	if !slices.ContainsFunc(all, live) && !slices.ContainsFunc(x.analysed, declares) {
		return nil // such as io.Writer, which the standard library implements
	}
	return keep(all, live)
}

// methodsOf returns the methods of a type that have one of the names.
func (x *index) methodsOf(t types.Type, names ...string) (methods []*types.Func) {
	for k := 0; t != nil && k < len(names); k++ {
		o, _, _ := types.LookupFieldOrMethod(t, true, nil, names[k])
		if m, ok := o.(*types.Func); ok {
			methods = append(methods, m.Origin())
		}
	}
	return methods
}

// keep returns the elements that are wanted, or all if none is.
func keep[T any](all []T, wanted func(T) bool) (kept []T) {
	for _, e := range all {
		if wanted(e) {
			kept = append(kept, e)
		}
	}
	if kept == nil {
		return all
	}
	return kept
}
