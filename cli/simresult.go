package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/sim"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/report"
	"github.com/mcheck/mcheck/simnet"
)

// A simOutcome is the result of sim, as --json prints it: that of lab, and the details of a failure.
type simOutcome struct {
	labOutcome
	Seeds   int         `json:"seeds"` // with which all tests have run without a failure
	Warning string      `json:"warning,omitempty"`
	Failure *simFailure `json:"failure,omitempty"`
}

type simFailure struct {
	Package     string          `json:"package"`
	Test        string          `json:"test"`
	Kind        sim.Kind        `json:"kind"`
	Place       string          `json:"place,omitempty"`
	Goroutines  []sim.Goroutine `json:"goroutines,omitempty"`
	Reproduced  int             `json:"reproduced"`
	Repetitions int             `json:"repetitions"`
	Command     string          `json:"command"`
	Plan        simnet.Plan     `json:"plan"`
	Story       []sim.Line      `json:"story,omitempty"`
}

// simStatus is the exit status for each kind of failure.
var simStatus = map[sim.Kind]int{
	sim.Assertion: statusSafety, sim.Violation: statusSafety, sim.Deadlock: statusDeadlock, sim.Leak: statusDeadlock,
	sim.Panic: statusFailed, sim.Exit: statusFailed, sim.Spin: statusIncomplete, sim.Outside: statusIncomplete,
	sim.Unsupported: statusIncomplete, sim.Frozen: statusIncomplete,
}

func simulatedOutcome(s sim.Summary) simOutcome {
	r, f := s.Result, s.Failure
	o := simOutcome{labOutcome: labOutcome{Package: s.Package, Runs: r.Runs}, Seeds: r.Seeds, Warning: s.Weak}
	switch {
	case f != nil:
		p := f.Problem
		o.Verdict, o.Status, o.Seed = p.Verdict(), simStatus[p.Kind], &f.Found.Seed
		o.Property, o.Message = p.Property, p.Summary()
		o.Failure = &simFailure{
			Package: cmp.Or(f.Package, s.Package), Test: f.Test, Kind: p.Kind, Place: p.Place, Goroutines: p.Goroutines,
			Reproduced: f.Again, Repetitions: f.Times, Command: s.Next[0].Line, Plan: f.Plan, Story: s.Story.Lines,
		}
	case r.Runs == 0:
		o.Verdict, o.Status, o.Message = labIncomplete, statusIncomplete, s.Conclusion()
	case s.Stopped != "":
		o.Verdict, o.Status, o.Message = labIncomplete, statusIncomplete, s.Stopped
	case r.Exhausted:
		o.Verdict, o.Status, o.Message = labPassed, statusHolds, s.Conclusion()
	default:
		o.Verdict, o.Status, o.Message = labUndecided, statusIncomplete, s.Conclusion()
	}
	for _, t := range r.Tests {
		row := labTest{Name: t.Label(), Verdict: o.Verdict, Runs: t.Runs}
		switch {
		case f != nil && f.Label() == t.Label():
			row.Failed, row.Message, row.Seed = 1, o.Message, o.Seed
		case t.Runs == 0:
			row.Verdict, row.Message = labIncomplete, cmp.Or(t.Skipped, s.Stopped, "another test failed first")
			row.Skipped = r.Runs > 0 // a result with nothing but skipped tests must not pass
		case f != nil:
			row.Verdict = labUndecided
		case o.Verdict == labIncomplete:
			row.Message = o.Message
		}
		o.Tests = append(o.Tests, row)
	}
	return o
}

// conclude writes the result in all requested forms.
func (s *simulator) conclude(ctx context.Context, summary sim.Summary) error {
	summary.Next = s.suggestions(summary)
	o := simulatedOutcome(summary)
	s.status = o.Status
	err := s.print(o.labOutcome, summary.WriteText)
	o.labOutcome = *s.outcome
	return errors.Join(err, s.writeResult(summary.Package, o), s.writeFailure(ctx, summary, o))
}

// writeResult writes what --json and --junit ask for.
func (s *simulator) writeResult(pkg string, o simOutcome) (err error) {
	if o.Submission = pkg; s.json.value {
		err = s.printJSON(o)
	}
	return errors.Join(err, s.writeJUnit(o.labOutcome))
}

// maxReportedLines is how many of the last lines of a test's output a report has.
const maxReportedLines = 200

// writeFailure writes the report and the drawings of a failure.
func (s *simulator) writeFailure(ctx context.Context, summary sim.Summary, o simOutcome) error {
	f := summary.Failure
	if f == nil {
		return s.drawings.remove()
	}
	story := summary.Story.Behaviour(f.Problem)
	if s.report.given {
		lines := strings.SplitAfter(f.Output, "\n")
		paths, err := report.SaveSim(s.report.value, report.Sim{
			Title: f.Test + " fails", Subtitle: fmt.Sprintf("Package %s, seed %d", o.Failure.Package, f.Found.Seed),
			Failure: o.Message, Story: story, Text: o.Text,
			Output: strings.Join(lines[max(0, len(lines)-maxReportedLines):], ""),
		})
		if err != nil {
			return err
		}
		for _, line := range fileLines(paths) {
			s.tell("wrote %s", line)
		}
	}
	if len(s.drawings.wanted()) == 0 {
		return nil
	}
	if story == nil {
		s.tell("nothing was drawn, because the run has no faults, stalls or events")
		return s.drawings.remove()
	}
	var dot bytes.Buffer
	if err := render.SequenceDOT(&dot, render.Run{}, story); err != nil {
		return err
	}
	return s.drawings.write(ctx, dot.Bytes(), figure.SpaceTime(story, figure.Options{Ending: f.Problem.Headline()})...)
}
