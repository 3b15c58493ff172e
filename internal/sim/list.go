package sim

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/simnet"
)

// A Test is a simulation test, and how often it has run.
type Test struct {
	Package string // see Target.Name
	Name    string
	Runs    int    // that passed or failed
	Skipped string // why it skipped, if it ever has
	Note    string // a warning that does not make it fail

	points int // that an undisturbed run passes, if they were counted
}

// AddNote keeps the first note, or the first that rules out a success.
func (t *Test) AddNote(note string) {
	if t.Note == "" || !t.undecided() && (Test{Note: note}).undecided() {
		t.Note = note
	}
}

// Label names the test among all those of a search.
func (t Test) Label() string {
	if t.Package == "" {
		return t.Name
	}
	return t.Name + " in " + t.Package
}

// Label is that of the run's test.
func (r *Run) Label() string { return Test{Package: r.Package, Name: r.Test}.Label() }

// Tests lists the simulation tests and subtests that a pattern selects, as -run of go test does. A test that skips
// before it calls simnet.Test is listed as skipped. After an error, the result has the ordinary tests that were tried.
func (p *Program) Tests(ctx context.Context, pattern Pattern) ([]Test, error) {
	var tests []Test
	p.pattern, p.roster = pattern, roster{}
	wrapped, err := p.wrappedTests(ctx, pattern)
	if err != nil {
		return nil, err
	}
	selected := slices.DeleteFunc(slices.Clone(p.ordinary), func(name string) bool {
		return !pattern.admits(name) || p.flags.skips(name)
	})
	others := newCompany(p, selected)
	for _, name := range selected {
		test, err := p.try(ctx, name, others)
		if err != nil {
			test.Skipped = "the work was stopped during its first runs"
			return append(tests, test), err
		}
		tests = append(tests, test)
	}
	tests, err = p.addTogether(ctx, tests)
	return append(tests, wrapped...), err
}

// wrappedTests lists the selected calls of simnet.Test. A candidate without one is an ordinary test.
func (p *Program) wrappedTests(ctx context.Context, pattern Pattern) (tests []Test, err error) {
	for _, name := range p.candidates {
		if !pattern.admits(name) {
			continue
		}
		r, err := p.listCalls(ctx, name)
		if err != nil {
			return nil, err
		}
		if !p.flags.skips(name) {
			p.roster[name] = false
		}
		all := p.all && p.Weak == ""
		switch {
		case all && len(r.listed) == 0 && (r.Problem == nil || !r.Problem.stuck()):
			p.ordinary = append(p.ordinary, name)
			continue
		case all && r.Problem != nil && !r.Problem.stuck():
			plain, err := p.alone(ctx, name)
			if err != nil || !r.Problem.same(plain) {
				return nil, cmp.Or(err, p.listingError(r))
			}
			tests = append(tests, Test{Package: p.Name, Name: name, Skipped: failsAnyway + plain.Summary()})
			continue
		case r.Problem != nil:
			return nil, p.listingError(r)
		case all || p.overlaps && p.Weak == "" && r.subtests.parallel:
			if err := p.addMixed(ctx, r); err != nil {
				return nil, err
			}
		}
		if err := cmp.Or(p.pinProcessors(ctx, r), p.planSiblings(ctx, r)); err != nil {
			return nil, err
		}
		if r.Skipped && len(r.listed) == 0 {
			tests = append(tests, Test{Package: p.Name, Name: name, Skipped: r.skipReason()})
		}
		for _, name := range r.listed {
			if pattern.admits(name) {
				tests = append(tests, Test{Package: p.Name, Name: name})
			}
		}
		for _, name := range r.skips {
			if pattern.admits(name) && !r.reaches(name) {
				tests = append(tests, Test{Package: p.Name, Name: name, Skipped: calledSkip})
			}
		}
	}
	return tests, nil
}

// listCalls runs a test function with its wrapped functions skipped, or if that fails, with them.
func (p *Program) listCalls(ctx context.Context, name string) (*Run, error) {
	r, err := p.run(ctx, simnet.Task{Test: name, List: true})
	if err != nil || r.Problem == nil || len(r.listed) == 0 {
		return r, err
	}
	if whole, err := p.run(ctx, simnet.Task{Test: name, List: true, Siblings: true}); err != nil || whole.Problem == nil {
		return whole, err
	}
	return r, nil
}

// listingError describes the problem of a run in which simnet.Test skips.
func (p *Program) listingError(r *Run) error {
	advice := ""
	if r.Problem.stuck() {
		return fmt.Errorf("%s hangs or takes over %v outside simnet.Test, when the wrapped functions are skipped; "+
			"see --patience", r.Label(), p.Patience)
	} else if len(r.listed) > 0 {
		advice = "; mcheck first skips the wrapped functions, and then each subtest runs in a process of its own, " +
			"so check its results and clean up inside simnet.Test"
	}
	return fmt.Errorf("%s fails outside simnet.Test: %s%s", r.Label(), r.Problem.Summary(), advice)
}
