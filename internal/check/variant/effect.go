package variant

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
)

// Kind says what an edit does to the steps of a model. The values appear in JSON.
type Kind string

// The kinds. A step with another result than in the original is an added one.
const (
	None         Kind = "none"
	Removes      Kind = "removes"
	Adds         Kind = "adds"
	Incomparable Kind = "incomparable"
)

// Effect is what an edit does at some constants.
type Effect struct {
	Constants catalog.Constants `json:"-"`
	Kind      Kind              `json:"effect"`
	Reason    string            `json:"reason,omitempty"` // why the models are incomparable
	Resized   bool              // that reason is another number of processes or values
	// At least so many States were compared. They are all reachable ones if Exhaustive is set.
	States     int       `json:"states"`
	Exhaustive bool      `json:"exhaustive"`
	Examples   []Example `json:"examples,omitempty"` // for each action, one of each kind
	// Redefined names the invariants and witnesses that the copy lacks, or that have another value in some state.
	Redefined []string `json:"redefined,omitempty"`
	// NewFields names the fields that only the copy has. Steps are compared without them, so one that changes nothing
	// else is no added step.
	NewFields []string `json:"new_fields,omitempty"`
	// Alias is a step whose result the original gets only by another action. Its sentence is the original's.
	Alias *Example `json:"-"`
	// Counts is set if no step was seen to differ, but the numbers of reachable states do.
	Counts *Counts `json:"counts,omitempty"`
	// Taken names the actions of the copy that were seen to change a state.
	Taken []string `json:"-"`
	// Panicked reports that the code of one of the two models has panicked during the comparison.
	Panicked bool `json:"-"`
}

// Example is a step that only one of the two models takes.
type Example struct {
	Kind     Kind   `json:"kind"`
	Action   string `json:"action"` // empty for an initial state
	Sentence string `json:"sentence"`
	// After names the actions of a behaviour of the copy that leads to the step.
	After []string `json:"after"`
	// Step is nil unless the step is added, or is an [Effect.Alias].
	Step *Changed `json:"-"`

	walk *walk // nil if that behaviour is a shortest one

	from, label string // the state before the step, and the step's label; both are empty for an initial state
}

// Labels returns the steps of the random walk that led to the example, or nil if a search found it.
func (x Example) Labels() []string {
	if x.walk == nil {
		return nil
	}
	return x.walk.labels
}

// Seen reports whether the edit made any difference.
func (f *Effect) Seen() bool { return len(f.Examples)+len(f.Redefined) > 0 }

// Absent reports whether nothing suggests that the edit takes effect at the constants.
func (f *Effect) Absent() bool {
	otherEvidence := f.Counts != nil || f.NewFields != nil || f.Alias != nil
	return f.Kind == None && !f.Seen() && !otherEvidence
}

// Example returns an example of the effect's own kind, or nil.
func (f *Effect) Example() *Example {
	if k := slices.IndexFunc(f.Examples, func(x Example) bool { return x.Kind == f.Kind }); k >= 0 {
		return &f.Examples[k]
	}
	return nil
}

// Concerns reports whether the edit changes an action.
func (f *Effect) Concerns(action string) bool {
	return slices.ContainsFunc(f.Examples, func(x Example) bool { return x.Action == action })
}

// Effort limits a comparison.
type Effort struct {
	states, steps int // of the breadth-first search, and of the random walks after it
	all           int // if no added step is found, the search then resumes up to this many states
	retries       int // further samples while no effect is seen, if tables make them cheap
	asymmetric    bool
}

// The efforts for one size among many, and for a size that a claim rests on.
var (
	Brief   = Effort{states: 300, steps: 2_500}
	Careful = Effort{states: 2_000, steps: 15_000}
)

// glance is the effort for a size at which no effect is expected.
var glance = Effort{states: 150, steps: 2 * walkLength}

// patient is the effort for a size that is searched. To miss an edit there costs the search of a larger size.
var patient = Effort{states: Careful.states, steps: Careful.steps, retries: 20}

// maxCompared is the size of the largest state space that is compared in full.
const maxCompared = 250_000

// After returns the effort that suits a finished search. Message reductions hide steps, so a state space that needs
// them is only sampled.
func After(r *explorer.Result) Effort {
	effort := patient
	effort.asymmetric = len(r.Ledger.Symmetry) == 0
	if !reducesMessages(r) && r.Distinct <= maxCompared {
		effort.all = maxCompared
	}
	return effort
}

// measure is [Compare] without its memory.
func measure(ctx context.Context, e *catalog.Entry, c catalog.Constants, effort Effort) *Effect {
	f := &Effect{Constants: c, Kind: None}
	var err error
	failure := limit.Call(func() { err = f.find(ctx, e, effort) })
	if failure != nil {
		err = failure
	}
	// The original's code may fail in a state that only added steps lead to.
	if err != nil && f.Kind != Adds {
		f = &Effect{Constants: c, Kind: Incomparable, Reason: err.Error(), Resized: errors.Is(err, errResized)}
	}
	f.Panicked = failure != nil
	return f
}

func (f *Effect) find(ctx context.Context, e *catalog.Entry, effort Effort) error {
	edited, err := e.New(f.Constants)
	if err != nil {
		return err
	}
	reference := original.At
	if f.Constants.Bug != "" {
		reference = (*catalog.Entry).WithoutBug
	}
	from, err := reference(e, f.Constants)
	if err != nil {
		return err
	}
	c, err := newComparison(f, edited.Untyped(), from.Untyped(), !effort.asymmetric)
	if errors.Is(err, errResized) && e.Cluster != nil {
		return fmt.Errorf("%w, and the variant has %s", err, e.Cluster(f.Constants))
	}
	if err != nil {
		return err
	}
	c.search(ctx, effort.states)
	w := newWalker(c)
	w.counts = effort.retries > 0 // a check prints the number
	if !f.Exhaustive && !w.sample(ctx, effort.steps) {
		c.sample(ctx, effort.steps)
	}
	if f.Kind != Adds {
		c.search(ctx, effort.all)
	}
	w.counts = false
	for range effort.retries {
		if f.Exhaustive || f.Seen() || !w.sample(ctx, effort.steps) {
			break
		}
	}
	for k := range f.Examples {
		if x := &f.Examples[k]; x.walk != nil && effort != Brief {
			c.shorten(x)
		}
	}
	return context.Cause(ctx)
}

// CompareHeld is Compare at the size of a search that holds. The other workers of that search meanwhile make the
// comparisons of [Ranked], which is needed next.
func CompareHeld(ctx context.Context, e *catalog.Entry, c catalog.Constants, r *explorer.Result) *Effect {
	ctx = WithComparer(ctx)
	comparerOf(ctx).workers.Store(int64(r.Workers))
	var others sync.WaitGroup
	defer others.Wait()
	if r.Workers > 1 && Of(e) != nil {
		others.Go(func() { ranked(ctx, e, c, false) })
	}
	return Compare(ctx, e, c, After(r))
}

// Outlook is what a search that holds has shown about an edit.
type Outlook struct {
	Effect *Effect
	Next   *Exposing // may be nil
}

// Examine compares a copy that holds with its original. It returns nil for any other search.
func Examine(ctx context.Context, e *catalog.Entry, c catalog.Constants, r *explorer.Result) *Outlook {
	switch {
	case !Assessable(e) || c.Bug != "" || r.Verdict != explorer.Holds:
		return nil
	case Unedited(e):
		return &Outlook{Effect: &Effect{Constants: c, Kind: None}}
	}
	ctx = WithComparer(ctx)
	return &Outlook{withCounts(ctx, e, CompareHeld(ctx, e, c, r), r), Next(ctx, e, c)}
}
