package report

// This file presents the steps that the user has given with --from.

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// creditGiven sets d.given, and counts its steps as taken. The evidence has the counts of the search alone.
func (d *document) creditGiven() {
	s, r := &d.subject, d.run.Result
	if r.BeforeReplay > 0 { // the steps are not the user's
		return
	}
	if d.given = lesson.Given(s.Entry, s.Constants, s.Options.From); d.given == nil {
		return
	}
	taken := map[string]uint64{}
	for _, step := range d.given.Trace {
		taken[step.Action]++
	}
	isTaken := func(action string) bool { return taken[action] > 0 }
	r.Ledger.NeverEnabled = slices.DeleteFunc(slices.Clone(r.Ledger.NeverEnabled), isTaken)
	r.Coverage.Actions = slices.Clone(r.Coverage.Actions)
	for k, a := range r.Coverage.Actions {
		r.Coverage.Actions[k].Enabled += taken[a.Name]
	}
}

// hasVerdict reports whether a behaviour violates or reaches something, unlike the given steps.
func hasVerdict(v *explorer.Behaviour) bool { return v.Kind != explorer.Reached || v.Property != "" }

// faultsOf returns the faults of a run of so many steps that begins with the given ones. A search that has continued
// them has done so without the faults.
func (d *document) faultsOf(steps int) explore.Faults {
	given := len(d.subject.Options.From)
	return d.subject.Faults.UpTo(given, steps > given)
}

// withFaults returns a copy of such a run that has real numbers and tells the faults, and the changes of its network.
func (d *document) withFaults(v *explorer.Behaviour) (*explorer.Behaviour, []display.NetworkChange) {
	marked := *v
	marked.Trace = slices.Clone(display.RealTrace(d.subject.Entry, d.subject.Constants, v.Trace))
	return &marked, d.faultsOf(len(v.Trace) - 1).Mark(marked.Trace)
}

// followed composes the report of the steps after which the search began, and reports whether they identify a run. Such
// a search establishes nothing, so the run comes first.
func (d *document) followed() bool {
	if d.given == nil || d.run.Result.Verdict != explorer.Incomplete {
		return false
	}
	injected := ""
	if d.run.Bug != "" {
		injected = ", with an injected bug"
	}
	v, network := d.withFaults(d.given)
	d.setTitle("a run of "+display.Count(uint64(len(v.Trace)-1), "step")+injected, "Model: "+d.run.Title())
	options := figure.Options{Unfinished: true, Network: network, Rename: d.subject.Entry.Rename}
	figures := slices.Concat(d.spaceTime(v, options, "The given steps."), d.panels(v, options))
	d.add("typical", "The given run", figures...)
	scope := "The model allows every step of this run. mcheck also searched states that can follow it"
	if !d.subject.Faults.Empty() {
		scope += ", including those in which its faults have ended"
	}
	d.conclude("answer", slices.Concat([]doc.Block{sentence("%s.", scope)}, d.searchResult()))
	d.trace(pictured{Ordered: lesson.Ordered{Behaviour: v}, constants: d.subject.Constants})
	d.detail("proof", "Machine checks of the proof", d.proofChecks()...)
	d.detail("ledger", "Scope and assumptions", d.ledger())
	d.coverage()
	return true
}
