package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/lab"
	"github.com/mcheck/mcheck/render"
)

// Verdicts of mcheck lab.
const (
	labPassed     = "PASSED"     // all runs of the course's tests
	labUndecided  = "UNDECIDED"  // random runs found no violation
	labIncomplete = "INCOMPLETE" // a limit was reached, or tests were skipped
	labViolated   = "VIOLATED"
	labDeadlock   = "DEADLOCK"
	labStalled    = "STALLED"
	labFailed     = "FAILED" // a panic, a failed test, or code that does not compile
	labError      = "ERROR"  // mcheck could not run the code
)

// A labOutcome is the result for one package, as --json prints it.
type labOutcome struct {
	Submission string    `json:"submission"`
	Package    string    `json:"package,omitempty"`
	Verdict    string    `json:"verdict"`
	Status     int       `json:"status"`
	Property   string    `json:"property,omitempty"`
	Message    string    `json:"message,omitempty"`
	Seed       *uint64   `json:"seed,omitempty"`
	Runs       int       `json:"runs"`
	Deviations []string  `json:"deviations,omitempty"`
	NotChecked []string  `json:"notChecked,omitempty"`
	Tests      []labTest `json:"tests,omitempty"`
	Text       string    `json:"text,omitempty"` // what is printed without --json
}

// A labTest is the result of one of the course's tests.
type labTest struct {
	Name       string `json:"name"`
	Verdict    string `json:"verdict"`
	Runs       int    `json:"runs"`
	Failed     int    `json:"failed"`
	Violations int    `json:"violations"` // runs that passed and violated Figure 3
	Message    string `json:"message,omitempty"`

	Seed    *uint64 `json:"seed,omitempty"`    // of the worst run, if the test has failed
	Skipped bool    `json:"skipped,omitempty"` // the test cannot run in simulated time
}

// setFailure describes the run that decided the status.
func (o *labOutcome) setFailure(f *lab.Failure) {
	if f == nil {
		return
	}
	o.Seed = &f.Seed
	switch v := f.Verdict; {
	case len(v.Violations) > 0:
		o.Verdict, o.Property, o.Message = labViolated, v.Violations[0].Name, v.Violations[0].Text
	case o.Status == statusDeadlock:
		o.Verdict, o.Message = labDeadlock, "a lock is never released"
	case o.Status == statusLiveness && v.Stall != nil:
		o.Verdict, o.Property, o.Message = labStalled, v.Stall.Name, v.Stall.Text
	default:
		o.Message = cmp.Or(o.Message, f.Fatal)
	}
}

func exploredOutcome(shown render.Lab, status int) labOutcome {
	r := shown.Result
	o := labOutcome{Package: shown.Package, Status: status, Runs: r.Runs, NotChecked: slices.Clone(r.Unobserved)}
	for _, d := range r.Departures {
		o.Deviations = append(o.Deviations, d.Name)
	}
	if r.Runs > 0 && !r.Persists && !r.DiskUnobserved {
		o.NotChecked = append(o.NotChecked, "crashes and restarts, because the code persists nothing yet")
	}
	if r.ElectionsOnly() {
		o.NotChecked = append(o.NotChecked,
			"log replication and liveness, because no leader was seen to send a client's command")
	} else if r.Calm && !r.Leads && status == statusIncomplete {
		o.NotChecked = append(o.NotChecked, "elections, log replication and liveness, because no leader was seen")
	}
	for name, fields := range r.Unread {
		o.NotChecked = append(o.NotChecked, "rules that need "+strings.Join(fields, ", ")+" in "+name)
	}
	slices.Sort(o.NotChecked)
	switch {
	case status == statusFailed && r.Trouble != nil:
		o.Verdict, o.Message, o.Seed = labFailed, r.Trouble.Error(), &r.Trouble.Seed
	case status != statusIncomplete:
		o.Verdict = labFailed
		o.setFailure(shown.Failure)
	case r.Runs == 0 || shown.Stopped != "":
		o.Verdict, o.Message = labIncomplete, cmp.Or(shown.Stopped, "no run finished in time")
	default:
		o.Verdict, o.Message = labUndecided, "no violation was found; this is not a proof"
	}
	return o
}

func testedOutcome(shown render.LabTests, times, status int) labOutcome {
	o := labOutcome{Package: shown.Package, Status: status, Verdict: labPassed}
	for _, r := range shown.Results {
		t := labTest{Name: r.Name, Verdict: labPassed, Runs: r.Runs, Failed: r.Failed, Violations: r.Broken}
		switch {
		case r.Failed > 0:
			t.Verdict, t.Message = labFailed, cmp.Or(r.Text, "the test failed")
		case r.Broken > 0:
			t.Verdict, t.Message = labViolated, r.First.Verdict.Violations[0].Text
		case r.Skipped != "" || r.Runs < times:
			t.Verdict, t.Message = labIncomplete, cmp.Or(r.Skipped, shown.Stopped)
		case r.Open > 0:
			t.Verdict, t.Message = labIncomplete, "the check of linearizability took too long"
		}
		if t.Skipped = r.Unrunnable && t.Verdict == labIncomplete; r.First != nil && r.Failed+r.Broken > 0 {
			t.Seed = &r.First.Seed
		}
		if t.Verdict != labPassed && (o.Verdict == labPassed || o.Verdict == labIncomplete && t.Verdict != o.Verdict) {
			o.Verdict, o.Message = t.Verdict, t.Name+": "+t.Message
		}
		for name := range r.Departures {
			o.Deviations = append(o.Deviations, name)
		}
		o.Runs, o.Tests, o.NotChecked = o.Runs+r.Runs, append(o.Tests, t), append(o.NotChecked, r.Unobserved...)
	}
	slices.Sort(o.Deviations)
	slices.Sort(o.NotChecked)
	o.Deviations, o.NotChecked = slices.Compact(o.Deviations), slices.Compact(o.NotChecked)
	if status != statusHolds && status != statusIncomplete {
		if f := shown.Failure; f != nil && f.Fatal != "" { // the message and the seed are of the same run
			o.Message = f.Test + ": " + strings.TrimPrefix(f.Fatal, f.Test+", ")
		}
		if shown.History != nil {
			o.Property = "Linearizability"
		}
		o.setFailure(shown.Failure)
	}
	return o
}

// failedOutcome describes a package that could not be run to the end.
func failedOutcome(err error) labOutcome {
	o := labOutcome{Verdict: labError, Status: statusFailed, Message: oneLine(err)}
	switch {
	case errors.As(err, new(*limit.Error)), errors.Is(err, context.Canceled):
		o.Verdict, o.Status = labIncomplete, statusIncomplete
	case errors.Is(err, lab.ErrCompile):
		o.Verdict = labFailed
	case errors.As(err, new(*usageError)):
		o.Status = statusUsage
	}
	return o
}

// suite returns the outcome as JUnit test cases: one for each of the course's tests, or one for the random runs.
func (o labOutcome) suite() render.Suite {
	s := render.Suite{Name: o.Submission}
	tests := o.Tests
	if tests == nil {
		tests = []labTest{{Name: "simulated runs", Verdict: o.Verdict, Message: o.Message}}
	}
	for _, t := range tests {
		if t.Skipped {
			s.Skip(t.Name, t.Message)
			continue
		}
		switch t.Verdict {
		case labPassed:
			s.Pass(t.Name)
		case labUndecided:
			s.Pass("no violation in " + t.Name)
		case labIncomplete, labError:
			s.Err(t.Name, t.Message)
		default:
			s.Fail(t.Name, t.Message, o.Text)
		}
	}
	for _, gap := range o.NotChecked {
		s.Skip("not checked: "+gap, gap)
	}
	return s
}

// writeJUnit writes the file of --junit, if it was requested.
func (l *testRunner) writeJUnit(outcomes ...labOutcome) error {
	var suites []render.Suite
	for _, o := range outcomes {
		suites = append(suites, o.suite())
	}
	return l.junit.write(func(w io.Writer) error { return render.JUnit(w, suites...) })
}

func (l *testRunner) printJSON(v any) error {
	enc := json.NewEncoder(l.out)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// print records the outcome of a package, and prints its text unless another format was requested.
func (l *testRunner) print(o labOutcome, text func(io.Writer) error) error {
	var b strings.Builder
	err := text(&b)
	o.Text = b.String()
	l.outcome = &o
	if err == nil && !l.json.value && !l.many {
		_, err = io.WriteString(l.out, o.Text)
	}
	return err
}
