package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/twopc"
)

// expectMerge merges the default directory, and checks the status and a part of the output.
func expectMerge(t *testing.T, p *Program, status int, want string) {
	t.Helper()
	got := runLine(t.Context(), p, nil, "merge", defaultShardDir)
	if text := strings.Join(strings.Fields(got.stdout+got.stderr), " "); got.status != status ||
		!strings.Contains(text, want) {
		t.Fatalf("expected status %d and %q, got %+v", status, want, got)
	}
}

func putFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestUnfinishedArrayHidesAnEarlierResult(t *testing.T) {
	stopped, cancel := context.WithCancel(t.Context())
	cancel()
	p := &Program{Models: []catalog.Entry{twopc.Protocol}}
	for _, c := range []struct {
		interrupted string
		status      int
		want        string
	}{
		{"sweep --rms 1 --shard 1/1", statusHolds, "merging 1 shard of: "},
		{"sweep --rms 2 --shard 1/1", statusIncomplete, "--rms=2 unfinished 1 "},
		{"sweep --rms 2 --shard 2/2", statusIncomplete, "shard-2-of-2.started"},
	} {
		t.Chdir(t.TempDir())
		runWords(t, p, statusHolds, "sweep --rms 1 --shard 1/1")
		runLine(stopped, p, nil, strings.Fields(c.interrupted)...)
		expectMerge(t, p, c.status, c.want)
	}
}

func TestMergeBlamesStaleShardsEvenIfTheyAreMost(t *testing.T) {
	t.Chdir(t.TempDir())
	p := &Program{Models: []catalog.Entry{twopc.Protocol}}
	const command = "simulate --walks 1 --seeds 3 --workers 1 --from start --shard %d/3"
	putFile(t, "start", "TMAbort\n")
	runWords(t, p, statusHolds, command, 1)
	runWords(t, p, statusHolds, command, 2)
	putFile(t, "start", "RMPrepare(r1)\n")
	runWords(t, p, statusHolds, command, 3)
	expectMerge(t, p, statusIncomplete, "other inputs 1-2 ")

	// An error before the first seed is also the result of the merge.
	t.Chdir(t.TempDir())
	putFile(t, "start", "TMCommit\n")
	for index := 1; index <= 3; index++ {
		runWords(t, p, statusUsage, command, index)
	}
	expectMerge(t, p, statusUsage, "TMCommit, is not enabled")
}

func TestLabShardFaults(t *testing.T) {
	slowtest.Skip(t)
	example, err := filepath.Abs("../examples/lab/src")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, name := range []string{"good", "bad"} {
		if err := os.CopyFS(name, os.DirFS(example)); err != nil {
			t.Fatal(err)
		}
	}
	putFile(t, "bad/raft1/x.go", "package raft\n\nfunc {\n")
	p := &Program{Commands: []Command{Lab}}
	with := func(variable string, status int, command string) {
		t.Run(variable, func(t *testing.T) {
			t.Setenv(variable, filepath.Join(example, "go.mod", "absent"))
			runWords(t, p, status, "%s", command)
		})
	}

	putFile(t, "good/raft1/x.go", "package raft\n\nvar _ = nothing\n")
	runWords(t, p, statusFailed, "lab good --seeds 1 --shard 1/1")
	expectMerge(t, p, statusFailed, "does not compile")
	putFile(t, "good/raft1/x.go", "package raft // mended\n")
	expectMerge(t, p, statusIncomplete, "other inputs 1 ")
	runWords(t, p, statusFailed, "lab bad --seeds 1 --shard 1/1")
	expectMerge(t, p, statusFailed, "x.go:3:6: expected")

	const bySeed = "lab good --seeds 1 --workers 1 --shard 1/1"
	with("PATH", statusFailed, bySeed)
	expectMerge(t, p, statusIncomplete, `failed 1 first error exec: "go"`)
	runWords(t, p, statusHolds, bySeed)
	with("PATH", statusFailed, bySeed)
	expectMerge(t, p, statusIncomplete, "try more seeds")

	const bySubmission = "lab good bad --seeds 1 --workers 1 --shard "
	with("PATH", statusHolds, bySubmission+"1/1")
	expectMerge(t, p, statusIncomplete, "failed 1 first error good compiles here")
	runWords(t, p, statusHolds, bySubmission+"1/1")
	expectMerge(t, p, statusFailed, "bad,FAILED,1,")
	putFile(t, "good/raft1/x.go", "package raft\n")
	expectMerge(t, p, statusIncomplete, "other inputs 1 ")
	if err := os.RemoveAll("good"); err != nil {
		t.Fatal(err)
	}
	expectMerge(t, p, statusFailed, "warning: 1 row may be out of date")
}

func TestMergedPanicHasItsVariables(t *testing.T) {
	slowtest.Skip(t)
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../examples/lab/src")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	source, err := os.ReadFile("raft1/election.go")
	if err != nil {
		t.Fatal(err)
	}
	const header = "RequestVote(args *VoteRequest, reply *VoteReply) {"
	putFile(t, "raft1/election.go", strings.Replace(string(source), header, header+"\nif args.Term == 3 { panic(0) }", 1))
	p := &Program{Commands: []Command{Lab}}
	const command = "lab raft1 --seeds 2 --workers 1 --quiet"
	got, want := merged(t, p, statusFailed, 2, command, "--quiet"), runWords(t, p, statusFailed, command)
	if got != want || !strings.Contains(got, "currentTerm") {
		t.Errorf("got\n%s\nexpected\n%s", got, want)
	}
}
