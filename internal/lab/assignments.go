package lab

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// assigned is the file that declares the functions which tracking and pacing call.
const assigned = `package %[1]s

import inside %[2]q

func mcheckAssigned() { inside.Assigned() }

func mcheckTimer(owner interface{}, name string, stopped bool) { inside.TimerSet(owner, name, stopped) }

func mcheckAssignedIn(owner interface{}) { inside.AssignedIn(owner) }
`

// tracking adds a call after each statement that may change a field, so that a change of a server's variables is
// attributed to its line.
func tracking(file *ast.File) []splice.Change {
	var changes []splice.Change
	var function *ast.FuncDecl
	ast.Inspect(file, func(n ast.Node) bool {
		if n, ok := n.(*ast.FuncDecl); ok {
			function = n
			return n.Name.Name != "String" && n.Name.Name != "Error" // called while variables are read
		}
		for _, s := range statements(n) {
			call := ""
			if changesField(s) {
				call = "; mcheckAssigned()"
				if name := owner(function, s); name != "" {
					call = "; mcheckAssignedIn(" + name + ")"
				}
			}
			if call += timerCall(function, s); call != "" {
				changes = append(changes, splice.Insert(s.End(), call))
			}
		}
		return true
	})
	return changes
}

// statements returns those that a node has as a list, if any.
func statements(n ast.Node) []ast.Stmt {
	switch n := n.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}

// owner returns the name of a variable that may be the server at a statement of a function, or "": a pointer receiver,
// or the variable that the function defines as &Raft{...} or new(Raft).
func owner(f *ast.FuncDecl, s ast.Stmt) (name string) {
	if f == nil || f.Body == nil || s.End() > f.End() { // the statement is in a function literal at package level
		return ""
	}
	if f.Recv != nil && len(f.Recv.List) == 1 && len(f.Recv.List[0].Names) == 1 {
		if _, ok := f.Recv.List[0].Type.(*ast.StarExpr); ok {
			name = f.Recv.List[0].Names[0].Name
		}
	}
	for _, earlier := range f.Body.List {
		if a, ok := earlier.(*ast.AssignStmt); ok && a.Tok == token.DEFINE && a.End() <= s.Pos() && f.Recv == nil {
			if text := types.ExprString(a.Rhs[0]); strings.HasPrefix(text, "&Raft{") || text == "new(Raft)" {
				name = splice.LastName(a.Lhs[0])
			}
		}
	}
	if name == "_" {
		return ""
	}
	return name
}

func changesField(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.AssignStmt:
		for _, x := range s.Lhs {
			if isField(x) {
				return true
			}
		}
	case *ast.IncDecStmt:
		return isField(s.X)
	case *ast.ExprStmt: // such as atomic.StoreInt32(&rf.state, leader)
		if call, ok := s.X.(*ast.CallExpr); ok && len(call.Args) > 0 {
			address, ok := call.Args[0].(*ast.UnaryExpr)
			return ok && isField(address.X)
		}
	}
	return false
}

func isField(x ast.Expr) bool {
	switch x := ast.Unparen(x).(type) {
	case *ast.SelectorExpr, *ast.StarExpr:
		return true
	case *ast.IndexExpr:
		return isField(x.X)
	}
	return false
}
