package question

import (
	"context"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// PastMatters is the reservation of an answer that another past with the given values reverses.
var PastMatters = explorer.Reservation{
	Kind: reservation.DependsOnPast, Text: "the given values do not decide the answer",
	Advice: "give more values with --given, or the steps that lead there with --from",
}

// OtherPast asks again, after "no" or "always", from all reachable states with the given values. An exercise that
// gives a few values may mean that the rest is unknown. It returns nil if that does not apply to the result.
func OtherPast(ctx context.Context, e *catalog.Entry, c catalog.Constants, r *explorer.Result) (*answer.Past, error) {
	a, err := answeringAt(e, c)
	if err != nil {
		return nil, err
	}
	q := a.asked.Question
	var unrefuted []*machine.Property
	for _, name := range search.Unrefuted(q, r) {
		unrefuted = append(unrefuted, a.claim(name))
	}
	if a.given == nil || q.After != nil || unrefuted == nil || a.start.Origin.Doubtful() {
		return nil, nil
	}
	before, err := a.pasts()
	if err != nil {
		return nil, err
	}
	if err := before.until(ctx, func() bool { return false }); err != nil {
		return nil, err
	}
	if !before.hasHit() {
		return &answer.Past{}, nil
	}
	m := a.Untyped()
	before.startIn(m, before.hits)
	after, err := newCensus(m, unrefuted...)
	if err != nil {
		return nil, err
	}
	if err := after.until(ctx, after.hasHit); err != nil {
		return nil, err
	}
	if !after.hasHit() {
		// What a roaming node has delivered in another past ties it to a side, so some runs are missing.
		return &answer.Past{Finished: before.finished() && after.finished() && len(a.cut.Roaming) == 0}, nil
	}
	rest := after.run(after.hits[0])
	other := before.run(before.hits[rest.Initial])
	given := len(other.Steps)
	other.Steps = append(other.Steps, rest.Steps...)
	return &answer.Past{Other: &other, Given: given}, nil
}

// claim returns the invariant that a "no" to a goal, or an "always" to an invariant, claims.
func (a *answering) claim(name string) *machine.Property {
	part := a.parts[name]
	holds := func(old, new unsafe.Pointer) bool { return part.predicate.holds(old, new) != part.goal }
	p := invariantOf(holds, part.predicate.ofSteps, errFound)
	p.Name, p.ReadsHistory = name, true
	return p
}
