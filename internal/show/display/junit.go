package display

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/reservation"
)

// Suite is a test suite as JUnit reports have it.
type Suite = outcome.Suite

// visited is the test case about the search as a whole.
const visited = "every reachable state visited"

// Suite returns a run as a test suite, in which each property is a test case, and so is that every reachable
// state was visited. There is a failure or an error in it exactly if the exit status is not 0.
func (r Run) Suite() Suite {
	r = Judged(r)
	result, l := r.Result, &r.Result.Ledger
	s := Suite{Name: FullTitle(r)}
	unfinished := cmp.Or(result.Reason, "the search stopped at its first finding")
	switch {
	case result.AsSearched().Verdict == explorer.Incomplete:
		s.Err(visited, unfinished)
	case l.Exhausted:
		s.Pass(visited)
	default:
		s.Skip(visited, unfinished)
	}
	for k, warning := range result.Warnings { // a skipped case is visible in CI without failing it
		s.Skip("warning "+strconv.Itoa(k+1), warning)
	}
	reservations := Reservations(r)
	for _, x := range reservations {
		switch name := "reservation " + string(x.Kind); {
		case x.Kind == reservation.NoProperty:
			s.Skip("properties", x.Text)
		case x.Class() != reservation.Scope && result.Verdict == explorer.Incomplete:
			s.Err(name, x.Text)
		case x.Class() != reservation.Failure: // a failure is among the violations
			s.Skip(name, x.Text)
		}
	}
	for _, v := range result.Violations {
		s.Fail(cmp.Or(v.Property, "deadlock"), v.Message, r.story(v))
	}
	other := func(name string, passed bool, why string) {
		reserved, undecided := reservations.Undecided(name)
		switch {
		case slices.ContainsFunc(result.Violations, func(v *explorer.Behaviour) bool { return v.Property == name }):
		case undecided:
			s.Skip(name, reserved)
		case result.Verdict == explorer.Incomplete && result.SearchVerdict != "":
			s.Skip(name, result.Reason)
		case passed:
			s.Pass(name)
		default:
			s.Skip(name, why)
		}
	}
	for _, name := range l.Properties {
		other(name, l.Exhausted, unfinished)
	}
	for _, t := range l.Temporal {
		other(t.Name, t.Verdict == explorer.Holds, t.Why)
	}
	if r.progress != nil {
		for _, name := range HeldTemporal(*r.progress) {
			other(name, true, "")
		}
	}
	for _, w := range l.Witnesses {
		if result.Verdict == explorer.NotShown {
			s.Fail(w.Name, "no reachable state satisfies it"+unless(w), "")
			continue
		}
		other(w.Name, w.Found, fate(w, l.Exhausted))
	}
	for _, name := range l.Unchecked {
		other(name, false, "not requested; use --property "+name)
	}
	return s
}

// story returns the text about a violation that Text writes, too.
func (r Run) story(v *explorer.Behaviour) string {
	var b strings.Builder
	p := NewPrinter(&b)
	if len(v.Trace) > 0 && !r.Result.Abridged {
		p.steps(r, v)
		p.Linef("")
	}
	p.Hanging("VIOLATED: ", soon(r.Result, v), 10)
	p.reasons(r, v)
	return b.String()
}
