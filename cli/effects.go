package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/job"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// build is subject.build for a command whose result has no place for the warnings of the model.
func (a *app) build(ctx context.Context, s *subject) (spec.Checkable, catalog.Constants, error) {
	m, err := s.build(ctx, &display.Saved{})
	a.warn(m.Warnings()...)
	return m.Checkable, m.Constants, err
}

// buildToShow is build for a command that only shows behaviours. They are real even if the model reads the clock, so
// that is a warning.
func (a *app) buildToShow(
	ctx context.Context, s *subject, from *display.Saved,
) (spec.Checkable, catalog.Constants, error) {
	m, err := s.build(ctx, from)
	a.warn(m.Warnings()...)
	if errors.As(err, new(*job.EffectsError)) {
		a.warn(err.Error())
		err = nil
	}
	return m.Checkable, m.Constants, err
}

// precheck is job.Precheck, and prints its warnings.
func (a *app) precheck(ctx context.Context, e *catalog.Entry, given map[string]int, bug string) error {
	warnings, err := job.Precheck(ctx, e, given, bug)
	a.warn(warnings...)
	return err
}

func (a *app) warn(warnings ...string) {
	for _, warning := range warnings {
		_, _ = fmt.Fprintf(a.err, "warning: %s\n", safe.Line(warning))
	}
}
