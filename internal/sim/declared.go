package sim

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/sim/toolchain"
	"github.com/mcheck/mcheck/simnet"
)

// This file finds the package-level variables of a program in its source.

// shareVariables adds the files that show simnet the package-level variables outside the module cache.
func (t *Target) shareVariables(files map[string][]byte) {
	for _, p := range t.stateful {
		if p.cached() {
			continue
		}
		for forTests, prefix := range map[bool]string{false: "", true: simnet.TestVariable} {
			sources := slices.DeleteFunc(p.paths(p.GoFiles), func(name string) bool { return isTestFile(name) != forTests })
			if name, text := toolchain.VariablesFile(prefix, sources, recordsOf); text != nil {
				files[filepath.Join(p.Dir, name)] = text
			}
		}
	}
}

// cachedModules returns the modules of the other packages, by import path.
func (t *Target) cachedModules() map[string]string {
	modules := map[string]string{}
	for _, p := range t.stateful {
		if p.cached() {
			importPath, _, _ := strings.Cut(p.ImportPath, " ")
			modules[importPath] = p.Module.Path
		}
	}
	return modules
}

// recordsOf returns the names that a function with an assertion reads in a test file. Such variables hold the test's
// own records. A function literal counts by itself.
func recordsOf(name string, file *ast.File, source []byte) map[string]bool {
	records := map[string]bool{}
	if !isTestFile(name) {
		return records
	}
	for node := range ast.Preorder(file) {
		switch node.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			if reads, asserting := readsOf(node, source, file.FileStart); asserting {
				maps.Insert(records, maps.All(reads))
			}
		}
	}
	return records
}

// readsOf returns the names in a function, apart from those that it only resets, and whether it has an assertion.
func readsOf(function ast.Node, source []byte, start token.Pos) (reads map[string]bool, asserting bool) {
	reads, resets := map[string]bool{}, map[ast.Node]bool{}
	ast.Inspect(function, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncLit:
			return node == function
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				resets[target] = true
			}
		case *ast.CallExpr:
			asserting = asserting || asserts.Match(source[n.Pos()-start:n.Lparen+1-start])
			id, ok := n.Fun.(*ast.Ident)
			return !ok || id.Name != "clear"
		case *ast.Ident:
			reads[n.Name] = reads[n.Name] || !resets[n]
		}
		return true
	})
	maps.DeleteFunc(reads, func(_ string, read bool) bool { return !read })
	return reads, asserting
}

// directModules returns the modules in the module cache that other code imports, as Task.Module.
func (t *Target) directModules() string {
	cached, direct := t.cachedModules(), map[string]bool{}
	for _, p := range t.stateful {
		for _, importPath := range p.Imports {
			if module, ok := cached[importPath]; ok && !p.cached() {
				direct[module] = true
			}
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(direct)), " ")
}

// identifies matches a call whose result tells one process from another.
var identifies = regexp.MustCompile(`^(?:os\.(?:Getpid|Hostname)|(?:uuid|ulid|xid)\.(?:New|Make)\w*|` +
	`rand\.(?:U?[Ii]nt\w*|N|Read|Text))$`)

// initialIdentity returns such a function that a file calls in init or for a package-level variable, or "".
func initialIdentity(name string) (found string) {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
	if err != nil {
		return ""
	}
	called := map[ast.Node]bool{}
	ast.Inspect(file, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncDecl:
			return n.Name.Name == "init" && n.Recv == nil
		case *ast.FuncLit:
			return called[n]
		case *ast.CallExpr:
			if called[n.Fun] = true; identifies.MatchString(types.ExprString(n.Fun)) {
				found = types.ExprString(n.Fun)
			}
		}
		return true
	})
	return found
}
