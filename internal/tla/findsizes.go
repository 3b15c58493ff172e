package tla

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// maxGrownNumbers limits the integer constants that the search for lemmas raises.
const maxGrownNumbers = 3

// otherSizes has the instances, besides the configured one, on which the lemmas of a subject are tested.
type otherSizes struct {
	own       *finder
	subject   *found.Subject
	finders   []*finder
	problems  []*infer.Problem // by finder
	constants []string         // by finder
}

// add adds a module, which may be nil, and reports whether it can be searched.
func (o *otherSizes) add(ctx context.Context, m *Module, constants []string) bool {
	if m == nil {
		return false
	}
	if definitions, name := o.own.Definitions(); name != "" {
		if extended, err := m.extended(definitions, name); err == nil {
			m = extended
		}
	}
	g, err := m.finder(ctx, nil)
	if err != nil || len(g.initial) == 0 {
		return false
	}
	g.Align(o.own.Vocabulary)
	o.finders, o.problems = append(o.finders, g), append(o.problems, g.problem())
	o.constants = append(o.constants, strings.Join(constants, ", "))
	return true
}

// further adds a module, whose states constrain the lemmas unless it is unsafe.
func (o *otherSizes) further(ctx context.Context, m *Module, constants ...string) {
	if k := len(o.finders); o.add(ctx, m, constants) && o.finders[k].unsafe == nil {
		o.subject.AddSize(o.problems[k], o.constants[k])
	}
}

// settings returns the bindings that give the root module's names values that depend on no other size. The value of
// an override, as in Node <- MCNode with MCNode == {a, b}, is the overridden name.
func (m *Module) settings() (all []config.Binding) {
	for k, b := range m.Config.Constants {
		d := m.Spec.Names[b.Name.Text]
		switch {
		case len(b.Args) > 0 || b.Module.Text != "":
		case b.Value != nil && !config.Replaced(m.Config.Constants, k):
			all = append(all, b)
		case b.Value == nil && d != nil && len(d.Params) == 0 && m.closed(d.Body):
			b.Value = reference(d)
			all = append(all, b)
		}
	}
	return all
}

// closed reports whether an expression depends on no variable, and on no constant other than a model value.
func (m *Module) closed(e ir.Expr) bool {
	closed := new(ir.Analysis).Level(e) == ir.ConstantLevel
	ir.Reach(e, func(x ir.Expr) bool {
		if a, ok := x.(*ir.Apply); ok && slices.Contains(m.Spec.Constants, a.Def) {
			v, err := newEvaluator(m.Program, m.values, len(m.Spec.Variables)).value(reference(a.Def), nil, nil)
			closed = closed && err == nil && v.Kind() == value.KindModel
		}
		return closed
	})
	return closed
}

// An interval is a name that the configuration sets to a range of numbers, as in Ballot <- MCBallot.
type interval struct {
	name      string
	low, high int64
}

// upTo returns the setting with another upper end.
func (i interval) upTo(high int64) string {
	return i.name + " = " + value.Set(value.Range(i.low, high).Norm().Elems()...).String()
}

func (m *Module) intervals() (all []interval) {
	ev := newEvaluator(m.Program, m.values, len(m.Spec.Variables))
	for _, b := range m.Config.Constants {
		d := m.Spec.Names[b.Name.Text]
		if d == nil || len(d.Params) > 0 || b.Module.Text != "" || new(ir.Analysis).Def(d).Level != ir.ConstantLevel ||
			slices.ContainsFunc(all, func(i interval) bool { return i.name == b.Name.Text }) {
			continue
		}
		x, err := ev.value(reference(d), nil, nil)
		if err != nil || x.Kind() != value.KindSet {
			continue
		}
		_ = value.Try(func() { // it fails unless the elements are numbers
			if !x.IsFinite() || x.Card() == 0 || x.Card() > maxWidened {
				return
			}
			elems := x.Norm().Elems()
			first, last := elems[0], elems[len(elems)-1]
			if first.IsInt() && last.IsInt() && last.Int()-first.Int()+1 == x.Card() {
				all = append(all, interval{b.Name.Text, first.Int(), last.Int()})
			}
		})
	}
	return all
}

// grow adds the sizes beyond the next one: that with two more elements in each set, and for each integer constant or
// interval that in which it is larger by two, or by one if the assumptions allow no more. If they do not allow one to
// grow alone, as with N \in Nat and Nat <- 0..MaxNat, all grow by one. The next size may be nil.
func (o *otherSizes) grow(ctx context.Context, next *Module) {
	if next != nil {
		m, constants := next.larger(func(string) bool { return true })
		o.further(ctx, m, constants...)
	}
	var numbers []func(more int64) string
	intervals := o.own.intervals()
	for _, b := range o.own.settings() {
		if n, err := strconv.ParseInt(b.Text, 10, 32); err == nil {
			numbers = append(numbers, func(more int64) string { return fmt.Sprint(b.Name.Text, " = ", n+more) })
		} else if k := slices.IndexFunc(intervals, func(i interval) bool { return i.name == b.Name.Text }); k >= 0 {
			numbers = append(numbers, func(more int64) string { return intervals[k].upTo(intervals[k].high + more) })
		}
	}
	grown, tied := 0, false
	try := func(constants ...string) bool {
		m, err := o.own.with(constants)
		if err == nil {
			o.further(ctx, m, constants...)
			grown++
		}
		return err == nil
	}
	var together []string
	for _, raised := range numbers {
		if grown < maxGrownNumbers && !try(raised(2)) && !try(raised(1)) {
			tied = true
		}
		together = append(together, raised(1))
	}
	if tied && len(together) > 1 {
		try(together...)
	}
}

// test implements found.Subject.Test. It evaluates the text of the lemmas, which needs no common vocabulary.
func (o *otherSizes) test(ctx context.Context, r *infer.Result, lemmas []string) (failures []found.Failure) {
	for at, g := range o.finders {
		failure := found.Failure{Constants: o.constants[at]}
		if len(lemmas) > 0 && !slices.Contains(r.Constraining, o.problems[at]) {
			failure.Lemmas = g.falsified(ctx, lemmas)
		}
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
			if ctx.Err() != nil {
				return false
			}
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
	adopted := f.Adopt(operators)
	if len(adopted) == len(f.Named) && !slices.ContainsFunc(f.Sorts, func(s infer.Sort) bool { return s.Majorities }) {
		return nil
	}
	s, err := f.LemmaSubject(ctx, adopted, f.options)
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
