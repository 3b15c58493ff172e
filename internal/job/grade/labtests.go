package grade

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// runTests runs the course's tests that Lab.Tests selects.
func (s *submission) runTests(ctx context.Context) error {
	names, err := s.target.Select(s.Tests)
	if err != nil {
		return usageError{err}
	}
	running, cancel := limit.Start(ctx, s.Time, 0)
	defer cancel()
	s.o.Progress = func(r lab.Result) { s.Progress.Testing(r.Runs, len(names)*s.Count) }
	s.o.Progress(lab.Result{})
	results, err := s.program.RunTests(running, names, s.Count, s.o, func(r lab.TestResult) {
		if r.Runs > 0 {
			s.Progress.Note(fmt.Sprintf("%s: %d of %d failed", r.Name, r.Failed, r.Runs))
		}
	})
	shown := render.LabTests{Package: s.pattern, Results: results, Stopped: s.stopReason(running, err)}
	if err != nil && shown.Stopped == "" {
		return err
	}
	if r := lab.Worst(results); r != nil {
		if err := s.explain(ctx, r, &shown); err != nil {
			return err
		}
	}
	s.result.Tested = &shown
	return s.conclude(tested(shown, s.Count), func(w io.Writer) error { return render.LabTestsText(w, shown) })
}

func hasFailed(r *task.Report) bool {
	return r != nil && (len(r.Verdict.Violations) > 0 || r.Failed || r.Fatal != "")
}

// explain adds the worst run to the results.
func (s *submission) explain(ctx context.Context, r *task.Report, shown *render.LabTests) (err error) {
	again := s.next("repeat this run", "--tests %s --seed %d --count 1", safe.ShellWord(r.Test), r.Seed)
	shown.Next = append(shown.Next, again)
	if r.Failed && len(r.History) > 0 && len(r.Verdict.Violations) == 0 { // the history is the evidence
		s.Progress.Phase(fmt.Sprintf("reducing the history of %s with seed %d", r.Test, r.Seed))
		shown.History = lab.Conflict(ctx, r.History)
		if shown.History != nil && !s.Reported {
			again.Line, again.Tells = again.Line+" --out DIR", "write a report with a diagram"
			shown.Next = append(shown.Next, again)
		}
		r.Verdict.Stall, r.Verdict.Departures = nil, nil // nothing shows that they are the cause
		shown.Failure, err = s.program.Recorded(*r)
		return err
	}
	if r.Stuck { // each repetition would take half a minute
		shown.Failure, err = s.program.Recorded(*r)
		return err
	}
	s.Progress.Phase(fmt.Sprintf("repeating %s with seed %d", r.Test, r.Seed))
	if shown.Failure, err = s.program.Repeat(ctx, *r, s.o); s.stopReason(ctx, err) != "" {
		err = nil
		if hasFailed(r) { // the events of other runs were not recorded
			shown.Failure, err = s.program.Recorded(*r)
		}
	}
	return err
}

// tested grades the course's tests, each of which was to run so many times.
func tested(shown render.LabTests, times int) Grade {
	g := Grade{Package: shown.Package, Verdict: Passed}
	for _, r := range shown.Results {
		t := Test{Name: r.Name, Verdict: Passed, Runs: r.Runs, Failed: r.Failed, Violations: r.Broken}
		switch {
		case r.Failed > 0:
			t.Verdict, t.Message = Failed, cmp.Or(r.Text, "the test failed")
		case r.Broken > 0:
			t.Verdict, t.Message = Violated, r.First.Verdict.Violations[0].Text
		case r.Skipped != "" || r.Runs < times:
			t.Verdict, t.Message = Incomplete, cmp.Or(r.Skipped, shown.Stopped)
		case r.Open > 0:
			t.Verdict, t.Message = Incomplete, "the check of linearizability took too long"
		}
		t.Skipped = r.Unrunnable && t.Verdict == Incomplete
		if r.First != nil && r.Failed+r.Broken > 0 {
			t.Seed = &r.First.Seed
		}
		if t.Verdict != Passed && (g.Verdict == Passed || g.Verdict == Incomplete && t.Verdict != g.Verdict) {
			g.Verdict, g.Message = t.Verdict, t.Name+": "+t.Message
		}
		for name := range r.Departures {
			g.Deviations = append(g.Deviations, name)
		}
		g.Runs, g.Tests, g.NotChecked = g.Runs+r.Runs, append(g.Tests, t), append(g.NotChecked, r.Unobserved...)
	}
	slices.Sort(g.Deviations)
	slices.Sort(g.NotChecked)
	g.Deviations, g.NotChecked = slices.Compact(g.Deviations), slices.Compact(g.NotChecked)
	switch {
	case g.Verdict == Failed, g.Verdict == Violated, hasFailed(lab.Worst(shown.Results)):
		g.Status = outcome.Safety.Status()
		if f := shown.Failure; f != nil && f.Fatal != "" { // the message and the seed are of the same run
			g.Message = f.Test + ": " + strings.TrimPrefix(f.Fatal, f.Test+", ")
		}
		if shown.History != nil {
			g.Property = "Linearizability"
		}
		g.setFailure(shown.Failure)
	case g.Verdict != Passed, shown.Stopped != "":
		g.set(Incomplete, outcome.Incomplete, cmp.Or(g.Message, shown.Stopped))
	}
	return g
}
