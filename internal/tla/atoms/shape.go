package atoms

import (
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// A shape describes the values that a part of the state may have. It is the union of its alternatives. It may admit
// more than the type invariant, which the search checks separately.
type shape struct {
	scalars  []value.Value // and quorums, which are treated as scalars
	element  *shape        // sets of these
	variants []*variant
	listed   bool   // the type invariant lists the scalars
	item     *shape // in a sequence, the shape that all positions share
}

// A variant describes functions with one domain. The parts of a record or tuple have their own shapes; those of
// other functions share one.
type variant struct {
	domain  value.Value
	tag     value.Value // the value of the field "type" or the like, if it is fixed
	parts   []*shape
	uniform bool
}

const (
	maxScalars  = 256
	maxVariants = 32
)

func (s *shape) alternatives() int {
	n := len(s.variants)
	if len(s.scalars) > 0 {
		n++
	}
	if s.element != nil {
		n++
	}
	return n
}

func (s *shape) set() *shape {
	if s.element == nil {
		s.element = &shape{}
	}
	return s.element
}

// tagOf returns the position of the field that tells kinds of message apart, or -1.
func tagOf(domain value.Value) int {
	return slices.IndexFunc(domain.Elems(), func(key value.Value) bool {
		return key.Kind() == value.KindString && slices.Contains([]string{"type", "mtype", "kind", "tag"}, key.Text())
	})
}

// find returns the variant of a function, or nil.
func (s *shape) find(x value.Value) *variant {
	domain := x.Domain()
	for _, v := range s.variants {
		if value.Same(v.domain, domain) && (v.tag.IsZero() || value.Same(v.tag, x.At(tagOf(domain)))) {
			return v
		}
	}
	return nil
}

// variant returns the variant with a domain and a tag. If it is new and shared is not nil, that is its only part.
func (s *shape) variant(domain, tag value.Value, shared *shape) *variant {
	for _, v := range s.variants {
		if value.Same(v.domain, domain) && (v.tag.IsZero() || !tag.IsZero() && value.Same(v.tag, tag)) {
			return v
		}
	}
	v := &variant{domain: domain, tag: tag, uniform: shared != nil && s.item == nil}
	for range domain.Elems() {
		if shared != nil {
			v.parts = append(v.parts, shared)
		} else {
			v.parts = append(v.parts, &shape{})
		}
	}
	if len(s.variants) < maxVariants {
		s.variants = append(s.variants, v)
	}
	return v
}

// absorb makes the shape admit a value.
func (s *shape) absorb(x value.Value) {
	switch {
	case contains(s.scalars, x):
	case scalar(x):
		if len(s.scalars) < maxScalars {
			s.scalars = append(s.scalars, x)
		}
	case x.Kind() == value.KindSet:
		element := s.set()
		for _, e := range x.Elems() {
			element.absorb(e)
		}
	default:
		v := s.find(x)
		if v == nil {
			var tag value.Value
			shared := s.item
			if at := tagOf(x.Domain()); x.IsRecord() && at >= 0 && scalar(x.At(at)) {
				tag = x.At(at)
			} else if !x.IsRecord() && !x.IsSeq() {
				shared = &shape{}
			}
			v = s.variant(x.Domain(), tag, shared)
		}
		for k, part := range v.parts {
			part.absorb(x.At(k))
		}
	}
}

// declare gives the variables the shapes that the conjuncts of a type invariant state.
func (v *Vocabulary) declare(e ir.Expr) {
	switch e := e.(type) {
	case *ir.Apply:
		if len(e.Args) == 0 && !e.Def.Recursive {
			v.declare(e.Def.Body)
		}
	case *ir.Builtin:
		if e.Op == ir.And {
			for _, conjunct := range e.Args {
				v.declare(conjunct)
			}
		} else if e.Op == ir.In || e.Op == ir.SubsetEq {
			left := e.Args[0]
			for mapped, ok := left.(*ir.Mapped); ok; mapped, ok = left.(*ir.Mapped) {
				left = mapped.Expr
			}
			if ref, ok := left.(*ir.VarRef); ok && e.Op == ir.In {
				v.admit(v.shapes[ref.Var.Index], e.Args[1])
			} else if ok {
				v.admit(v.shapes[ref.Var.Index].set(), e.Args[1])
			}
		}
	}
}

// admit makes a shape admit the elements of a set. Infinite sets are left to the reachable states.
func (v *Vocabulary) admit(s *shape, set ir.Expr) {
	switch e := set.(type) {
	case *ir.Apply:
		for _, family := range v.sets {
			if family.members != nil && v.in.Spec.Names[family.text] == e.Def {
				s.scalars = append(s.scalars, family.elements...)
				return
			}
		}
		if e.Def.Library && e.Def.Name == "Seq" && len(e.Args) == 1 {
			s.item = &shape{}
			v.admit(s.item, e.Args[0])
			for _, sequence := range []value.Value{value.Tuple(), value.Tuple(value.Int(0))} {
				s.variant(sequence.Domain(), value.Value{}, s.item)
			}
			return
		}
		if len(e.Args) == 0 && !e.Def.Library && !e.Def.Recursive {
			v.admit(s, e.Def.Body)
			return
		}
	case *ir.Record:
		if e.Set {
			v.admitRecords(s, e)
			return
		}
	case *ir.Builtin:
		if v.admitBuiltin(s, e) {
			return
		}
	}
	for _, x := range elements(v.constant(set), 4096) {
		s.listed = true
		s.absorb(x)
	}
}

func (v *Vocabulary) admitRecords(s *shape, e *ir.Record) {
	var keys []value.Value
	for _, field := range e.Fields {
		keys = append(keys, v.in.Names.String(field))
	}
	domain, tags := value.Set(keys...), []value.Value{{}}
	set := func(at int) ir.Expr { return e.Values[slices.Index(e.Fields, domain.Elems()[at].Text())] }
	at := tagOf(domain)
	if at >= 0 {
		if all := elements(v.constant(set(at)), maxVariants); len(all) > 0 && scalar(all[0]) {
			tags = all
		}
	}
	for _, tag := range tags {
		for k, part := range s.variant(domain, tag, nil).parts {
			if k == at && !tag.IsZero() {
				part.absorb(tag)
			} else {
				v.admit(part, set(k))
			}
		}
	}
}

func (v *Vocabulary) admitBuiltin(s *shape, e *ir.Builtin) bool {
	switch e.Op {
	case ir.Cup:
		v.admit(s, e.Args[0])
		v.admit(s, e.Args[1])
	case ir.PowerSet:
		v.admit(s.set(), e.Args[0])
	case ir.Product:
		for k, part := range s.variant(value.Range(1, int64(len(e.Args))).Norm(), value.Value{}, nil).parts {
			v.admit(part, e.Args[k])
		}
	case ir.Functions:
		if keys := elements(v.constant(e.Args[0]), 4096); len(keys) > 0 {
			v.admit(s.variant(value.Set(keys...), value.Value{}, &shape{}).parts[0], e.Args[1])
		}
	default:
		return false
	}
	return true
}

// random returns a value of the shape, or the zero value if it has none. Sets are small.
func (s *shape) random(r *rand.Rand) value.Value {
	n := len(s.scalars) + 2*len(s.variants)
	if s.element != nil && (n == 0 || r.IntN(2) == 0) {
		set := value.Set()
		for r.IntN(2) == 0 {
			set = s.toggle(set, r)
		}
		return set
	}
	if n == 0 {
		return value.Value{}
	}
	k := r.IntN(n)
	if k < len(s.scalars) {
		return s.scalars[k]
	}
	v := s.variants[(k-len(s.scalars))/2]
	parts := make([]value.Value, len(v.parts))
	for k, part := range v.parts {
		if parts[k] = part.random(r); parts[k].IsZero() {
			return parts[k]
		}
	}
	return value.Func(v.domain, parts...)
}

// toggle adds an element to a set, or removes one.
func (s *shape) toggle(set value.Value, r *rand.Rand) value.Value {
	if all := set.Elems(); len(all) > 0 && r.IntN(3) == 0 {
		return set.Without(all[r.IntN(len(all))])
	}
	x := s.element.random(r)
	switch {
	case x.IsZero():
		return set
	case contains(set.Elems(), x):
		return set.Without(x)
	}
	return set.With(x)
}

// mutate changes one small part of a value.
func (s *shape) mutate(x value.Value, r *rand.Rand) value.Value {
	if s.alternatives() == 1 || r.IntN(3) > 0 {
		if x.Kind() == value.KindSet && s.element != nil {
			return s.toggle(x, r)
		}
		if x.Kind() == value.KindFunc && len(x.Vals()) > 0 {
			if v := s.find(x); v != nil {
				k := r.IntN(len(v.parts))
				return x.Replace(k, v.parts[k].mutate(x.At(k), r))
			}
		}
	}
	for range 3 {
		if y := s.random(r); !y.IsZero() && !value.Same(x, y) {
			return y
		}
	}
	return x
}

// Mutate implements infer.Problem.Mutate. The result may violate the type invariant.
func (v *Vocabulary) Mutate(s infer.State, r *rand.Rand) *State {
	values := slices.Clone(s.(*State).Values)
	if len(values) == 0 {
		return nil
	}
	k := r.IntN(len(values))
	if value.Try(func() { values[k] = v.shapes[k].mutate(values[k], r).Norm() }) != nil {
		return nil
	}
	return &State{Values: values, Owner: s.(*State).Owner}
}
