package effects

// This file finds a Go variable that the body of a spec.Process sets in one step and reads in another. The search runs
// each step on its own, so the value would be lost. The test needs no imports, so it also works on embedded sources.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
)

// carriedVariables returns a finding for each such variable in the files of one package. It looks at the processes
// whose labels are among the names.
func carriedVariables(fset *token.FileSet, files []*ast.File, names []string) (all []finding) {
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	_, _ = (&types.Config{Error: func(error) {}}).Check("model", fset, files, info) // only the scopes matter
	for _, f := range files {
		for n := range ast.Preorder(f) {
			b := body{info: info}
			switch n := n.(type) {
			case *ast.FuncDecl:
				b.params, b.block = n.Type.Params, n.Body
			case *ast.FuncLit:
				b.params, b.block = n.Type.Params, n.Body
			}
			if !b.findSwitch(names) {
				continue
			}
			for _, write := range b.lostWrites() {
				at := fset.Position(write.Pos())
				all = append(all, finding{
					Certain: true,
					Text: fmt.Sprintf("%s:%d: a step of a process sets %s, which is not part of the state and is lost "+
						"when the step ends", filepath.Base(at.Filename), at.Line, types.ExprString(write)),
					Remedy: "; if a later step needs the value, write to a field of the state, and otherwise declare " +
						"the variable inside its case",
				})
			}
		}
	}
	return all
}

// body is a function that may be the body of a process.
type body struct {
	info    *types.Info
	params  *ast.FieldList
	block   *ast.BlockStmt
	cases   *ast.SwitchStmt
	ofState map[types.Object]ast.Expr // the variables that come from the state, with their initial values
}

// findSwitch finds the switch on a parameter of type Flow, unless it has a label of another model.
func (b *body) findSwitch(names []string) bool {
	if b.block == nil {
		return false
	}
	var flow types.Object
	for _, field := range b.params.List {
		if t, isQualified := field.Type.(*ast.SelectorExpr); isQualified && t.Sel.Name == "Flow" && len(field.Names) > 0 {
			flow = b.info.Defs[field.Names[0]]
		}
	}
	for n := range ast.Preorder(b.block) {
		if s, isSwitch := n.(*ast.SwitchStmt); isSwitch && flow != nil && b.cases == nil && b.variable(s.Tag) == flow {
			b.cases = s
		}
	}
	isForeign := func(clause ast.Stmt) bool {
		return slices.ContainsFunc(clause.(*ast.CaseClause).List, func(e ast.Expr) bool {
			label, isKnown := labelOf(e)
			return isKnown && !slices.Contains(names, label)
		})
	}
	return b.cases != nil && !slices.ContainsFunc(b.cases.Body.List, isForeign)
}

// labelOf returns the label that a case declares, if that is a literal.
func labelOf(e ast.Expr) (_ string, isKnown bool) {
	call, isCall := e.(*ast.CallExpr)
	if !isCall || len(call.Args) == 0 {
		return "", false
	}
	literal, isLiteral := call.Args[0].(*ast.BasicLit)
	if !isLiteral {
		return "", false
	}
	label, err := strconv.Unquote(literal.Value)
	return label, err == nil
}

// variable returns the variable that an expression names, or nil.
func (b *body) variable(e ast.Expr) types.Object {
	if name, isName := e.(*ast.Ident); isName {
		if v, isVariable := b.info.ObjectOf(name).(*types.Var); isVariable && !v.IsField() {
			return v
		}
	}
	return nil
}

// place is a variable, and the field of it that an expression goes through first, if any.
type place struct {
	variable types.Object
	field    string
}

// placeOf returns the place of which an expression is a part. isIndirect reports that it may lie behind a slice, a map
// or a pointer.
func (b *body) placeOf(e ast.Expr) (p place, isIndirect bool) {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if v := b.variable(e.X); v != nil {
			return place{v, e.Sel.Name}, false
		}
		return b.placeOf(e.X)
	case *ast.IndexExpr:
		p, _ = b.placeOf(e.X)
		return p, true
	case *ast.StarExpr:
		p, _ = b.placeOf(e.X)
		return p, true
	}
	return place{variable: b.variable(e)}, false
}

// mentions reports whether a node reads or writes a place.
func (b *body) mentions(n ast.Node, p place) (found bool) {
	ast.Inspect(n, func(n ast.Node) bool {
		if e, isField := n.(*ast.SelectorExpr); isField && b.variable(e.X) == p.variable {
			_, isMethod := b.info.Uses[e.Sel].(*types.Func)
			found = found || p.field == "" || e.Sel.Name == p.field || isMethod && b.ofState[p.variable] != nil
			return false
		}
		if e, isExpr := n.(ast.Expr); isExpr && b.variable(e) == p.variable {
			found = true
		}
		return !found
	})
	return found
}

// mutators are the methods with which the collections of package spec change.
var mutators = []string{"Add", "Append", "Remove", "Set", "Tail", "Truncate"}

// writes lists what a statement changes, apart from what its inner statements do.
func writes(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		return n.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	case *ast.UnaryExpr: // whoever gets the address of a plain variable usually sets it
		if _, isVariable := n.X.(*ast.Ident); isVariable && n.Op == token.AND {
			return []ast.Expr{n.X}
		}
	case *ast.ExprStmt:
		if call, isCall := n.X.(*ast.CallExpr); isCall {
			if method, isMethod := call.Fun.(*ast.SelectorExpr); isMethod && slices.Contains(mutators, method.Sel.Name) {
				return []ast.Expr{method.X}
			}
		}
	}
	return nil
}

// findOfState notes the first parameter, and the variables above the switch whose values depend on it.
func (b *body) findOfState() {
	b.ofState = map[types.Object]ast.Expr{}
	for _, field := range b.params.List {
		if _, isPointer := field.Type.(*ast.StarExpr); isPointer && len(field.Names) > 0 {
			b.ofState[b.info.Defs[field.Names[0]]] = &ast.UnaryExpr{Op: token.AND}
		}
	}
	note := func(name ast.Expr, value ast.Expr) {
		for v := range b.ofState {
			if b.variable(name) != nil && b.mentions(value, place{variable: v}) {
				b.ofState[b.variable(name)] = value
				return
			}
		}
	}
	for n := range ast.Preorder(b.block) {
		if a, isAssignment := n.(*ast.AssignStmt); isAssignment && n.Pos() < b.cases.Body.Pos() {
			for k, name := range a.Lhs {
				note(name, a.Rhs[min(k, len(a.Rhs)-1)])
			}
		} else if v, isDeclaration := n.(*ast.ValueSpec); isDeclaration && len(v.Values) > 0 {
			for k, name := range v.Names {
				note(name, v.Values[min(k, len(v.Values)-1)])
			}
		}
	}
}

// lostWrites returns one expression for each place that a step sets, and that a step reads before it has set it.
func (b *body) lostWrites() (all []ast.Expr) {
	b.findOfState()
	seen := map[place]bool{}
	var steps []ast.Node // the cases, and the functions above the switch that they may call
	for n := range ast.Preorder(b.block) {
		if _, isFunction := n.(*ast.FuncLit); isFunction && n.End() < b.cases.Pos() {
			steps = append(steps, n)
		}
	}
	for _, clause := range b.cases.Body.List {
		for _, s := range clause.(*ast.CaseClause).Body {
			steps = append(steps, s)
		}
	}
	for _, step := range steps {
		for n := range ast.Preorder(step) {
			for _, target := range writes(n) {
				p, isIndirect := b.placeOf(target)
				if b.isOuter(p, step) && !seen[p] && !b.reachesState(n, p, isIndirect) && b.isReadFirst(p) {
					seen[p], all = true, append(all, target)
				}
			}
		}
	}
	return all
}

// isOuter reports whether a place is declared outside a step and the cases.
func (b *body) isOuter(p place, step ast.Node) bool {
	isIn := func(n ast.Node) bool { return p.variable.Pos() >= n.Pos() && p.variable.Pos() < n.End() }
	return p.variable != nil && !isIn(step) && !isIn(b.cases.Body)
}

// reachesState reports whether a write is to the state itself, or to a copy of a part of it that is then stored.
func (b *body) reachesState(write ast.Node, p place, isIndirect bool) bool {
	initial := b.ofState[p.variable]
	if initial == nil {
		return false
	}
	_, isAssignment := write.(*ast.AssignStmt)
	isReplaced := isAssignment && p.field == ""
	if isIndirect || !isReplaced && b.mayBePointer(p.variable, initial) {
		return true
	}
	end := b.cases.Pos() // of the case that has the write
	for _, clause := range b.cases.Body.List {
		if clause.Pos() <= write.Pos() {
			end = clause.End()
		}
	}
	for n := range ast.Preorder(b.block) {
		isLater := n.Pos() >= write.End() && n.End() <= end || n.Pos() > b.cases.End()
		_, isDeferred := n.(*ast.DeferStmt)
		if (isDeferred || isLater) && slices.ContainsFunc(stored(n), func(e ast.Expr) bool { return b.mentions(e, p) }) {
			return true
		}
	}
	return false
}

// mayBePointer reports whether a variable with an initial value may point into the state.
func (b *body) mayBePointer(v types.Object, initial ast.Expr) bool {
	if t := v.Type().Underlying(); t != types.Typ[types.Invalid] {
		_, isPointer := t.(*types.Pointer)
		return isPointer
	}
	call, isCall := initial.(*ast.CallExpr) // of another package
	if !isCall {
		return true
	}
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	return !isMethod || method.Sel.Name != "Get"
}

// stored lists the values that a node may store somewhere.
func stored(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		return n.Rhs
	case *ast.CallExpr:
		return n.Args
	case *ast.DeferStmt:
		return []ast.Expr{n.Call}
	}
	return nil
}

// isReadFirst reports whether a case may read a place before it has set it.
func (b *body) isReadFirst(p place) bool {
	return slices.ContainsFunc(b.cases.Body.List, func(s ast.Stmt) bool {
		clause := s.(*ast.CaseClause)
		isReceived := slices.ContainsFunc(clause.List, func(e ast.Expr) bool { return b.mentions(e, p) })
		return !isReceived && b.readsFirst(clause.Body, p)
	})
}

// readsFirst reports whether some statements may read a place before they have set it.
func (b *body) readsFirst(list []ast.Stmt, p place) (reads bool) {
	isPlace := func(e ast.Expr) bool {
		field, isField := e.(*ast.SelectorExpr)
		return b.variable(e) == p.variable || isField && b.variable(field.X) == p.variable && field.Sel.Name == p.field
	}
	isRead := func(e ast.Expr) bool { return b.mentions(e, p) }
	// An update such as x += 1 reads its target only for itself. But an index or a pointer on the way to it is read.
	leadsToTarget := func(e ast.Expr) bool {
		target, _ := b.placeOf(e)
		isPointer := target.variable == p.variable && p.field == "" && b.ofState[p.variable] != nil && !isPlace(e)
		return isPointer || target.variable != p.variable && isRead(e)
	}
	for _, s := range list {
		ast.Inspect(s, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BlockStmt:
				reads = reads || b.readsFirst(n.List, p)
			case *ast.AssignStmt:
				reads = reads || slices.ContainsFunc(n.Rhs, isRead) || slices.ContainsFunc(n.Lhs, leadsToTarget)
			case *ast.IncDecStmt:
				reads = reads || leadsToTarget(n.X)
			case ast.Expr:
				reads = reads || b.mentions(n, p)
			default:
				return true
			}
			return false
		})
		a, isAssignment := s.(*ast.AssignStmt)
		if isSet := isAssignment && a.Tok == token.ASSIGN && slices.ContainsFunc(a.Lhs, isPlace); reads || isSet {
			break
		}
	}
	return reads
}
