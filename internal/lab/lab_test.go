package lab

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/sim/toolchain"
)

const example = "../../examples/lab"

// build copies the example, changes it, and compiles it.
func build(t *testing.T, change func(source string)) *Program {
	t.Helper()
	source := copyExample(t)
	change(source)
	return buildPackage(t, source, "./raft1")
}

// copies is the folder of the example's copies. Go compiles a package again that is in another folder.
var copies string

func TestMain(m *testing.M) {
	var err error
	if copies, err = os.MkdirTemp("", "mcheck-lab-"); err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(copies) }()
	m.Run()
}

// copyExample returns a copy of the example's module, which replaces the one before.
func copyExample(t *testing.T) string {
	t.Helper()
	source := filepath.Join(copies, "src")
	if err := errors.Join(os.RemoveAll(source), os.CopyFS(source, os.DirFS(filepath.Join(example, "src")))); err != nil {
		t.Fatal(err)
	}
	return source
}

// built has the programs that have been compiled, by all that they were compiled from.
var built = map[[3]string]*Program{}

func buildPackage(t *testing.T, source, pattern string) *Program {
	t.Helper()
	key := [3]string{pattern, contentsOf(t, source), os.Getenv(toolchain.Variable)}
	if p, ok := built[key]; ok {
		return p
	}
	dir := filepath.Join(copies, strconv.Itoa(len(built)))
	if err := os.MkdirAll(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	target, err := Find(t.Context(), source, pattern)
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Build(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	built[key] = p
	return p
}

// explore runs a program until something is wrong.
func explore(t *testing.T, p *Program, d time.Duration) *Result {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	found, err := p.Explore(ctx, Options{Workers: 1, Time: d, Seed: 1, Progress: func(r Result) {
		if len(r.Departures) > 0 {
			stop()
		}
	}})
	if err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	return found
}

// TestCorrect: nothing is said of correct code, be it as the paper has it or full of liberties.
func TestCorrect(t *testing.T) {
	slowtest.Skip(t)
	runs := 20
	if os.Getenv("MCHECK_FULL") != "" {
		runs = 2000
	}
	for name, change := range map[string]func(string){
		"example": func(string) {},
		"eager": func(source string) {
			raft := filepath.Join(source, "raft1")
			if err := errors.Join(os.RemoveAll(raft), os.CopyFS(raft, os.DirFS("figure2/testdata/eager"))); err != nil {
				t.Fatal(err)
			}
		},
		"course of 2021": oldCourse(t),
		"log of its own": func(source string) {
			edit(t, filepath.Join(source, "raft1", "election.go"), "", "package raft\n", "package raft\n\nimport \"os\"\n\nvar log = os.Stdout\n", "	rf.role = leader\n", "	rf.role = leader\n	log.WriteString(\"{}\\n{\")\n")
		},
	} {
		t.Run(name, func(t *testing.T) {
			found := exploreRuns(t, build(t, change), runs)
			if found.Runs == 0 || found.Failure != nil || found.Trouble != nil || len(found.Departures) > 0 {
				t.Errorf("%d runs, %+v, %v, %+v", found.Runs, found.Failure, found.Trouble, found.Departures)
			}
			if found.Simulated < time.Duration(found.Runs)*limits.Length/2 {
				t.Errorf("%d runs have taken %v", found.Runs, found.Simulated)
			}
		})
	}
}

// edit replaces texts in a file, and puts one before all.
func edit(t *testing.T, name, before string, replacements ...string) {
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(before+strings.NewReplacer(replacements...).Replace(string(b))), 0o666); err != nil {
		t.Fatal(err)
	}
}

// oldCourse gives the example the interfaces of 2021: its module is for Go 1.15, and a server hands a
// snapshot to the service, which asks then whether it may install it.
func oldCourse(t *testing.T) func(source string) {
	return func(source string) {
		edit(t, filepath.Join(source, "go.mod"), "", "go 1.22", "go 1.15")
		files, err := filepath.Glob(filepath.Join(source, "*", "*.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range files {
			edit(t, name, "//go:build go1.22\n\n") // in which the example is written
		}
		edit(t, filepath.Join(source, "raft1", "raft.go"), "", ") raftapi.Raft {", ") *Raft {")
		edit(t, filepath.Join(source, "raft1", "snapshot.go"), "", "package raft\n", "package raft\n\nimport \"example.com/lab/raftapi\"\n",
			`	rf.log, rf.snapshot = Log{Covered: last}, args.Data
	rf.persist()
	rf.commit(last.Index)
`, `	go func() {
		rf.service <- raftapi.ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: last.Index, SnapshotTerm: last.Term}
	}()
}

// CondInstallSnapshot installs a snapshot if there is no newer state.
func (rf *Raft) CondInstallSnapshot(term, index int, snapshot []byte) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.commitIndex {
		return false
	}
	rf.log, rf.snapshot = Log{Covered: Position{index, term}}, snapshot
	rf.persist()
	rf.commitIndex, rf.lastApplied = index, index
	return true
`)
	}
}

// patch makes the change that a diff describes.
func patch(t *testing.T, diff []byte) func(source string) {
	return func(source string) {
		git := exec.CommandContext(t.Context(), "git", "apply", "-")
		git.Dir, git.Stdin = source, bytes.NewReader(diff)
		if out, err := git.CombinedOutput(); err != nil {
			t.Fatalf("%s", out)
		}
	}
}

// TestMistakes: each mistake of the example is found, and named before anything else.
func TestMistakes(t *testing.T) {
	slowtest.Skip(t)
	mistakes, err := filepath.Glob(filepath.Join(example, "mistakes", "*.diff"))
	if err != nil || len(mistakes) == 0 {
		t.Fatal(mistakes, err)
	}
	for _, mistake := range mistakes {
		name := filepath.Base(mistake)
		t.Run(name, func(t *testing.T) {
			// With match-index, an RPC storm comes before the violation.
			if os.Getenv("MCHECK_FULL") == "" && name != "double-vote.diff" && name != "match-index.diff" {
				t.Skip("takes some seconds; MCHECK_FULL=1 runs it")
			}
			diff, err := os.ReadFile(mistake)
			if err != nil {
				t.Fatal(err)
			}
			want := regexp.MustCompile(`(?m)^Departure: (.*)$`).FindSubmatch(diff)[1]
			p := build(t, patch(t, diff))
			found := explore(t, p, time.Minute)
			t.Logf("%d runs, %v", found.Runs, found.Took.Round(time.Second/10))
			if len(found.Departures) == 0 && found.Failure != nil { // stalls hide the faulty step until the run is shrunk
				f, err := p.Retell(t.Context(), *found.Failure, Options{Workers: 1})
				if err != nil {
					t.Fatal(err)
				}
				if d := f.Verdict.Departures; len(d) == 0 || d[0].Name != string(want) {
					t.Errorf("want the faulty step %q, got %+v", want, d)
				}
				return
			}
			if len(found.Departures) == 0 || found.Departures[0].Name != string(want) {
				t.Errorf("want first a departure %q, got %+v", want, found.Departures)
			}
		})
	}
}
