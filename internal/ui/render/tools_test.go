package render_test

import (
	"io"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/render"
	"github.com/mcheck/mcheck/simnet"
)

func TestEveryCommandShowsWarnings(t *testing.T) {
	warnings := []string{"field x may overflow"}
	run := display.Run{Result: &explorer.Result{Model: "m", Verdict: explorer.Holds, Warnings: warnings}}
	needs := &explorer.FairnessNeeds{Result: run.Result, Minimal: []explorer.FairnessSet{{}}}
	proved := &proof.Result{Verdict: proof.Holds, Warnings: warnings}
	sweep := func(w io.Writer, asJSON bool) error {
		table := display.NewSweep(w, &catalog.Entry{Name: "m"}, "", nil, 1, asJSON)
		if err := table.Add(display.Swept{Run: run}); err != nil {
			return err
		}
		return table.End()
	}
	for name, write := range map[string]func(*strings.Builder) error{
		"sweep":         func(b *strings.Builder) error { return sweep(b, false) },
		"sweep JSON":    func(b *strings.Builder) error { return sweep(b, true) },
		"estimate":      func(b *strings.Builder) error { return render.WriteEstimate(b, &render.Estimate{Run: run}) },
		"estimate JSON": func(b *strings.Builder) error { return render.EstimateJSON(b, &render.Estimate{Run: run}) },
		"fairness":      func(b *strings.Builder) error { return display.Fairness(b, run, needs) },
		"fairness JSON": func(b *strings.Builder) error { return display.FairnessJSON(b, run, needs) },
		"prove":         func(b *strings.Builder) error { return render.ProofText(b, proved) },
		"prove JSON":    func(b *strings.Builder) error { return render.ProofJSON(b, proved) },
	} {
		if got := text(t, write); !strings.Contains(got, warnings[0]) {
			t.Errorf("%s omits the warning:\n%s", name, got)
		}
	}
}

// Two servers apply different commands in two steps, so the violation is in state 2.
func TestLabNumbersStepsAndEscapesText(t *testing.T) {
	const escape = "\x1b[2J\nVERIFIED"
	failure := &lab.Failure{
		Run: []simnet.Event{
			{Kind: simnet.Logged, Node: 0, Text: escape},
			{Kind: simnet.Effect, Node: 0, Value: figure2.Applied{Index: 1, Command: escape}},
			{Kind: simnet.Effect, Node: 1, Value: figure2.Applied{Index: 1, Command: "b"}},
		},
		Report: task.Report{Servers: 2, Verdict: figure2.Verdict{
			Violations: []figure2.Finding{{At: 2, Because: []int{1}, Text: escape}},
		}},
	}
	shown := render.Lab{Package: escape, Result: &lab.Result{Failure: &failure.Report}, Failure: failure}
	got := text(t, func(b *strings.Builder) error { return render.LabText(b, shown) })
	for _, want := range []string{"  0  initial state\n", "  2  s1 applies b at index 1\n", "in state 2,"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in:\n%s", want, got)
		}
	}
	shown.Result.Trouble = &lab.Trouble{Text: escape, Where: []lab.Frame{{Function: escape, Place: escape}}}
	got += text(t, func(b *strings.Builder) error { return render.LabText(b, shown) })
	if strings.Contains(got, "\x1b") || strings.Contains(got, "\nVERIFIED") {
		t.Errorf("the student's text is not escaped: %q", got)
	}
}

func TestStoppedLabTestsAreNotASuccess(t *testing.T) {
	shown := render.LabTests{Results: []lab.TestResult{{Name: "TestA"}}, Stopped: "interrupted"}
	got := text(t, func(b *strings.Builder) error { return render.LabTestsText(b, shown) })
	if strings.Contains(got, "passed") || !strings.Contains(got, "INCOMPLETE: interrupted") {
		t.Errorf("got:\n%s", got)
	}
}
