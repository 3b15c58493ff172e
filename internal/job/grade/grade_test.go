package grade

import (
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/ui/render"
)

func TestSpreadsheetCell(t *testing.T) {
	for text, want := range map[string]string{
		"alice": "alice", "": "", "=1+1": "'=1+1", " @x": "' @x", "-2": "'-2", "a;+b": "a;'+b", "a-b": "a-b",
	} {
		if got := spreadsheetCell(text); got != want {
			t.Errorf("%q becomes %q, expected %q", text, got, want)
		}
	}
}

// A skipped test is neither passed nor failed, and does not hide a failure.
func TestVerdictOfTests(t *testing.T) {
	passed, skipped := lab.TestResult{Runs: 2}, lab.TestResult{Skipped: "why"}
	failed := lab.TestResult{Runs: 2, Failed: 1}
	for want, results := range map[string][]lab.TestResult{
		Passed: {passed}, Incomplete: {passed, skipped}, Failed: {skipped, failed, skipped},
	} {
		status := map[string]int{Passed: 0, Incomplete: 3, Failed: 12}[want]
		if got := tested(render.LabTests{Results: results}, 2); got.Verdict != want || got.Status != status {
			t.Errorf("%+v is %+v, expected %s and status %d", results, got, want, status)
		}
	}
}

func TestOnlyAPassSucceeds(t *testing.T) {
	var unknown SimResult
	unknown.set(Failed, classOfKind("a new kind"), "")
	for name, o := range map[string]outcome.Outcome{
		"no verdict":      Grade{}.Outcome(),
		"no status":       Grade{Verdict: Violated}.Outcome(),
		"unknown status":  Grade{Verdict: Passed, Status: 99}.Outcome(),
		"unknown failure": unknown.Outcome(),
		"empty batch":     Batch{}.Outcome(),
		"ungraded row":    Batch{Grades: []Grade{{Verdict: Passed}, {}}}.Outcome(),
		"too few runs":    tested(render.LabTests{Results: []lab.TestResult{{Runs: 1}}}, 2).Outcome(),
		"random runs":     explored(render.Lab{Result: &lab.Result{Runs: 1000}}).Outcome(),
	} {
		if o.Class.Status() == 0 {
			t.Errorf("%s is a success", name)
		}
	}
}

func TestBatchHasItsWorstStatus(t *testing.T) {
	ranked := []int{12, 11, 13, 1, 2, 3}
	for i, worse := range ranked {
		for _, other := range ranked[i:] {
			b := Batch{Grades: []Grade{{Verdict: Failed, Status: other}, {Verdict: Failed, Status: worse}, {Verdict: Passed}}}
			if got := b.Outcome().Class.Status(); got != worse {
				t.Errorf("%d and %d give %d", other, worse, got)
			}
		}
	}
}

func TestDeviationInReports(t *testing.T) {
	const name = "second vote"
	run := task.Report{Seed: 7, Verdict: figure2.Verdict{Departures: []figure2.Finding{{}}}}
	run.Verdict.Departures[0].Name = name
	shown := render.Lab{
		Result:  &lab.Result{Runs: 9, Persists: true, Departures: []lab.Departure{{Name: name, Runs: 1, First: run}}},
		Failure: &lab.Failure{Report: run, Quotes: []lab.Quote{{Place: "raft/vote.go:12"}}},
	}
	r := LabResult{Grade: explored(shown), Explored: &shown}
	check := func(row string, fails bool) {
		t.Helper()
		var junit strings.Builder
		if err := r.Outcome().JUnit(&junit); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(r.row(nil), ","); got != row {
			t.Errorf("got the row %q, expected %q", got, row)
		}
		text := junit.String()
		if !strings.Contains(text, `name="deviation from Figure 2: second vote"`) ||
			strings.Contains(text, "<failure") != fails || strings.Contains(text, "<skipped") == fails {
			t.Error(text)
		}
	}
	check(",UNDECIDED,3,,,9,0,0,second vote,,deviation from Figure 2: second vote; no violation was found,"+
		"raft/vote.go,12", false)
	r.failOnDeviation()
	check(",FAILED,12,,7,9,0,0,second vote,,deviation from Figure 2: second vote,raft/vote.go,12", true)

	for _, g := range []Grade{
		{Verdict: Undecided, Status: 3}, {Verdict: Stalled, Status: 13, Deviations: []string{name}},
	} {
		r := LabResult{Grade: g}
		r.failOnDeviation()
		if r.Verdict != g.Verdict || r.Status != g.Status {
			t.Errorf("%+v becomes %+v", g, r.Grade)
		}
	}
}

func TestColumnForEachTest(t *testing.T) {
	b := Batch{Grades: []Grade{
		{}, {Tests: []Test{{Name: "TestB", Verdict: Failed}}},
		{Tests: []Test{{Name: "TestA", Verdict: Incomplete}, {Name: "TestB", Verdict: Passed}}},
	}}
	var table strings.Builder
	if err := b.writeTable(&table); err != nil {
		t.Fatal(err)
	}
	rows := strings.Split(table.String(), "\n")
	for i, want := range []string{"message,file,line,TestB,TestA", ",,,,", ",,,FAILED,", ",,,PASSED,INCOMPLETE"} {
		if !strings.HasSuffix(rows[i], want) || strings.Count(rows[i], ",") != 14 {
			t.Errorf("row %d is %q, expected it to end with %q", i, rows[i], want)
		}
	}
}

type silent struct{}

func (silent) Phase(string)                               {}
func (silent) Note(string)                                {}
func (silent) Warn(string)                                {}
func (silent) Running(uint64, uint64, int, time.Duration) {}
func (silent) Testing(int, int)                           {}
func (silent) Clear()                                     {}

// The shards of a batch give the table of one machine, and a row without a verdict rejects its shard.
func TestMergedBatch(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("PATH", "") // every submission is an error, without a compiler's delay
	args, job := []string{"a", "b", "c"}, Lab{Job: Job{Workers: 1, Progress: silent{}}}
	var want, got strings.Builder
	if b, err := job.RunMany(t.Context(), args, &want); err != nil || b.Outcome().Class != outcome.Failed {
		t.Fatalf("%+v, %v", b, err)
	}
	set := &shard.Set{Count: 2, Problems: map[shard.Cause][]int{}}
	for index := 1; index <= set.Count; index++ {
		part := job
		part.Part = shard.Part{Index: index, Count: set.Count}
		b, err := part.RunMany(t.Context(), args, io.Discard)
		data, err2 := json.Marshal(b.Share.Data)
		if err != nil || err2 != nil || !b.Share.Found {
			t.Fatalf("%+v, %v, %v", b, err, err2)
		}
		set.Files = append(set.Files, &shard.File{Part: part.Part, Data: data})
	}
	job.Merged = set
	if _, err := job.RunMany(t.Context(), args, &got); err != nil || got.String() != want.String() {
		t.Errorf("got %v and\n%sexpected\n%s", err, &got, &want)
	}
	set.Files[1].Data = []byte("[{}]")
	if _, err := job.RunMany(t.Context(), args, io.Discard); !errors.Is(err, shard.ErrRejected) {
		t.Errorf("an empty row gives %v", err)
	}
}

func TestSimStopsAtItsMemoryLimit(t *testing.T) {
	slowtest.Skip(t)
	job := Sim{Job: Job{Seed: 1, Seeds: 2, Workers: 8, Memory: 128 << 20, Progress: silent{}}, Tests: "TestHoard"}
	r, err := job.Run(t.Context(), "testdata/limits")
	if err != nil || r.Verdict != Incomplete || r.Status != 3 || !strings.Contains(r.Message, "limit of 128 MiB") {
		t.Errorf("%+v, %v", r.Grade, err)
	}
}
