package tla

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/statespace"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// confirmedSamples is the number of states that the checker draws if there are too many to enumerate.
const confirmedSamples = 2_000

// confirmedWork limits the partial states, and the steps, of an enumeration that was wrongly estimated to be quick.
const confirmedWork = 6_000_000

// confirm checks the lemmas as the user would: it adds their text to the module, and runs induct on the result.
func (f *finder) confirm(ctx context.Context, lemmas []infer.Lemma) (answer infer.Confirmation, err error) {
	f.checked = nil
	var names, formulas []string
	for k, l := range lemmas {
		names, formulas = append(names, fmt.Sprint("FoundLemma", k+1)), append(formulas, f.TLA(l))
	}
	m, names, err := f.WithLemmas(names, formulas)
	if err != nil {
		return answer, err
	}
	selected := slices.Concat(f.properties, names)
	goals := slices.DeleteFunc(statespace.Implied(m.model), func(name string) bool {
		return !slices.Contains(f.properties, name) // as for PROPERTY []P
	})
	n, err := statespace.Compile(ctx, m.model, statespace.Options{Type: f.typeName, Lemmas: selected, Implies: goals})
	if err != nil {
		return answer, err
	}
	r, err := checkOrSample(ctx, n, f.options)
	if err != nil {
		return answer, err
	}
	f.checked, answer.Exhaustive = r, r.Verdict == induct.Proved
	for _, c := range r.Counterexamples {
		if !c.Undecided || c.Row == induct.EvaluationRow { // the other steps only leave the states that were derived
			answer.From = append(answer.From, f.stateOf(c.From))
		}
	}
	return answer, nil
}

// checkOrSample enumerates the states if that is quick, or within the user's limit. Otherwise it samples them.
func checkOrSample(ctx context.Context, n *machine.Inductive, opts induct.Options) (*induct.Result, error) {
	opts.MaxSupport, opts.MaxReachable = 1, 1
	if opts.MaxStates == 0 {
		opts.MaxStates, opts.MaxSteps = confirmedWork, confirmedWork
		if !induct.Quick(ctx, n) {
			opts.Samples = confirmedSamples
		}
	}
	r, err := induct.Check(ctx, n, opts)
	if _, large := errors.AsType[*induct.TooLargeError](err); large {
		opts.Samples = confirmedSamples
		return induct.Check(ctx, n, opts)
	}
	return r, err
}

var (
	moduleEnd = regexp.MustCompile(`====+`)
	alias     = regexp.MustCompile(`\bALIAS\s+\w+`)
)

// extended returns the module with more definitions at its end, one of which has the given name, and without ALIAS.
func (m *Module) extended(definitions, name string) (extended *Module, err error) {
	root := m.Files[0].Text
	for _, at := range moduleEnd.FindAllStringIndex(root, -1) { // it may be in a comment, or end an inner module
		extended, err = m.reread(root[:at[0]]+definitions+"\n"+root[at[0]:], alias.ReplaceAllString(m.Config.File.Text, ""))
		if err == nil && extended.Spec.Names[name] != nil {
			return extended, nil
		}
	}
	return nil, cmp.Or(err, errors.New("its end was not found"))
}

// reread loads the module again, with other texts for the root module and the configuration.
func (m *Module) reread(root, cfg string) (*Module, error) {
	return Read(&source.File{Name: m.Files[0].Name, Text: root}, &source.File{Name: m.Config.File.Name, Text: cfg},
		func(module string) (*source.File, error) {
			for _, file := range m.Files[1:] {
				if filepath.Base(file.Name) == module+".tla" {
					return &source.File{Name: file.Name, Text: file.Text}, nil
				}
			}
			return nil, nil
		}, Options{Legacy: m.legacy})
}

// stateOf returns the state that a view shows.
func (f *finder) stateOf(view machine.Value) infer.State {
	s := &atoms.State{Owner: f}
	for _, field := range view.Fields {
		s.Values = append(s.Values, f.valueOf(field.Value))
	}
	return s
}

// valueOf is the inverse of structure.
func (f *finder) valueOf(view machine.Value) value.Value {
	var keys, parts []value.Value
	for _, e := range view.Elems {
		parts = append(parts, f.valueOf(e))
	}
	for k, field := range view.Fields {
		if parts = append(parts, f.valueOf(field.Value)); view.Kind == machine.RecordValue {
			keys = append(keys, f.Names.String(field.Name))
		} else {
			keys = append(keys, f.valueOf(view.Keys[k]))
		}
	}
	switch atom := view.Atom.(type) {
	case bool:
		return value.Bool(atom)
	case int64:
		return value.Int(atom)
	case string:
		if atom == view.Text {
			return f.Names.Model(atom)
		}
		return f.Names.String(atom)
	}
	switch view.Kind {
	case machine.SetValue:
		return value.Set(parts...)
	case machine.SequenceValue:
		return value.Tuple(parts...)
	}
	return value.FromPairs(keys, parts)
}

// larger returns the module with one more element in each selected constant that is a set of two or more model values,
// and the new constants. A constant that lists the majorities of such a set grows with it. If there is no such set, or
// another constant has its elements, larger returns nil.
func (m *Module) larger(selected func(name string) bool) (*Module, []string) {
	ev := newEvaluator(m.Program, m.values, len(m.Spec.Variables))
	sets, families := map[string][]value.Value{}, map[string][]value.Value{}
	var order, changed []string
	for _, b := range m.settings() {
		all, err := ev.elements(b.Value, nil, nil)
		switch {
		case err != nil || len(all) == 0:
		case len(all) > 1 && !slices.ContainsFunc(all, func(x value.Value) bool { return x.Kind() != value.KindModel }):
			sets[b.Name.Text], order = all, append(order, b.Name.Text)
		case value.Set(all...).HasModel() && all[0].Kind() == value.KindSet:
			families[b.Name.Text], order = all, append(order, b.Name.Text)
		}
	}
	grown, taken := map[string][]value.Value{}, slices.Concat(m.Config.Strings, m.Spec.Strings)
	for _, name := range order {
		all := sets[name]
		if all == nil || !selected(name) {
			continue
		}
		for other, elements := range sets {
			if other != name && !value.Intersect(value.Set(all...), value.Set(elements...)).IsEmpty() {
				return nil, nil
			}
		}
		extra := all[0].Text()
		for n := len(all) + 1; slices.Contains(taken, extra); n++ {
			extra = fmt.Sprint(strings.TrimRight(all[0].Text(), "0123456789"), n)
		}
		grown[name], taken = value.Set(all...).With(m.Names.Model(extra)).Elems(), append(taken, extra)
	}
	for _, name := range order {
		if family := families[name]; family != nil {
			k := slices.IndexFunc(order, func(set string) bool { return majorities(family, sets[set]) })
			if k < 0 {
				return nil, nil
			}
			if grown[order[k]] == nil {
				continue
			}
			value.Subsets(grown[order[k]], len(grown[order[k]])/2+1, func(quorum value.Value) bool {
				grown[name] = append(grown[name], quorum)
				return true
			})
		}
		if grown[name] != nil {
			changed = append(changed, name+" = "+value.Set(grown[name]...).String())
		}
	}
	if changed == nil {
		return nil, nil
	}
	larger, err := m.with(changed)
	if err != nil {
		return nil, nil
	}
	return larger, changed
}

// with returns the module with other values for some constants, each given as NAME = VALUE.
// They must also satisfy the assumptions that a search ignores.
func (m *Module) with(constants []string) (*Module, error) {
	cfg := []byte(m.Config.File.Text)
	for _, b := range m.Config.Constants { // an override would take precedence
		given := func(c string) bool { return strings.HasPrefix(c, b.Name.Text+" = ") }
		if b.Value == nil && b.Module.Text == "" && slices.ContainsFunc(constants, given) {
			copy(cfg[b.At.Start:], strings.Repeat(" ", b.At.End-b.At.Start))
		}
	}
	other, err := m.reread(m.Files[0].Text, string(cfg)+"\nCONSTANTS\n"+strings.Join(constants, "\n")+"\n")
	if err != nil {
		return nil, err
	}
	if refuted, _ := other.unchecked(); refuted {
		return nil, errors.New("an assumption is false")
	}
	return other, nil
}

// unchecked reports whether an axiom or an assumption of an instance is false, or else cannot be evaluated.
func (m *Module) unchecked() (refuted, unknown bool) {
	ev := newEvaluator(m.Program, m.values, len(m.Spec.Variables))
	var levels ir.Analysis
	for _, e := range m.Spec.Unchecked {
		if levels.Level(e) != ir.ConstantLevel {
			unknown = true
		} else if holds, err := ev.Truth(e); err != nil {
			unknown = true
		} else if !holds {
			return true, false
		}
	}
	return false, unknown
}

// intended reports whether the module is to blame for a violation with the given larger sets. It is if the violation
// remains where only the sets of a variable size grow, with all nearby numbers that the assumptions allow. It reports
// false if the configuration has another set or an override, which may be written for one size.
func (f *finder) intended(ctx context.Context, grown []string) bool {
	var numbers []string
	var ranges [][2]int
	for k, b := range f.Config.Constants {
		_, scalar := b.Value.(*ir.Literal)
		grows := slices.ContainsFunc(grown, func(c string) bool { return strings.HasPrefix(c, b.Name.Text+" = ") })
		switch n, err := strconv.Atoi(b.Text); {
		case b.Value != nil && (grows || config.Replaced(f.Config.Constants, k)):
		case !scalar || len(b.Args) > 0 || b.Module.Text != "":
			return false
		case err == nil:
			numbers, ranges = append(numbers, b.Name.Text), append(ranges, [2]int{0, 2*n + 2})
		}
	}
	larger, _ := f.larger(f.variable)
	return larger != nil && found.Always(ranges, func(values []int) bool {
		other := larger
		var constants []string
		for k, name := range numbers {
			constants = append(constants, fmt.Sprint(name, " = ", values[k]))
		}
		if constants != nil {
			var err error
			if other, err = larger.with(constants); err != nil { // an assumption rules them out
				return true
			}
		}
		if _, unknown := other.unchecked(); unknown {
			return false
		}
		g, err := other.finder(ctx, nil)
		return err == nil && g.unsafe != nil && g.fault(g.unsafe) == nil &&
			slices.Contains(names(g.Config.Invariants), g.violated(g.unsafe))
	})
}

// variable reports whether the module shows that a constant set may have several sizes: an assumption says more about
// it than what it contains, or an action depends on its cardinality.
func (f *finder) variable(name string) (shown bool) {
	is := func(e ir.Expr) bool {
		for m, ok := e.(*ir.Mapped); ok; m, ok = e.(*ir.Mapped) {
			e = m.Expr
		}
		a, ok := e.(*ir.Apply)
		return ok && a.Def == f.Spec.Names[name]
	}
	for _, a := range f.Spec.Assumes {
		ir.Reach(a.Body, func(e ir.Expr) bool {
			shown = shown || is(e)
			b, ok := e.(*ir.Builtin)
			return !ok || b.Op != ir.In && b.Op != ir.NotIn || !is(b.Args[1])
		})
	}
	ir.Reach(f.next, func(e ir.Expr) bool {
		a, ok := e.(*ir.Apply)
		shown = shown || ok && a.Def.Library && a.Def.Name == "Cardinality" && slices.ContainsFunc(a.Args, is)
		return !shown
	})
	return shown
}

// majorities reports whether a family has all smallest majorities of a small set, and only majorities.
func majorities(family, set []value.Value) bool {
	minority := func(q value.Value) bool {
		return q.Kind() != value.KindSet || 2*len(q.Elems()) <= len(set) || !value.SubsetEq(q, value.Set(set...))
	}
	return len(set) > 0 && len(set) < 6 && !slices.ContainsFunc(family, minority) &&
		value.Subsets(set, len(set)/2+1, value.Set(family...).Has)
}
