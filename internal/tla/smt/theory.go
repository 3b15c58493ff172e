package smt

import "slices"

// This file and counting.go have all the axioms. Each is true if a sort of sets is read as the set of all sets of its
// elements, likewise for functions, and a symbol as what it is named after. A query includes an axiom only if it
// mentions the symbol to which it is attached.

// setSort returns the sort of the sets of a type.
func (t *translator) setSort(elem typ) string { return t.opaqueSort("P!", "set", elem) }

func (t *translator) opaqueSort(prefix, hint string, of typ) string {
	key := "sort " + hint + of.String()
	if t.names[key] == "" {
		t.names[key] = prefix + t.fresh(hint)
		t.setSorts = append(t.setSorts, t.names[key])
	}
	return t.names[key]
}

// denoted returns the set for which a term stands.
func (t *translator) denoted(elem typ, handle term) *set {
	h := leaf{handle, t.setSort(elem)}
	s := t.unknownSet(elem, h.sort, []leaf{h})
	s.handle = h
	return s
}

// handle returns a term for those elements of s that have the type.
func (t *translator) handle(s *set, elem typ) leaf {
	sort := t.setSort(elem)
	if s.handle.sort == sort {
		return s.handle
	}
	name, args, isNew := t.identify("set", elem, s.has)
	h := t.call(name, args, sort)
	if isNew {
		named := t.denoted(elem, h)
		t.axiom(name, whenever(args, h, t.everyOfType(elem, func(x *shape) term {
			return same(named.has(x), s.has(x))
		})))
	}
	return leaf{h, sort}
}

func (t *translator) everySet(elem typ, body func(*set) term) term {
	return t.everyOfType(typ{{head: head{kind: setKind}, parts: []typ{elem}}}, func(x *shape) term { return body(x.set) })
}

// extensional adds the axiom that sets with the same elements are the same term.
func (t *translator) extensional(elem typ) {
	if key := "extensional " + t.setSort(elem); t.names[key] == "" {
		t.names[key] = key
		t.axioms = append(t.axioms, t.everySet(elem, func(a *set) term {
			return t.everySet(elem, func(b *set) term {
				return implies(t.equalSets(a, b), same(a.handle.term, b.handle.term))
			})
		}))
	}
}

// mapHandle returns a term that is x wherever x fits the form of a function or a sequence.
func (t *translator) mapHandle(x *shape, f form, fits term) leaf {
	is := func(y *shape) term { return implies(fits, t.equalShapes(y, x)) }
	name, args, isNew := t.identify("map", typ{f}, is)
	h := leaf{t.call(name, args, t.mapSort(f)), t.mapSort(f)}
	if isNew {
		t.axiom(name, whenever(args, h.term, is(t.denotedMap(f, h.term))))
		t.extensionalMaps(f)
	}
	return h
}

// extensionalMaps adds the axiom that equal functions, or sequences, are the same term.
func (t *translator) extensionalMaps(f form) {
	if key := "extensional " + t.mapSort(f); t.names[key] == "" {
		t.names[key] = key
		fact := t.everyOfType(typ{f}, func(a *shape) term {
			return t.everyOfType(typ{f}, func(b *shape) term {
				contents := *b
				contents.handle = leaf{}
				return implies(t.equalShapes(a, &contents), same(a.handle.term, b.handle.term))
			})
		})
		t.axioms = append(t.axioms, fact)
	}
}

// cardinality is Cardinality(s).
func (t *translator) cardinality(s *set) value {
	if s.size != "" {
		return intShape(s.size).value()
	} else if !s.listed && !s.elem.finite() {
		return t.countFinite(s)
	}
	n := intShape("0")
	switch {
	case t.size > 0 && s.elem.finite():
		for _, x := range t.enumerate(s.elem) {
			n.term = plus(n.term, ite(s.has(x), "1", "0"))
		}
	case s.listed:
		for i, a := range s.items {
			n.term = plus(n.term, ite(and(a.guard, not(t.listOf(s.items[:i]).has(a.shape))), "1", "0"))
		}
	default:
		n.term, n.counts = t.count(s), s
	}
	return n.value()
}

func (t *translator) count(s *set) term {
	name := t.setSort(s.elem) + ".card"
	card := func(a *set) term { return t.call(name, []leaf{t.handle(a, s.elem)}, intSort) }
	pairs := func(body func(a, b *set) term) term { return t.everyPair(s.elem, body) }
	isNew, everything := t.symbols[name] == nil, t.universe(s.elem)
	total := card(everything)
	if isNew {
		t.axiom(name, t.everySet(s.elem, func(a *set) term {
			n := card(a)
			return and(atMost("0", n), atMost(n, total), implies(same(n, total), t.subset(everything, a)),
				implies(less("0", n), t.atLeast(a, 1)), implies(t.atLeast(a, 1), less("0", n)))
		}))
		t.axiom(name, pairs(func(a, b *set) term { // the pigeonhole principle, from which majorities intersect
			return implies(less(total, plus(card(a), card(b))), t.someOf(a, b.has))
		}))
	}
	// Monotonicity, and the pigeonhole principle within a subset, are costly and help only with computed sets.
	if h := t.handle(s, s.elem); h != s.handle && h != t.handle(everything, s.elem) {
		key := "monotone " + name
		if t.names[key] == "" {
			t.names[key] = string(and(
				pairs(func(a, b *set) term { return implies(t.subset(a, b), atMost(card(a), card(b))) }),
				pairs(func(a, b *set) term {
					return t.everySet(s.elem, func(c *set) term {
						crowded := and(less(card(c), plus(card(a), card(b))), t.subset(a, c), t.subset(b, c))
						return implies(crowded, t.someOf(a, b.has))
					})
				})))
		}
		if owner := t.symbols[h.term.operator()]; owner != nil && !slices.Contains(owner.axioms, term(t.names[key])) {
			owner.axioms = append(owner.axioms, term(t.names[key]))
		}
	}
	t.noteCounted(s, name)
	return card(s)
}

// atLeast says that s has n different elements.
func (t *translator) atLeast(s *set, n int64) term {
	if n <= 0 {
		return yes
	}
	return t.someOf(s, func(x *shape) term {
		return t.atLeast(filter(s, func(y *shape) term { return not(t.equalShapes(x, y)) }), n-1)
	})
}

// numbersInOrder is a <= b. A comparison of a cardinality with a small number is spelled out.
func (t *translator) numbersInOrder(a, b *shape) term {
	if n, known := b.term.number(); known && n <= 2 && a.counts != nil {
		return not(t.atLeast(a.counts, n+1))
	}
	if n, known := a.term.number(); known && n <= 3 && b.counts != nil {
		return t.atLeast(b.counts, n)
	}
	return atMost(a.term, b.term)
}

// choose is CHOOSE x \in s : p(x). Nothing is assumed about which element it is. In a finite instance it is undefined
// unless there is only one, so that no counterexample depends on the choice.
func (t *translator) choose(s *set, p func(*shape) term) value {
	candidates := filter(s, p)
	var v value
	if t.size > 0 && candidates.listed {
		v = undefined
		for _, a := range candidates.items {
			v = merge(a.guard, a.value(), v)
		}
	} else {
		name, args, isNew := t.identify("choice", s.elem, candidates.has)
		v = t.unknown(s.elem, name, args)
		found := candidates.contains(v)
		if isNew {
			possible := or(append(t.extremes(s, candidates), t.atLeast(candidates, 1))...)
			t.constrain(v, args, implies(possible, found))
		}
		v = v.unless(not(found))
	}
	if t.size > 0 {
		v = v.unless(t.someOf(candidates, func(x *shape) term { return not(t.equal(v, x.value())) }))
	}
	return v
}

// constrain attaches an axiom to the symbols of an unknown.
func (t *translator) constrain(v value, args []leaf, fact term) {
	if len(v.alts) == 1 && v.alts[0].term != "" {
		t.axiom(v.alts[0].term.operator(), whenever(args, v.alts[0].term, fact))
		return
	}
	t.axioms = append(t.axioms, quantified("forall", args, fact))
}

// extremes returns the conditions that the least and the greatest number in s are candidates. That a bounded set has
// them takes induction, which a solver does not do.
func (t *translator) extremes(s, candidates *set) (list []term) {
	for i, bounded := range []bool{s.below, s.above} {
		if !bounded {
			continue
		}
		name, args, isNew := t.identify([]string{"least", "greatest"}[i], integers, s.has)
		m := intShape(t.call(name, args, intSort))
		if isNew {
			t.constrain(m.value(), args, t.every(s, func(x *shape) term {
				pair := []term{m.term, x.term}
				if i == 1 {
					slices.Reverse(pair)
				}
				return and(s.has(m), atMost(pair[0], pair[1]))
			}))
		}
		list = append(list, candidates.has(m))
	}
	return list
}
