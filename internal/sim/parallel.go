package sim

import "context"

// This file searches the test functions that call t.Parallel as one further test, since go test lets them overlap.

// together is the name of that test.
const together = "parallel tests together"

// functions returns the names by which package testing knows what a test runs.
func (p *Program) functions(test string) []string {
	if test == together {
		return p.parallel
	}
	return []string{goName(test)}
}

// addTogether adds that test to those of the package, if at least two that pass undisturbed are parallel.
func (p *Program) addTogether(ctx context.Context, tests []Test) ([]Test, error) {
	if len(p.parallel) < 2 {
		return tests, nil
	}
	test, err := p.try(ctx, together, nil)
	return append(tests, test), err
}
