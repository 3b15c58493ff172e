package effects

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err, v)
		}
		return v
	}
}

func TestUserModels(t *testing.T) {
	slowtest.Skip(t)
	dir, cache := t.TempDir(), t.TempDir()
	must(0, os.CopyFS(dir, os.DirFS("testdata/user")))(t)
	clone := must(filepath.Abs("../../.."))(t)
	// The module's path lets it import this package, and its main package has none of mcheck's names.
	_, requirements, _ := strings.Cut(string(must(os.ReadFile(clone+"/go.mod"))(t)), "\n")
	for name, text := range map[string]string{
		"go.mod": fmt.Sprintf("module %[1]s/user\n%s\nrequire %[1]s v0.0.0\nreplace %[1]s => %[3]q\n"+
			"require example.com/library v0.0.0\nreplace example.com/library => ./library\n",
			module, requirements, clone),
		"go.sum":         string(must(os.ReadFile(clone + "/go.sum"))(t)),
		"library/go.mod": "module example.com/library\n",
	} {
		must(0, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))(t)
	}
	run := func(in string, env []string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir, cmd.Stderr = in, t.Output()
		cmd.Env = append(cmd.Environ(), env...)
		return string(must(cmd.Output())(t))
	}
	program := filepath.Join(t.TempDir(), "user.exe")
	run(dir, nil, "go", "build", "-o", program, ".")
	goCache := "GOCACHE=" + strings.TrimSpace(run(dir, nil, "go", "env", "GOCACHE"))
	env := []string{goCache, "XDG_CACHE_HOME=" + cache}
	first := run(dir, env, program)

	places := map[string]string{} // by the comment at the end of a line
	for _, file := range must(filepath.Glob("testdata/user/*.go"))(t) {
		for k, line := range strings.Split(string(must(os.ReadFile(file))(t)), "\n") {
			if _, name, ok := strings.Cut(line, " // "); ok {
				places[name] = fmt.Sprintf("at %s:%d", filepath.Base(file), k+1)
			}
		}
	}
	for line := range strings.Lines(first) {
		name, answer, _ := strings.Cut(line, " ")
		want, _, _ := strings.Cut(name, "-")
		place := cmp.Or(places[name], "at a marked line")
		if name == "warning-library" {
			place = "time.Now at example.com/library/library.go:12"
		}
		if name == "error-carried" {
			place = strings.TrimPrefix(place, "at ") + ": a step of a process sets read"
		}
		if !strings.HasPrefix(answer, want) || want != "clean" && !strings.Contains(answer, place) {
			t.Errorf("%s: got %swant %s %s", name, answer, want, place)
		}
	}
	if n := strings.Count(first, "\n"); n < 39 {
		t.Errorf("%d models were analysed", n)
	}

	for range 3 { // the first run fills the cache
		if got := run(dir, env, program, "tally"); !strings.Contains(got, "action Tally has different results") {
			t.Errorf("a late tie gives %s", got)
		}
	}

	// Without the go command only the cache can answer, and only until a source changes.
	env = append(env, "PATH=")
	if again := run(dir, env, program); again != first {
		t.Errorf("the cache answers:\n%s", again)
	}
	must(0, os.WriteFile(filepath.Join(dir, "main.go"), []byte("package main\n"), 0o600))(t)
	for line := range strings.Lines(run(dir, env, program)) {
		if !strings.Contains(line, " unseen not checked for time") {
			t.Errorf("without sources: %s", line)
		}
	}
}

// Check skips the functions of a built-in model. The analysis would find all of them, and nothing in them.
func TestBuiltInModelIsSkipped(t *testing.T) {
	model := must(raft.Protocol.New(must(raft.Protocol.Constants(nil, ""))(t)))(t)
	s := subjectOf(model, model.Untyped())
	if slices.ContainsFunc(s.Roots, func(r root) bool { return !r.builtIn() }) {
		t.Errorf("roots: %v", s.Roots)
	}
	s.Roots = slices.DeleteFunc(s.Roots, func(r root) bool {
		return !strings.HasPrefix(r.Name, module+"/models/raft.") || strings.Contains(r.File, "/spec/")
	})
	for _, dir := range []string{filepath.ToSlash(must(filepath.Abs("../../.."))(t)), module} { // as with -trimpath
		for k, r := range s.Roots {
			if _, file, ok := strings.Cut(r.File, "/models/raft/"); ok {
				s.Roots[k].File = dir + "/models/raft/" + file
			}
		}
		x := newIndex(must(load(t.Context(), s.Roots))(t), s)
		found := newFlow(x).run()
		if len(found) > 0 || x.unseen != "" || len(x.entries) < len(model.Untyped().Actions) {
			t.Errorf("in %s: %d entries; found %v; %s", dir, len(x.entries), found, x.unseen)
		}
	}
}

// No built-in model has a source of effects anywhere in its code.
func TestBuiltInModelsHaveNoEffects(t *testing.T) {
	p := &program{fset: token.NewFileSet(), stamps: map[string]stamp{}}
	args, _ := p.query(nil)
	must(0, p.list(t.Context(), "../../..", append(args[:slices.Index(args, "--")-1], "./models/...")))(t)
	for _, q := range p.listed {
		if strings.HasPrefix(q.ImportPath, module+"/models/") || q.ImportPath == module+"/invariants" {
			p.add(q)
		}
	}
	if len(p.analysed) < 60 || p.unseen != "" {
		t.Fatalf("%d packages; %s", len(p.analysed), p.unseen)
	}
	x := newIndex(p, subject{})
	for _, q := range p.analysed {
		for _, file := range q.files {
			for n := range ast.Preorder(file) {
				_, effect := n.(*ast.GoStmt)
				if name, ok := n.(*ast.Ident); ok {
					if f, ok := x.object(name).(*types.Func); ok {
						_, effect = effectOf(f)
					}
				}
				if effect {
					t.Errorf("%v has an effect", p.fset.Position(n.Pos()))
				}
			}
		}
	}
}
