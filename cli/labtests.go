package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/lab"
	"github.com/mcheck/mcheck/lab/task"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/report"
)

// runTests runs the course's tests that --tests selects.
func (l *laboratory) runTests(
	ctx context.Context, target *lab.Target, program *lab.Program, o lab.Options, pattern string,
) error {
	names, err := target.Select(l.tests.value)
	if err != nil {
		return &usageError{err}
	}
	running := ctx
	if l.time.given {
		var cancel context.CancelFunc
		running, cancel = limit.Start(ctx, l.time.value, 0)
		defer cancel()
	}
	o.Progress = func(r lab.Result) { // tests differ in length, so the time left is unknown
		l.live.update(work{label: "testing", done: uint64(r.Runs), total: uint64(len(names) * l.count.value), unit: "runs"})
	}
	o.Progress(lab.Result{})
	results, err := program.RunTests(running, names, l.count.value, o, func(r lab.TestResult) {
		if r.Runs > 0 {
			l.tell("%s: %d of %d failed", r.Name, r.Failed, r.Runs)
		}
	})
	shown := render.LabTests{Package: pattern, Results: results, Stopped: l.stopReason(running, err)}
	if err != nil && shown.Stopped == "" {
		return err
	}
	undecided := func(r lab.TestResult) bool { return r.Open > 0 || r.Skipped != "" }
	if shown.Stopped != "" || slices.ContainsFunc(results, undecided) {
		l.status = statusIncomplete
	}
	if r := lab.Worst(results); r != nil {
		if err := l.explain(ctx, program, o, r, &shown); err != nil {
			return err
		}
	}
	l.live.clear()
	outcome := testedOutcome(shown, l.count.value, l.status)
	err = l.print(outcome, func(w io.Writer) error { return render.LabTestsText(w, shown) })
	return errors.Join(err, l.writeTested(ctx, shown))
}

// explain adds the worst run to the results, and sets the status if that run has failed.
func (l *laboratory) explain(
	ctx context.Context, program *lab.Program, o lab.Options, r *task.Report, shown *render.LabTests,
) (err error) {
	failed := len(r.Verdict.Violations) > 0 || r.Failed || r.Fatal != ""
	if failed {
		l.status = statusSafety
	}
	again := l.next(shown.Package, "repeat this run", "--tests %s --seed %d --count 1", safe.ShellWord(r.Test), r.Seed)
	shown.Next = append(shown.Next, again)
	if r.Failed && len(r.History) > 0 && len(r.Verdict.Violations) == 0 { // the history is the evidence
		l.phase(fmt.Sprintf("reducing the history of %s with seed %d", r.Test, r.Seed))
		shown.History = lab.Conflict(ctx, r.History)
		if shown.History != nil && !l.report.given {
			again.Line, again.Tells = again.Line+" --out DIR", "write a report with a diagram"
			shown.Next = append(shown.Next, again)
		}
		r.Verdict.Stall, r.Verdict.Departures = nil, nil // nothing shows that they are the cause
		shown.Failure, err = program.Recorded(*r)
		return err
	}
	if r.Stuck { // each repetition would take half a minute
		shown.Failure, err = program.Recorded(*r)
		return err
	}
	l.phase(fmt.Sprintf("repeating %s with seed %d", r.Test, r.Seed))
	if shown.Failure, err = program.Repeat(ctx, *r, o); l.stopReason(ctx, err) != "" {
		if err = nil; failed { // the events of other runs were not recorded
			shown.Failure, err = program.Recorded(*r)
		}
	}
	return err
}

// writeTested writes the report and the drawings of the worst run: of its history if that is not linearizable.
func (l *laboratory) writeTested(ctx context.Context, shown render.LabTests) error {
	h := render.LabHistory(shown)
	if h.Result == nil {
		page := render.Lab{Package: shown.Package, Result: &lab.Result{}, Failure: shown.Failure, Next: shown.Next}
		return l.write(ctx, page)
	}
	ctx = context.WithoutCancel(ctx) // a failure that was found is written even after a limit
	if l.report.given {
		paths, err := report.SaveLabHistory(ctx, l.report.value, shown)
		if err != nil {
			return err
		}
		for _, line := range fileLines(paths) {
			l.tell("wrote %s", line)
		}
	}
	if !h.Drawable() {
		return l.drawings.remove()
	}
	var dot bytes.Buffer
	return errors.Join(render.HistoryDOT(&dot, h), l.drawings.write(ctx, dot.Bytes()))
}
