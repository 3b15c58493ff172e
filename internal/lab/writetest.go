package lab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/simnet"
)

// replay is the test that WriteTest adds to the student's package.
const replay = `//go:debug asynctimerchan=0
//go:debug randseednop=0

package %[1]s

import (
	"testing"

	inside %[2]q
)

// TestMcheckRun replays a run that failed, and fails if the bug is still present.
func TestMcheckRun(t *testing.T) { inside.Replay(t, %[4]s, %[3]s) }
`

// WriteTest writes a failing run as a test into a directory, and returns the command that
// runs it on the student's code as it is then, in the student's module.
func (t *Target) WriteTest(dir string, plan *simnet.Plan) (command string, err error) {
	if !t.IsModule() {
		return "", errors.New("the lab must be a single Go module")
	}
	if t.setup == nil {
		if err := t.prepare(context.Background()); err != nil {
			return "", err
		}
	}
	o := &overlay{dir: dir, Replace: map[string]string{}}
	for _, at := range slices.Sorted(maps.Keys(t.setup.Replace)) { // the test must outlive mcheck's cache
		content, err := os.ReadFile(t.setup.Replace[at])
		if err == nil {
			err = o.add(at, content)
		}
		if err != nil {
			return "", err
		}
	}
	if err := o.addPackages(t); err != nil {
		return "", err
	}
	// The student goes on with the package: no file of it may be replaced but the course's.
	for _, p := range t.module {
		if p.Dir == t.persister.Dir && p.Dir != t.Raft.Dir {
			if err := o.rewrite(p, func(f *ast.File) []splice.Change { return saving(f) }); err != nil {
				return "", err
			}
			if err := o.add(filepath.Join(p.Dir, "mcheck_saved.go"), fmt.Appendf(nil, saved, p.Name, t.ours("lab/inside"))); err != nil {
				return "", err
			}
		}
	}
	run, err := json.MarshalIndent(plan, "", "\t")
	if err != nil {
		return "", err
	}
	planned := "`" + string(run) + "`"
	if excerpts := t.excerpts(plan); len(excerpts) > 0 {
		planned = fmt.Sprintf("inside.Relocate(%s,\n\t%s,\n)", planned, strings.Join(excerpts, ",\n\t"))
	}
	source := fmt.Appendf(nil, replay, t.Raft.Name, t.ours("lab/inside"), planned, t.makeExpr(""))
	if err := o.add(filepath.Join(t.Raft.Dir, "mcheck_run_test.go"), source); err != nil {
		return "", err
	}
	file, err := o.write(t.setup)
	if err != nil {
		return "", err
	}
	words := []string{"cd", safe.ShellWord(t.Raft.Dir), "&&"}
	program := t.setup.Command(context.Background()).Args[0]
	if program != "go" { // a toolchain in the module cache takes an overlay only under another path
		words = append(words, "GOROOT="+safe.ShellWord(t.setup.GOROOT), "GOTOOLCHAIN=local")
	} else {
		words = append(words, t.setup.Release.Env...)
	}
	words = append(words, safe.ShellWord(program), "test -run TestMcheckRun")
	for _, flag := range t.flags(file) {
		words = append(words, safe.ShellWord(flag))
	}
	return strings.Join(append(words, "."), " "), nil
}

// excerptLines is how many lines before and after a stall a test keeps, to find its line again after an edit.
const excerptLines = 10

// excerpts returns an expression of type inside.Excerpt for each line of the module at which a plan has stalls.
func (t *Target) excerpts(plan *simnet.Plan) (expressions []string) {
	for _, step := range plan.Steps {
		dir, place := path.Split(step.Site)
		name, number, _ := strings.Cut(place, ":")
		line, err := strconv.Atoi(number)
		i := slices.IndexFunc(t.module, func(p goPackage) bool { return p.ImportPath+"/" == dir })
		if err != nil || i < 0 {
			continue
		}
		file := filepath.Join(t.module[i].Dir, name)
		source, err := os.ReadFile(file)
		lines := strings.Split(string(source), "\n")
		if err != nil || line < 1 || line > len(lines) { // a line directive may name any place
			continue
		}
		first := max(1, line-excerptLines)
		lines = lines[first-1 : min(len(lines), line+excerptLines)]
		for i := range lines {
			lines[i] = strings.TrimSpace(lines[i])
		}
		expressions = append(expressions, fmt.Sprintf("inside.Excerpt{Site: %q, File: %q, Line: %d, First: %d, Lines: %#v}",
			step.Site, file, line, first, lines))
	}
	slices.Sort(expressions)
	return slices.Compact(expressions)
}
