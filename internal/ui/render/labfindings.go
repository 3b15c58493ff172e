package render

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/lab"
)

// labStall writes why the servers made no progress.
func (p *printer) labStall(f *lab.Failure) {
	if s := f.Verdict.Stall; s != nil {
		p.Entry("diagnosis", s.Name)
		p.Entry("found", s.Text)
		p.Entry("rule", s.Rule)
	}
}

// labDeadlock writes who waits for a lock and who holds it.
func (p *printer) labDeadlock(f *lab.Failure) {
	p.frames("waiting", f.Wants)
	p.frames("holding", f.Holds)
	switch {
	case f.HolderSends:
		p.Entry("cause", "the holder is blocked sending on a channel; release the lock before the send")
	case len(f.Holds) == 0 && len(f.Locked) > 0:
		p.Entry("holding", f.Locked[0].Place+"  "+f.Locked[0].Function)
		p.Entry("cause", "the function that acquired the lock has returned without calling Unlock")
	}
}

// labBusy names the loops that spin.
func (p *printer) labBusy(places []string) {
	for _, place := range slices.Compact(slices.Sorted(slices.Values(places))) {
		p.Entry("busy loop", safe.Line(place)+" repeats more than 20,000 times per second, "+
			"which wastes processor time; mcheck slowed it down so that simulated time could advance")
	}
}

// labQuotes writes excerpts of the student's source, with a mark at the line in question.
func (p *printer) labQuotes(quotes []lab.Quote) {
	for _, q := range quotes {
		p.Linef("")
		p.Hanging("  ", q.Place+": "+q.What, 4)
		for i, line := range q.Lines {
			mark := " "
			if q.First+i == q.Line {
				mark = ">"
			}
			if line != "" {
				line = " " + line
			}
			p.Linef("  %s %4d |%s", mark, q.First+i, safe.Line(line))
		}
		for _, caller := range q.Callers {
			p.Linef("    called from %s", safe.Line(caller))
		}
	}
	if len(quotes) > 0 {
		p.Linef("")
	}
}

// isShown reports whether the finding on a failure has a deviation already, under this name or another.
func isShown(d lab.Departure, f *lab.Failure) bool {
	return f != nil && len(f.Verdict.Departures) > 0 &&
		(d.Name == f.Verdict.Departures[0].Name || d.First.Seed == f.Seed)
}

// labOthers lists the findings of a search other than the one that was explained.
func (p *printer) labOthers(l Lab) {
	r := l.Result
	for _, kind := range r.OtherKinds() {
		p.Entry("also found", fmt.Sprintf("seed %d: %s", r.Kinds[kind], kind))
	}
	for _, t := range r.Troubles {
		if t != r.Trouble {
			p.Entry("also found", t.Error())
		}
	}
	if s := r.Stalled; s != nil && s != r.Failure {
		p.Entry("also found", fmt.Sprintf("seed %d: no agreement", s.Seed))
	}
	for _, d := range r.Departures {
		if r.Trouble != nil || r.Failure != nil && !isShown(d, l.Failure) {
			p.Entry("also found", fmt.Sprintf("seed %d: deviation from Figure 2: %s", d.First.Seed, deviationTitle(d.Name)))
		}
	}
}
