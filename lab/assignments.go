package lab

import "go/ast"

// assigned is the file that declares the function which tracking calls.
const assigned = `package %[1]s

import inside %[2]q

func mcheckAssigned() { inside.Assigned() }
`

// tracking adds a call after each statement that may change a field, so that a change of a server's variables is
// attributed to its line.
func tracking(file *ast.File) []insertion {
	var changes []insertion
	ast.Inspect(file, func(n ast.Node) bool {
		var list []ast.Stmt
		switch n := n.(type) {
		case *ast.FuncDecl:
			return n.Name.Name != "String" && n.Name.Name != "Error" // called while variables are read
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		}
		for _, s := range list {
			if changesField(s) {
				changes = append(changes, insertion{at(s.End()), at(s.End()), "; mcheckAssigned()"})
			}
		}
		return true
	})
	return changes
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
