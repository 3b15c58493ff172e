package smt

import "slices"

// This file has the axioms about sets whose type is infinite. They are true in the reading of theory.go, and say
// nothing about the cardinality of an infinite set.

func (s *set) knownFinite() bool {
	return s.finite || s.listed || s.elem.finite() || s.below && s.above
}

func without(a, b *set) *set { return filter(a, func(x *shape) term { return not(b.has(x)) }) }

func (t *translator) everyPair(elem typ, body func(a, b *set) term) term {
	return t.everySet(elem, func(a *set) term { return t.everySet(elem, func(b *set) term { return body(a, b) }) })
}

// isFinite is IsFiniteSet(s).
func (t *translator) isFinite(s *set) truth {
	switch {
	case s.knownFinite():
		return exactly(yes)
	case t.size > 0:
		t.inexact = true
		return truth{no, yes}
	}
	return exactly(t.finiteness(s, s.elem))
}

// finiteness applies the predicate of the finite sets of a type.
func (t *translator) finiteness(s *set, elem typ) term {
	name, h := t.setSort(elem)+".finite", t.handle(s, elem)
	isNew := t.symbols[name] == nil
	finite := t.call(name, []leaf{h}, boolSort)
	if isNew {
		t.axiom(name, t.everySet(elem, func(a *set) term { return or(t.finiteness(a, elem), t.atLeast(a, 2)) }))
		t.axiom(name, t.pairwise(t.everyPair(elem, func(a, b *set) term {
			return implies(t.finiteness(a, elem), or(t.finiteness(b, elem), t.atLeast(without(b, a), 2)))
		})))
	}
	return finite
}

// state adds a fact about a computed set, which is true for all values of the variables in scope.
func (t *translator) state(s *set, elem typ, fact term) {
	owner := t.symbols[t.handle(s, elem).term.operator()]
	if fact = quantified("forall", t.scope, fact); owner != nil && !slices.Contains(owner.axioms, fact) {
		owner.axioms = append(owner.axioms, fact)
	}
}

func (t *translator) addRange(s *set) {
	x := intShape("x")
	if !slices.ContainsFunc(t.ranges, func(r *set) bool { return r.has(x) == s.has(x) }) {
		t.ranges = append(t.ranges, s)
	}
}

// countFinite is the cardinality of a set whose type is infinite. It is undefined unless the set is finite.
func (t *translator) countFinite(s *set) value {
	elem, numbers := s.elem, s.elem.String() == integers.String()
	t.inexact = t.size > 0
	if t.size > 0 && numbers {
		return t.countListed(s)
	} else if t.size > 0 {
		return intShape("0").value().unless(yes)
	}
	name := t.setSort(elem) + ".card"
	card := func(a *set) term { return t.call(name, []leaf{t.handle(a, elem)}, intSort) }
	finite := func(a *set) term { return t.finiteness(a, elem) }
	isNew := t.symbols[name] == nil
	n := intShape(card(s))
	n.counts = s
	t.noteCounted(s, name)
	if isNew {
		t.axiom(name, t.everySet(elem, func(a *set) term {
			return implies(finite(a), and(atMost("0", card(a)), same(less("0", card(a)), t.atLeast(a, 1))))
		}))
		t.axiom(name, t.pairwise(t.everyPair(elem, func(a, b *set) term {
			more := without(b, a)
			return implies(and(finite(a), finite(b)), and(
				implies(less(card(a), card(b)), t.atLeast(more, 1)),
				implies(less(plus(card(a), "1"), card(b)), t.atLeast(more, 2)),
				implies(and(t.subset(a, b), t.atLeast(more, 1)), less(card(a), card(b)))))
		})))
	}
	for k := 0; numbers && k < len(t.ranges); k++ {
		if key := numbered("counted "+name, k); t.names[key] == "" {
			t.names[key] = key
			t.countWithin(t.ranges[k], name, card)
		}
	}
	if !s.knownFinite() {
		return n.value().unless(not(finite(s)))
	}
	t.state(s, elem, finite(s))
	if s.factors != nil && !slices.ContainsFunc(s.factors, func(f *set) bool { return !f.knownFinite() }) {
		size := term("1")
		for _, f := range s.factors {
			count, _ := t.asInt(t.cardinality(f))
			size = arithmetic("*", size, count.term)
		}
		t.state(s, elem, same(n.term, size))
	}
	if r := s.within; r != nil {
		t.state(s, elem, and(atMost(n.term, r.size), same(same(n.term, r.size), t.subset(r, s))))
	}
	return n.value()
}

// countWithin adds the axioms about the subsets of a constant interval to the symbol of card.
func (t *translator) countWithin(r *set, name string, card func(*set) term) {
	subsets := func(body func(*set) term) term {
		return t.everySet(integers, func(a *set) term { return implies(t.subset(a, r), body(a)) })
	}
	t.axiom(name, subsets(func(a *set) term {
		return and(t.finiteness(a, integers), atMost(card(a), r.size), same(same(card(a), r.size), t.subset(r, a)))
	}))
	t.axiom(name, t.pairwise(subsets(func(a *set) term {
		return subsets(func(b *set) term { return implies(less(r.size, plus(card(a), card(b))), t.someOf(a, b.has)) })
	})))
}

// countListed is countFinite for numbers in a finite instance. It is undefined unless they are few and small.
func (t *translator) countListed(s *set) value {
	n := term("0")
	for k := range int64(t.size + 2) {
		n = plus(n, ite(s.has(intShape(numeral(k))), "1", "0"))
	}
	return intShape(n).value().unless(not(t.subset(s, t.interval("0", numeral(int64(t.size+1))))))
}

// selectSeq returns the elements of a sequence that pass a test. Its symbols enumerate a finite set of positions in
// ascending order.
func (t *translator) selectSeq(s *shape, test func(value) truth) value {
	bad := t.someOf(s.set, func(i *shape) term { return test(s.lookup(i)).undefined() })
	kept := filter(s.set, func(i *shape) term { return test(s.lookup(i)).must })
	if t.atLeast(kept, 1) == no {
		return compound(tupleHead(0), nil).unless(bad)
	}
	name, args, isNew := t.identify("selected", integers, kept.has)
	at := func(symbol string, i term) *shape {
		return intShape(t.call(name+symbol, append(slices.Clone(args), leaf{i, intSort}), intSort))
	}
	n := t.call(name, args, intSort)
	if isNew {
		all := t.interval("1", n)
		fact := whenever(args, n, and(atMost("0", n), atMost(n, t.interval("1", s.term).size),
			t.every(all, func(i *shape) term {
				from := at(".from", i.term)
				return and(kept.has(from), t.every(t.interval("1", minus(i.term, "1")), func(j *shape) term {
					return less(at(".from", j.term).term, from.term)
				}))
			}),
			t.every(kept, func(k *shape) term {
				to := at(".to", k.term)
				return and(all.has(to), same(at(".from", to.term).term, k.term))
			})))
		t.axiom(name, fact)
	}
	return t.sequence(n, s.result, func(i term) value { return s.lookup(at(".from", i)) }).value().unless(bad)
}
