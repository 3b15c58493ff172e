package lab

import (
	"go/ast"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// subtests rewrites the calls of t.Run and t.Parallel, which package testing refuses in simulated time. A subtest
// becomes a plain call, so that its first fatal error ends the whole test.
func subtests(file *ast.File) (changes []splice.Change) {
	names := map[string]bool{} // of the parameters and fields of type *testing.T
	for n := range ast.Preorder(file) {
		if field, ok := n.(*ast.Field); ok && isTestingT(field.Type) {
			for _, name := range field.Names {
				names[name.Name] = true
			}
		}
	}
	for n := range ast.Preorder(file) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		f, ok := call.Fun.(*ast.SelectorExpr)
		if !ok {
			continue
		}
		t, ok := f.X.(*ast.Ident)
		switch {
		case !ok || !names[t.Name]:
		case f.Sel.Name == "Run" && len(call.Args) == 2:
			inline := "func(_ string, mcheckF func(*testing.T)) bool { mcheckF(" + t.Name + "); " +
				"return !" + t.Name + ".Failed() }"
			changes = append(changes, splice.Node(f, "("+inline+")"))
		case f.Sel.Name == "Parallel" && len(call.Args) == 0:
			changes = append(changes, splice.Node(f.Sel, "Helper"))
		}
	}
	return changes
}

func isTestingT(e ast.Expr) bool {
	if pointer, ok := e.(*ast.StarExpr); ok {
		if name, ok := pointer.X.(*ast.SelectorExpr); ok {
			pkg, ok := name.X.(*ast.Ident)
			return ok && pkg.Name == "testing" && name.Sel.Name == "T"
		}
	}
	return false
}
