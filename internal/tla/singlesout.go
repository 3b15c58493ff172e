package tla

// This file tells whether a module could break its SYMMETRY at all. TLA+ treats all model values alike, unless a
// formula names one, an operator uses their order, or CHOOSE picks one. The evaluator notices the last of these.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// The native operators that are known not to depend on the order or the names of model values.
var (
	evenModules   = []string{"Naturals", "Integers", "Sequences", "FiniteSets", "Bags"}
	evenOperators = []string{":>", "@@", "Permutations", "Assert", "Print", "PrintT", "Min", "Max", "Range"}
)

// watchSymmetry sets MayBeAsymmetric and HasUnevenSteps. The initial states need not be symmetric.
func (b *builder) watchSymmetry(next ir.Expr, actions []*eval.Action, group []*value.Perm) {
	c, known := b.Config, map[*ir.Def]bool{}
	named := func(names ...[]config.Name) (roots []ir.Expr) {
		for _, n := range slices.Concat(names...) {
			if d, err := config.Lookup(b.Spec, n); err == nil { // otherwise the module is refused
				roots = append(roots, reference(d))
			}
		}
		return roots
	}
	ofSteps, isDisjunct := named(c.Properties, c.Constraints, c.ActionConstraints, c.Possible), map[ir.Expr]bool{}
	if len(c.Constraints)+len(c.ActionConstraints) > 0 { // only a step leads to the test of an excluded state
		ofSteps = append(ofSteps, named(c.Invariants)...)
	}
	var ofActions []func() bool
	for _, a := range actions {
		ofActions = append(ofActions, b.suspicion(a.Disjuncts, group, known))
		for _, e := range a.Disjuncts {
			isDisjunct[e] = true
		}
	}
	ofAll := b.suspicion(around(next, isDisjunct, ofSteps), group, known)
	b.in.HasUnevenSteps = func(action int) bool { return ofAll() || ofActions[action]() }
	b.in.MayBeAsymmetric = b.suspicion(slices.Concat([]ir.Expr{next}, ofSteps, named(c.Invariants)), group, known)
}

// around appends the expressions of a next-state relation that are outside its disjuncts, such as the sets of
// quantifiers and the arguments of actions. It adds what it has visited to skipped, which has the disjuncts.
func around(e ir.Expr, skipped map[ir.Expr]bool, all []ir.Expr) []ir.Expr {
	if skipped[e] {
		return all
	}
	skipped[e] = true
	switch e := e.(type) {
	case *ir.Builtin: // a disjunction
		for _, part := range e.Args {
			all = around(part, skipped, all)
		}
		return all
	case *ir.Binder:
		for _, bound := range e.Bounds {
			all = append(all, bound.Set)
		}
		return around(e.Body, skipped, all)
	case *ir.Let:
		return around(e.Body, skipped, all)
	case *ir.Apply:
		return around(e.Def.Body, skipped, append(all, e.Args...))
	}
	return append(all, e)
}

// suspicion returns a function that is true once some formulas may have treated the values of a group differently. A
// CHOOSE counts from its first pick on, because later states may take that pick from a cache.
func (b *builder) suspicion(roots []ir.Expr, group []*value.Perm, known map[*ir.Def]bool) func() bool {
	isNamed, choices := false, []source.Pos(nil)
	for _, root := range roots {
		if root == nil { // the set of an unbounded quantifier
			continue
		}
		isNamed = isNamed || b.singlesOut(root, group, known)
		ir.Reach(root, func(e ir.Expr) bool {
			if binder, ok := e.(*ir.Binder); ok && binder.Kind == ir.Choose {
				choices = append(choices, e.Pos())
			}
			return true
		})
	}
	hasPicked := func(at source.Pos) bool { _, picked := b.picks.Load(at); return picked }
	return func() bool { return isNamed || slices.ContainsFunc(choices, hasPicked) }
}

// singlesOut reports whether a formula may treat the values that a group permutes differently, other than by CHOOSE.
// It remembers its answers for constant definitions in known.
func (b *builder) singlesOut(root ir.Expr, group []*value.Perm, known map[*ir.Def]bool) (found bool) {
	ir.Reach(root, func(e ir.Expr) bool {
		if literal, ok := e.(*ir.Literal); ok {
			_, isModel := literal.Value.(ir.ModelValue)
			found = found || isModel && !b.isFixed(e, group)
		}
		d := definitionOf(e)
		if _, native := nativeOf(e); native != nil {
			found = found || !slices.Contains(evenModules, d.Module) && !slices.Contains(evenOperators, d.Name)
		}
		if d == nil || len(d.Params) > 0 || d.Nested || d.Recursive || b.levels.Level(reference(d)) != ir.ConstantLevel {
			return !found
		}
		if _, seen := known[d]; !seen { // a constant may name each value of a set, such as {a, b}
			known[d] = true // a configuration can make definitions circular
			known[d] = b.singlesOut(d.Body, group, known) && !b.isFixed(reference(d), group)
		}
		found = found || known[d]
		return false
	})
	return found
}

// isFixed reports whether a constant expression has a value that no permutation changes.
func (b *builder) isFixed(e ir.Expr, group []*value.Perm) (fixed bool) {
	v, err := b.value(e, nil, nil)
	moves := func(p *value.Perm) bool { return !value.Same(p.Apply(v), v.Norm()) }
	return err == nil && value.Try(func() { fixed = !slices.ContainsFunc(group, moves) }) == nil && fixed
}
