package tla

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// maxGrownNumbers limits the integer constants that the search for lemmas raises.
const maxGrownNumbers = 3

// otherSizes has the instances, besides the configured one, on which the lemmas of a subject are tested.
type otherSizes struct {
	own       *finder
	subject   *found.Subject
	finders   []*finder
	constants []string // by finder
}

// add adds a module, which may be nil. It returns nil if that cannot be searched.
func (o *otherSizes) add(ctx context.Context, m *Module, constants []string) *finder {
	if m == nil {
		return nil
	}
	g, err := m.finder(ctx, o.own.Named)
	if err != nil {
		return nil
	}
	o.finders, o.constants = append(o.finders, g), append(o.constants, strings.Join(constants, ", "))
	return g
}

// further adds a module, whose states constrain the lemmas unless it is unsafe.
func (o *otherSizes) further(ctx context.Context, m *Module, constants ...string) {
	if g, s := o.add(ctx, m, constants), o.subject; g != nil && g.unsafe == nil {
		s.Problem.Further = append(s.Problem.Further, g.problem())
		s.Further = append(s.Further, strings.Join(constants, ", "))
	}
}

// settings returns the bindings that give the constants of the root module their values.
func (m *Module) settings() (all []config.Binding) {
	for k, b := range m.Config.Constants {
		if b.Value != nil && len(b.Args) == 0 && b.Module.Text == "" && !config.Replaced(m.Config.Constants, k) {
			all = append(all, b)
		}
	}
	return all
}

// grow adds the sizes beyond the next one: that with two more elements in each set, and for each integer constant
// that in which it is larger by two, or by one if the assumptions allow no more. The next size may be nil.
func (o *otherSizes) grow(ctx context.Context, next *Module) {
	if next != nil {
		m, constants := next.larger(func(string) bool { return true })
		o.further(ctx, m, constants...)
	}
	grown := 0
	for _, b := range o.own.settings() {
		n, err := strconv.Atoi(b.Text)
		for more := 2; err == nil && more > 0 && grown < maxGrownNumbers; more-- {
			constant := fmt.Sprint(b.Name.Text, " = ", n+more)
			if m, err := o.own.with([]string{constant}); err == nil {
				o.further(ctx, m, constant)
				grown++
				break
			}
		}
	}
}

// test implements found.Subject.Test. It evaluates the text of the lemmas, which needs no common vocabulary.
func (o *otherSizes) test(ctx context.Context, lemmas []string) (failures []found.Failure) {
	for at, g := range o.finders {
		failure := found.Failure{Constants: o.constants[at], Lemmas: g.falsified(ctx, lemmas)}
		if g.unsafe != nil && g.fault(g.unsafe) == nil && slices.Contains(names(g.Config.Invariants), g.violated(g.unsafe)) {
			failure.Property = g.violated(g.unsafe)
		}
		if failure.Lemmas != nil || failure.Property != "" {
			failures = append(failures, failure)
		}
	}
	return failures
}

// falsified returns the positions of the lemmas that are false in a sample of the reachable states.
func (f *finder) falsified(ctx context.Context, lemmas []string) (positions []int) {
	var defined []string
	for k := range lemmas {
		defined = append(defined, fmt.Sprint("FoundLemma", k+1))
	}
	m, defined, err := f.WithLemmas(defined, lemmas)
	if err != nil {
		return nil
	}
	g, _, err := m.stepper()
	if err != nil {
		return nil
	}
	g.checks = nil // so that a violation does not end the sample
	states, _ := g.samples(ctx)
	for k, name := range defined {
		lemma, err := m.Program.Compile(reference(m.Spec.Names[name]))
		if err == nil && slices.ContainsFunc(states, func(s *atoms.State) bool {
			holds, err := g.context.Holds(lemma, s.Values, nil)
			return !holds && err == nil
		}) {
			positions = append(positions, k)
		}
	}
	return positions
}

// richer returns the subject whose lemmas may also use the module's own state predicates, and count negated ones.
func (f *finder) richer(ctx context.Context) *found.Subject {
	var operators []string
	var levels ir.Analysis
	for _, d := range f.Spec.Defs {
		if n := len(d.Params); n > 0 && n <= 3 && !d.Library && f.Spec.Names[d.Name] == d &&
			levels.Def(d).Level == ir.StateLevel {
			operators = append(operators, d.Name)
		}
	}
	s, err := f.LemmaSubject(ctx, f.Adopt(operators), f.options)
	if err != nil {
		return nil
	}
	s.Problem.Negations = true
	return s
}

// WithLemmas returns the module with a definition of each formula, and their names. These are the given ones, unless
// the module uses them already.
func (m *Module) WithLemmas(names, formulas []string) (*Module, []string, error) {
	var definitions string
	names = slices.Clone(names)
	for k := range names {
		for m.Spec.Names[names[k]] != nil {
			names[k] += "_"
		}
		definitions += "\n" + names[k] + " == " + formulas[k]
	}
	last := m.Config.Invariants[0].Text
	if len(names) > 0 {
		last = names[len(names)-1]
	}
	extended, err := m.extended(definitions, last)
	if err != nil {
		return nil, nil, fmt.Errorf("cannot add the lemmas to the module: %w", err)
	}
	return extended, names, nil
}
