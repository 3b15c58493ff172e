package effects

import (
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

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
	roles, uses := map[*ast.CallExpr]string{}, map[string]int{}
	for _, c := range x.calls {
		for call := c.call; call != nil && from(x.object(call.Fun)) == specPath; { // along spec.Do(...).Guards(...)
			for _, arg := range call.Args {
				if r := x.roleOf(arg); r != "" {
					roles[c.call], x.builders[c.decl] = r, true
					if call == c.call {
						uses[r]++
					}
				}
			}
			method, ok := call.Fun.(*ast.SelectorExpr)
			if call = nil; ok {
				call, _ = method.X.(*ast.CallExpr)
			}
		}
	}
	for _, c := range x.calls {
		// The model shows its bounds. Another model may use the same function with other guards or another domain.
		role := roles[c.call]
		if role != "" && !slices.Contains([]string{"By", "Receives", "Bound"}, x.object(c.call.Fun).Name()) {
			x.enter(role, c.call.Args, uses[role] > x.entriesOf(role))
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

// entriesOf counts the functions that the model shows for a role.
func (x *index) entriesOf(role string) (n int) {
	for _, e := range x.entries {
		if e.role == role && e.fn != nil {
			n++
		}
	}
	return n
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
	var all []ast.Expr // the running program does not tell which of them it has evaluated
	for field, defs := range x.defs {
		for k := 0; field.Name() == "Init" && from(field) == specPath && k < len(defs); k++ {
			d := defs[k]
			_, literal := d.value.(*ast.FuncLit)
			if !literal && x.funcs[x.object(d.value)] == nil && x.ofState(named(x.info.TypeOf(d.whole))) > 0 {
				all = append(all, d.value)
			}
		}
	}
	for _, e := range all {
		x.entries = append(x.entries, entry{role: "Init", expr: e, doubt: len(all) > 1})
	}
	if len(all) == 1 {
		x.reach(all[0])
	}
}
