package effects

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
)

// pkg is a package as go list describes it.
type pkg struct {
	ImportPath, Name, Dir, ForTest string
	GoFiles, CgoFiles, Imports     []string
	ImportMap                      map[string]string
	Standard, DepOnly              bool
	Module                         *struct {
		Path, GoMod string
		Main        bool
	}
	Error *struct{ Err string }

	analysed bool // otherwise only its declarations are read
	files    []*ast.File
	types    *types.Package
}

// path returns the import path without the test for which the package is compiled.
func (p *pkg) path() string {
	name, _, _ := strings.Cut(p.ImportPath, " ")
	return name
}

// own reports whether the package is in the user's module.
func (p *pkg) own() bool { return p.Module == nil || p.Module.Main }

// trusted reports whether the package is part of the standard library or of mcheck.
func (p *pkg) trusted() bool { return p.Standard || p.Module != nil && p.Module.Path == module }

// notFound reports whether go list was asked for the package, and has given an error in place of its files.
func (p *pkg) notFound() bool { return p.Error != nil && !p.DepOnly && len(p.GoFiles) == 0 }

// program is the source code of a model, with all that it imports.
type program struct {
	fset     *token.FileSet
	info     *types.Info
	listed   []*pkg
	analysed []*pkg
	main     string // the import path of the main package, or of the package under test
	stamps   map[string]stamp
	unseen   string // the first reason why some code is not analysed
}

func (p *program) miss(format string, args ...any) {
	p.unseen = cmp.Or(p.unseen, fmt.Sprintf(format, args...))
}

// load finds and parses the packages of the roots and of the main function, and those that they import.
func load(ctx context.Context, roots []root) (*program, error) {
	p := &program{fset: token.NewFileSet(), stamps: map[string]stamp{}}
	args, dirs := p.query(roots)
	found := func(r root) bool { return p.packageOf(r) != nil }
	var complaint string // from the directory that has the model, or else from the first, which is the likeliest
	for _, dir := range dirs {
		err := p.list(ctx, dir, args)
		if errors.Is(err, exec.ErrNotFound) {
			return nil, errors.New("the go command, which finds the model's sources, is not in PATH")
		}
		if slices.ContainsFunc(roots, found) {
			complaint = p.complaint(err)
			break
		}
		complaint = cmp.Or(complaint, p.complaint(err))
	}
	for _, r := range roots {
		switch q := p.packageOf(r); {
		case q != nil:
			p.add(q)
		case filepath.IsAbs(r.File):
			p.miss("%s", cmp.Or(complaint, "the go command does not find "+filepath.Base(r.File)+" in a module"))
		case complaint != "":
			p.miss("%s; the program has no path to the source of %s, as after -trimpath, so it must run in its module",
				complaint, r.Role)
		default:
			p.miss("the program has no path to the source of %s, as after -trimpath; run it in its module", r.Role)
		}
	}
	if len(p.analysed) == 0 {
		return nil, errors.New(p.unseen)
	}
	for _, q := range p.listed { // main and tests may pass functions to the model
		if strings.TrimSuffix(q.path(), "_test") == p.main && !q.trusted() {
			p.add(p.find(func(other *pkg) bool { return other.path() == q.path() }))
		}
	}
	return p, nil
}

// complaint quotes the first line of the error of go list, which has just returned err. It returns "" if there was
// none. With -e, go list succeeds even if it cannot find a package, and lists the package with its error.
func (p *program) complaint(err error) string {
	var text string
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(exit.Stderr) > 0 {
		text = string(exit.Stderr)
	} else if err != nil {
		text = err.Error()
	} else if k := slices.IndexFunc(p.listed, (*pkg).notFound); k >= 0 {
		text = p.listed[k].Error.Err
	} else {
		return ""
	}
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return fmt.Sprintf("go list says \"%s\"", safe.Line(strings.TrimRight(line, ":\r")))
}

// query returns the arguments of go list, and the directories in which it may find the model's module.
func (p *program) query(roots []root) (args, dirs []string) {
	args = []string{"list", "-e", "-deps", "-buildvcs=false",
		"-json=ImportPath,Name,Dir,ForTest,GoFiles,CgoFiles,Imports,ImportMap,Standard,DepOnly,Module,Error"}
	var patterns []string
	test := false
	if build, ok := debug.ReadBuildInfo(); ok {
		p.main, test = strings.CutSuffix(build.Path, ".test")
		for _, s := range build.Settings {
			if s.Key == "-tags" {
				args = append(args, "-tags="+s.Value)
			}
		}
	}
	if p.main != "" && p.main != "command-line-arguments" {
		patterns = append(patterns, p.main)
	}
	for _, r := range roots {
		test = test || strings.HasSuffix(r.File, "_test.go")
		switch name, _ := r.symbol(); {
		case r.generated() && name != "main":
			patterns = append(patterns, strings.TrimSuffix(name, "_test"))
		case r.generated():
		case filepath.IsAbs(r.File):
			patterns = append(patterns, filepath.Dir(r.File))
			if !strings.Contains(r.File, "/pkg/mod/") {
				dirs = append(dirs, filepath.Dir(r.File))
			}
		default:
			patterns = append(patterns, version.ReplaceAllString(path.Dir(r.File), ""))
		}
	}
	dirs = append(slices.Compact(dirs), ".")
	if program, err := os.Executable(); err == nil {
		dirs = append(dirs, filepath.Dir(program))
	}
	slices.Sort(patterns)
	return slices.Concat(args, []string{fmt.Sprint("-test=", test), "--"}, slices.Compact(patterns)), dirs
}

func (p *program) list(ctx context.Context, dir string, args []string) error {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOPROXY=off") // what was compiled needs no download
	out, err := cmd.Output()
	p.listed = nil
	for dec := json.NewDecoder(bytes.NewReader(out)); err == nil && dec.More(); {
		q := new(pkg)
		err = dec.Decode(q)
		q.GoFiles = append(q.GoFiles, q.CgoFiles...)
		p.listed = append(p.listed, q)
	}
	return err
}

// find returns a package that matches, or nil. It prefers one that is compiled for the running test.
func (p *program) find(matches func(*pkg) bool) (found *pkg) {
	for _, q := range p.listed {
		if len(q.GoFiles) > 0 && matches(q) && (found == nil || q.ForTest != "" && q.ForTest == p.main) {
			found = q
		}
	}
	return found
}

func (p *program) packageOf(r root) *pkg {
	name, _ := r.symbol()
	dir, file := path.Dir(r.File), path.Base(r.File)
	return p.find(func(q *pkg) bool {
		if r.generated() {
			return q.path() == name || name == "main" && q.Name == name && !q.DepOnly
		}
		return slices.Contains(q.GoFiles, file) && (filepath.ToSlash(q.Dir) == dir || dir == "." && !q.DepOnly ||
			strings.TrimSuffix(q.path(), "_test") == strings.TrimSuffix(version.ReplaceAllString(dir, ""), "_test"))
	})
}

func (p *program) imported(name string) *pkg {
	return p.find(func(q *pkg) bool { return q.ImportPath == name })
}

// add parses a package for the analysis, and likewise its imports, except the trusted ones.
func (p *program) add(q *pkg) {
	if q == nil || q.analysed || q.Standard {
		return
	}
	q.analysed, p.analysed = true, append(p.analysed, q)
	p.stamps[q.Dir] = stampOf(q.Dir)
	if q.Module != nil {
		p.stamps[q.Module.GoMod] = stampOf(q.Module.GoMod)
	}
	p.parse(q)
	for _, name := range q.Imports {
		if other := p.imported(name); other == nil && name != "C" {
			p.miss("the go command does not find package %s", name)
		} else if other != nil && !other.trusted() {
			p.add(other)
		}
	}
}

func (p *program) parse(q *pkg) {
	for _, name := range q.GoFiles {
		name = filepath.Join(q.Dir, name)
		if q.analysed {
			p.stamps[name] = stampOf(name)
		}
		f, err := parser.ParseFile(p.fset, name, nil, parser.SkipObjectResolution)
		if err != nil {
			p.miss("%s cannot be parsed", filepath.Base(name))
			continue
		}
		q.files = append(q.files, f)
	}
}

// suspect reports whether any analysed package can have an effect. Most models need no further analysis.
func (p *program) suspect() (found bool) {
	sources := []string{"time", "math/rand", "math/rand/v2", "hash/maphash", "context", "sync"}
	for _, q := range p.analysed {
		found = found || slices.ContainsFunc(q.Imports, func(name string) bool {
			return slices.Contains(sources, name) || strings.HasPrefix(name, "crypto/")
		})
		for _, f := range q.files {
			for n := range ast.Preorder(f) {
				switch n := n.(type) {
				case *ast.GoStmt, *ast.SelectStmt:
					found = true
				case *ast.Ident:
					found = found || slices.Contains(processIDs, n.Name) || slices.Contains(timestamps, n.Name)
				}
			}
		}
	}
	return found
}

// basic lists the packages that the declarations of a trusted package need in order to be useful. Its other imports
// are left out, which saves reading most of the standard library. The types that come from them are invalid.
var basic = []string{
	"cmp", "iter", "time", "context", "hash", "io", specPath, module + "/catalog", module + "/internal/engine/codec",
}

type importer func(name string) (*types.Package, error)

func (f importer) Import(name string) (*types.Package, error) { return f(name) }

// check type-checks a package as far as possible.
func (p *program) check(q *pkg) *types.Package {
	if q.types != nil {
		return q.types
	}
	info := p.info
	if !q.analysed {
		p.parse(q)
		info = nil
	}
	config := types.Config{IgnoreFuncBodies: !q.analysed, FakeImportC: true, Error: func(error) {}}
	config.Importer = importer(func(name string) (*types.Package, error) {
		if name == "unsafe" {
			return types.Unsafe, nil
		}
		other := p.imported(cmp.Or(q.ImportMap[name], name))
		if other != nil && (q.analysed || slices.Contains(basic, name)) {
			return p.check(other), nil
		}
		return nil, errors.ErrUnsupported
	})
	q.types, _ = config.Check(q.path(), p.fset, q.files, info) // errors are expected: see basic
	return q.types
}
