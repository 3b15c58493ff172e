package tie

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// Along compares a copy with its module in a few walks that begin with a trace. It returns nil unless they show a
// difference, so nil does not mean that the sides agree.
func Along(
	ctx context.Context, load tlafiles.Loader, e *catalog.Entry, at catalog.Constants, trace []explorer.Step,
) *Result {
	specifies := func(d allsizes.Declaration) bool { return About(e, d, at) }
	if load == nil || len(trace) == 0 || !slices.ContainsFunc(allsizes.Declared(e), specifies) {
		return nil
	}
	var labels []string
	for _, s := range trace[1:] {
		labels = append(labels, s.Label)
	}
	c := newChecker(load, e)
	// An unsafe model may fail behind its violation, which shows no difference.
	_, _ = c.walk(ctx, at, lockstep.Options{Steps: briefSteps, Scripts: [][]string{labels}})
	if c.result.Verdict != mirror.Differ {
		return nil
	}
	return &c.result
}

// lacking says in a sentence what the module cannot do.
func lacking(x *lockstep.Mismatch) string {
	last := len(x.Behaviour) - 1
	if last < 0 {
		return "The module lacks an initial state of the Go model."
	}
	when := "In an initial state"
	if last > 0 {
		when = "After " + text.Count(uint64(last), "step")
	}
	return fmt.Sprintf("%s, the Go model takes the step %s, and the module has no step with that result.",
		when, x.Behaviour[last])
}
