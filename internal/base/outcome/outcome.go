// Package outcome is what every command with a verdict returns: the class of the verdict, which determines the exit
// status, and its test cases for JUnit.
package outcome

import (
	"cmp"
	"io"
	"slices"
)

// Class is a kind of verdict. The zero value is Invalid, so a verdict that was never classified is not a success.
type Class int

// The classes, one for each exit status that mcheck help lists.
const (
	Invalid Class = iota
	Success
	Failed // an error in the code under test
	Usage  // input that was rejected, as one part of a larger job
	Incomplete
	Assumption
	Deadlock
	Safety
	Liveness
	Unreachable
	Differs
	Forged
	Changed
)

var classes = [...]struct {
	status  int
	meaning string
}{
	Invalid:     {1, "the command ended without a verdict"},
	Success:     {0, "success"},
	Failed:      {1, "error"},
	Usage:       {2, "invalid input"},
	Incomplete:  {3, "incomplete"},
	Assumption:  {10, "an assumption on the constants fails"},
	Deadlock:    {11, "deadlock"},
	Safety:      {12, "a safety property is violated"},
	Liveness:    {13, "a liveness property is violated"},
	Unreachable: {14, "a required witness is unreachable"},
	Differs:     {15, "a TLA+ module or TLC disagrees, or a proof is out of date"},
	Forged:      {16, "the report is malformed or does not match a new run"},
	Changed:     {17, "the model has changed since the report"},
}

// Status returns the exit status.
func (c Class) Status() int { return classes[c].status }

func (c Class) String() string { return classes[c].meaning }

// OfStatus returns the class of an exit status that a file has stored, or Invalid if there is no such status.
func OfStatus(status int) Class {
	for c := Success; int(c) < len(classes); c++ {
		if c.Status() == status {
			return c
		}
	}
	return Invalid
}

// A Ranking lists classes, the most serious first. It decides the class of a job that has several parts.
type Ranking []Class

// The rankings. Both are part of the released interface, and differ in the place of a deadlock.
var (
	// OfModels ranks the violations of one search, and the runs of a sweep.
	OfModels = Ranking{Safety, Liveness, Deadlock, Unreachable, Failed, Incomplete, Assumption, Success}
	// OfPrograms ranks the results of lab and sim.
	OfPrograms = Ranking{Safety, Deadlock, Liveness, Failed, Usage, Incomplete, Success}
)

// Worse returns the more serious of two classes. One that the ranking does not list is more serious than all others.
func (r Ranking) Worse(a, b Class) Class {
	if slices.Index(r, b) < slices.Index(r, a) {
		return b
	}
	return a
}

// Outcome is the part of a result that does not depend on the output format.
type Outcome struct {
	Class  Class
	Reason string  // why the class is not Success, in one line; optional
	Suites []Suite // for JUnit; if there are none, the outcome is one test case
}

// JUnit writes the outcome as JUnit XML.
func (o Outcome) JUnit(w io.Writer) error {
	if len(o.Suites) > 0 {
		return JUnit(w, o.Suites...)
	}
	s := Suite{Name: "mcheck"}
	Add(&s, "the run", o.Class, o.Reason, "")
	return JUnit(w, s)
}

// Add adds to s a test case that passed, failed or had no answer, according to its class.
func Add(s *Suite, name string, c Class, reason, details string) {
	switch reason = cmp.Or(reason, c.String()); c {
	case Success:
		s.Pass(name)
	case Invalid, Failed, Usage, Incomplete:
		s.Err(name, reason)
	default:
		s.Fail(name, reason, details)
	}
}

// Result is the result of a command. Printing it decides nothing.
type Result interface {
	Outcome() Outcome
	Text(w io.Writer) error
	JSON(w io.Writer) error
}
