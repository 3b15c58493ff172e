package lesson

import (
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Choice is the counterexample that is shown for a search, on the terminal and in the browser.
type Choice struct {
	Ordered
	// Source is the counterexample before it was reordered, or its loop was unrolled.
	Source *explorer.Behaviour
	// Decided is the search that has the property and the constants of the counterexample.
	Decided *search.Result
	// Why explains a run that the model declares as its classic failure to make progress. It is empty for other runs.
	Why string
}

// Choose returns the counterexample to show for a search, which run describes. It returns nil if the search has no
// counterexample, or if its own trace is the one to show.
func Choose(ctx context.Context, e *catalog.Entry, run display.Run, decided *search.Result) (*Choice, error) {
	first := run.Result.Violation()
	if first == nil || len(first.Trace) == 0 || display.StoryOf(run) != nil {
		return nil, nil
	}
	var other *search.Result
	if display.QuestionOf(run) == nil { // an answer cites the run of its search
		other = Find(ctx, e, decided.Constants, decided.Options, first)
	}
	chosen := &Choice{Source: first, Decided: decided}
	var err error
	if other != nil {
		other.CompareViolations(ctx, e)
		chosen.Source, chosen.Decided = other.Violation(), other
		run, err = display.Describe(e, other, display.Setting{})
	} else if classic := Livelock(ctx, e, decided.Constants, first); classic != nil {
		chosen.Source, chosen.Why = classic, e.Liveness.Livelock.Why
		run.Result = new(*run.Result)
		run.Result.Violations = []*explorer.Behaviour{classic}
		err = display.Reblame(&run, e, decided.Constants)
	}
	if err != nil {
		return nil, err
	}
	chosen.Ordered = Order(ctx, run, chosen.Source)
	if chosen.Behaviour == first {
		return nil, nil
	}
	return chosen, nil
}
