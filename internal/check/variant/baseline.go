package variant

// This file searches the correct protocol, in order to find out whether a violation is due to a bug or an edit.

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
)

// unreducedStates limits the search of an original whose reductions are not certified. Its states are slow.
const unreducedStates = 20_000

// Baseline describes a search of the correct protocol.
type Baseline struct {
	Options       explorer.CheckOptions
	AllowDeadlock bool
	// Certified selects the message reductions. Their certificate costs more than a short search without them.
	Certified bool
}

// Correct returns the model without its injected bug, or else the original of a copy. It returns nil for any other.
func Correct(e *catalog.Entry, at catalog.Constants) (model catalog.Checkable, err error) {
	failure := limit.Call(func() {
		if at.Bug != "" {
			model, err = e.WithoutBug(at)
		} else if e.Original != nil {
			model, err = original.At(e, at)
		}
	})
	if failure != nil {
		return nil, failure
	}
	return model, err
}

// SearchCorrect searches the model that [Correct] returns, at most once for each command. It is the only search that
// asks whether the correct protocol fails too. The result is nil if there is no such model at the constants.
func SearchCorrect(ctx context.Context, e *catalog.Entry, at catalog.Constants, b Baseline) (*explorer.Result, error) {
	type outcome struct {
		result *explorer.Result
		err    error
	}
	o := &b.Options
	goal := fmt.Sprintf("the correct protocol: %#v in %d states, %t %t %t",
		o.Properties, o.MaxStates, o.SparseLiveness, b.AllowDeadlock, b.Certified)
	found := Remember(ctx, e, at, goal, func() (found outcome, ended bool) {
		if failure := limit.Call(func() { found.result, found.err = b.search(ctx, e, at) }); failure != nil {
			found.err = failure
		}
		if found.result == nil || found.err != nil {
			return found, false
		}
		usedBudget := o.MaxStates > 0 && found.result.Distinct >= o.MaxStates
		return found, !found.result.Stopped || usedBudget && ctx.Err() == nil
	})
	return found.result, found.err
}

// TakenByOriginal returns those of the named actions of which a short search of the original takes a step.
func TakenByOriginal(ctx context.Context, e *catalog.Entry, at catalog.Constants, actions []string) (taken []string) {
	b := Baseline{AllowDeadlock: true, Certified: true} // like the search of the copy, it omits ignored messages
	b.Options.MaxStates, b.Options.Properties = unreducedStates, []string{}
	r, err := SearchCorrect(ctx, e, at, b)
	if r == nil || err != nil {
		return nil
	}
	for _, a := range r.Coverage.Actions {
		if slices.Contains(actions, a.Name) && !slices.Contains(r.Ledger.NeverEnabled, a.Name) {
			taken = append(taken, a.Name)
		}
	}
	return taken
}

// search does the work of SearchCorrect. It leaves in b the options that it has used.
func (b *Baseline) search(ctx context.Context, e *catalog.Entry, at catalog.Constants) (*explorer.Result, error) {
	model, err := Correct(e, at)
	if model == nil || err != nil {
		return nil, nil
	}
	m := *model.Untyped()
	m.AllowDeadlock = m.AllowDeadlock || b.AllowDeadlock
	switch o := &b.Options; {
	case len(m.Reductions()) == 0 || o.SparseLiveness: // temporal properties are checked without reductions
	case b.Certified && e.Small != nil && !o.NoReduction:
		if o.Small, err = Correct(e, e.Small(at).WithBug(at.Bug)); err != nil {
			return nil, err
		}
	case !b.Certified && at.Bug == "":
		o.MaxStates = unreducedStates
	}
	r, err := explorer.Check(ctx, &m, b.Options)
	if err != nil {
		return nil, err
	}
	return r.AsSearched(), nil // only its violations matter to the comparison
}
