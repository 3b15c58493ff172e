package cli

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// startFrom applies --from. A search starts after a finite trace. A liveness counterexample has no end, and whether
// it is fair depends on the state graph, so the check that found it is repeated instead.
func (c *check) startFrom(
	from *display.Saved, m *machine.Machine, at catalog.Constants, opts *explorer.CheckOptions,
) error {
	asked := c.liveness.value || slices.Contains(c.properties, from.Property) ||
		c.presents && c.properties == nil && opts.Show == ""
	lasso := from.Loop != nil && slices.Contains(temporalNames(m), from.Property) && asked
	if !lasso {
		opts.From, opts.States = from.Labels, from.States
	}
	faults, err := explore.SavedFaults(from, c.entry, at)
	if err != nil {
		return usagef("--from %s: %w", safe.Line(c.from.value), err)
	}
	c.presentSaved(from, faults, opts)
	if !lasso && !from.Printed {
		expandLabels(from, m)
		return nil
	}
	followed, err := explorer.NewNavigator(m).Find(from.Labels, from.States)
	if err != nil {
		return err
	}
	for k, p := range followed.Path()[1:] { // reports and checkpoints store labels, not sentences
		from.Labels[k] = p.Label
	}
	switch {
	case !lasso:
		opts.From = from.Labels
	case c.properties == nil:
		opts.Properties, opts.Liveness = []string{from.Property}, false
	}
	return nil
}

// statesAfterSaved limits the search of a report after a run from the browser page to some seconds.
const statesAfterSaved = 20_000

// presentSaved prepares the report of a run that the browser page has saved. The constants of the page are meant for
// watching, and are often far too large for a whole search, or for certifying its reductions.
func (c *check) presentSaved(from *display.Saved, faults explore.Faults, opts *explorer.CheckOptions) {
	if _, byPage := display.SavedByPage(from); !byPage || !c.presents || !c.typed().Empty() {
		return
	}
	c.pageFaults = &faults
	if opts.Order != explorer.Simulate {
		opts.MaxStates = cmp.Or(opts.MaxStates, statesAfterSaved)
	}
	opts.NoReduction = !opts.Certify
}

// expandLabels replaces abbreviated steps by their labels, by which a stored checkpoint identifies its run. It does
// so in place, since the options of the search share the slice.
func expandLabels(from *display.Saved, m *machine.Machine) {
	if len(from.Labels) == 0 || len(from.States) > 0 {
		return
	}
	followed, err := explorer.NewNavigator(m).Find(from.Labels, nil)
	if err != nil { // the search reports it
		return
	}
	for k, p := range followed.Path()[1:] {
		label := m.WithoutChoice(p.Label)
		if pattern, err := typedstep.Parse(from.Labels[k]); err == nil && pattern.Matches(label) {
			from.Labels[k] = label
		}
	}
}

// lassoNotes warns if repeating the check of a saved liveness counterexample has found another one.
func lassoNotes(from *display.Saved, opts *explorer.CheckOptions, r *explorer.Result) []string {
	if from.Loop == nil || opts.From != nil || opts.States != nil {
		return nil
	}
	for _, v := range r.Behaviours() {
		same := func(s explorer.Step, label string) bool { return s.Label == label }
		if v.Lasso != nil && v.Lasso.Loop == *from.Loop && slices.EqualFunc(v.Trace[1:], from.Labels, same) {
			return nil
		}
	}
	return []string{"the check of " + from.Property + " was repeated, and did not give the saved counterexample"}
}
