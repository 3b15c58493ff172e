package smt

import "slices"

// asFunction returns a record or a tuple as a function. Functions and sequences are returned as they are.
func (t *translator) asFunction(s *shape) *shape {
	if s.at != nil {
		return s
	}
	f := &shape{head: head{kind: functionKind}}
	var keys []alt
	for i, p := range s.parts {
		keys, f.result = append(keys, alt{yes, s.key(i)}), join(f.result, p.typ())
	}
	f.set = t.listOf(keys)
	f.at = func(x *shape) value {
		out := undefined.defined()
		for i, p := range s.parts {
			out = merge(t.equalShapes(x, keys[i].shape), p, out)
		}
		return out
	}
	return f
}

// key returns the argument that selects a component of a record or a tuple.
func (s *shape) key(i int) *shape {
	if s.kind == recordKind {
		return stringShape(s.fields()[i])
	}
	return intShape(numeral(int64(i + 1)))
}

// components returns the condition that x is a record or a tuple with the given head, and its components.
func (t *translator) components(x *shape, h head) (term, []value) {
	switch {
	case x.head == h:
		return yes, x.parts
	case x.kind == functionKind:
		n, _ := term(h.name).number()
		if h.kind == recordKind {
			n = int64(len(h.fields()))
		}
		keys, parts := make([]alt, n), make([]value, n)
		for i := range parts {
			keys[i] = alt{yes, (&shape{head: h}).key(i)}
			parts[i] = x.lookup(keys[i].shape)
		}
		return t.equalSets(x.set, t.listOf(keys)), parts
	case x.kind == sequenceKind && h.kind == tupleKind:
		n, _ := term(h.name).number()
		parts := make([]value, n)
		for i := range parts {
			parts[i] = x.lookup(intShape(numeral(int64(i + 1))))
		}
		return same(x.term, numeral(n)), parts
	}
	return t.differ(x.head, h), nil
}

// index is f[arg].
func (t *translator) index(f, arg value) value {
	return f.through(func(s *shape) value {
		if !s.kind.applicable() {
			return undefined
		}
		if s.kind == recordKind && len(arg.alts) == 1 && arg.alts[0].kind == stringKind {
			if i := slices.Index(s.fields(), arg.alts[0].name); i >= 0 {
				return s.parts[i].unless(arg.bad)
			}
			return undefined
		}
		s = t.asFunction(s)
		return arg.through(func(x *shape) value { return s.lookup(x).unless(not(s.set.has(x))) })
	})
}

// except is [base EXCEPT !path = change(@)].
func (t *translator) except(base value, path []value, change func(old value) value) value {
	if len(path) == 0 {
		return change(base)
	}
	key := path[0]
	return base.through(func(s *shape) value {
		if !s.kind.applicable() {
			return undefined
		}
		if s.at == nil {
			parts := slices.Clone(s.parts)
			for i, p := range parts {
				if hit := t.equal(key, s.key(i).value()); hit != no {
					parts[i] = merge(hit, t.except(p, path[1:], change), p)
				}
			}
			return compound(s.head, parts)
		}
		inside := s.set.contains(key)
		if inside == no {
			return s.value()
		}
		changed := t.except(key.defined().through(s.lookup), path[1:], change)
		f := *s
		f.result, f.handle, f.bag = join(s.result, changed.typ()), leaf{}, false
		f.at = func(x *shape) value { return merge(t.equal(key, x.value()), changed.defined(), s.lookup(x)) }
		return f.value().unless(and(inside, changed.bad))
	}).unless(key.bad)
}

func function(domain *set, result typ, at func(*shape) value) *shape {
	return &shape{head: head{kind: functionKind}, set: domain, result: result, at: at}
}

// functions is [from -> to].
func (t *translator) functions(from, to *set) *set {
	h := head{kind: functionKind}
	return &set{
		elem:   typ{{head: h, parts: []typ{from.elem, to.elem}, domain: from.origin}},
		finite: from.knownFinite() && to.knownFinite(),
		has: func(f *shape) term {
			if !f.kind.applicable() {
				return t.differ(f.head, h)
			}
			f = t.asFunction(f)
			return and(t.equalSets(f.set, from), t.every(from, func(x *shape) term { return to.contains(f.lookup(x)) }))
		},
		pick: func(name string, args []leaf) value { return t.unknownFunction(from, to, name, args).value() },
	}
}

func (t *translator) sequence(length term, result typ, at func(i term) value) *shape {
	return &shape{
		head: head{kind: sequenceKind}, term: length, set: t.interval("1", length), result: result,
		at: func(i *shape) value { return at(i.term) },
	}
}

func (s *shape) element(i term) value { return s.lookup(intShape(i)) }

// sequences is Seq(of).
func (t *translator) sequences(of *set) *set {
	h := head{kind: sequenceKind}
	return &set{
		elem: typ{{head: h, parts: []typ{of.elem}}},
		has: func(s *shape) term {
			ordered := yes
			if s.kind == functionKind {
				ordered = t.isSequence(s)
			} else if s.kind != tupleKind && s.kind != sequenceKind {
				return t.differ(s.head, h)
			}
			s = t.asFunction(s)
			return and(ordered, t.every(s.set, func(i *shape) term { return of.contains(s.lookup(i)) }))
		},
		pick: func(name string, args []leaf) value { return t.unknownSequence(of, name, args).value() },
	}
}

// asSequence returns v as a sequence, and the condition that it is not a defined one.
func (t *translator) asSequence(v value) (*shape, term) {
	v = v.through(func(s *shape) value {
		switch s.kind {
		case sequenceKind:
			return s.value()
		case tupleKind:
			f := t.asFunction(s)
			return t.sequence(numeral(int64(len(s.parts))), f.result, f.element).value()
		case functionKind:
			return t.functionAsSequence(s)
		case stringKind:
			t.refuse(s.kind.String() + " in place of a sequence")
		}
		return undefined
	})
	if len(v.alts) == 0 {
		return t.sequence("0", nil, func(term) value { return undefined }), yes
	}
	return v.alts[0].shape, v.bad
}

func (t *translator) concat(a, b value) value {
	x, badX := t.asSequence(a)
	y, badY := t.asSequence(b)
	return t.sequence(plus(x.term, y.term), join(x.result, y.result), func(i term) value {
		return merge(atMost(i, x.term), x.element(i), y.element(minus(i, x.term)))
	}).value().unless(badX, badY)
}

func (t *translator) subSequence(s *shape, from, to term) value {
	empty, skipped := less(to, from), minus(from, "1")
	return t.sequence(ite(empty, "0", minus(to, skipped)), s.result, func(i term) value {
		return s.element(plus(i, skipped))
	}).value().unless(and(not(empty), or(less(from, "1"), less(s.term, to))))
}
