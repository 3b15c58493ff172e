package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/model/effects"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/spec"
)

// effects analyses the sources of the model that the command line selects, for a command that builds it at several
// sizes. That command reports it if the model cannot be built.
func (s *subject) effects(ctx context.Context) (found effects.Report, err error) {
	if s.entry.New == nil { // a module that is not loaded
		return found, nil
	}
	if model, _, failed := s.build(&render.Saved{}); failed == nil {
		found, err = effects.Check(ctx, model)
	}
	return found, err
}

// withoutEffects returns a function that refuses a model which certainly depends on time, randomness or goroutines.
func withoutEffects(ctx context.Context) func(spec.Checkable) error {
	return func(model spec.Checkable) error {
		_, err := effects.Check(ctx, model)
		return err
	}
}

// warnOfEffects runs a command whose result has no place for warnings, and writes those of the model after it.
func (a *app) warnOfEffects(ctx context.Context, s *subject, run func() error) error {
	found, err := s.effects(ctx)
	if err == nil {
		err = run()
	}
	for _, warning := range slices.Concat(found.Warnings, found.Unseen) {
		_, _ = fmt.Fprintf(a.err, "warning: %s\n", safe.Line(warning))
	}
	return err
}
