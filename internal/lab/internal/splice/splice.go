// Package splice describes changes to the source of a lab, and has those that all kinds of labs need.
package splice

import (
	"fmt"
	"go/ast"
	"go/token"
)

// A Change replaces the bytes from Start to End of a source file. Lines stay where
// they are, for messages of the compiler and of panics.
type Change struct {
	Start, End int
	Text       string
}

// Replace returns a change.
func Replace(start, end int, text string) Change { return Change{start, end, text} }

// Node replaces a node.
func Node(n ast.Node, text string) Change { return Change{At(n.Pos()), At(n.End()), text} }

// Insert inserts text at a position.
func Insert(p token.Pos, text string) Change { return Change{At(p), At(p), text} }

// At returns the offset of a position in a file that has a token.FileSet of its own.
func At(p token.Pos) int { return int(p) - 1 }

// Pacing lets each loop of the forms "for {" and "for cond {" count its iterations in an inside.Loop. Simulated time
// advances only while all goroutines are blocked, so a loop that polls without sleeping would stop it.
func Pacing(file *ast.File) []Change {
	var changes []Change
	ast.Inspect(file, func(n ast.Node) bool {
		loop, ok := n.(*ast.ForStmt)
		if !ok || loop.Init != nil || loop.Post != nil {
			return true
		}
		head, body := At(loop.For)+len("for"), At(loop.Body.Lbrace)
		begin, end := fmt.Sprintf(" mcheckLoop := mcheckNewLoop(%t); ", Counts(loop)), "; mcheckLoop.Next() "
		if loop.Cond == nil {
			changes = append(changes, Change{head, body, begin + end})
		} else {
			changes = append(changes, Change{head, At(loop.Cond.Pos()), begin}, Change{At(loop.Cond.End()), body, end})
		}
		return true
	})
	return changes
}

// Counts reports whether a loop steps a variable of its condition, so that it is likely to end by itself.
func Counts(loop *ast.ForStmt) (found bool) {
	if loop.Cond == nil {
		return false
	}
	tested := map[string]bool{}
	ast.Inspect(loop.Cond, func(n ast.Node) bool {
		if name, ok := n.(*ast.Ident); ok {
			tested[name.Name] = true
		}
		return true
	})
	ast.Inspect(loop.Body, func(n ast.Node) bool {
		switch s := n.(type) {
		case *ast.IncDecStmt:
			found = found || tested[LastName(s.X)]
		case *ast.AssignStmt:
			for _, x := range s.Lhs {
				found = found || s.Tok != token.DEFINE && tested[LastName(x)] && isComparison(loop.Cond)
			}
		}
		return !found
	})
	return found
}

// isComparison reports whether a condition orders two values anywhere in it.
func isComparison(cond ast.Expr) (found bool) {
	ast.Inspect(cond, func(n ast.Node) bool {
		if b, ok := n.(*ast.BinaryExpr); ok {
			found = found || b.Op == token.LSS || b.Op == token.LEQ || b.Op == token.GTR || b.Op == token.GEQ
		}
		return !found
	})
	return found
}

// LastName returns the name of the variable or field that an expression denotes or indexes, or "".
func LastName(x ast.Expr) string {
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		return x.Name
	case *ast.SelectorExpr:
		return x.Sel.Name
	case *ast.IndexExpr:
		return LastName(x.X)
	}
	return ""
}
