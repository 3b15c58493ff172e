package house

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// stub stands for every program that .ci/run starts. It logs its command, and fails if that matches $FAIL.
const stub = `#!/bin/sh
command="${0##*/} $*"
echo "$command" >>"$LOG"
case $command in
"select all") echo follow ;;
micromamba* | apt-get*) exit 1 ;;
esac
! echo "$command" | grep -Eq "$FAIL"
`

// stubbedClone returns a repository with the real .ci/run, and with stubs for its scripts and, in bin, its programs.
func stubbedClone(t *testing.T) string {
	t.Helper()
	files := fstest.MapFS{}
	for _, name := range []string{".ci/run", ".ci/suites"} {
		files[name] = &fstest.MapFile{Data: []byte(read(t, filepath.Join(root, name))), Mode: 0o777}
	}
	for dir, names := range map[string]string{
		".ci": "archive cross lint mpi once select release/extras",
		"bin": "apt-get chromium cvc5 gcc go make micromamba mpirun npm pdflatex pdftotext pkg-config z3",
	} {
		for _, name := range strings.Fields(names) {
			files[dir+"/"+name] = &fstest.MapFile{Data: []byte(stub), Mode: 0o777}
		}
	}
	clone := t.TempDir()
	if err := os.CopyFS(clone, files); err != nil {
		t.Fatal(err)
	}
	run(t, clone, "git", "init", "-q")
	return clone
}

func TestOnlyFailedStepsAreRepeated(t *testing.T) {
	if exec.CommandContext(t.Context(), "bash", "-c", "type mapfile renice").Run() != nil {
		t.Skip(".ci/run needs Bash 4 and renice")
	}
	const (
		nothing  = "^$"
		notWhole = "not a whole run: "
	)
	clone := stubbedClone(t)
	// The rows run one after the other. The static checks, such as make vet, run in the background.
	for _, c := range []struct {
		argument, jobs, failing string
		status                  int
		targets                 []string // of make, sorted; nil if the run is a whole one
		lastLine                string
	}{
		{"failed", "", nothing, 2, []string{}, "nothing to repeat"},
		{"all", "", "^make (test|vet|race-rest)( |$)", 1, nil, "failed: "},
		{"failed", "race", nothing, 2, []string{}, "JOBS cannot be used"},
		{"failed", "", "^make test", 1, []string{"race-rest", "test", "vet"}, "failed: quick_tests"},
		{"failed", "", nothing, 0, []string{"test"}, notWhole},
		{"failed", "", nothing, 2, []string{}, "nothing to repeat"},
		{"", "", "^make fmt", 1, nil, "failed: make fmt"},
		{"all", "", nothing, 0, nil, "passed after "},
		{"failed", "", nothing, 2, []string{}, "nothing to repeat"},
	} {
		log := filepath.Join(t.TempDir(), "log")
		cmd := exec.CommandContext(t.Context(), "bash", "-c", `: >"$LOG"; PATH=$PWD/bin:$PATH .ci/run `+c.argument)
		cmd.Dir, cmd.Env = clone, append(os.Environ(), "LOG="+log, "FAIL="+c.failing, "JOBS="+c.jobs, "TLA2TOOLS=")
		out, err := cmd.CombinedOutput()
		lines := strings.Split(strings.TrimSpace(string(out)), "\n")
		if cmd.ProcessState.ExitCode() != c.status || !strings.HasPrefix(lines[len(lines)-1], c.lastLine) {
			t.Fatalf("%+v: %v\n%s", c, err, out)
		}
		var targets []string
		for line := range strings.Lines(read(t, log)) {
			if words := strings.Fields(line); words[0] == "make" {
				targets = append(targets, words[1])
			}
		}
		if slices.Sort(targets); c.targets != nil && !slices.Equal(targets, c.targets) {
			t.Errorf("%+v: make ran for %v", c, targets)
		}
	}
}
