package fork

import (
	"go/ast"
	"go/token"
	"slices"
)

// This file propagates the constants that folding leaves in variables, fields, parameters and results.

// uses returns the places in scope that read the variable that id declares, and whether any place may change it.
func uses(scope ast.Node, id *ast.Ident) (reads []*ast.Ident, written bool) {
	ast.PreorderStack(scope, nil, func(n ast.Node, stack []ast.Node) bool {
		if use, ok := n.(*ast.Ident); ok && use != id && use.Obj == id.Obj {
			reads = append(reads, use)
			written = written || writes(stack[len(stack)-1], use)
		}
		return true
	})
	return reads, written
}

// writes reports whether parent may change x. The key of a composite literal counts, as it can name a field.
func writes(parent ast.Node, x ast.Expr) bool {
	switch p := parent.(type) {
	case *ast.AssignStmt:
		return slices.Contains(p.Lhs, x)
	case *ast.UnaryExpr:
		return p.Op == token.AND
	case *ast.KeyValueExpr:
		return p.Key == x
	}
	return false
}

// foldLocals substitutes local variables that are always true or false, and removes those that are not used.
func foldLocals(f *file, n, parent ast.Node) {
	unused := func(x ast.Expr) bool {
		id, ok := x.(*ast.Ident)
		if !ok || id.Name == "_" || id.Obj == nil || id.Obj.Pos() != id.Pos() {
			return false
		}
		reads, _ := uses(parent, id)
		return len(reads) == 0
	}
	if loop, ok := n.(*ast.RangeStmt); ok {
		switch {
		case unused(loop.Value):
			f.splice(loop.Key.End(), loop.Value.End(), "")
		case loop.Value == nil && (unused(loop.Key) || is(loop.Key, "_")):
			f.splice(loop.Key.Pos(), loop.Range, "")
		case unused(loop.Key):
			f.replace(loop.Key, "_")
		}
	}
	s, ok := n.(*ast.AssignStmt)
	if !ok || s.Tok != token.DEFINE {
		return
	}
	if _, ok := parent.(*ast.TypeSwitchStmt); ok {
		return
	}
	for k, x := range s.Lhs {
		outer, inIf := parent.(*ast.IfStmt)
		switch paired := len(s.Lhs) == len(s.Rhs); {
		case unused(x) && inIf && len(s.Lhs) == 1:
			f.splice(s.Pos(), outer.Cond.Pos(), "")
		case unused(x) && paired:
			f.removePair(s, k)
		case unused(x):
			f.replace(x, "_")
		case paired && isLiteral(s.Rhs[k]) && x.(*ast.Ident).Obj != nil && x.(*ast.Ident).Obj.Pos() == x.Pos():
			f.substitute(parent, x.(*ast.Ident), f.of(s.Rhs[k]))
		}
	}
}

// substitute replaces the reads of a variable by a value, unless the variable may change. It reports whether the
// variable was already unused.
func (f *file) substitute(scope ast.Node, id *ast.Ident, value string) bool {
	reads, written := uses(scope, id)
	if !written {
		for _, use := range reads {
			f.replace(use, value)
		}
	}
	return len(reads) == 0
}

// foldFields removes the boolean fields of Config that nothing sets to true. They select variants for proofs, logs and
// tests.
func foldFields(p *program) {
	declared, set, candidates := map[string]int{}, map[string]bool{}, map[string]bool{}
	p.walk(func(_ *file, n, parent ast.Node) {
		switch n := n.(type) {
		case *ast.TypeSpec:
			if s, ok := n.Type.(*ast.StructType); ok && n.Name.Name == "Config" {
				for _, field := range s.Fields.List {
					if len(field.Names) == 1 && is(field.Type, "bool") {
						candidates[field.Names[0].Name] = true
					}
				}
			}
		case *ast.Field:
			for _, id := range n.Names {
				declared[id.Name]++
			}
		case *ast.FuncDecl:
			declared[n.Name.Name]++
		case *ast.KeyValueExpr:
			set[nameOf(n.Key)] = set[nameOf(n.Key)] || !is(n.Value, "false")
		case *ast.SelectorExpr:
			set[n.Sel.Name] = set[n.Sel.Name] || writes(parent, n)
		}
	})
	constant := func(n ast.Node) bool {
		return candidates[nameOf(n)] && declared[nameOf(n)] == 1 && !set[nameOf(n)]
	}
	found := false
	p.walk(func(f *file, n, _ ast.Node) {
		if s, ok := n.(*ast.SelectorExpr); ok && constant(s) {
			f.replace(s, "false")
			found = true
		} else if kv, ok := n.(*ast.KeyValueExpr); ok && constant(kv.Key) {
			f.remove(kv)
			found = true
		}
	})
	p.walk(func(f *file, n, _ ast.Node) {
		if field, ok := n.(*ast.Field); ok && !found && len(field.Names) == 1 && constant(field.Names[0]) {
			f.remove(field)
		}
	})
}

// function is an unexported function or method with a unique name, which is only ever called.
type function struct {
	file  *file
	decl  *ast.FuncDecl
	calls []call
}

type call struct {
	file   *file
	expr   *ast.CallExpr
	parent ast.Node
}

// functions returns the functions all of whose calls are known, in source order.
func (p *program) functions() (all []*function) {
	byName, mentions := map[string]*function{}, map[string]int{}
	p.walk(func(f *file, n, _ ast.Node) {
		if d, ok := n.(*ast.FuncDecl); ok && !d.Name.IsExported() {
			byName[d.Name.Name] = &function{file: f, decl: d}
			all = append(all, byName[d.Name.Name])
		} else if id, ok := n.(*ast.Ident); ok {
			mentions[id.Name]++
		}
	})
	p.walk(func(f *file, n, parent ast.Node) {
		if c, ok := n.(*ast.CallExpr); ok && byName[nameOf(c.Fun)] != nil {
			fn := byName[nameOf(c.Fun)]
			fn.calls = append(fn.calls, call{f, c, parent})
		}
	})
	return slices.DeleteFunc(all, func(fn *function) bool {
		return len(fn.calls) == 0 || mentions[fn.decl.Name.Name] != len(fn.calls)+1
	})
}

// foldParameters removes a final parameter for which every call passes false.
func foldParameters(p *program) {
	for _, fn := range p.functions() {
		params := fn.decl.Type.Params
		varies := func(c call) bool {
			return len(c.expr.Args) != params.NumFields() || !is(c.expr.Args[len(c.expr.Args)-1], "false")
		}
		if len(params.List) == 0 || slices.ContainsFunc(fn.calls, varies) {
			continue
		}
		last := params.List[len(params.List)-1]
		if len(last.Names) == 1 && fn.file.substitute(fn.decl.Body, last.Names[0], "false") {
			fn.file.remove(last)
			for _, c := range fn.calls {
				c.file.remove(c.expr.Args[len(c.expr.Args)-1])
			}
			return // these edits must be made together
		}
	}
}

// foldCalls removes the calls of functions that do nothing, or only return true or false.
func foldCalls(p *program) {
	for _, fn := range p.functions() {
		body := fn.decl.Body.List
		for _, c := range fn.calls {
			if _, statement := c.parent.(*ast.ExprStmt); statement {
				if len(body) == 0 {
					c.file.remove(c.parent)
				}
			} else if r, ok := body[0].(*ast.ReturnStmt); ok && len(r.Results) == 1 && isLiteral(r.Results[0]) {
				c.file.replace(c.expr, nameOf(r.Results[0]))
			}
		}
	}
}
