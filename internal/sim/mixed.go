package sim

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file makes an ordinary test of the code that a test function has around its calls of simnet.Test.

// outside ends the name of such a test.
const outside = " (outside simnet.Test)"

func isMixed(test string) bool { return strings.HasSuffix(test, outside) }

// goName returns the name by which package testing knows a test.
func goName(test string) string { return strings.TrimSuffix(test, outside) }

// addMixed adds that test for a function, unless the code has neither subtests of its own nor a point of switching.
// Its wrapped functions are left out if they fail, or need more than a bubble of synctest.
func (p *Program) addMixed(ctx context.Context, listing *Run) error {
	name := listing.Test + outside
	task := simnet.Task{Test: name, Seed: 1, Plan: &simnet.Plan{Seed: 1}, NoEvents: true, Count: true}
	r, err := p.runLimited(ctx, task)
	if errors.As(err, new(excess)) || err == nil && r.entered > 0 {
		p.hollow = append(p.hollow, name)
		r, err = p.runLimited(ctx, task)
	}
	if err != nil && !errors.As(err, new(excess)) {
		return err
	}
	plain := func(subtest string) bool { return !listing.reaches(subtest) }
	if err != nil || r.Problem != nil || r.concurrent || slices.ContainsFunc(r.subtests.begun, plain) {
		p.ordinary = append(p.ordinary, name)
	}
	return nil
}

// reaches reports whether a test or one of its subtests has called simnet.Test.
func (r *Run) reaches(test string) bool {
	return slices.ContainsFunc(r.listed, func(listed string) bool { return within(listed, test) })
}

// within reports whether a test is parent or one of its subtests.
func within(test, parent string) bool { return strings.HasPrefix(test+"/", parent+"/") }

const hollowNote = "it runs without the wrapped functions, since one fails or needs more than synctest.Test offers"
