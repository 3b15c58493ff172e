package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
)

// notes warns of what a reader of the verdict may wrongly assume.
func (c *check) notes(constants catalog.Constants, opts explorer.CheckOptions, r *explorer.Result) []string {
	notes := c.bugNotes(constants, r)
	if c.liveness.value && r.Verdict == explorer.Holds && len(r.Ledger.Temporal) == 0 {
		notes = append(notes, "--liveness had no effect: "+c.noTemporalProperty())
	}
	if c.reductionsMayHideEdit(constants, opts, r) {
		notes = append(notes, "this verdict may be wrong if you edited a message handler: the search drops messages that "+
			c.entry.Original.Name+" ignores, which was checked only at smaller constants; confirm it with --certify")
	}
	return notes
}

// reductionsMayHideEdit reports whether an edited copy holds under message reductions that were made for its original
// and certified at other constants. An edit that matters only at the constants of the run escapes that certificate,
// so the search is repeated with Certify, unless it writes checkpoints or is distributed.
func (c *check) reductionsMayHideEdit(
	constants catalog.Constants, opts explorer.CheckOptions, r *explorer.Result,
) bool {
	e := c.entry
	if e.Original == nil || e.Small == nil || opts.Certify || r.Verdict != explorer.Holds {
		return false
	}
	certified := func(s explorer.ReductionStatus) bool { return s.Used && s.Evidence.States > 0 }
	return slices.ContainsFunc(r.Ledger.Reductions, certified) && !maps.Equal(e.Small(constants).Values, constants.Values)
}

// noTemporalProperty says that the model has no temporal property, and which constant gives it one, if any does.
func (s *subject) noTemporalProperty() string {
	text := s.entry.Name + " has no temporal property at these constants"
	for _, p := range s.entry.Params {
		if strings.Contains(p.Doc, "liveness") {
			return text + "; see --" + p.Name + " in the model's help"
		}
	}
	return text
}

// bugNotes says why a bug that was asked for may not have been found, or that the model has another one.
func (c *check) bugNotes(constants catalog.Constants, r *explorer.Result) (notes []string) {
	k := slices.IndexFunc(c.entry.Bugs, func(b catalog.Bug) bool { return b.Name == constants.Bug })
	if k < 0 || c.show.value != "" {
		return nil
	}
	bug := c.entry.Bugs[k]
	expected := func(v *explorer.Behaviour) bool { return v.Property == bug.Violates }
	if r.Verdict == explorer.Violated && (c.properties != nil || slices.ContainsFunc(r.Violations, expected)) {
		return nil
	}
	unasked := func(t explorer.TemporalStatus) bool { return t.Name == bug.Violates && t.Why == explorer.NotAsked }
	if c.properties != nil && !slices.Contains(c.properties, bug.Violates) || slices.ContainsFunc(r.Ledger.Temporal, unasked) {
		notes = append(notes, fmt.Sprintf("bug %s violates %s, which was not checked", bug.Name, bug.Violates))
	}
	for _, p := range c.entry.Params {
		want, ok := bug.Exposed[p.Name]
		if !ok {
			want = p.Default
		}
		if constants.Int(p.Name) != want {
			if r.Verdict == explorer.Violated {
				return nil
			}
			if r.Verdict != explorer.Holds || len(notes) > 0 {
				return append(notes, "the bug is known to be found with "+exposure(c.entry, bug.Exposed))
			}
			return append(notes, "these constants do not expose the bug; it is found with "+exposure(c.entry, bug.Exposed))
		}
	}
	said := "is declared to violate " + bug.Violates
	if bug.Violates == "" {
		said = "is declared to cause a deadlock"
	}
	switch {
	case r.Verdict == explorer.Violated:
		return append(notes, fmt.Sprintf("bug %s %s, but this violation was found first", bug.Name, said))
	case r.Verdict == explorer.Holds && len(notes) == 0:
		return append(notes,
			fmt.Sprintf("bug %s %s, but does not; check that the model tests for this bug name", bug.Name, said))
	}
	return notes
}
