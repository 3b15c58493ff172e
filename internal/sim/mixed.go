package sim

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file makes an ordinary test of a function that has code around its calls of simnet.Test.

// asWhole ends the name of such a test.
const asWhole = " (as a whole)"

func isMixed(test string) bool { return strings.HasSuffix(test, asWhole) }

// goName returns the name by which package testing knows a test.
func goName(test string) string { return strings.TrimSuffix(test, asWhole) }

// addMixed adds that test for a function, unless the code has neither subtests of its own nor a point of switching.
func (p *Program) addMixed(ctx context.Context, listing *Run) error {
	name := listing.Test + asWhole
	task := simnet.Task{Test: name, Seed: 1, Plan: &simnet.Plan{Seed: 1}, NoEvents: true, Count: true}
	r, err := p.runLimited(ctx, task)
	if err == nil && r.end.Text == simnet.NestedNetwork && listing.subtests.parallel {
		p.networked = append(p.networked, listing.Test)
		r, err = p.runLimited(ctx, task)
	}
	if err != nil && !errors.As(err, new(excess)) {
		return err
	}
	p.roster[listing.Test] = err == nil && r.Problem == nil
	plain := func(subtest string) bool { return !listing.reaches(subtest) }
	seenAll := err == nil && (r.Problem == nil || r.entered > 0 && p.endsWrapped[listing.Test])
	if !seenAll || r.concurrent || slices.ContainsFunc(listing.subtests.begun, plain) {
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

// doubtWrapped withdraws a charge that may be due to the stricter rules of synctest.Test for a wrapped function.
func (r *Run) doubtWrapped() {
	if r.end.Kind == simnet.ReportDeadlock || bubbleRule.MatchString(r.Problem.Message) {
		r.Problem.doubtInexact("here its wrapped functions run as in synctest.Test")
	}
}
