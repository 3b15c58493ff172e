package display

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
)

// pictured is the counterexample that a report draws in place of the first one that was found.
type pictured struct {
	run        Run
	behaviour  *explorer.Behaviour
	additional bool   // it has other steps, and not only another order
	search     string // see SeparateSearch; set by Told
	searchedAt string // see otherConstants; set by Told
	why        string // set by Explained

	replaced *explorer.Behaviour // the search's own counterexample; set by Retold
	alsoAt   int                 // the position at which behaviour violates the property of replaced too, or -1
}

// AsPictured returns a run whose summary numbers steps as a report does that draws v, a violation of shown.
func AsPictured(run, shown Run, v *explorer.Behaviour, additional bool) Run {
	run.pictured = &pictured{run: shown, behaviour: v, additional: additional}
	return run
}

// Told returns a run from AsPictured as its report words it: the verdict has the property, the length and the
// constants of the drawn counterexample. The counts remain those of the search, so the result is not for JSON.
func Told(run Run) Run {
	if run.pictured == nil || !run.pictured.additional || run.Result.Violation() == nil {
		return run
	}
	shown := *run.pictured
	shown.search, shown.searchedAt = SeparateSearch(run, shown.run), otherConstants(run, shown.run)
	violations := []*explorer.Behaviour{shown.behaviour}
	if len(run.Result.Violations) > 1 { // the user has asked for all
		for _, v := range run.Result.Violations {
			if v.Property != shown.behaviour.Property {
				violations = append(violations, v)
			}
		}
	}
	run.Result = new(*run.Result)
	run.Result.Violations = violations
	run.Constants, run.pictured = shown.run.Constants, &shown
	return run
}

// Retold is [Told] for printing the steps too: the drawn counterexample replaces the first one that was found.
// If that one has another property, alsoAt is the position at which the drawn one violates it. Otherwise it is -1.
func Retold(run Run, alsoAt int) Run {
	shown := new(*run.pictured)
	shown.replaced = run.Result.Violation()
	shown.alsoAt = alsoAt
	run.pictured = shown
	run = Told(run)
	run.Result = new(*run.Result)
	run.Result.Violations = slices.Concat([]*explorer.Behaviour{shown.behaviour}, run.Result.Violations[1:])
	blamed := map[*explorer.Behaviour]*behaviour.Divergence{}
	maps.Copy(blamed, run.Divergences)
	maps.Copy(blamed, shown.run.Divergences)
	run.Divergences = blamed
	return run
}

// SeparateSearch names the search of a report that draws an additional run, with the constants in which they differ.
func SeparateSearch(searched, shown Run) string {
	if differing := otherConstants(searched, shown); differing != "" {
		return "a separate search with " + differing
	}
	return "a separate search"
}

// otherConstants lists the constants of a search that the run which is shown for it does not have.
func otherConstants(searched, shown Run) string {
	searched.Constants = slices.DeleteFunc(slices.Clone(searched.Constants), func(c Constant) bool {
		return slices.Contains(shown.Constants, c)
	})
	return searched.constants()
}

// turnToPictured returns the behaviour whose steps the summary of v cites.
func (r Run) turnToPictured(v *explorer.Behaviour) (Run, *explorer.Behaviour) {
	if r.pictured == nil || v != r.Result.Violation() {
		return r, v
	}
	return r.pictured.run, r.pictured.behaviour
}

// aboutPictured says which other property the search has found violated, if the run shown for v is not its own.
func (p *Printer) aboutPictured(run Run, v *explorer.Behaviour) {
	shown := run.pictured
	if shown == nil || v != run.Result.Violation() {
		return
	}
	switch own := shown.replaced; {
	case own == nil || own.Property == v.Property:
	case shown.alsoAt >= 0:
		p.Entry("also violated", own.Property+", in the same run")
	default:
		p.Entry("also violated", own.Property+", in another run; --shortest prints that run")
	}
	if shown.search != "" && p.cites {
		p.Entry("run", "chosen because it is typical; the counts are those of "+shown.search)
	}
}

// Explained returns a run from AsPictured whose summary says why the drawn run has no progress.
func Explained(run Run, why string) Run {
	run.pictured = new(*run.pictured)
	run.pictured.why = why
	return run
}

// cause returns the reason that Explained has given for v, unless a bug or an edit may be the real one.
func (r Run) cause(v *explorer.Behaviour) string {
	if r.pictured == nil || r.pictured.why == "" || v != r.Result.Violation() {
		return ""
	}
	if changed := r.Bug != "" || r.blind || r.entry.Original != nil; changed && !r.failsAnyway(v) {
		return ""
	}
	return r.pictured.why
}

// drawsLasso reports whether v is a lasso that a report presents. Its states are not printed, so they are not cited.
func (r Run) drawsLasso(v *explorer.Behaviour) bool {
	return r.pictured != nil && r.pictured.replaced == nil && v.Lasso != nil && v == r.Result.Violation()
}

// violated returns the text of the verdict line.
func (r Run) violated(v *explorer.Behaviour) string {
	if r.drawsLasso(v) {
		return v.Property
	}
	return r.soon(v)
}

// soon is the function soon, but does not call a run the shortest that was chosen for being typical.
func (r Run) soon(v *explorer.Behaviour) string {
	if shown := r.pictured; shown != nil && shown.additional && v == shown.behaviour {
		return soon(new(explorer.Result), v)
	}
	return soon(r.Result, v)
}
