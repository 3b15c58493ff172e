package lab

import (
	_ "embed"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The tester of 2026 starts each server as a process and calls it over a Unix socket. Both are replaced, so that the
// servers run in the simulated time of the test.

var (
	//go:embed daemons/client.go.tmpl
	daemonClient string
	//go:embed daemons/sockrpc.go.tmpl
	daemonSockets string
)

// addDaemons replaces the file with runDaemon and package sockrpc. It must follow addHarness.
func (o *overlay) addDaemons(t *Target) error {
	tester := slices.IndexFunc(t.module, func(p goPackage) bool { return p.Dir == filepath.Dir(t.daemonFile) })
	sockets := slices.IndexFunc(t.module, func(p goPackage) bool { return p.Name == "sockrpc" })
	if sockets < 0 {
		return errors.New("package sockrpc is missing")
	}
	paths := strings.NewReplacer("MCHECK_INSIDE", t.ours("lab/inside"), "MCHECK_LABRPC", t.labrpc.ImportPath,
		"MCHECK_SOCKRPC", t.module[sockets].ImportPath)
	for _, name := range t.module[sockets].GoFiles {
		o.Replace[filepath.Join(t.module[sockets].Dir, name)] = ""
	}
	o.Replace[t.daemonFile] = ""
	err := errors.Join(
		o.add(filepath.Join(t.module[tester].Dir, "mcheck_daemon.go"), forModule(paths.Replace(daemonClient))),
		o.add(filepath.Join(t.module[sockets].Dir, "mcheck_daemon.go"), forModule(paths.Replace(daemonSockets))),
	)
	programs := filepath.Join(filepath.Dir(t.module[tester].Dir), "main")
	files, _ := os.ReadDir(programs) // a missing program is reported when a test starts it
	for _, f := range files {
		if p, function := t.daemonOf(filepath.Join(programs, f.Name())); function != "" {
			source := fmt.Sprintf("package %s\n\nimport tester %q\n\nfunc init() { tester.McheckDaemons[%q] = %s }\n",
				p.Name, t.module[tester].ImportPath, strings.TrimSuffix(f.Name(), ".go"), function)
			err = errors.Join(err, o.add(filepath.Join(p.Dir, "mcheck_"+f.Name()), []byte(source)))
		}
	}
	return err
}

// daemonOf returns the function that a program passes to InitDaemon, if the target needs its package.
func (t *Target) daemonOf(program string) (p goPackage, function string) {
	if filepath.Ext(program) != ".go" {
		return p, ""
	}
	file, err := parser.ParseFile(token.NewFileSet(), program, nil, parser.SkipObjectResolution)
	if err != nil {
		return p, ""
	}
	main := goPackage{local: map[string]string{}}
	for _, i := range file.Imports {
		name, _ := strconv.Unquote(i.Path.Value)
		for _, q := range t.module {
			if q.ImportPath == name {
				main.local[name] = q.Dir
			}
		}
	}
	for n := range ast.Preorder(file) {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) != 2 {
			continue
		}
		f, _ := call.Fun.(*ast.SelectorExpr)
		if start, ok := call.Args[1].(*ast.SelectorExpr); ok && f != nil && f.Sel.Name == "InitDaemon" {
			if p, ok := t.named(main, file, start.X); ok {
				return p, start.Sel.Name
			}
		}
	}
	return p, ""
}
