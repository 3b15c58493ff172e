package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

func runWords(t *testing.T, p *Program, status int, format string, args ...any) string {
	t.Helper()
	line := fmt.Sprintf(format, args...)
	got := runLine(t.Context(), p, nil, strings.Fields(line)...)
	if got.status != status {
		t.Fatalf("%s: expected status %d, got %+v", line, status, got)
	}
	return got.stdout
}

// merged runs a command as count shards, and returns the output of merge.
func merged(t *testing.T, p *Program, status, count int, command, flags string) string {
	t.Helper()
	dir := fmt.Sprint("shards", count)
	for index := 1; index <= count; index++ {
		runWords(t, p, statusHolds, "%s --shard %d/%d --shard-dir %s", command, index, count, dir)
	}
	return runWords(t, p, status, "merge %s %s", dir, flags)
}

func TestSeedsAddUpSingleSimulations(t *testing.T) {
	t.Chdir(t.TempDir())
	p := &Program{Models: []catalog.Entry{twopc.Protocol}}
	const command = "simulate --walks 3 --max-depth 12 --workers 1"
	counts := func(text string) (n [3]int) {
		var r struct {
			Generated, Walks int
			Coverage         struct{ Expanded int }
		}
		if err := json.Unmarshal([]byte(text), &r); err != nil {
			t.Fatal(err)
		}
		return [3]int{r.Generated, r.Walks, r.Coverage.Expanded}
	}
	var want [3]int
	for seed := 5; seed < 9; seed++ {
		for i, n := range counts(runWords(t, p, statusIncomplete, "%s --seed %d --json", command, seed)) {
			want[i] += n
		}
	}
	whole := runWords(t, p, statusIncomplete, "%s --seed 5 --seeds 4 --json", command)
	if got := counts(whole); got != want {
		t.Errorf("got the counts %v, expected %v", got, want)
	}
	for _, count := range []int{1, 3, 6} {
		if got := merged(t, p, statusIncomplete, count, command+" --seed 5 --seeds 4", "--json"); got != whole {
			t.Errorf("%d shards give\n%s\nexpected\n%s", count, got, whole)
		}
	}
}

func TestInterruptedShardWritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := &Program{Models: []catalog.Entry{twopc.Protocol}}
	for _, command := range []string{"simulate --seeds 2", "sweep --rms 1..2"} {
		got := runLine(ctx, p, nil, strings.Fields(command+" --shard 1/1")...)
		if files, _ := filepath.Glob(defaultShardDir + "/*.json"); got.status != statusIncomplete || len(files) > 0 {
			t.Errorf("%s: got %+v and the files %v", command, got, files)
		}
	}
}

// One machine skips the runs after one that it had to abandon, and so does the merge.
func TestAbandonedRunEndsAMergedSweep(t *testing.T) {
	slowtest.Skip(t)
	t.Chdir(t.TempDir())
	e := named("m", "n")
	build := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("n") == 2 {
			<-t.Context().Done()
		}
		return build(c)
	}
	got := merged(t, &Program{Models: []catalog.Entry{e}}, statusIncomplete, 2, "sweep --n 1..5 --timeout 500ms", "")
	if !strings.Contains(got, "incomplete: the time limit") || !strings.HasSuffix(got, "3 runs skipped\n") {
		t.Errorf("got\n%s", got)
	}
}

func TestMergeRunsOnlyShardedCommands(t *testing.T) {
	t.Chdir(t.TempDir())
	build, err := executableIdentity()
	if err != nil {
		t.Fatal(err)
	}
	for command, status := range map[string]int{
		"report twopc --out=out": statusFailed, "merge .": statusFailed, "sweep twopc --rms=1 --junit=out": statusUsage,
	} {
		f := shard.File{Part: shard.Whole, Job: shard.Job{Build: build, Command: strings.Fields(command)}}
		if _, _, err := f.Write("."); err != nil {
			t.Fatal(err)
		}
		if runWords(t, &Program{Models: []catalog.Entry{twopc.Protocol}}, status, "merge ."); exists("out") {
			t.Fatalf("%s has written its file", command)
		}
	}
}

func TestLabShards(t *testing.T) {
	slowtest.Skip(t)
	example, err := filepath.Abs("../examples/lab/src")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS("good", os.DirFS(example)); err != nil {
		t.Fatal(err)
	}
	p := &Program{Commands: []Command{Lab}}
	const bySeed = "lab good --seeds 3 --workers 1 --quiet"
	if got, want := merged(t, p, 3, 2, bySeed, "--quiet"), runWords(t, p, 3, bySeed); got != want {
		t.Errorf("by seed: got\n%s\nexpected\n%s", got, want)
	}
	if err := os.WriteFile("good/raft1/x.go", []byte("package raft\n\nvar _ = missing\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	if got := runWords(t, p, 3, "merge shards2 --json"); !strings.Contains(got, `"other-inputs"`) {
		t.Errorf("after an edit: got\n%s", got)
	}
	const bySubmission = "lab absent good lost gone --seeds 1 --quiet"
	if got, want := merged(t, p, 1, 3, bySubmission, ""), runWords(t, p, 1, bySubmission); got != want {
		t.Errorf("by submission: got\n%s\nexpected\n%s", got, want)
	}
}
