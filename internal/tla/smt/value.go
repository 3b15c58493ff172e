package smt

import (
	"slices"
	"strconv"
	"strings"
)

type kind uint8

const (
	booleanKind kind = iota
	integerKind
	stringKind // one string, which is the name
	loneKind   // one model value that belongs to no constant set
	atomKind   // an element of the constant set with that name
	setKind
	recordKind
	tupleKind
	sequenceKind
	functionKind
)

func (k kind) String() string {
	return [...]string{
		"a Boolean", "a number", "a string", "a model value", "a model value", "a set", "a record", "a tuple",
		"a sequence", "a function",
	}[k]
}

func (k kind) applicable() bool { return k >= recordKind }

// head tells the alternatives of a value or a type apart.
type head struct {
	kind kind
	name string // for a record, the sorted fields with commas between them; for a tuple, the length
}

func (h head) fields() []string { return strings.Split(h.name, ",") }

func tupleHead(n int) head { return head{tupleKind, strconv.Itoa(n)} }

// form is one alternative of a type. Its parts are the types of the components of a record or a tuple, of the
// elements of a set or a sequence, or of the arguments and the results of a function.
type form struct {
	head
	parts []typ
	// The rest only guides the inference of types, and is not relied on.
	domain  *origin // of a function
	endless bool    // a set may be infinite
	bag     bool    // a function comes from the operators of Bags
}

// typ is a union of forms with different heads, in a fixed order.
type typ []form

var integers = typ{{head: head{kind: integerKind}}}

func (a typ) String() string {
	var b strings.Builder
	for _, f := range a {
		b.WriteString(strconv.Itoa(int(f.kind)) + strconv.Quote(f.name))
		for _, p := range f.parts {
			b.WriteString("(" + p.String() + ")")
		}
	}
	return b.String()
}

func join(a, b typ) typ {
	out := slices.Clone(a)
	for _, f := range b {
		i, found := slices.BinarySearchFunc(out, f, func(x, y form) int {
			if x.kind != y.kind {
				return int(x.kind) - int(y.kind)
			}
			return strings.Compare(x.name, y.name)
		})
		if !found {
			out = slices.Insert(out, i, f)
			continue
		}
		parts := make([]typ, len(f.parts))
		for k := range parts {
			parts[k] = join(out[i].parts[k], f.parts[k])
		}
		out[i].parts, out[i].endless = parts, out[i].endless || f.endless
		out[i].bag = out[i].bag && f.bag
		if out[i].domain != f.domain {
			out[i].domain = nil
		}
	}
	return out
}

// finite reports whether the type has finitely many values.
func (a typ) finite() bool {
	return !slices.ContainsFunc(a, func(f form) bool {
		return f.kind == integerKind || f.kind == sequenceKind ||
			slices.ContainsFunc(f.parts, func(p typ) bool { return !p.finite() })
	})
}

// hasMaps reports whether values of the type contain functions or sequences.
func (a typ) hasMaps() bool {
	return slices.ContainsFunc(a, func(f form) bool {
		return f.kind >= sequenceKind || slices.ContainsFunc(f.parts, typ.hasMaps)
	})
}

// shape is a symbolic value whose head is known. All that it contains is defined.
type shape struct {
	head
	term   term    // of a Boolean, a number or an atom; the length of a sequence
	parts  []value // of a record or a tuple
	set    *set    // a set itself; the domain of a sequence or a function
	at     func(*shape) value
	result typ  // of at
	handle leaf // a function or a sequence as a term, if it has one
	counts *set // the set whose cardinality a number is, if that is known
	bag    bool // see form
}

// alt is a shape under a condition.
type alt struct {
	guard term
	*shape
}

// value is a symbolic value. Where bad holds, TLA+ does not say what it is. Elsewhere exactly one guard holds.
type value struct {
	alts  []alt
	bad   term
	truth *truth // of a formula; it says the same as alts and bad, in smaller terms
}

var undefined = value{bad: yes}

func (s *shape) value() value { return value{alts: []alt{{yes, s}}, bad: no} }

func intShape(n term) *shape { return &shape{head: head{kind: integerKind}, term: n} }

func stringShape(s string) *shape { return &shape{head: head{stringKind, s}} }

func formula(a truth) value {
	v := (&shape{head: head{kind: booleanKind}, term: a.must}).value()
	v.bad, v.truth = a.undefined(), &a
	return v
}

// unless makes v undefined where one of the conditions holds.
func (v value) unless(bad ...term) value {
	more := or(bad...)
	if more == no {
		return v
	}
	return value{alts: v.alts, bad: or(v.bad, more)}
}

// defined returns v for use where the caller has accounted for v.bad.
func (v value) defined() value { return value{alts: v.alts, bad: no} }

// compound returns a record or a tuple, which is undefined if a component is.
func compound(h head, parts []value) value {
	s := &shape{head: h}
	var bad []term
	for _, p := range parts {
		s.parts, bad = append(s.parts, p.defined()), append(bad, p.bad)
	}
	return s.value().unless(bad...)
}

func (v value) typ() typ {
	var out typ
	for _, a := range v.alts {
		f := form{head: a.head}
		switch a.kind {
		case setKind:
			f.parts, f.endless = []typ{a.set.elem}, !a.set.knownFinite()
		case sequenceKind:
			f.parts = []typ{a.result}
		case functionKind:
			f.parts, f.domain, f.bag = []typ{a.set.elem, a.result}, a.set.origin, a.bag
		default:
			for _, p := range a.parts {
				f.parts = append(f.parts, p.typ())
			}
		}
		out = join(out, typ{f})
	}
	return out
}

// holds returns the condition that the shape of v satisfies p.
func (v value) holds(p func(*shape) term) term {
	list := make([]term, len(v.alts))
	for i, a := range v.alts {
		list[i] = p(a.shape)
	}
	if len(list) > 0 && !slices.ContainsFunc(list, func(x term) bool { return x != yes }) {
		return yes
	}
	for i, a := range v.alts {
		list[i] = and(a.guard, list[i])
	}
	return or(list...)
}

// through applies f to the shape of v.
func (v value) through(f func(*shape) value) value {
	out := undefined
	for i, a := range slices.Backward(v.alts) {
		if i == len(v.alts)-1 {
			out = f(a.shape)
		} else {
			out = merge(a.guard, f(a.shape), out)
		}
	}
	return out.unless(v.bad)
}

// merge is IF c THEN a ELSE b.
func merge(c term, a, b value) value {
	switch {
	case c == yes:
		return a
	case c == no:
		return b
	case a.truth != nil && b.truth != nil:
		return formula(truth{ite(c, a.truth.must, b.truth.must), ite(c, a.truth.may, b.truth.may)})
	}
	out := value{bad: ite(c, a.bad, b.bad)}
	if len(a.alts) == 0 || len(b.alts) == 0 {
		out.alts = slices.Concat(a.alts, b.alts)
		return out
	}
	for _, x := range a.alts {
		if i := slices.IndexFunc(b.alts, func(y alt) bool { return x.head == y.head }); i >= 0 {
			out.alts = append(out.alts, alt{ite(c, x.guard, b.alts[i].guard), mergeShapes(c, x.shape, b.alts[i].shape)})
		} else {
			out.alts = append(out.alts, alt{and(c, x.guard), x.shape})
		}
	}
	for _, y := range b.alts {
		if !slices.ContainsFunc(a.alts, func(x alt) bool { return x.head == y.head }) {
			out.alts = append(out.alts, alt{and(not(c), y.guard), y.shape})
		}
	}
	return out
}

func mergeShapes(c term, a, b *shape) *shape {
	if a == b {
		return a
	}
	s := &shape{head: a.head, term: ite(c, a.term, b.term), result: join(a.result, b.result), bag: a.bag && b.bag}
	for i := range a.parts {
		s.parts = append(s.parts, merge(c, a.parts[i], b.parts[i]))
	}
	if a.set != nil {
		s.set = mergeSets(c, a.set, b.set)
	}
	if a.at != nil {
		s.at = func(x *shape) value { return merge(c, a.lookup(x), b.lookup(x)) }
	}
	return s
}

// lookup returns the result of a function or a sequence. It is meaningless outside the domain.
func (s *shape) lookup(x *shape) value {
	if s.set.has(x) == no {
		return undefined.defined()
	}
	return s.at(x).defined()
}

// only returns the shape of v of one kind, or nil, and the condition that v is not a defined value of that kind.
func (t *translator) only(v value, k kind) (found *shape, bad term) {
	bad = v.bad
	for _, a := range v.alts {
		if a.kind == k {
			found = a.shape
		} else {
			bad = or(bad, a.guard)
		}
	}
	if found != nil {
		return found, bad
	}
	if len(v.alts) == 1 && v.alts[0].kind == atomKind {
		t.fail("an element of %s is used as %v; state its type in the module, as in ASSUME %[1]s \\subseteq %[3]s",
			v.alts[0].name, k, map[kind]string{setKind: "SUBSET S", integerKind: "Nat", booleanKind: "BOOLEAN"}[k])
	}
	return nil, yes
}

func (t *translator) asTruth(v value) truth {
	if v.truth != nil {
		return *v.truth
	}
	s, bad := t.only(v, booleanKind)
	if s == nil {
		return truth{no, yes}
	}
	return exactly(s.term).unless(bad)
}

func (t *translator) asInt(v value) (*shape, term) {
	s, bad := t.only(v, integerKind)
	if s == nil {
		s = intShape("0")
	}
	return s, bad
}

func (t *translator) asSet(v value) (*set, term) {
	s, bad := t.only(v, setKind)
	if s == nil {
		return t.listOf(nil), bad
	}
	return s.set, bad
}

// differ is the answer to whether values with these different heads are equal. TLA+ gives none for a number and a
// string, for example.
func (t *translator) differ(a, b head) term {
	modelValue := func(k kind) bool { return k == loneKind || k == atomKind }
	if a.kind != b.kind && !modelValue(a.kind) && !modelValue(b.kind) && (!a.kind.applicable() || !b.kind.applicable()) {
		t.refuse("a comparison of " + a.kind.String() + " with " + b.kind.String())
	}
	t.premises.unlike[[2]head{a, b}], t.premises.unlike[[2]head{b, a}] = true, true
	return no
}

func (t *translator) equal(a, b value) term {
	return a.holds(func(x *shape) term { return b.holds(func(y *shape) term { return t.equalShapes(x, y) }) })
}

func (t *translator) equalShapes(a, b *shape) term {
	if a.kind > b.kind {
		a, b = b, a
	}
	switch {
	case a == b:
		return yes
	case a.handle.sort != "" && a.handle.sort == b.handle.sort:
		t.extensionalMaps(a.value().typ()[0])
		return same(a.handle.term, b.handle.term)
	case a.kind == tupleKind && b.kind == sequenceKind:
		list := []term{same(b.term, numeral(int64(len(a.parts))))}
		for i, p := range a.parts {
			list = append(list, t.equal(p, b.lookup(intShape(numeral(int64(i+1))))))
		}
		return and(list...)
	case a.kind == sequenceKind && b.kind == sequenceKind:
		return and(same(a.term, b.term), t.agree(a, b))
	case a.kind.applicable() && b.kind == functionKind:
		a = t.asFunction(a)
		return and(t.equalSets(a.set, b.set), t.agree(a, b))
	case a.head != b.head:
		return t.differ(a.head, b.head)
	case a.kind == setKind && a.set.handle.sort != "" && a.set.handle.sort == b.set.handle.sort:
		t.extensional(a.set.elem)
		return same(a.set.handle.term, b.set.handle.term)
	case a.kind == setKind:
		return t.equalSets(a.set, b.set)
	}
	list := []term{same(a.term, b.term)}
	for i := 0; i < len(a.parts) && list[i] != no; i++ {
		list = append(list, t.equal(a.parts[i], b.parts[i]))
	}
	return and(list...)
}

func (t *translator) agree(f, g *shape) term {
	return t.every(f.set, func(x *shape) term { return t.equal(f.lookup(x), g.lookup(x)) })
}
