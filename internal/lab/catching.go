package lab

import (
	"go/ast"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// caught is the file that a package gets in which catching has changed a function.
const caught = `package %[1]s

import inside %[2]q

var mcheckCatch = inside.Catch
`

// goroutines is what a package says about the functions with which its goroutines begin.
type goroutines struct {
	names    map[string]bool
	recovers bool // so a panic need not end the process, and none is caught
}

// started returns the function that a go statement or a call of AfterFunc starts, or nil.
func started(n ast.Node) ast.Expr {
	switch n := n.(type) {
	case *ast.GoStmt:
		return ast.Unparen(n.Call.Fun)
	case *ast.CallExpr:
		if splice.LastName(n.Fun) == "AfterFunc" && len(n.Args) == 2 {
			return n.Args[1]
		}
	}
	return nil
}

// survey notes what a file says. It changes nothing.
func (g *goroutines) survey(file *ast.File) []splice.Change {
	ast.Inspect(file, func(n ast.Node) bool {
		if f := started(n); f != nil {
			g.names[splice.LastName(f)] = true
		}
		if name, ok := n.(*ast.Ident); ok && name.Name == "recover" {
			g.recovers = true
		}
		return true
	})
	return nil
}

// catching lets the functions with which goroutines begin defer inside.Catch.
func (g *goroutines) catching(file *ast.File) (changes []splice.Change) {
	guard := func(body *ast.BlockStmt) {
		if body != nil && len(body.List) > 0 {
			brace := splice.At(body.Lbrace)
			changes = append(changes, splice.Replace(brace, brace+1, "{ defer mcheckCatch();"))
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		if f, ok := started(n).(*ast.FuncLit); ok {
			guard(f.Body)
		}
		switch n := n.(type) {
		case *ast.FuncDecl:
			if g.names[n.Name.Name] {
				guard(n.Body)
			}
		case *ast.AssignStmt:
			if f, ok := n.Rhs[0].(*ast.FuncLit); ok && g.names[splice.LastName(n.Lhs[0])] {
				guard(f.Body)
			}
		}
		return !g.recovers
	})
	return changes
}
