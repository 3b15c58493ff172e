package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"slices"
	"sort"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// rewrite lets the compiler see the files of a package with what apply asks for. Files
// for which it asks for nothing stay as they are.
func (o *overlay) rewrite(p goPackage, apply func(*ast.File) []splice.Change) error {
	for _, name := range append(slices.Clone(p.GoFiles), p.TestGoFiles...) {
		path := filepath.Join(p.Dir, name)
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		if err != nil {
			return fmt.Errorf("%s %w: %w", p.ImportPath, ErrCompile, err)
		}
		changes := apply(file)
		if len(changes) == 0 {
			continue
		}
		sort.Slice(changes, func(i, j int) bool { return changes[i].Start > changes[j].Start })
		text := string(source)
		for _, c := range changes {
			text = text[:c.Start] + c.Text + text[c.End:]
		}
		if err := o.add(path, []byte(text)); err != nil {
			return err
		}
	}
	return nil
}

// locking lets a file import our locks as package sync, unless the edited runtime makes that unnecessary.
func (t *Target) locking(file *ast.File) []splice.Change {
	if t.Warning() == "" {
		return nil
	}
	var changes []splice.Change
	for _, i := range file.Imports {
		if i.Path.Value == `"sync"` {
			text := `"` + t.ours("lab/locks") + `"`
			if i.Name == nil {
				text = "sync " + text
			}
			changes = append(changes, splice.Node(i.Path, text))
		}
	}
	return changes
}

// printing lets a file print to mcheckOutput in the place of the standard output: f(x)
// becomes f(mcheckOutput, x).
func printing(file *ast.File) []splice.Change {
	var changes []splice.Change
	ast.Inspect(file, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return true
		}
		if f, ok := call.Fun.(*ast.SelectorExpr); ok && slices.Contains([]string{"Print", "Printf", "Println"}, f.Sel.Name) {
			if pkg, ok := f.X.(*ast.Ident); ok && pkg.Name == "fmt" {
				changes = append(changes,
					splice.Replace(splice.At(f.Sel.Pos()), splice.At(f.Sel.Pos())+1, "Fp"),
					splice.Replace(splice.At(call.Lparen)+1, splice.At(call.Lparen)+1, "mcheckOutput, "))
			}
		}
		return true
	})
	return changes
}

// historyChecks lists the course's checks of histories by package, with the function of package inside that wraps each.
var historyChecks = map[string]struct{ function, wrapper string }{
	"porcupine":       {"CheckOperationsVerbose", "InRealTime"},
	"linearizability": {"CheckOperationsTimeout", "BoolInRealTime"},
}

// checking lets a file check histories by mcheckHistory, and returns the path of the package whose function that calls.
func checking(file *ast.File) (changes []splice.Change, imported string) {
	for _, i := range file.Imports {
		p := strings.Trim(i.Path.Value, `"`)
		if _, known := historyChecks[path.Base(p)]; known && i.Name == nil {
			imported = p
		}
	}
	name := path.Base(imported)
	ast.Inspect(file, func(n ast.Node) bool {
		if f, ok := n.(*ast.SelectorExpr); ok && f.Sel.Name == historyChecks[name].function {
			if pkg, ok := f.X.(*ast.Ident); ok && pkg.Name == name {
				changes = append(changes, splice.Node(f, "mcheckHistory"))
			}
		}
		return true
	})
	if len(changes) > 0 { // the file may have no other use of the package
		changes = append(changes, splice.Insert(file.FileEnd, "\nvar _ "+name+".Model\n"))
	}
	return changes, imported
}

// saving lets the methods by which a Persister is written tell that they were called.
func saving(file *ast.File) []splice.Change {
	var changes []splice.Change
	for _, d := range file.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok || f.Recv == nil || f.Body == nil || !mayWrite(f) || len(f.Recv.List[0].Names) == 0 {
			continue
		}
		if star, ok := f.Recv.List[0].Type.(*ast.StarExpr); ok {
			if name, ok := star.X.(*ast.Ident); ok && name.Name == "Persister" && f.Recv.List[0].Names[0].Name != "_" {
				after := splice.At(f.Body.Lbrace) + 1
				call := " defer mcheckSaved(" + f.Recv.List[0].Names[0].Name + ");"
				changes = append(changes, splice.Replace(after, after, call))
			}
		}
	}
	return changes
}

// mayWrite reports whether a method of the Persister may be one that saves, whatever its name.
func mayWrite(f *ast.FuncDecl) bool {
	return strings.HasPrefix(f.Name.Name, "Save") ||
		f.Name.IsExported() && f.Type.Params.NumFields() > 0 && !strings.HasPrefix(f.Name.Name, "Read")
}

// making lets calls of Make in a file of package p go to the function that watches it.
func (t *Target) making(p goPackage, file *ast.File) []splice.Change {
	var changes []splice.Change
	ast.Inspect(file, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) != 4 {
			return true
		}
		var name *ast.Ident
		switch f := call.Fun.(type) {
		case *ast.Ident:
			if p.Dir == t.Raft.Dir {
				name = f
			}
		case *ast.SelectorExpr:
			if q, ok := t.named(p, file, f.X); ok && q.Dir == t.Raft.Dir {
				name = f.Sel
			}
		}
		if name != nil && name.Name == "Make" {
			changes = append(changes, splice.Node(name, "McheckMake"))
		}
		return true
	})
	return changes
}
