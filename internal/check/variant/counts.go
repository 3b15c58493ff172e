package variant

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
)

// Counts are the numbers of distinct states in two searches with the same properties and reductions.
type Counts struct {
	Copy     uint64 `json:"copy"`
	Original uint64 `json:"original"`
}

// withCounts returns an effect that a sample has missed with its Counts, if these show that there is one.
func withCounts(ctx context.Context, e *catalog.Entry, f *Effect, ours *explorer.Result) *Effect {
	inconclusive := f.Kind == None && !f.Exhaustive && f.NewFields == nil
	if !inconclusive || ours.Ledger.Order != explorer.BFS || len(ours.Ledger.From) > 0 {
		return f
	}
	var theirs *explorer.Result
	var err error
	failure := limit.Call(func() { theirs, err = searchOriginal(ctx, e, f.Constants, ours) })
	if failure != nil || err != nil || !theirs.Ledger.Exhausted {
		return f
	}
	if theirs.Distinct == ours.Distinct || !slices.Equal(method(theirs), method(ours)) {
		return f
	}
	counted := *f
	counted.Counts = &Counts{Copy: ours.Distinct, Original: theirs.Distinct}
	return &counted
}

func searchOriginal(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, like *explorer.Result,
) (*explorer.Result, error) {
	shared, err := original.Constants(e, c)
	if err != nil {
		return nil, err
	}
	model, err := e.Original.New(shared)
	if err != nil {
		return nil, err
	}
	var o explorer.CheckOptions
	o.Workers, o.MaxStates = like.Workers, 2*like.Distinct
	o.NoReduction = len(like.Ledger.Symmetry) == 0 && !reducesMessages(like)
	if e.Original.Small != nil {
		if o.Small, err = e.Original.New(e.Original.Small(shared)); err != nil {
			return nil, err
		}
	}
	return explorer.Check(ctx, model, o)
}

func reducesMessages(r *explorer.Result) bool {
	return slices.ContainsFunc(r.Ledger.Reductions, func(s explorer.ReductionStatus) bool { return s.Used })
}

// method names what the count of a search depends on, besides the model.
func method(r *explorer.Result) []string {
	names := slices.Concat(r.Ledger.Properties, r.Ledger.Symmetry)
	for _, s := range r.Ledger.Reductions {
		if s.Used {
			names = append(names, s.Name)
		}
	}
	return names
}
