package smt

// This file translates the standard module Bags. A bag is a function whose results are positive numbers, so its
// operators need no axioms: each has the meaning that the module defines.

// bag is a function to numbers. That they are positive is not assumed.
type bag struct {
	members *set
	count   func(member *shape) term
}

// copies is the count of a member, and otherwise 0.
func (b bag) copies(x *shape) term {
	if in := b.members.has(x); in != no {
		return ite(in, b.count(x), "0")
	}
	return "0"
}

func (b bag) value() value {
	f := function(b.members, integers, func(x *shape) value { return intShape(b.count(x)).value() })
	f.bag = true
	return f.value()
}

// withBag applies an operator to v. The result is undefined unless v is a function to numbers.
func (t *translator) withBag(v value, apply func(bag) value) value {
	return v.through(func(s *shape) value {
		if !s.kind.applicable() {
			return undefined
		}
		f := t.asFunction(s)
		notNumbers := t.someOf(f.set, func(x *shape) term {
			return f.lookup(x).holds(func(n *shape) term { return boolTerm(n.kind != integerKind) })
		})
		return apply(bag{f.set, func(x *shape) term {
			for _, n := range f.lookup(x).alts {
				if n.kind == integerKind {
					return n.term
				}
			}
			return "0"
		}}).unless(notNumbers)
	})
}

func (t *translator) isBag(b bag) term {
	return t.every(b.members, func(x *shape) term { return less("0", b.count(x)) })
}

// bagOperator applies an operator of Bags. It returns nil for BagUnion and SubBag.
func (t *translator) bagOperator(name string, args []value) *value {
	switch name {
	case "EmptyBag":
		return new(compound(tupleHead(0), nil))
	case "SetToBag":
		members, bad := t.asSet(args[0])
		return new(bag{members, func(*shape) term { return "1" }}.value().unless(bad))
	case "BagToSet":
		return new(t.withBag(args[0], func(b bag) value { return b.members.value() }))
	case "IsABag":
		return new(t.withBag(args[0], func(b bag) value { return formula(exactly(t.isBag(b))) }))
	case "BagCardinality":
		return new(t.withBag(args[0], t.bagCardinality))
	case "BagIn", "CopiesIn":
		return new(t.withBag(args[1], func(b bag) value {
			return args[0].through(func(x *shape) value {
				in, v := b.members.has(x), intShape(b.copies(x)).value()
				if name == "BagIn" {
					v = formula(exactly(in))
				}
				return v.unless(and(in, atMost(b.count(x), "0"))) // on which TLC and the module disagree
			})
		}))
	case `\oplus`, `\ominus`, `\sqsubseteq`:
		return new(t.withBag(args[0], func(a bag) value {
			return t.withBag(args[1], func(b bag) value { return t.combineBags(name, a, b) })
		}))
	}
	return nil
}

func (t *translator) combineBags(name string, a, b bag) value {
	switch name {
	case `\oplus`:
		return bag{union(a.members, b.members), func(x *shape) term { return plus(a.copies(x), b.copies(x)) }}.value()
	case `\ominus`:
		left := func(x *shape) term { return minus(a.count(x), b.copies(x)) }
		return bag{filter(a.members, func(x *shape) term { return less("0", left(x)) }), left}.value()
	}
	return formula(exactly(t.every(a.members, func(x *shape) term { return atMost(a.count(x), b.copies(x)) })))
}

// bagCardinality counts the pairs of a member and the number of one of its copies.
func (t *translator) bagCardinality(b bag) value {
	if t.size > 0 && (b.members.listed || b.members.elem.finite()) { // a finite instance can add them up
		items, _ := t.sample(b.members)
		sum := term("0")
		for i, a := range items {
			sum = plus(sum, ite(and(a.guard, not(t.listOf(items[:i]).has(a.shape))), b.count(a.shape), "0"))
		}
		return intShape(sum).value().unless(not(t.isBag(b)))
	}
	h := tupleHead(2)
	copies := filter(t.product(h, []*set{b.members, t.naturals()}), func(pair *shape) term {
		_, parts := t.components(pair, h)
		number, _ := t.asInt(parts[1])
		return parts[0].holds(func(x *shape) term { return less(number.term, b.copies(x)) })
	})
	copies.finite = b.members.knownFinite()
	return t.cardinality(copies).unless(not(t.isBag(b)))
}

// bagHazard returns the condition that the evaluator cannot apply an operator of Bags, which may check its operands.
func (t *translator) bagHazard(name string, args []value) term {
	fails := t.bagOperator(name, args).bad
	for i := 0; name == `\oplus` && i < len(args); i++ {
		fails = or(fails, not(t.asTruth(*t.bagOperator("IsABag", args[i:])).must))
	}
	return fails
}
