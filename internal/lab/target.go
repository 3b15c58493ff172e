package lab

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/sim/toolchain"
)

// A goPackage is a package of the checkout.
type goPackage struct {
	Dir         string
	ImportPath  string
	Name        string
	GoFiles     []string
	TestGoFiles []string
	Imports     []string
	Module      *struct{ Path, Dir string }
	Error       *struct{ Err string } // always nil: a package that cannot be loaded is an error

	externalTests []string
	local         map[string]string // directories of the imports that are in the checkout, by import path
}

// A Target is a package with a lab's Raft, or one whose servers use such a Raft.
type Target struct {
	Package goPackage
	Raft    goPackage // the one with Make, which may be Package; zero in a lab without Raft
	Tests   []string  // the course's, in the order of the source
	Race    bool      // whether to look for data races, which takes longer

	// Compiling, if set, is called before Build compiles the standard library, which it does once for each Go toolchain.
	Compiling func()

	setup  *toolchain.Setup // nil until prepare is called
	labrpc goPackage
	module []goPackage // all of its module that it needs, itself included

	persister goPackage // the one with the Persister, which may be Raft

	mapReduce *mapReduce // nil unless it is a MapReduce lab

	layout      *layout
	variadic    bool     // whether Make has optional parameters of the student's
	hasMakeDisk bool     // whether persister defines MakePersister()
	daemonFile  string   // the file of the course's tester that starts servers as processes, if it does
	measuring   []string // the tests that measure the memory of the process
}

const makeSignature = "Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)"

// IsModule reports whether the target is compiled in its own Go module, without rewriting its imports.
func (t *Target) IsModule() bool { return !t.layout.synthetic }

// ours returns the import path that a package of ours has in the module of the target.
func (t *Target) ours(name string) string {
	if name == "lab/labrpc" {
		return t.labrpc.ImportPath
	}
	return t.Package.Module.Path + "/" + directory + "/" + name
}

// Find loads the package that pattern names, seen from dir: a directory or an import path.
func Find(ctx context.Context, dir, pattern string) (*Target, error) {
	name := absolute(dir, pattern)
	if !exists(name) {
		out, err := goOutput(ctx, dir, "list", "-find", "-f", "{{.Dir}}", "--", pattern)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if name = strings.TrimSpace(string(out)); err != nil || !exists(name) {
			return nil, fmt.Errorf("%s is neither a directory nor the import path of a package", pattern)
		}
	}
	name, err := realPath(name)
	if err != nil {
		return nil, err
	}
	l, err := readLayout(ctx, name)
	if err != nil {
		return nil, err
	}
	t := &Target{layout: l, module: l.packages, Package: l.packages[len(l.packages)-1]}
	for _, p := range t.module {
		if p.Name == "labrpc" {
			t.labrpc = p
		}
	}
	if t.labrpc.Dir == "" {
		return nil, fmt.Errorf("%s does not import the course's package labrpc, or it is not in the checkout", pattern)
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
			return t.syntaxError(err)
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") && f.Name.Name != "TestMain" && f.Type.Params.NumFields() == 1 {
				t.Tests = append(t.Tests, f.Name.Name)
				if measuresMemory(f, file) {
					t.measuring = append(t.measuring, f.Name.Name)
				}
			}
		}
	}
	return nil
}

// measuresMemory reports whether f, or a function of its file that it calls, reads the size of the heap.
func measuresMemory(f *ast.FuncDecl, file *ast.File) bool {
	used := map[string]bool{}
	var visit func(f *ast.FuncDecl)
	visit = func(f *ast.FuncDecl) {
		for n := range ast.Preorder(f) {
			if name, ok := n.(*ast.Ident); ok && !used[name.Name] {
				used[name.Name] = true
				for _, d := range file.Decls {
					if g, ok := d.(*ast.FuncDecl); ok && g.Name.Name == name.Name {
						visit(g)
					}
				}
			}
		}
	}
	visit(f)
	return used["ReadMemStats"] || used["MemSize"]
}

// findMake looks for the lab's function Make and the type of its third parameter: in the package, or else in those
// that it imports. It also notes the functions of the course that mcheck adapts to.
func (t *Target) findMake() error {
	constructors := map[string]bool{}
	for _, p := range slices.Backward(t.module) {
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, 0)
			if err != nil {
				return t.syntaxError(err)
			}
			for _, d := range file.Decls {
				if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil {
					constructors[p.Dir] = constructors[p.Dir] || f.Name.Name == "MakePersister" &&
						f.Type.Params.NumFields() == 0 && f.Type.Results.NumFields() == 1
					if f.Name.Name == "runDaemon" && slices.Contains(p.Imports, "os/exec") {
						t.daemonFile = filepath.Join(p.Dir, name)
					}
				}
				if pointer := diskOfMake(d); pointer != nil && t.Raft.Dir == "" {
					t.Raft, t.persister, t.variadic = p, p, isVariadic(d.(*ast.FuncDecl))
					if qualified, ok := pointer.X.(*ast.SelectorExpr); ok {
						if t.persister, ok = t.named(p, file, qualified.X); !ok {
							return fmt.Errorf("%s: the package of the Persister is not in the checkout", p.ImportPath)
						}
					}
				}
			}
		}
	}
	t.hasMakeDisk = constructors[t.persister.Dir]
	if t.Raft.Dir == "" && len(t.Tests) == 0 && !t.IsStore() {
		return fmt.Errorf("neither %s nor its imports define %s", t.Package.ImportPath, makeSignature)
	}
	return nil
}

// diskOfMake returns the type of the third parameter of Make, or nil if d is not that function.
func diskOfMake(d ast.Decl) *ast.StarExpr {
	f, ok := d.(*ast.FuncDecl)
	if !ok || f.Name.Name != "Make" || f.Recv != nil {
		return nil
	}
	if n := f.Type.Params.NumFields(); n != 4 && (n != 5 || !isVariadic(f)) {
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

func isVariadic(f *ast.FuncDecl) bool {
	params := f.Type.Params.List
	_, is := params[len(params)-1].Type.(*ast.Ellipsis)
	return is
}

// makeExpr returns an expression for Make with the course's four parameters. The qualifier is "" or ends in a dot.
func (t *Target) makeExpr(qualifier string) string {
	if t.variadic {
		return "inside.WithoutOptions(" + qualifier + "Make)"
	}
	return qualifier + "Make"
}

// named returns the package of the checkout that a file of p calls x.
func (t *Target) named(p goPackage, file *ast.File, x ast.Expr) (goPackage, bool) {
	name, ok := x.(*ast.Ident)
	for _, i := range file.Imports {
		q, local := t.imported(p, i)
		if ok && local && (i.Name != nil && i.Name.Name == name.Name || i.Name == nil && q.Name == name.Name) {
			return q, true
		}
	}
	return goPackage{}, false
}
