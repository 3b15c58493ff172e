package search

// This file has what differs in a check of progress under a partition.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// BeforePartition continues the headline of a violation that a search without the requested partition has found.
const BeforePartition = "this can happen before the partition begins"

// AsksProgress reports whether an entry answers a question about progress under a partition. It may be nil.
func AsksProgress(e *catalog.Entry) bool {
	asked := catalog.AskedOf(e)
	return asked != nil && asked.Question.Progress
}

// SizeUnderPartition returns the constants of the form that breaks links: those for progress, but no node stops.
func SizeUnderPartition(e *catalog.Entry, typed map[string]int, bug string) map[string]int {
	others := maps.Clone(typed)
	maps.DeleteFunc(others, func(name string, _ int) bool { return slices.Contains(e.Liveness.Form, name) })
	values := e.Liveness.For(others)
	if down := e.Liveness.Down; down != "" {
		values[down] = 0
	}
	if isEdit(e, catalog.Constants{Bug: bug}) {
		maps.Copy(values, e.Liveness.Edited)
	}
	return values
}

// WithoutForm resets the constants that select a form for progress.
func WithoutForm(e *catalog.Entry, c catalog.Constants) catalog.Constants { return withoutForm(e, c) }

// runUnderPartition answers the question first, since the search for the safety of an edit may use up the time.
func (p *Plan) runUnderPartition(ctx context.Context, x *part) (err error) {
	if x.result, err = p.requestFor(x).settle(ctx, p.entry, x.at, nil); err != nil {
		return err
	}
	for _, at := range DecisiveSizes(p.entry, x.at, p.request.Fixed) {
		if x.standing() != holds || !x.result.heldTemporal() || p.request.Pinned || p.request.staysAtConstants() {
			break
		}
		x.at = at
		req := p.requestFor(x)
		req.Options.MaxStates = cmp.Or(req.Options.MaxStates, decisiveStates)
		req.Options.Checkpoints = nil // they belong to the first search
		if x.result, err = req.settle(ctx, p.entry, at, nil); err != nil {
			return err
		}
		if p.request.Options.MaxStates == 0 {
			x.result.forgetLimit()
		}
	}
	p.harm = p.checkWithoutPartition(ctx)
	return nil
}

// decisiveStates limits a search at one of the DecisiveSizes, unless the user has set a limit.
const decisiveStates = 10_000_000

// DecisiveSizes returns ever larger constants that can change an answer about progress under a partition. They rise by
// one at a time, since a loop is found much sooner at the least size that has it. Fixed constants keep their values.
func DecisiveSizes(e *catalog.Entry, at catalog.Constants, fixed map[string]int) (sizes []catalog.Constants) {
	model, _ := Make(e, at) // the search reports an error
	questioned, _ := model.(entries.Questioned)
	m, ok := questioned.Checkable.(interface{ Decisive() map[string]int })
	if !ok {
		return nil
	}
	needed := m.Decisive()
	for _, p := range e.Params {
		for _, isFixed := fixed[p.Name]; !isFixed && at.Int(p.Name) < needed[p.Name]; {
			at = at.With(p.Name, at.Int(p.Name)+1)
			sizes = append(sizes, at)
		}
	}
	return sizes
}

// checkWithoutPartition returns the violation of safety that the plain check of an edit finds, or nil. A partition may
// begin after any run, so it excuses none.
func (p *Plan) checkWithoutPartition(ctx context.Context) *Result {
	whole := &Plan{entry: catalog.AskedOf(p.entry).Base, at: p.at, request: p.request}
	whole.parts = []*part{{role: roleSafety, properties: p.request.Options.Properties}}
	return whole.checkPlain(ctx, whole.parts[0], whole.request.Fixed)
}

// reserveUnderPartition records what a check of progress under a partition leaves open, if it holds. It reports whether
// that is all there is to record.
func (r *Result) reserveUnderPartition(e *catalog.Entry) (complete bool) {
	if !e.Liveness.BreaksLinks() {
		if !r.Reservations.Has(reservation.PartitionBeginsLater) { // that says more
			r.reserve(reservation.PartitionOnlyFromStart, "a partition that begins later may give another answer")
		}
		return false
	}
	// The tests of a built-in model cover its safety, and the headline claims only progress.
	if !builtin.Is(e) || r.Constants.Bug != "" {
		r.reserve(reservation.OnlyProgress, "only progress was checked", r.Ledger.Properties...)
	}
	// The bounds of this form only limit what precedes the partition, and the headline states them.
	if slices.ContainsFunc(r.Ledger.Constraints, func(c explorer.Cut) bool { return c.Steps > 0 }) {
		r.reserveLivelock()
	}
	return true
}
