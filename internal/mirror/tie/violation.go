package tie

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/phase"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
)

// The states of a search at the default constants, which the author has chosen, and at any others.
const (
	defaultStates = 2_000_000
	otherStates   = 100_000
)

const progressInterval = 200 * time.Millisecond

// unsafe ends the check if a check of the Go model that starts at the constants finds a violation. The proof states the
// properties in proved. Unless only is set, the protocol's other promises count too.
func (c *checker) unsafe(ctx context.Context, at catalog.Constants, proved []string, only bool) error {
	counts := func(at catalog.Constants, property string) bool {
		return slices.Contains(proved, property) || !only && !variant.IsSupporting(c.entry, at, property)
	}
	refutes := func(r *search.Result) bool {
		v := r.Violation()
		return v != nil && v.Kind == explorer.Safety && counts(r.Constants, v.Property)
	}
	var req search.Request
	req.Options.MaxStates, req.Options.NoHints = otherStates, true
	if len(variant.Given(c.entry, at)) == 0 {
		req.Options.MaxStates = defaultStates
	}
	req.Options.Interval = progressInterval
	req.Options.Progress = func(now explorer.Progress) {
		phase.Report(ctx, phase.Progress{Label: "searching", Done: int(now.Distinct), Unit: "states", Detail: c.title(at)})
	}
	phase.Report(ctx, phase.Progress{Label: "searching", Detail: c.title(at)})
	r, err := search.Decide(ctx, c.entry, at, req)
	if err == nil && r.Violation() == nil && r.FalseLemma != nil { // the proof may state that lemma
		r = r.FalseLemma
	}
	if err == nil && r.Violation() != nil && !refutes(r) { // that has ended the search too early
		c.recordUncovered(r)
		req.Options.Properties = slices.DeleteFunc(variant.Safety(variant.Build(c.entry, at)), func(property string) bool {
			return !counts(at, property)
		})
		r, err = search.Decide(ctx, allowingDeadlock(c.entry), at, req)
	}
	if err != nil {
		return err
	}
	v := r.Violation()
	if !refutes(r) || slices.Contains(r.Shared, v.Property) {
		c.recordUncovered(r)
		return nil
	}
	c.result.Violates, c.result.Operators = v.Property, nil
	c.result.At = r.Constants
	c.result.Undisputed = !slices.Contains(proved, v.Property)
	if variant.Of(c.entry) != nil { // the walks may have missed a rare step of the trace
		if slip := Along(ctx, c.load, c.entry, r.Constants, v.Trace); slip != nil {
			c.result.Detail = slip.Detail
		}
	}
	return c.end(mirror.Differ, "%s", c.violation(r).Reason)
}

// Violation is a run of the Go model that a search has found.
type Violation struct {
	Property string            `json:"property,omitempty"` // empty for a deadlock
	Reason   string            `json:"reason"`             // a clause that names the property and the size
	At       catalog.Constants `json:"-"`
}

func (c *checker) violation(r *search.Result) Violation {
	v, title := r.Violation(), c.title(r.Constants)
	if v.Kind == explorer.Deadlock {
		return Violation{Reason: "the Go model has a deadlock in `" + title + "`", At: r.Constants}
	}
	reason := fmt.Sprintf("the Go model violates %s in `%s`: %s", v.Property, title, v.Message)
	return Violation{Property: v.Property, Reason: reason, At: r.Constants}
}

// recordUncovered keeps the violation of a search, if it is the first of its property.
func (c *checker) recordUncovered(r *search.Result) {
	if r.Violation() == nil {
		return
	}
	v := c.violation(r)
	if !slices.ContainsFunc(c.result.Uncovered, func(known Violation) bool { return known.Property == v.Property }) {
		c.result.Uncovered = append(c.result.Uncovered, v)
	}
}

func allowingDeadlock(e *catalog.Entry) *catalog.Entry {
	allowing := *e
	allowing.New = func(at catalog.Constants) (spec.Checkable, error) {
		model, err := e.New(at)
		if err != nil {
			return nil, err
		}
		m := *model.Untyped()
		m.IgnoreDeadlock()
		return &m, nil
	}
	return &allowing
}
