package lab

import (
	"go/ast"
	"slices"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// seeded is the file that a package gets whose generators seeding has changed.
const seeded = `package %[1]s

import inside %[2]q

var mcheckSource = inside.NewSource
`

// seeding replaces the sources of math/rand that a file creates when the program starts. They are usually seeded from
// the real clock, and keep their state from one run to the next, so no run would repeat.
func seeding(file *ast.File) (changes []splice.Change) {
	if !slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool {
		return i.Path.Value == `"math/rand"` && i.Name == nil
	}) {
		return nil
	}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && (f.Name.Name != "init" || f.Recv != nil) {
			continue
		}
		for n := range ast.Preorder(d) {
			if f, ok := n.(*ast.SelectorExpr); ok && f.Sel.Name == "NewSource" {
				if pkg, ok := f.X.(*ast.Ident); ok && pkg.Name == "rand" {
					changes = append(changes, splice.Node(f, "mcheckSource"))
				}
			}
		}
	}
	if len(changes) > 0 { // the file may have no other use of the package
		changes = append(changes, splice.Insert(file.FileEnd, "\nvar _ rand.Source\n"))
	}
	return changes
}
