package effects

import (
	"go/ast"
	"go/constant"
	"go/types"
	"path"
	"path/filepath"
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
	decls    map[types.Object]ast.Node // top-level declarations
	funcs    map[types.Object]*function
	methods  map[string][]*types.Func
	literals map[*ast.FuncLit]*function
	defs     map[types.Object][]definition
	ignored  map[types.Object]bool // fields that are not part of the state
	calls    []definition          // every call, with its declaration
	entries  []entry
	builders map[ast.Node]bool // the declarations that put the model together
	live     map[ast.Node]bool // those to which they refer, directly or not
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
	for n := range ast.Preorder(decl) {
		switch n := n.(type) {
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

// locate adds the entries for a function of the running program.
func (x *index) locate(r root) {
	q := x.packageOf(r)
	if q == nil || !q.analysed {
		return
	}
	var found []*function
	if _, names := r.symbol(); !closure.MatchString(r.Name) && len(names) > 0 {
		o := q.types.Scope().Lookup(names[0])
		if o != nil && len(names) > 1 {
			o, _, _ = types.LookupFieldOrMethod(o.Type(), true, q.types, names[1])
		}
		if fn := x.funcs[origin(o)]; fn != nil {
			found = append(found, fn)
		}
	}
	for _, f := range q.files {
		if len(found) == 0 && filepath.Base(x.fset.File(f.Pos()).Name()) == path.Base(r.File) {
			found = x.literalsAt(f, r.Line)
		}
	}
	if len(found) == 0 {
		x.miss("the source of %s was not found; it may have changed since the program was built", r.Role)
	}
	for _, fn := range found {
		x.entries = append(x.entries, entry{role: r.Role, fn: fn, bound: fn.sig.Params().Len() == r.Params})
	}
}

// literalsAt returns the function literals that begin in a line, or else the innermost one around it.
func (x *index) literalsAt(f *ast.File, line int) (found []*function) {
	var around []*function
	ast.Inspect(f, func(n ast.Node) bool {
		lit, _ := n.(*ast.FuncLit)
		if fn := x.literals[lit]; fn != nil {
			first, last := x.fset.Position(lit.Pos()).Line, x.fset.Position(lit.End()).Line
			if first == line {
				found = append(found, fn)
			} else if first < line && line <= last {
				around = []*function{fn}
			}
		}
		return true
	})
	if found == nil {
		return around
	}
	return found
}

// roleOf returns the role of the entry that an expression is or names, or "".
func (x *index) roleOf(e ast.Expr) string {
	o := x.object(e)
	if defs := x.defs[o]; len(defs) == 1 && defs[0].call == nil {
		e, o = defs[0].value, x.object(defs[0].value)
	}
	for _, en := range x.entries {
		if en.fn != nil && (en.fn.Node == e || en.fn == x.funcs[o]) {
			return en.role
		}
	}
	return ""
}

// findWrapped finds the builders, and adds the functions that package spec hides in closures: the domain and the guards
// of an action, and the functions of lemmas, refinements and formulas.
func (x *index) findWrapped() {
	for _, c := range x.calls {
		role, args := "", []ast.Expr(nil)
		for call := c.call; call != nil && from(x.object(call.Fun)) == specPath; { // along spec.Do(...).Guards(...)
			args = append(args, call.Args...)
			method, ok := call.Fun.(*ast.SelectorExpr)
			if call = nil; ok {
				call, _ = method.X.(*ast.CallExpr)
			}
		}
		for _, arg := range args {
			if r := x.roleOf(arg); r != "" {
				role, x.builders[c.decl] = r, true
			}
		}
		if role != "" && !slices.Contains([]string{"By", "Receives"}, x.object(c.call.Fun).Name()) {
			x.enter(role, c.call.Args, false)
		}
	}
	for _, c := range x.calls { // a helper may stand between the builder and package spec
		if slices.ContainsFunc(c.call.Args, func(arg ast.Expr) bool { return x.roleOf(arg) != "" }) {
			x.builders[c.decl] = true
		}
	}
	for _, c := range x.calls {
		if n := named(x.info.TypeOf(c.call)); n != nil && from(n.Obj()) == specPath {
			x.findNamed(c, n)
		}
	}
	for decl := range x.builders {
		x.reach(decl)
	}
}

// findNamed handles a call that returns a part of a model, or a whole one.
func (x *index) findNamed(c definition, result *types.Named) {
	callee := x.object(c.call.Fun)
	if x.builders[x.decls[callee]] {
		for _, arg := range c.call.Args {
			x.reach(arg)
		}
	}
	kind := result.Obj().Name()
	if from(callee) != specPath || len(c.call.Args) < 2 || x.ofState(result) == 0 ||
		!slices.Contains([]string{"Property", "Lemma"}, kind) {
		return
	}
	name := x.text(c.call.Args[0])
	hidden := kind == "Lemma" || !slices.Contains([]string{"Invariant", "StepInvariant", "Reachable", "ReachableStep"},
		callee.Name())
	if !hidden || !slices.Contains(x.Names, name) {
		return
	}
	twin := func(d definition) bool { // another model may have a property of this name
		return d.call != c.call && x.object(d.call.Fun) == callee && x.text(d.call.Args[0]) == name &&
			(x.builders[d.decl] || !x.builders[c.decl])
	}
	for n := range ast.Preorder(c.call) {
		if call, ok := n.(*ast.CallExpr); ok && from(x.object(call.Fun)) == specPath {
			x.enter(strings.ToLower(kind)+" "+name, call.Args, slices.ContainsFunc(x.calls, twin))
		}
	}
}

// enter adds the functions among some arguments as entries.
func (x *index) enter(role string, args []ast.Expr, doubt bool) {
	for _, arg := range args {
		if _, ok := x.under(arg).(*types.Signature); ok && x.roleOf(arg) == "" {
			x.entries = append(x.entries, entry{role: role, expr: arg, doubt: doubt})
		}
	}
}

// ofState returns 2 if a generic type of package spec is instantiated with the model's state, 1 if it may be, or 0.
func (x *index) ofState(n *types.Named) int {
	if n == nil || n.TypeArgs().Len() == 0 {
		return 0
	}
	switch state := types.Unalias(n.TypeArgs().At(0)).(type) {
	case *types.TypeParam:
		return 1
	case *types.Named:
		if state.Obj().Name() == x.State {
			return 2
		}
		return 0
	default:
		if x.State == "" || x.State == state.String() {
			return 2
		}
		return 0
	}
}

// findInit adds the expression of Init if that is not a function of the user, as with spec.Only.
func (x *index) findInit() {
	if slices.ContainsFunc(x.entries, func(e entry) bool { return e.role == "Init" }) {
		return
	}
	var best []definition
	most := 1
	for field, defs := range x.defs {
		for k := 0; field.Name() == "Init" && from(field) == specPath && k < len(defs); k++ {
			d := defs[k]
			score := x.ofState(named(x.info.TypeOf(d.whole)))
			if score > 0 && x.live[d.decl] {
				score += 2
			}
			if score > most {
				best, most = nil, score
			}
			if score == most {
				best = append(best, d)
			}
		}
	}
	for _, d := range best {
		x.entries = append(x.entries, entry{role: "Init", expr: d.value, doubt: len(best) > 1 || most == 1})
		x.reach(d.value)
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
