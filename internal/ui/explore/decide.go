package explore

// This file runs the searches that may end at other constants than those of the request.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/lesson"
)

// decide checks an entry as the command line does.
func (s *Service) decide(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, chosen map[string]int, opts explorer.CheckOptions,
) (display.Run, *search.Result, error) {
	if catalog.AskedOf(e) != nil {
		var cancel context.CancelFunc
		ctx, cancel = limit.Start(ctx, s.Time, 0)
		defer cancel()
	}
	if err := s.inspect(e, at); err != nil {
		return display.Run{}, nil, err
	}
	opts.Memory = s.Memory
	decided, err := search.Decide(ctx, e, at, search.Request{Options: opts, Fixed: chosen, Blocking: true})
	if err != nil {
		return display.Run{}, nil, err
	}
	run, err := display.Describe(cmp.Or(decided.Entry, e), decided, display.Setting{})
	return run, decided, err
}

// inspect returns the error of Inspect for the model at some constants.
func (s *Service) inspect(e *catalog.Entry, at catalog.Constants) error {
	if s.Inspect == nil {
		return nil
	}
	model, err := search.Make(e, at)
	if err != nil {
		return err
	}
	return s.Inspect(model)
}

// printed returns the counterexample that the command line prints for a search, and the run that has its constants.
// If that is the search's own counterexample, it returns run and found.
func printed(
	ctx context.Context, run display.Run, decided *search.Result, found *explorer.Behaviour,
) (display.Run, *explorer.Behaviour, error) {
	e, _ := display.SubjectOf(run)
	chosen, err := lesson.Choose(ctx, e, run, decided)
	switch {
	case chosen == nil:
		return run, found, err
	case chosen.Source.Lasso != nil: // the page's model cannot take a loop that is unrolled with real numbers
		return chosen.Run, chosen.Source, nil
	}
	return chosen.Run, chosen.Behaviour, nil
}

// chosen returns the constants of the subject that a request about it has fixed.
func (s *subject) chosen(r Request) map[string]int {
	names := r.Chosen
	if names == nil {
		names = slices.Collect(maps.Keys(r.Constants))
	}
	values := map[string]int{}
	maps.Copy(values, s.constants.Values)
	maps.DeleteFunc(values, func(name string, _ int) bool { return !slices.Contains(names, name) })
	return values
}

// moved returns a request about the subject with the constants of a run. A chosen bound that the run has lowered is no
// longer the user's choice.
func (s *subject) moved(r Request, found catalog.Constants) Request {
	chosen := s.chosen(r)
	r.Constants, r.Chosen = map[string]string{}, []string{}
	for _, p := range s.entry.Params {
		r.Constants[p.Name] = fmt.Sprint(p.Value(found.Int(p.Name)))
		if v, ok := chosen[p.Name]; ok && v == found.Int(p.Name) {
			r.Chosen = append(r.Chosen, p.Name)
		}
	}
	return r
}
