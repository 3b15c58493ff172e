package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// storeFile tells package inside the functions of a key-value lab.
const storeFile = `package %s

import (
	inside %q
%s)

func init() { inside.KeyValue = &inside.Store{%s} }
`

// A storeFunction is a field of inside.Store, and the function that the course has for it.
type storeFunction struct {
	field      string
	packages   string // the names that its package may have; "" for the target
	name       string
	parameters int
}

// storeLayouts are the key-value labs of all years.
var storeLayouts = [][]storeFunction{
	{{"Server", "", "StartKVServer", 0}, {"Clerk", "", "MakeClerk", 1}}, // kvsrv
	{{"Server", "", "StartKVServer", 4}, {"Clerk", "", "MakeClerk", 1}}, // kvraft
	{{"Server", "", "StartKVServer", 4}, {"Clerk", "", "MakeClerk", 2}}, // kvsrv1 of 2025
	{{"Server", "", "StartKVServer", 5}, {"Clerk", "", "MakeClerk", 2}}, // kvsrv1 of 2026, kvraft1
	{ // shardkv
		{"Server", "", "StartServer", 7}, {"Clerk", "", "MakeClerk", 2},
		{"ControlServer", "shardctrler shardmaster", "StartServer", 3},
		{"Controller", "shardctrler shardmaster", "MakeClerk", 1},
	},
	shardedSince2025(4), shardedSince2025(5),
}

func shardedSince2025(serverParameters int) []storeFunction {
	return []storeFunction{
		{"Server", "shardgrp", "StartServerShardGrp", 5}, {"Clerk", "", "MakeClerk", 2},
		{"ControlServer", "kvsrv", "StartKVServer", serverParameters},
		{"Controller", "shardctrler", "MakeShardCtrler", 1}, {"Config", "shardcfg", "MakeShardConfig", 0},
	}
}

// IsStore reports whether the target is a key-value lab of which mcheck can make random runs.
func (t *Target) IsStore() bool { return t.storeSource() != "" }

// storeSource returns storeFile for the first layout that the target has, or "".
func (t *Target) storeSource() string {
	if t.Raft.Dir == t.Package.Dir {
		return ""
	}
	for _, layout := range storeLayouts {
		imports, fields := "", []string{}
		for _, f := range layout {
			i := slices.IndexFunc(t.module, func(p goPackage) bool {
				named := f.packages == "" && p.Dir == t.Package.Dir || slices.Contains(strings.Fields(f.packages), p.Name)
				return named && declares(p, f)
			})
			if i < 0 {
				break
			}
			qualifier := ""
			if t.module[i].Dir != t.Package.Dir {
				imports += fmt.Sprintf("\tmcheck%s %q\n", f.field, t.module[i].ImportPath)
				qualifier = "mcheck" + f.field + "."
			}
			fields = append(fields, f.field+": "+qualifier+f.name)
		}
		if len(fields) == len(layout) {
			return fmt.Sprintf(storeFile, t.Package.Name, t.ours("lab/inside"), imports, strings.Join(fields, ", "))
		}
	}
	return ""
}

func declares(p goPackage, want storeFunction) bool {
	return slices.ContainsFunc(p.GoFiles, func(name string) bool {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		return err == nil && slices.ContainsFunc(file.Decls, func(d ast.Decl) bool {
			f, ok := d.(*ast.FuncDecl)
			return ok && f.Recv == nil && f.Name.Name == want.name && f.Type.Params.NumFields() == want.parameters
		})
	})
}

// addStore adds storeFile to a key-value lab.
func (o *overlay) addStore(t *Target) error {
	source := t.storeSource()
	if source == "" {
		return nil
	}
	return o.add(filepath.Join(t.Package.Dir, "mcheck_store_test.go"), forModule(source))
}

// storedFile is added to the packages that storing has changed.
const storedFile = `package %[1]s

import inside %[2]q

func mcheckTelling() bool { return inside.Telling }

func mcheckStored(key, value interface{}) { inside.Stored(key, value) }
`

// storing adds a call after each assignment to m[k], so that a run which is shown records where values are stored.
func storing(file *ast.File) (changes []splice.Change) {
	ast.Inspect(file, func(n ast.Node) bool {
		for _, s := range statements(n) {
			a, ok := s.(*ast.AssignStmt)
			if !ok || len(a.Lhs) != 1 {
				continue
			}
			if x, ok := a.Lhs[0].(*ast.IndexExpr); ok && isPath(x) && isKey(x.Index) {
				call := fmt.Sprintf("; if mcheckTelling() { mcheckStored(%s, %s) }",
					types.ExprString(x.Index), types.ExprString(x))
				changes = append(changes, splice.Insert(s.End(), call))
			}
		}
		return true
	})
	return changes
}

// isPath reports whether an expression has only names, fields and indexes, so that it may be evaluated again.
func isPath(x ast.Expr) bool {
	switch x := x.(type) {
	case *ast.Ident:
		return true
	case *ast.SelectorExpr:
		return isPath(x.X)
	case *ast.IndexExpr:
		return isPath(x.X) && isPath(x.Index)
	}
	return false
}

func isKey(x ast.Expr) bool {
	name := strings.ToLower(splice.LastName(x))
	return name == "k" || strings.Contains(name, "key")
}

// quoteStore quotes the code behind a failure of a key-value lab.
func (p *Program) quoteStore(f *Failure) (quotes []Quote) {
	if len(f.Verdict.Violations) == 0 && len(f.Deadlocks) > 0 {
		return p.quoteDeadlock(f)
	}
	for _, s := range f.Store.Sites {
		frames := slices.DeleteFunc(p.frames(s.Traceback), func(f Frame) bool { // the course's wrapper of Call
			return strings.HasSuffix(f.Function, ".(*Clnt).Call")
		})
		quotes = append(quotes, p.quote(s.What, places(frames))...)
	}
	return quotes
}
