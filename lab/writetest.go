package lab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/safe"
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
			if err := o.rewrite(p, func(f *ast.File) []insertion { return saving(f) }); err != nil {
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
	source := fmt.Appendf(nil, replay, t.Raft.Name, t.ours("lab/inside"), "`"+string(run)+"`", t.makeExpr(""))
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
	}
	words = append(words, safe.ShellWord(program), "test -run TestMcheckRun")
	for _, flag := range t.flags(file) {
		words = append(words, safe.ShellWord(flag))
	}
	return strings.Join(append(words, "."), " "), nil
}
