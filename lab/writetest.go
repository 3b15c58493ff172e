package lab

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"path/filepath"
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
	o := &overlay{dir: dir, Replace: map[string]string{}}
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
	file, err := o.write()
	if err != nil {
		return "", err
	}
	words := []string{"cd", safe.ShellWord(t.Raft.Dir), "&&", "go test -run TestMcheckRun"}
	for _, flag := range flags(file) {
		words = append(words, safe.ShellWord(flag))
	}
	return strings.Join(append(words, "."), " "), nil
}
