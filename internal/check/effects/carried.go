package effects

// This file finds a Go variable that the body of a spec.Process sets in one step and reads in another. The search runs
// each step on its own, so the value would be lost.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// carriedVariables returns a finding for each such variable in the files of one package, and the number of processes.
// It looks at those whose labels are among the names. A write through a value of unknown type counts as lost.
func carriedVariables(fset *token.FileSet, files []*ast.File, info *types.Info, names []string) (all []finding, n int) {
	note := func(e ast.Expr, format, remedy string) {
		at := fset.Position(e.Pos())
		text := fmt.Sprintf("%s:%d: a step of a process "+format, filepath.Base(at.Filename), at.Line, types.ExprString(e))
		all = append(all, finding{Certain: true, Text: text, Remedy: remedy})
	}
	const store = "; if a later step needs the value, write to a field of the state"
	for _, b := range bodies(files, info) {
		if b.isOfOtherModel(names) {
			continue
		}
		n++
		lost := b.lostWrites()
		for _, write := range lost {
			note(write, "sets %s, which is not part of the state and is lost when the step ends",
				store+", and otherwise declare the variable inside its case")
		}
		if read := b.rereadValue(); read != nil && lost == nil {
			note(read, "reads %s, which the code above the switch sets anew before every step",
				store+", and otherwise read the state inside the case")
		}
		for _, read := range b.staleChoices() {
			note(read, "reads %s, but makes no choice", store)
		}
	}
	return all, n
}

// body is a function with a switch on a parameter of type Flow.
type body struct {
	info    *types.Info
	methods map[types.Object]*ast.FuncDecl // of the package
	params  *ast.FieldList
	block   *ast.BlockStmt
	cases   *ast.SwitchStmt
	ofState map[types.Object]ast.Expr // the variables that come from the state, with their initial values
}

// bodies returns a body for each such switch.
func bodies(files []*ast.File, info *types.Info) (all []*body) {
	methods := map[types.Object]*ast.FuncDecl{}
	for _, f := range files {
		for n := range ast.Preorder(f) {
			b := body{info: info, methods: methods}
			switch n := n.(type) {
			case *ast.FuncDecl:
				b.params, b.block, methods[info.Defs[n.Name]] = n.Type.Params, n.Body, n
			case *ast.FuncLit:
				b.params, b.block = n.Type.Params, n.Body
			}
			if b.block != nil {
				all = append(all, b.withSwitches()...)
			}
		}
	}
	return all
}

func (b *body) withSwitches() (all []*body) {
	for _, field := range b.params.List {
		if t, isQualified := field.Type.(*ast.SelectorExpr); !isQualified || t.Sel.Name != "Flow" || field.Names == nil {
			continue
		}
		flow := b.info.Defs[field.Names[0]]
		for n := range ast.Preorder(b.block) {
			if s, isSwitch := n.(*ast.SwitchStmt); isSwitch && flow != nil && b.variable(s.Tag) == flow {
				one := *b
				one.cases, all = s, append(all, &one)
			}
		}
	}
	return all
}

// isOfOtherModel reports whether the switch has a label that is not among the names.
func (b *body) isOfOtherModel(names []string) bool {
	return slices.ContainsFunc(b.cases.Body.List, func(clause ast.Stmt) bool {
		return slices.ContainsFunc(clause.(*ast.CaseClause).List, func(e ast.Expr) bool {
			label, isKnown := labelOf(e)
			return isKnown && !slices.Contains(names, label)
		})
	})
}

// staleChoices returns the uses of Flow.Choice in cases that declare no choice.
func (b *body) staleChoices() (all []ast.Expr) {
	mayChoose := func(e ast.Expr) bool { return !slices.Contains([]string{"At", "On"}, methodOf(e).Sel.Name) }
	for _, clause := range b.cases.Body.List {
		if labels := clause.(*ast.CaseClause).List; labels == nil || slices.ContainsFunc(labels, mayChoose) {
			continue
		}
		for n := range ast.Preorder(clause) {
			if e, isField := n.(*ast.SelectorExpr); isField && e.Sel.Name == "Choice" &&
				b.variable(e.X) == b.variable(b.cases.Tag) {
				all = append(all, e)
			}
		}
	}
	return all
}

// rereadValue returns a variable that copies a value of the state above the switch, and that a case after the first
// reads, or nil. Read from top to bottom, the code has an old value there, but the step gets the current one. A copy of
// the process's own record is only a short name for it.
func (b *body) rereadValue() ast.Expr {
	for n := range ast.Preorder(b.block) {
		name, isName := n.(*ast.Ident)
		if !isName || b.info.Defs[name] == nil || b.ofState[b.info.Defs[name]] == nil || n.Pos() > b.cases.Body.Pos() {
			continue
		}
		v := b.info.Defs[name]
		_, isRecord := v.Type().Underlying().(*types.Struct)
		_, isFunction := v.Type().Underlying().(*types.Signature)
		isConstant := b.info.Types[b.ofState[v]].Value != nil // such as the length of an array
		if b.isReference(name) || isFunction || isConstant || isRecord && b.dependsOnID(b.ofState[v]) {
			continue
		}
		reads := func(s ast.Stmt) bool { return b.readsFirst(s.(*ast.CaseClause).Body, place{variable: v}) }
		if all := b.cases.Body.List; len(all) > 1 && slices.ContainsFunc(all[1:], reads) {
			return name
		}
	}
	return nil
}

// dependsOnID reports whether a value is computed from a parameter other than the state, directly or through variables.
func (b *body) dependsOnID(value ast.Expr) bool {
	for n := range ast.Preorder(value) {
		e, _ := n.(ast.Expr)
		if v := b.variable(e); v != nil && b.ofState[v] == nil && within(v.Pos(), b.params) {
			return true
		} else if from := b.ofState[v]; b.isLocal(v) && from != nil && from.End() < value.Pos() && b.dependsOnID(from) {
			return true
		}
	}
	return false
}

// methodOf returns the x.f of a call x.f(...). For any other node, it returns a selector without a name.
func methodOf(n ast.Node) *ast.SelectorExpr {
	if call, isCall := n.(*ast.CallExpr); isCall {
		if method, isMethod := call.Fun.(*ast.SelectorExpr); isMethod {
			return method
		}
	}
	return &ast.SelectorExpr{Sel: &ast.Ident{}}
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

// placeOf returns the place of which an expression is a part. isIndirect reports that it lies behind a slice, a map or
// a pointer.
func (b *body) placeOf(e ast.Expr) (p place, isIndirect bool) {
	var whole ast.Expr
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if v := b.variable(e.X); v != nil {
			return place{v, e.Sel.Name}, b.isReference(e.X)
		}
		whole = e.X
	case *ast.IndexExpr:
		whole = e.X
	case *ast.StarExpr:
		whole = e.X
	default:
		return place{variable: b.variable(e)}, false
	}
	p, isIndirect = b.placeOf(whole)
	return p, isIndirect || b.isReference(whole)
}

func (b *body) isReference(e ast.Expr) bool {
	if t := b.info.TypeOf(e); t != nil {
		switch t.Underlying().(type) {
		case *types.Pointer, *types.Slice, *types.Map:
			return true
		}
	}
	return false
}

// mentions reports whether a node reads or writes a place.
func (b *body) mentions(n ast.Node, p place) (found bool) {
	ast.Inspect(n, func(n ast.Node) bool {
		if e, isField := n.(*ast.SelectorExpr); isField && b.variable(e.X) == p.variable {
			_, isMethod := b.info.Uses[e.Sel].(*types.Func)
			found = found || p.field == "" || e.Sel.Name == p.field || isMethod && b.isLocal(p.variable)
			return false
		}
		if e, isExpr := n.(ast.Expr); isExpr && b.variable(e) == p.variable {
			found = true
		}
		return !found
	})
	return found
}

// isLocal reports whether the function declares a variable, other than as a parameter.
func (b *body) isLocal(v types.Object) bool { return v != nil && within(v.Pos(), b.block) }

func within(at token.Pos, n ast.Node) bool { return at >= n.Pos() && at < n.End() }

// mutators are the methods with which the types of package spec change, and whose results may be used.
var mutators = []string{"Add", "Remove", "Tail", "Drop", "DropFunc"}

// writes lists what a node changes, apart from what its inner nodes do. It looks into methods to the given depth.
func (b *body) writes(n ast.Node, depth int) []ast.Expr {
	var passed ast.Expr // to code that probably changes it
	switch n := n.(type) {
	case *ast.AssignStmt:
		return n.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	case *ast.RangeStmt:
		return []ast.Expr{n.Key, n.Value}
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			passed = n.X
		}
	case *ast.ExprStmt: // a method whose source is elsewhere is called for its effect
		if method := methodOf(n.X); b.methods[origin(b.info.Uses[method.Sel])] == nil {
			passed = method.X
		}
	case *ast.CallExpr:
		if method := methodOf(n); b.changesReceiver(method, depth) {
			passed = method.X
		} else if name := types.ExprString(n.Fun); name == "copy" || name == "clear" || name == "delete" {
			passed = n.Args[0]
		}
	}
	if part, isSlice := passed.(*ast.SliceExpr); isSlice {
		passed = part.X
	}
	p, _ := b.placeOf(passed)
	if passed == nil || depth == methodDepth && !b.isLocal(p.variable) { // a configuration is often passed, to be read
		return nil
	}
	if b.isReference(passed) && !isAddress(n) {
		passed = &ast.StarExpr{Star: passed.Pos(), X: passed}
	}
	return []ast.Expr{passed}
}

func isAddress(n ast.Node) bool { _, is := n.(*ast.UnaryExpr); return is }

// methodDepth limits how far methods that call each other are followed.
const methodDepth = 3

func (b *body) changesReceiver(method *ast.SelectorExpr, depth int) bool {
	d := b.methods[origin(b.info.Uses[method.Sel])]
	if d == nil || d.Recv == nil || d.Body == nil || d.Recv.List[0].Names == nil || depth == 0 {
		return d == nil && slices.Contains(mutators, method.Sel.Name)
	}
	receiver := b.info.Defs[d.Recv.List[0].Names[0]]
	isOfReceiver := func(e ast.Expr) bool {
		p, isIndirect := b.placeOf(e)
		return isIndirect && p.variable == receiver
	}
	for n := range ast.Preorder(d.Body) {
		if !isAddress(n) && slices.ContainsFunc(b.writes(n, depth-1), isOfReceiver) {
			return true
		}
	}
	return false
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
		steps = append(steps, clause)
	}
	for _, step := range steps {
		for n := range ast.Preorder(step) {
			for _, target := range b.writes(n, methodDepth) {
				p, isIndirect := b.placeOf(target)
				if b.isOuter(p, step) && !seen[p] && !b.reachesState(n, step, p, isIndirect) && b.isReadFirst(p) {
					seen[p], all = true, append(all, target)
				}
			}
		}
	}
	return all
}

// isOuter reports whether a place is declared outside a step.
func (b *body) isOuter(p place, step ast.Node) bool {
	return p.variable != nil && !within(p.variable.Pos(), step)
}

// reachesState reports whether a write is to the state itself, or to a copy of a part of it that is then stored back.
func (b *body) reachesState(write, step ast.Node, p place, isIndirect bool) bool {
	initial := b.ofState[p.variable]
	if initial == nil || isIndirect {
		return initial != nil
	}
	isCopy := func(e ast.Expr) bool { return b.mentions(e, p) }
	isSource := func(e ast.Expr) bool { return strings.HasPrefix(types.ExprString(e), types.ExprString(initial)) }
	storesBack := func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt: // s.Nodes[i] = me
			return slices.ContainsFunc(n.Lhs, isSource) && slices.ContainsFunc(n.Rhs, isCopy)
		case *ast.CallExpr: // s.Nodes.Set(i, me)
			receiver, _ := b.placeOf(methodOf(n).X)
			return b.ofState[receiver.variable] != nil && slices.ContainsFunc(n.Args, isCopy) &&
				types.ExprString(methodOf(n).X) == types.ExprString(methodOf(initial).X)
		}
		return false
	}
	for n := range ast.Preorder(b.block) {
		// Above the switch, only a function or a deferred call can store it.
		isLater := n.Pos() >= write.End() && within(n.Pos(), step) || !within(n.Pos(), b.cases)
		if isLater && storesBack(n) {
			return true
		}
	}
	return false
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
			case *ast.IfStmt:
				if !sets(n.Init, isPlace) {
					return true
				}
				reads = reads || b.readsFirst([]ast.Stmt{n.Init}, p)
			case *ast.CaseClause:
				reads = reads || slices.ContainsFunc(n.List, isRead) || b.readsFirst(n.Body, p)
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
		if reads || sets(s, isPlace) {
			break
		}
	}
	return reads
}

// sets reports whether a statement assigns to a place on every path that leads past it.
func sets(s ast.Stmt, isPlace func(ast.Expr) bool) bool {
	switch s := s.(type) {
	case *ast.AssignStmt:
		return s.Tok == token.ASSIGN && slices.ContainsFunc(s.Lhs, isPlace)
	case *ast.BlockStmt:
		return slices.ContainsFunc(s.List, func(s ast.Stmt) bool { return sets(s, isPlace) })
	case *ast.IfStmt:
		return sets(s.Init, isPlace) || sets(s.Body, isPlace) && sets(s.Else, isPlace)
	}
	_, leaves := s.(*ast.ReturnStmt)
	return leaves
}
