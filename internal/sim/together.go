package sim

import (
	"context"
	"maps"
	"slices"
)

// This file searches the test functions of a package in one process too, in the order of go test. There parallel tests
// overlap, and each finds what the earlier ones have left.

// together is the name of that further test.
const together = "the tests together"

// A roster has the selected test functions, and says for each whether it takes part.
type roster map[string]bool

// list returns the functions that take part, or those that do not.
func (r roster) list(takePart bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r)), func(name string) bool { return r[name] != takePart })
}

// functions returns the names by which package testing knows what a test runs.
func (p *Program) functions(test string) []string {
	if test == together {
		return p.roster.list(true)
	}
	return []string{goName(test)}
}

// addTogether adds that test to the ordinary ones, if two functions take part and one of the tests is searched.
func (p *Program) addTogether(ctx context.Context, tests []Test) ([]Test, error) {
	for _, t := range tests {
		_, passes := p.passing.Load(t.Name)
		p.roster[goName(t.Name)] = passes && t.Skipped == "" || t.Skipped == needsCompany || t.skipsItself()
	}
	if len(active(tests)) == 0 || len(p.functions(together)) < 2 {
		return tests, nil
	}
	p.lingers.Store(together, false)
	test, err := p.try(ctx, together, nil)
	return append(tests, test), err
}

// doubtAbsent withdraws a charge against the tests together if one is missing that may have prevented the failure.
func (p *Program) doubtAbsent(f *Failure) {
	if absent := p.roster.list(false); f.Test == together && len(absent) > 0 {
		f.Problem.doubtInexact("they run without " + absent[0])
	}
}

// Repeats reports whether f is a failure of the tests together that one of them also has alone.
func (f *Failure) Repeats(alone *Failure) bool {
	return f.Test == together && alone != nil && alone.Test != together && f.Package == alone.Package &&
		(f.Problem.same(alone.Problem) || f.Problem.doubted && f.Problem.Place == alone.Problem.Place)
}

// Repeated reports whether a further failure Repeats another one.
func (s Summary) Repeated(f *Failure) bool {
	return f.Repeats(s.Failure) || slices.ContainsFunc(s.Others, f.Repeats)
}

// Together reports whether the test stands for several others. It is not counted with them.
func (t Test) Together() bool { return t.Name == together }
