package explore

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/show/display"
)

// raise returns the request for the same steps at constants that allow the step r.Raise. A model does not declare which
// constant sets a bound, so each is tried.
func (s *Service) raise(ctx context.Context, r Request) (Request, error) {
	of, err := s.subject(r)
	if err != nil {
		return r, err
	}
	w := &walk{walks: s.walks(of)}
	if err := w.follow(ctx, r.Path); err != nil {
		return r, err
	}
	trace, err := w.trace()
	if err != nil {
		return r, err
	}
	var saved display.Saved
	for k, step := range trace {
		state, err := step.State.MarshalJSON()
		if err != nil {
			return r, err
		}
		saved.States = append(saved.States, state)
		if k > 0 {
			saved.Labels = append(saved.Labels, step.Label)
		}
	}
	saved.Labels = append(saved.Labels, r.Raise)
	// The number of nodes usually comes first, and is the last thing to change.
	for _, p := range slices.Backward(of.entry.Params) {
		if !maySetBound(p) {
			continue
		}
		raised := r
		raised.Constants = of.given()
		raised.Constants[p.Name] = strconv.Itoa(of.constants.Int(p.Name) + 1)
		if v, err := s.Retrace(raised, &saved); err == nil {
			raised.Path = v.Steps[len(v.Steps)-2].Path
			return raised, nil
		}
	}
	return r, fmt.Errorf("no constant can be raised so that this run continues with %.80s", r.Raise)
}
