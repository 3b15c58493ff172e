package sim

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file deals with package-level variables, which a simulated crash does not reset.

// shareFile gives the runtime the addresses of variables. Its arguments are the package, a suffix and the calls.
const shareFile = `package %s

import _ "unsafe"

//go:linkname mcheckShare%[2]s runtime.simShare
func mcheckShare%[2]s(name string, address interface{})

func init() {
%s}
`

// shareVariables adds the files that show simnet the package-level variables of the user's module.
func (t *Target) shareVariables(files map[string][]byte) {
	type part struct{ dir, pkg, suffix string }
	root, calls := t.module.Dir, map[part]string{}
	if strings.HasPrefix(simnetPath, t.module.Path+"/") {
		root = t.Dir
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(t.imported))) {
		inside, err := filepath.Rel(root, name)
		if err != nil || !filepath.IsLocal(inside) || strings.HasPrefix(filepath.ToSlash(inside), "vendor/") {
			continue
		}
		pkg, declared := variablesOf(name)
		in := part{dir: filepath.Dir(name), pkg: pkg}
		if isTestFile(name) {
			in.suffix = "_test"
		}
		for _, v := range declared {
			calls[in] += fmt.Sprintf("\tmcheckShare%s(%q, &%s)\n", in.suffix, pkg+"."+v, v)
		}
	}
	for in, text := range calls {
		name := filepath.Join(in.dir, "mcheck_"+in.pkg+"_variables"+in.suffix+".go")
		files[name] = fmt.Appendf(nil, shareFile, in.pkg, in.suffix, text)
	}
}

// variablesOf returns the package-level variables of a file. It omits those that a function with an assertion uses in
// a test file, since they hold the test's own records.
func variablesOf(name string) (pkg string, declared []string) {
	source, _ := os.ReadFile(name) // the compiler reports any error
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		return "", nil
	}
	omitted := map[string]bool{"_": true}
	for _, decl := range file.Decls {
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.VAR {
			for _, spec := range d.Specs {
				for _, id := range spec.(*ast.ValueSpec).Names {
					declared = append(declared, id.Name)
				}
			}
		} else if isTestFile(name) && asserts.Match(source[decl.Pos()-file.FileStart:decl.End()-file.FileStart]) {
			for node := range ast.Preorder(decl) {
				if id, ok := node.(*ast.Ident); ok {
					omitted[id.Name] = true
				}
			}
		}
	}
	return file.Name.Name, slices.DeleteFunc(declared, func(v string) bool { return omitted[v] })
}

// variableList shortens the text of a report of variables.
func variableList(report string) string {
	const shown = 3
	names := strings.Fields(report)
	if len(names) > shown {
		names = append(names[:shown], "and more")
	}
	return strings.Join(names, ", ")
}

// surviving says which variables have kept their values across a crash, or returns "".
func (r *Run) surviving() string {
	if r.variables == "" {
		return ""
	}
	return "a crash does not reset package-level variables, and these have changed: " + variableList(r.variables)
}

// sharing says which variables have changed while several nodes were running, or returns "".
func (r *Run) sharing() string {
	if r.shared == "" {
		return ""
	}
	return "all nodes share package-level variables, and these have changed: " + variableList(r.shared)
}

// needsVariables begins the Note of a test that passes only because variables survive a crash.
const needsVariables = "it fails if a crash resets "

func (t Test) needsVariables() bool { return strings.HasPrefix(t.Note, needsVariables) }

// probeVariables repeats a run that has passed with changed variables, and resets them when all nodes have crashed.
func (p *Program) probeVariables(ctx context.Context, task simnet.Task, r *Run) error {
	if r.Problem != nil || r.variables == "" || task.Plan != nil || task.Reset != "" {
		return nil
	}
	task.Reset, task.NoEvents = simnet.ResetAlone, true
	fresh, err := p.run(ctx, task)
	if err == nil && fresh.Problem != nil && fresh.Problem.doubtable() {
		r.note = fmt.Sprintf("%s%s, as a real one does: %s (seed %d)",
			needsVariables, variableList(r.variables), fresh.Problem.Summary(), task.Seed)
	}
	return err
}

const ownState = "keep a node's state in values that Start creates"

// doubtSharing withdraws a charge against several nodes if its seed passes when each has package-level variables of its
// own, as real ones do.
func (p *Program) doubtSharing(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Plan.Nodes < 2 {
		return nil
	} else if f.Problem.Kind == Race {
		return p.doubtRace(ctx, f)
	}
	r, err := p.runSeed(ctx, simnet.Task{Test: f.Test, Seed: f.Found.Seed, NoEvents: true, Reset: simnet.ResetApart})
	if err != nil || r.shared == "" || f.Problem.same(r.Problem) {
		return err
	}
	if f.Problem.hint = r.sharing() + "; " + ownState; r.Problem == nil {
		f.Problem.withdraw(r.sharing())
		f.Problem.hint = "the seed passes if each node has its own; " + ownState
	}
	return nil
}

// doubtRace withdraws a race that no node has alone, if the nodes change package-level variables.
func (p *Program) doubtRace(ctx context.Context, f *Failure) error {
	shared := ""
	for id := simnet.NoNode; id < f.Plan.Nodes; id++ { // first with none, so that the run goes on
		r, err := p.runSeed(ctx, simnet.Task{
			Test: f.Test, Seed: f.Seed, Plan: f.followed, NoEvents: true, Locks: true, Watched: &id,
		})
		if err != nil || f.Problem.same(r.Problem) {
			return err
		}
		shared = cmp.Or(shared, r.sharing())
	}
	if shared != "" {
		f.Problem.withdraw(shared)
		f.Problem.hint = ownState
	}
	return nil
}

// registersTwice matches the panics of the usual package-level registries.
var registersTwice = regexp.MustCompile(`conflicts with pattern|multiple registrations|Reuse of exported var|` +
	`flag redefined|Register called twice|duplicate metrics collector`)

// doubtRegistry withdraws a panic that comes of starting several nodes, or one several times, in one process.
func (r *Run) doubtRegistry() {
	if p := r.Problem; p.Kind == Panic && r.Plan.Nodes > 0 && registersTwice.MatchString(p.Message) {
		p.withdraw("all starts of nodes share the package-level variables of one process")
		p.hint = "let Start create a registry of its own, such as http.NewServeMux or rpc.NewServer"
	}
}

// doubtVariables withdraws a charge that goes away if a restart resets those variables, with the smallest plan and with
// that of the seed.
func (p *Program) doubtVariables(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Problem.Kind == Race || f.variables == "" {
		return nil
	}
	for _, task := range []simnet.Task{{Seed: f.Seed, Plan: f.followed}, {Seed: f.Found.Seed}} {
		task.Test, task.NoEvents, task.Reset = f.Test, true, simnet.ResetAlways
		if r, err := p.runSeed(ctx, task); err != nil || f.Problem.same(r.Problem) {
			return err
		}
	}
	f.Problem.withdraw(f.surviving())
	f.Problem.hint = "the failure goes away if a restart resets them; " + ownState
	return nil
}
