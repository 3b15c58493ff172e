package lab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A goPackage is what go list tells of a package.
type goPackage struct {
	Dir         string
	ImportPath  string
	Name        string
	GoFiles     []string
	TestGoFiles []string
	Imports     []string
	Module      *struct{ Path, Dir string }
	Error       *struct{ Err string }
}

// A Target is a package with a lab's Raft, or one whose servers use such a Raft.
type Target struct {
	Package goPackage
	Raft    goPackage // the one with Make, which may be Package
	Tests   []string  // the course's, in the order of the source
	Race    bool      // whether to look for data races, which takes longer
	labrpc  goPackage
	module  []goPackage // all of its module that it needs, itself included

	persister goPackage // the one with the Persister, which may be Raft
}

// ours returns the import path that a package of ours has in the module of the target.
func (t *Target) ours(name string) string {
	if name == "lab/labrpc" {
		return t.labrpc.ImportPath
	}
	return t.Package.Module.Path + "/" + directory + "/" + name
}

// Find looks for a lab's Raft in the package that pattern names, seen from dir.
func Find(ctx context.Context, dir, pattern string) (*Target, error) {
	list := exec.CommandContext(ctx, "go", "list", "-e", "-deps", "-json=Dir,ImportPath,Name,GoFiles,TestGoFiles,Imports,Module,Error", pattern)
	list.Dir = dir
	out, err := list.Output()
	if err != nil && interrupted(ctx) {
		return nil, ctx.Err()
	}
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) {
		if strings.Contains(string(exit.Stderr), "go.mod file not found") {
			return nil, fmt.Errorf(`%s is not in a Go module (for a lab from 2020 or earlier, run "go mod init 6.824" `+
				`in the parent directory of labrpc, and import "6.824/labrpc" instead of "../labrpc")`, pattern)
		}
		return nil, fmt.Errorf("go list %s: %s", pattern, strings.TrimSpace(string(exit.Stderr)))
	} else if err != nil {
		return nil, err
	}
	t := &Target{}
	var all []goPackage
	for dec := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p goPackage
		if err := dec.Decode(&p); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		all = append(all, p) // dependencies come first
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s matches no package", pattern)
	}
	t.Package = all[len(all)-1]
	if t.Package.Error != nil {
		return nil, fmt.Errorf("%s: %s", pattern, t.Package.Error.Err)
	}
	if t.Package.Module == nil {
		return nil, fmt.Errorf("%s is not in a Go module", pattern)
	}
	for _, p := range all {
		if p.Module != nil && p.Module.Path == t.Package.Module.Path {
			t.module = append(t.module, p)
			if p.Name == "labrpc" {
				t.labrpc = p
			}
		}
	}
	if t.labrpc.Dir == "" {
		return nil, fmt.Errorf("%s does not import the course's package labrpc", t.Package.ImportPath)
	}
	if err := t.findTests(); err != nil {
		return nil, err
	}
	return t, t.findMake()
}

// findTests lists the tests of the package.
func (t *Target) findTests() error {
	for _, name := range t.Package.TestGoFiles {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(t.Package.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") && f.Name.Name != "TestMain" && f.Type.Params.NumFields() == 1 {
				t.Tests = append(t.Tests, f.Name.Name)
			}
		}
	}
	return nil
}

// findMake looks for the lab's function Make, and the type of its third parameter: in the package,
// or else in those that it imports.
func (t *Target) findMake() error {
	for _, p := range slices.Backward(t.module) {
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, 0)
			if err != nil {
				return err
			}
			for _, d := range file.Decls {
				if pointer := diskOfMake(d); pointer != nil {
					t.Raft, t.persister = p, p
					if qualified, ok := pointer.X.(*ast.SelectorExpr); ok {
						return t.findPersister(file, qualified.X.(*ast.Ident).Name)
					}
					return nil
				}
			}
		}
	}
	return fmt.Errorf("neither %s nor its imports define "+
		"Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)", t.Package.ImportPath)
}

// diskOfMake returns the type of the third parameter of Make, or nil if d is not that function.
func diskOfMake(d ast.Decl) *ast.StarExpr {
	f, ok := d.(*ast.FuncDecl)
	if !ok || f.Name.Name != "Make" || f.Recv != nil || f.Type.Params.NumFields() != 4 {
		return nil
	}
	var types []ast.Expr
	for _, p := range f.Type.Params.List {
		for range max(len(p.Names), 1) {
			types = append(types, p.Type)
		}
	}
	pointer, _ := types[2].(*ast.StarExpr)
	return pointer
}

// findPersister finds the package that file knows by a name.
func (t *Target) findPersister(file *ast.File, name string) error {
	for _, p := range t.module {
		for _, i := range file.Imports {
			if strings.Trim(i.Path.Value, `"`) == p.ImportPath && (i.Name != nil && i.Name.Name == name || i.Name == nil && p.Name == name) {
				t.persister = p
				return nil
			}
		}
	}
	return fmt.Errorf("%s: cannot find package %s, which defines the Persister", t.Package.ImportPath, name)
}
