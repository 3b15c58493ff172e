package lab

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	gobuild "go/build"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/child"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/internal/sim/testproc"
)

// Course labs come in four layouts: one module, one module per package, GOPATH, and relative imports. The last three
// are compiled as a single synthetic module whose go.mod and import paths exist only in the overlay.

// syntheticModule is the path of that module.
const syntheticModule = "lab"

// A goMod is a parsed go.mod file.
type goMod struct {
	dir     string
	Module  struct{ Path string }
	Go      string
	Require []struct{ Path, Version string }
	Replace []struct {
		Old, New struct{ Path, Version string }
	}
}

// A layout maps the import paths of a checkout to its directories.
type layout struct {
	goroot    string
	mod       goMod // of the target package; zero if there is none
	synthetic bool
	packages  []goPackage // dependencies first
	seen      map[string]bool
}

func goOutput(ctx context.Context, dir string, args ...string) ([]byte, error) {
	c := child.Command(ctx, "go", args...)
	c.Env = append(child.Environ(ctx, c), "GO111MODULE=on")
	c.Dir = dir
	out, err := c.Output()
	if err != nil && testproc.Interrupted(ctx) {
		return nil, ctx.Err()
	}
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) {
		return nil, fmt.Errorf("go %s: %s", args[0], strings.TrimSpace(string(exit.Stderr)))
	}
	return out, err
}

func exists(name ...string) bool {
	_, err := os.Stat(filepath.Join(name...))
	return err == nil
}

// ancestors returns dir and its parents, up to the root of its Git repository if it is in one.
func ancestors(dir string) []string {
	all := []string{dir}
	for !exists(dir, ".git") && filepath.Dir(dir) != dir {
		dir = filepath.Dir(dir)
		all = append(all, dir)
	}
	return all
}

// readLayout loads the package in dir, and the packages of the checkout that it and its tests import.
func readLayout(ctx context.Context, dir string) (*layout, error) {
	goroot, err := goOutput(ctx, dir, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	l := &layout{goroot: strings.TrimSpace(string(goroot)), seen: map[string]bool{}, synthetic: true}
	if l.mod.dir = userfile.ModuleDir(dir); l.mod.dir != "" {
		out, err := goOutput(ctx, dir, "mod", "edit", "-json")
		if err != nil {
			return nil, err
		}
		if err := json.Unmarshal(out, &l.mod); err != nil {
			return nil, err
		}
		l.synthetic = false
	}
	if err := l.load(dir, true); err != nil {
		return nil, err
	}
	module := &struct{ Path, Dir string }{l.mod.Module.Path, l.mod.dir}
	if l.synthetic {
		module.Path, module.Dir = syntheticModule, dir
		for _, p := range l.packages {
			for !userfile.Within(module.Dir, p.Dir) && filepath.Dir(module.Dir) != module.Dir {
				module.Dir = filepath.Dir(module.Dir)
			}
		}
	}
	for i := range l.packages {
		p := &l.packages[i]
		rel, err := filepath.Rel(module.Dir, p.Dir)
		if err != nil {
			return nil, err
		}
		p.Module, p.ImportPath = module, path.Join(module.Path, filepath.ToSlash(rel))
	}
	return l, nil
}

func (l *layout) load(dir string, tests bool) error {
	if l.seen[dir] {
		return nil
	}
	l.seen[dir] = true
	b, err := gobuild.ImportDir(dir, 0)
	if err != nil {
		return err
	}
	p := goPackage{Dir: dir, Name: b.Name, GoFiles: b.GoFiles, Imports: b.Imports, local: map[string]string{}}
	imports := b.Imports
	if tests {
		p.TestGoFiles, p.externalTests = b.TestGoFiles, b.XTestGoFiles
		imports = slices.Concat(imports, b.TestImports)
	}
	for _, name := range imports {
		if found := l.resolve(dir, name); found != "" {
			p.local[name] = found
			if err := l.load(found, false); err != nil {
				return err
			}
		}
	}
	l.packages = append(l.packages, p)
	return nil
}

func hasGoFiles(dir string) bool {
	files, _ := os.ReadDir(dir)
	return slices.ContainsFunc(files, func(f os.DirEntry) bool { return strings.HasSuffix(f.Name(), ".go") })
}

// below returns the rest of an import path that is in a module.
func below(module, name string) (rest string, ok bool) {
	return strings.CutPrefix(name+"/", module+"/")
}

// resolve returns the directory of the checkout that an import refers to, or "" if it refers to none.
func (l *layout) resolve(from, name string) string {
	if rest, ok := below(l.mod.Module.Path, name); ok && hasGoFiles(filepath.Join(l.mod.dir, rest)) {
		dir := filepath.Join(l.mod.dir, rest)
		l.synthetic = l.synthetic || userfile.ModuleDir(dir) != l.mod.dir
		return dir
	}
	var candidates []string
	switch {
	case gobuild.IsLocalImport(name):
		candidates = []string{filepath.Join(from, name)}
	case hasGoFiles(filepath.Join(l.goroot, "src", name)):
		return ""
	default:
		for _, r := range l.mod.Replace {
			if rest, ok := below(r.Old.Path, name); ok && r.New.Version == "" {
				candidates = append(candidates, filepath.Join(absolute(l.mod.dir, r.New.Path), rest))
			}
		}
		for _, r := range l.mod.Require {
			if _, ok := below(r.Path, name); ok && candidates == nil {
				return ""
			}
		}
		// In a GOPATH the checkout may have been at any prefix of the import path.
		for rest := name; rest != ""; _, rest, _ = strings.Cut(rest, "/") {
			for _, dir := range ancestors(from) {
				candidates = append(candidates, filepath.Join(dir, "vendor", rest), filepath.Join(dir, rest))
			}
		}
	}
	for _, dir := range candidates {
		if dir != from && hasGoFiles(dir) {
			l.synthetic = true
			return dir
		}
	}
	return ""
}

func absolute(dir, name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(dir, name)
}

// imported returns the package of the checkout that an import in p refers to.
func (t *Target) imported(p goPackage, i *ast.ImportSpec) (goPackage, bool) {
	name, _ := strconv.Unquote(i.Path.Value)
	k := slices.IndexFunc(t.module, func(q goPackage) bool { return q.Dir == p.local[name] })
	if k < 0 {
		return goPackage{}, false
	}
	return t.module[k], true
}

// importing rewrites the imports of a file to their paths in the synthetic module.
func (t *Target) importing(p goPackage, file *ast.File) []splice.Change {
	var changes []splice.Change
	for _, i := range file.Imports {
		if q, ok := t.imported(p, i); ok && t.layout.synthetic {
			changes = append(changes, splice.Node(i.Path, strconv.Quote(q.ImportPath)))
		}
	}
	return changes
}

// addModule adds the go.mod of the synthetic module, if there is one, and hides those of the checkout.
func (o *overlay) addModule(t *Target) error {
	for _, name := range t.Package.externalTests { // they are never run
		o.Replace[filepath.Join(t.Package.Dir, name)] = ""
	}
	if !t.layout.synthetic {
		return nil
	}
	root, mod := t.Package.Module.Dir, t.layout.mod
	for _, p := range t.module {
		for dir := p.Dir; dir != root; dir = filepath.Dir(dir) {
			if exists(dir, "go.mod") {
				o.Replace[filepath.Join(dir, "go.mod")] = ""
			}
		}
	}
	// Without a go.mod the go command compiles Go 1.21, in which iterations share their loop variables.
	text := fmt.Sprintf("module %s\n\ngo %s\n", syntheticModule, cmp.Or(mod.Go, "1.21"))
	sums, _ := os.ReadFile(filepath.Join(cmp.Or(mod.dir, root), "go.sum")) // absent if nothing is downloaded
	for _, r := range mod.Require {
		if strings.Contains(string(sums), r.Path+" "+r.Version) {
			text += fmt.Sprintf("require %s %s\n", r.Path, r.Version)
		}
	}
	return errors.Join(o.add(filepath.Join(root, "go.mod"), []byte(text)), o.add(filepath.Join(root, "go.sum"), sums))
}
