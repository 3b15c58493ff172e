package smt

import (
	"fmt"
	"slices"
	"strings"
)

// An action usually changes a counted set by one element. The axioms about all pairs of sets say what that does to
// its cardinality, if at all, only among so many instances that a solver does not finish. This file says it for just
// the pairs of a set in the hypotheses and a set in the conclusion.

// maxPairs limits the pairs of one query.
const maxPairs = 64

// countedSet is a symbol for a set, to which the symbol card has been applied.
type countedSet struct {
	name, card string
	elem       typ
}

func (c countedSet) is(other countedSet) bool { return c.name == other.name }

// noteCounted records that card is applied to a set.
func (t *translator) noteCounted(s *set, card string) {
	c := countedSet{t.handle(s, s.elem).term.operator(), card, s.elem}
	if t.symbols[c.name] != nil && !slices.ContainsFunc(t.counted, c.is) {
		t.counted = append(t.counted, c)
	}
}

// pairwise marks an axiom about all pairs of sets, which a query with differences leaves out.
func (t *translator) pairwise(axiom term) term {
	t.costly[axiom] = true
	return axiom
}

// countedIn returns the counted sets that a formula mentions.
func (t *translator) countedIn(formula term) []countedSet {
	words := strings.FieldsFunc(string(formula), isDelimiter)
	return slices.DeleteFunc(slices.Clone(t.counted), func(c countedSet) bool { return !slices.Contains(words, c.name) })
}

// differences returns an axiom for each counted set of the hypotheses and each new one of the last fact.
func (t *translator) differences(facts []term) (axioms []term) {
	last := len(facts) - 1
	if last < 0 {
		return nil
	}
	before := t.countedIn(and(facts[:last]...))
	for _, b := range t.countedIn(facts[last]) {
		for _, a := range before {
			if !slices.ContainsFunc(before, b.is) && a.card == b.card && len(axioms) < maxPairs {
				axioms = append(axioms, t.difference(a, b))
			}
		}
	}
	return axioms
}

// difference says that b has as many elements as a finite set a if they are equal, and one more or less if they differ
// in one element. It says so for all arguments of both.
func (t *translator) difference(x, y countedSet) term {
	outer := len(t.scope)
	defer func() { t.scope = t.scope[:outer] }()
	a, cardA, finiteA := t.anyCounted(x)
	b, cardB, finiteB := t.anyCounted(y)
	changed := union(without(a, b), without(b, a))
	equal := and(not(t.atLeast(changed, 1)), finiteB, same(cardA, cardB))
	unequal := t.someOf(changed, func(d *shape) term {
		more := t.someOf(changed, func(e *shape) term { return not(t.equalShapes(d, e)) })
		return or(more, and(finiteB, same(cardB, ite(b.has(d), plus(cardA, "1"), minus(cardA, "1")))))
	})
	return whenever(t.scope[outer:], cardA+" "+cardB, implies(finiteA, or(equal, unequal)))
}

// anyCounted applies the symbol of a counted set to new variables, which it adds to the scope.
func (t *translator) anyCounted(c countedSet) (s *set, card, finite term) {
	var args []term
	for _, sort := range t.symbols[c.name].params {
		v := leaf{term(fmt.Sprintf("?%d.%s?", len(t.scope), sort)), sort}
		t.scope, args = append(t.scope, v), append(args, v.term)
	}
	s = t.denoted(c.elem, app(c.name, args...))
	return s, app(c.card, s.handle.term), t.isFinite(s).must
}
