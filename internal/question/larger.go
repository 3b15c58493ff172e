package question

// This file tries to refute a "no" or an "always" at larger bounds.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// The budgets of an inquiry, in states.
const (
	sizeStates    = 100_000        // for one size
	RoomStates    = 400_000        // for one more round, if the starting state has used the last
	fittedStates  = 2 * RoomStates // for a size that has room for the numbers of the question
	furtherStates = 500_000        // after which no further size is begun
)

// inquiry tests an answer that is a claim about all runs.
type inquiry struct {
	Entry   *catalog.Entry
	Request search.Request // of the first search
	Fixed   map[string]int // the constants that must not change

	first     *search.Result
	unrefuted []string // in the first result
	searched  uint64
	opposite  *search.Result
}

// Settle tries to refute the first answer to a question. search.Decide calls it.
func (*answering) Settle(ctx context.Context, e *catalog.Entry, r *search.Result, req search.Request) *search.Result {
	in := &inquiry{Entry: e, Request: req, Fixed: fixed(e, req.Fixed)}
	r = in.settle(ctx, r)
	WithdrawWithoutRoom(e, r.Constants, r.Result)
	in.askWithoutCut(ctx, r)
	reserveForProse(e, r)
	if r.Basis != nil {
		r.Basis.Typed = merged(req.Fixed)
		r.Basis.Outlook = Outlook(ctx, e, r.Constants, r.Result)
	}
	return r
}

// settle returns a result at larger bounds that has the opposite answer. If there is none, it returns the first result,
// after adding to its Basis what was tried, and whether another past would change it.
func (in *inquiry) settle(ctx context.Context, first *search.Result) *search.Result {
	// A solution from an assumed state or with a partition is one per node, and depends on the bounds as a search does.
	q := catalog.AskedOf(in.Entry).Question
	perNode := q.Assumes() || first.Solution != nil && first.Solution.Bounded && !q.Occurs()
	if first.Basis == nil || first.Solution != nil && !perNode {
		return first
	}
	in.first, in.unrefuted = first, search.Unrefuted(q, first.Result)
	if in.unrefuted == nil || invalidStart(first) {
		return first
	}
	in.raiseBounds(ctx)
	in.fitNumbers(ctx)
	if in.opposite != nil {
		in.opposite.Basis.Moved = changed(first.Constants, in.opposite.Constants)
		return in.opposite
	}
	past, err := OtherPast(ctx, in.Entry, first.Constants, first.Result)
	if err != nil { // the expression may have no value after another past, so nothing is claimed about those
		past = &answer.Past{}
	}
	first.Basis.Past = past
	if first.Basis.Depends() {
		first.Reserve(PastMatters, nil)
	}
	search.WithdrawOutOfRange(first.Result)
	return first
}

// invalidStart reports whether an assumed state violates a property of the protocol. The answer is then that this state
// cannot occur, and confirming the question at larger bounds would not confirm that.
func invalidStart(r *search.Result) bool {
	v := r.Violation()
	return v != nil && !v.Asked && len(v.Trace) == 1 && r.Basis.Start.Origin.Doubtful()
}

// raiseBounds tries each bound alone, then the unfinished ones at the cost of the others, and the rest together.
func (in *inquiry) raiseBounds(ctx context.Context) {
	c, basis := in.first.Constants, in.first.Basis
	together := c
	var unfinished []string
	for _, p := range freeBounds(in.Entry, in.Fixed) {
		switch v := c.Int(p.Name); {
		case v >= p.Max:
			basis.AtLimit = append(basis.AtLimit, p.Name)
		case in.try(ctx, c.With(p.Name, v+1), sizeStates):
			together = together.With(p.Name, v+1)
		default:
			unfinished = append(unfinished, p.Name)
		}
	}
	if !catalog.AskedOf(in.Entry).Question.Moves() { // a given state may not fit lower bounds
		for _, name := range unfinished {
			in.try(ctx, in.traded(name), sizeStates)
		}
	}
	in.try(ctx, together, sizeStates)
}

// traded raises one bound, and lowers the others where the model and the question accept that.
func (in *inquiry) traded(raised string) catalog.Constants {
	c := in.first.Constants.With(raised, in.first.Constants.Int(raised)+1)
	for _, p := range freeBounds(in.Entry, in.Fixed) {
		v := c.Int(p.Name)
		if p.Name != raised && v > max(1, p.Min) && suits(in.Entry, c.With(p.Name, v-1)) {
			c = c.With(p.Name, v-1)
		}
	}
	return c
}

// try reports whether a size confirms the answer. It searches it, unless the model rejects it or a search with the
// usual budget would only be repeated.
func (in *inquiry) try(ctx context.Context, c catalog.Constants, budget uint64) bool {
	basis, known := in.first.Basis, in.size(c)
	if known >= 0 && (basis.Sizes[known].Finished || budget == sizeStates) {
		return basis.Sizes[known].Finished
	}
	if in.opposite != nil || maps.Equal(c.Values, in.first.Constants.Values) || !accepts(in.Entry, c) {
		return false
	}
	if known >= 0 {
		basis.Sizes = slices.Delete(basis.Sizes, known, known+1)
	}
	finished := in.searched < furtherStates && ctx.Err() == nil && in.search(ctx, c, max(budget, in.budget(c)))
	basis.Sizes = append(basis.Sizes, answer.Size{Values: c.Values, Finished: finished})
	return finished
}

// size returns the position of some constants among the sizes that were tried, or -1.
func (in *inquiry) size(c catalog.Constants) int {
	return slices.IndexFunc(in.first.Basis.Sizes, func(s answer.Size) bool { return maps.Equal(s.Values, c.Values) })
}

// budget is larger for the size that makes room for one more term, ballot or view.
func (in *inquiry) budget(c catalog.Constants) uint64 {
	first := in.first.Constants
	a, _ := answeringAt(in.Entry, first) // the first search has built it
	p, ok := roundsParam(in.Entry, a.asked.Question)
	if ok && a.start.Rounds == first.Int(p.Name) && maps.Equal(c.Values, first.With(p.Name, a.start.Rounds+1).Values) {
		return RoomStates
	}
	return sizeStates
}

func (in *inquiry) search(ctx context.Context, c catalog.Constants, budget uint64) (confirms bool) {
	if in.Request.Further != nil {
		in.Request.Further(in.first)
	}
	if Begin(ctx, in.Entry, c) != nil {
		return false
	}
	req := in.Request
	limit := req.Options.MaxStates
	req.Model, req.Options.Level, req.Options.Found, req.Options.Progress = nil, nil, nil, nil
	req.Options.MaxStates, req.Options.NoHints = min(cmp.Or(limit, budget), budget), true
	r, err := search.Run(ctx, in.Entry, c, req)
	if err != nil { // the size is listed as undecided, and a check of it shows the error
		return false
	}
	a, _ := answeringAt(in.Entry, c) // the search has built it
	in.searched += max(r.Distinct, r.FirstSearch, r.Basis.Start.Searched) + a.perNodeWork.Load()
	if r.Basis.Start.Origin.Doubtful() && !in.first.Basis.Start.Origin.Doubtful() {
		return false
	}
	if !in.refutes(r) {
		unchanged := &in.first.Basis.Unchanged
		*unchanged = slices.DeleteFunc(*unchanged, func(path string) bool { return in.changes(path, c) })
		return Confirms(in.Entry, in.first.Result, r.Result)
	}
	unshortened := func(v *explorer.Behaviour) bool { return v.Unshortened }
	if r.Reason == "" && !slices.ContainsFunc(r.Behaviours(), unshortened) { // the budget played no part
		r.Options.MaxStates = limit
	}
	in.opposite = r
	return false
}

// changes reports whether the search at some constants has seen a variable of the question change.
func (in *inquiry) changes(path string, c catalog.Constants) bool {
	a, _ := answeringAt(in.Entry, c) // the search has built it
	return !slices.ContainsFunc(in.unrefuted, func(name string) bool { return slices.Contains(a.Unchanged(name), path) })
}

// Confirms reports whether a result at other constants has every "no" and "always" of the first.
func Confirms(e *catalog.Entry, first, other *explorer.Result) bool {
	q := catalog.AskedOf(e).Question
	still := search.Unrefuted(q, other)
	lost := func(name string) bool { return !slices.Contains(still, name) }
	return !slices.ContainsFunc(search.Unrefuted(q, first), lost)
}

// refutes reports whether a result has a run against the first answer. A run that breaks an invariant of the correct
// protocol does not count: the protocol is not meant for those constants.
func (in *inquiry) refutes(r *search.Result) bool {
	a, _ := answeringAt(in.Entry, r.Constants) // the search has built it
	for _, v := range r.Behaviours() {
		if len(v.Trace) > 0 {
			return slices.Contains(in.unrefuted, v.Property) && !(a.correct() && search.Violates(a.own(), v.Trace[1:]))
		}
	}
	return slices.ContainsFunc(r.Ledger.Witnesses, func(w explorer.Witness) bool {
		return w.Found && slices.Contains(in.unrefuted, w.Name)
	})
}
