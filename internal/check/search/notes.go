package search

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

// annotate completes the notes of a result.
func (req *Request) annotate(e *catalog.Entry, r *Result) {
	notes := &r.Ledger.Notes
	k := slices.Index(notes.Texts(), explorer.NoFairness)
	if k >= 0 && bugRemovesFairness(e, r.Constants) { // the note would sound like a defect of the model
		*notes = slices.Delete(*notes, k, k+1)
	}
	notes.Add(reservation.Explanation, req.bugNotes(e, r)...)
	notes.Add(reservation.Assumption, slices.Concat(unreached(e, r), shortcutNotes(e, r))...)
	if hasAnswers := req.inquiry != nil && req.inquiry.passesLemmas; !hasAnswers { // see [Answers]
		notes.Add(reservation.Explanation, lemmaNotes(e, r)...)
	}
	if req.Liveness && r.Verdict == explorer.Holds && len(r.Ledger.Temporal) == 0 {
		notes.Add(reservation.Explanation, "--liveness had no effect: "+withoutTemporal(e, r.Constants))
	}
	if left := req.besideGoal(); left != nil {
		notes.Add(reservation.Method, "only the goal was searched for; not checked: "+strings.Join(left, ", "))
	}
}

// bugRemovesFairness reports whether a model that has no fairness with its bug has some without it.
func bugRemovesFairness(e *catalog.Entry, at catalog.Constants) bool {
	if at.Bug == "" {
		return false
	}
	correct, err := Make(e, at.WithBug(""))
	return err == nil && correct != nil && len(correct.Untyped().Fairness) > 0
}

// besideGoal names what the configuration of a TLA+ module asks for, and the search for one witness leaves out.
func (req *Request) besideGoal() (names []string) {
	m := req.Model.Untyped()
	if req.Options.Show == "" || m.Interpreted == nil {
		return nil
	}
	for _, p := range m.Properties {
		if name := cmp.Or(p.PartOf, p.Name); name != req.Options.Show && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if !m.AllowDeadlock {
		names = append(names, "deadlock")
	}
	return names
}

// reductionsMayHideEdit reports whether an edited copy holds under message reductions that were made for its original
// and certified at other constants. An edit that matters only at the constants of the run escapes that certificate,
// so the search is repeated with Certify, unless it is distributed.
func (r *Result) reductionsMayHideEdit(e *catalog.Entry) bool {
	if e.Original == nil || e.Small == nil || r.Options.Certify || r.Verdict != explorer.Holds {
		return false
	}
	certified := func(s explorer.ReductionStatus) bool { return s.Used && s.Evidence.States > 0 }
	return slices.ContainsFunc(r.Ledger.Reductions, certified) &&
		!maps.Equal(e.Small(r.Constants).Values, r.Constants.Values)
}

// NoTemporalProperty says that the model has no temporal property, and which constants give it one, if any do.
func NoTemporalProperty(e *catalog.Entry, at catalog.Constants) string {
	if found := TemporalElsewhere(e, at); found != nil {
		return e.Name + noTemporal + "; it has " + found.Property + " with " + found.Changed
	}
	return withoutTemporal(e, at)
}

// withoutTemporal says that a model has no temporal property. It mentions the constants unless it is known that no
// others would help.
func withoutTemporal(e *catalog.Entry, at catalog.Constants) string {
	if builtin.Is(e) && e.Liveness == nil && TemporalElsewhere(e, at) == nil {
		return e.Name + " has no temporal property"
	}
	return e.Name + noTemporal
}

const noTemporal = " has no temporal property at these constants"

// bugNotes says why a bug that was asked for may not have been found, or that the model has another one.
func (req *Request) bugNotes(e *catalog.Entry, r *Result) (notes []string) {
	k := slices.IndexFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == r.Constants.Bug })
	if k < 0 || req.Options.Show != "" || catalog.AskedOf(e) != nil {
		return nil
	}
	bug := e.Bugs[k]
	expected := func(v *explorer.Behaviour) bool { return bug.Violates == "" || v.Property == bug.Violates }
	if r.Verdict == explorer.Violated && (req.Properties != nil || slices.ContainsFunc(r.Violations, expected)) {
		return nil
	}
	unasked := func(t explorer.TemporalStatus) bool { return t.Name == bug.Violates && t.Why == explorer.NotAsked }
	if req.Properties != nil && bug.Violates != "" && !slices.Contains(req.Properties, bug.Violates) ||
		slices.ContainsFunc(r.Ledger.Temporal, unasked) {
		note := fmt.Sprintf("bug %s violates %s, which was not checked", bug.Name, bug.Violates)
		if exposing, err := e.Constants(nil, bug.Name); err != nil || !maps.Equal(exposing.Values, r.Constants.Values) {
			note = fmt.Sprintf("%s was not checked, and bug %s violates it at other constants", bug.Violates, bug.Name)
		}
		notes = append(notes, note)
	}
	for _, p := range e.Params {
		want, ok := bug.Exposed[p.Name]
		if !ok {
			want = p.Default
		}
		if r.Constants.Int(p.Name) != want {
			if r.Verdict == explorer.Violated {
				return nil
			}
			if r.Verdict != explorer.Holds || len(notes) > 0 {
				return append(notes, "the bug is known to be found with "+exposure(e, bug.Exposed))
			}
			return append(notes, "these constants do not expose the bug; it is found with "+exposure(e, bug.Exposed))
		}
	}
	said := "is declared to violate " + bug.Violates
	if bug.Violates == "" {
		said = "should violate a property or cause a deadlock"
	}
	switch {
	case r.Verdict == explorer.Violated:
		return append(notes, fmt.Sprintf("bug %s %s, but this violation was found first", bug.Name, said))
	case r.Verdict == explorer.Holds && len(notes) == 0 && (bug.Violates != "" || req.Properties == nil):
		return append(notes,
			fmt.Sprintf("bug %s %s, but does not; check that the model tests for this bug name", bug.Name, said))
	}
	return notes
}

// exposure says where a bug is exposed.
func exposure(e *catalog.Entry, constants map[string]int) string {
	if at := Flags(e, constants); at != "" {
		return at
	}
	return "the default constants"
}

// lemmaNotes says that a violated property of a copy is only a lemma, or only supports others.
func lemmaNotes(e *catalog.Entry, r *Result) []string {
	const consequence = ": the proof needs repair, but the variant may still be safe"
	switch v := r.Violation(); {
	case v == nil || v.Kind != explorer.Safety:
	case variant.IsLemma(e, r.Constants, v.Property):
		return []string{v.Property + " is a lemma" + consequence}
	case !r.Harmful(e):
		return []string{v.Property + " only supports the proof of " + e.Original.Name + consequence}
	}
	return nil
}

// shortcutNotes says what the properties of a copy that holds have not checked.
func shortcutNotes(e *catalog.Entry, r *Result) []string {
	missed := variant.Unchecked(e, r.Constants)
	if r.Verdict != explorer.Holds || missed == "" {
		return nil
	}
	return []string{"at these constants the properties do not check " + missed}
}

// unreached notes the corner cases of the original that a copy does not have.
func unreached(e *catalog.Entry, r *Result) (notes []string) {
	if r.Verdict != explorer.Holds || !variant.Assessable(e) {
		return nil
	}
	m := variant.Build(e, r.Constants)
	if m == nil {
		return nil
	}
	for _, w := range r.Ledger.Witnesses {
		if p := variant.Property(m, w.Name); !w.Found && p != nil && p.Needs == variant.Waiver(e) {
			notes = append(notes, fmt.Sprintf("this situation of %s cannot arise here: %s (%s)",
				e.Original.Name, cmp.Or(p.Doc, "its witness"), w.Name))
		}
	}
	return notes
}
