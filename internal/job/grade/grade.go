// Package grade runs the jobs of the commands lab and sim, and decides their verdicts: for one package, for a batch of
// submissions, and for the shards of a job array. It prints nothing and writes no report.
package grade

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/sim"
	"github.com/mcheck/mcheck/internal/sim/testproc"
)

// The verdicts. Those of a failure that sim finds come from [sim.Problem.Verdict].
const (
	Passed     = "PASSED"     // all runs of the course's tests
	Undecided  = "UNDECIDED"  // random runs found no violation
	Incomplete = "INCOMPLETE" // a limit was reached, or tests were skipped
	Violated   = "VIOLATED"
	Deadlock   = "DEADLOCK"
	Stalled    = "STALLED"
	Failed     = "FAILED" // a panic, a failed test, or code that does not compile
	Error      = "ERROR"  // mcheck could not run the code
)

// A Grade is the result for one package, as --json prints it.
type Grade struct {
	Submission string   `json:"submission"`
	Package    string   `json:"package,omitempty"`
	Verdict    string   `json:"verdict"`
	Status     int      `json:"status"`
	Property   string   `json:"property,omitempty"`
	Message    string   `json:"message,omitempty"`
	Seed       *uint64  `json:"seed,omitempty"`
	File       string   `json:"file,omitempty"` // of the first quote, within the module
	Line       int      `json:"line,omitempty"`
	Runs       int      `json:"runs"`
	Deviations []string `json:"deviations,omitempty"`
	NotChecked []string `json:"notChecked,omitempty"`
	Tests      []Test   `json:"tests,omitempty"`
	Output     string   `json:"text,omitempty"` // what is printed without --json

	DeviationsFail bool `json:"deviationsFail,omitempty"` // each of Deviations counts as a failure

	PossibleCause string `json:"possibleCause,omitempty"` // a guess, which is no part of the finding
	Faults        Faults `json:"faults,omitempty"`        // that the finding on a MapReduce lab needs
}

// A Test is the result of one test.
type Test struct {
	Name       string `json:"name"`
	Verdict    string `json:"verdict"`
	Runs       int    `json:"runs"`
	Failed     int    `json:"failed"`
	Violations int    `json:"violations"` // runs that passed and violated Figure 3
	Message    string `json:"message,omitempty"`

	Seed    *uint64 `json:"seed,omitempty"`    // of the worst run, if the test has failed
	Skipped bool    `json:"skipped,omitempty"` // the test cannot run in simulated time

	Reason sim.Reason `json:"reason,omitempty"` // why sim has left it out, doubts its failure, or adds a note
}

// set gives the grade a verdict and the exit status of a class.
func (g *Grade) set(verdict string, c outcome.Class, message string) {
	g.Verdict, g.Status, g.Message = verdict, c.Status(), message
}

// setPlace sets the file and the line from a text of the form file:line.
func (g *Grade) setPlace(place string) {
	if colon := strings.LastIndex(place, ":"); colon >= 0 {
		g.File = place[:colon]
		g.Line, _ = strconv.Atoi(place[colon+1:]) // 0 is no line
	}
}

// Class returns the class of the grade. It is Invalid without a verdict, or if only the status claims success.
func (g Grade) Class() outcome.Class {
	if g.Verdict == "" || g.Status == 0 && g.Verdict != Passed {
		return outcome.Invalid
	}
	return outcome.OfStatus(g.Status)
}

// Outcome implements outcome.Result.
func (g Grade) Outcome() outcome.Outcome {
	return outcome.Outcome{Class: g.Class(), Reason: g.Message, Suites: []outcome.Suite{g.suite()}}
}

// Text implements outcome.Result. It writes nothing for a job that has failed with an error.
func (g Grade) Text(w io.Writer) error {
	if g.Output == "" && g.Verdict == Incomplete {
		g.Output = text.Verdict(w, Incomplete+": "+g.Message) + "\n"
	}
	_, err := io.WriteString(w, g.Output)
	return err
}

// JSON implements outcome.Result.
func (g Grade) JSON(w io.Writer) error { return writeJSON(w, g) }

func writeJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// usageError is a request that does not fit the package.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// failed grades a package that could not be run to the end.
func failed(err error) (g Grade) {
	switch message := safe.Error(err); {
	case errors.As(err, new(*limit.Error)), errors.Is(err, context.Canceled):
		g.set(Incomplete, outcome.Incomplete, message)
	case errors.Is(err, testproc.ErrCompile):
		g.set(Failed, outcome.Failed, message)
		if e := (*lab.CompileError)(nil); errors.As(err, &e) {
			g.setPlace(e.Place)
		}
	case errors.As(err, new(usageError)):
		g.set(Error, outcome.Usage, message)
	default:
		g.set(Error, outcome.Failed, message)
	}
	return g
}

// suite returns the grade as JUnit test cases: one for each of the course's tests, or one for the random runs.
func (g Grade) suite() outcome.Suite {
	s := outcome.Suite{Name: g.Submission}
	tests := g.Tests
	if tests == nil {
		tests = []Test{{Name: "simulated runs", Verdict: g.Verdict, Message: g.Message}}
	}
	for _, t := range tests {
		if t.Skipped {
			s.Skip(t.Name, t.Message)
			continue
		}
		switch t.Verdict {
		case Passed:
			s.Pass(t.Name)
		case Undecided:
			s.Pass("no violation in " + t.Name)
		case Incomplete, Error:
			s.Err(t.Name, t.Message)
		default:
			s.Fail(t.Name, t.Message, g.Output)
		}
	}
	for _, name := range g.Deviations {
		if g.DeviationsFail {
			s.Fail("deviation from Figure 2: "+name, name, g.Output)
		} else {
			s.Skip("deviation from Figure 2: "+name, name)
		}
	}
	for _, gap := range g.NotChecked {
		s.Skip("not checked: "+gap, gap)
	}
	return s
}
