package tla

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Limits on what is generated: the values of one part of a variable, the possible elements of one set, and the
// integers that are added between those seen. Beyond them only the values seen are used.
const (
	maxValues   = 1 << 14
	maxElements = 1 << 11
	maxGaps     = 16
)

// types returns the sets of which a type invariant says that the variables are elements, by their indexes.
func (n *inducer) types(typeOK ir.Expr) map[int]ir.Expr {
	types := map[int]ir.Expr{}
	n.pointwise = nil
	if typeOK == nil {
		return types
	}
	for _, part := range conjuncts(typeOK, true) {
		subject, set := membership(unfold(part))
		v, ok := subject.(*ir.VarRef)
		if !ok || types[v.Var.Index] != nil {
			continue
		}
		if info := n.levels.Info(set); info.Level == ir.ConstantLevel && len(info.Free) == 0 {
			types[v.Var.Index] = set
			if isPointwise(unfold(part)) {
				n.pointwise = append(n.pointwise, v.Var.Index)
			}
		}
	}
	return types
}

// isPointwise reports whether a formula that membership accepts has a part \A i \in D : x[i] \in S.
func isPointwise(e ir.Expr) bool {
	all, ok := e.(*ir.Binder)
	if !ok {
		return false
	}
	inner, _ := membership(unfold(all.Body))
	_, indexed := builtin(inner, ir.Index)
	return indexed || isPointwise(unfold(all.Body))
}

// membership reads x \in S, x \subseteq S, \A e \in x : e \in S and \A i \in D : x[i] \in S as x \in set. The last
// form does not imply that, so the generator keeps the values seen in any case.
func membership(e ir.Expr) (subject, set ir.Expr) {
	construct := func(op ir.Op, args ...ir.Expr) ir.Expr {
		return &ir.Builtin{Node: ir.Node{At: e.Pos()}, Op: op, Args: args}
	}
	if args, ok := builtin(e, ir.In); ok {
		return unfold(args[0]), args[1]
	}
	if args, ok := builtin(e, ir.SubsetEq); ok {
		return unfold(args[0]), construct(ir.PowerSet, args[1])
	}
	all, ok := e.(*ir.Binder)
	if !ok || all.Kind != ir.ForAll || len(all.Bounds) != 1 || all.Bounds[0].Tuple || all.Bounds[0].Set == nil {
		return nil, nil
	}
	bound := all.Bounds[0]
	isBound := func(x ir.Expr) bool {
		p, ok := x.(*ir.ParamRef)
		return ok && p.Param == bound.Params[0]
	}
	inner, set := membership(unfold(all.Body))
	if isBound(inner) {
		return unfold(bound.Set), construct(ir.PowerSet, set)
	}
	if args, ok := builtin(inner, ir.Index); ok && isBound(args[1]) {
		return unfold(args[0]), construct(ir.Functions, bound.Set, set)
	}
	return nil, nil
}

// form is how the values of a variable, or of a part of one, are generated. It is a function or record with a form
// for each argument, a set with its possible elements, or a list of values.
type form struct {
	domain value.Value // of a function
	parts  []*form
	isSet  bool
	values []value.Value
	index  map[uint64]int // of values, by hash
	exact  bool           // it has all values of its type
	text   string         // describes the values unless there are parts
}

// distinct returns the different values of a list. It sorts them unless TLC cannot compare them.
func distinct(list []value.Value) (out []value.Value) {
	seen := map[uint64]bool{}
	for _, v := range list {
		if h := v.Hash(); !seen[h] {
			seen[h], out = true, append(out, v)
		}
	}
	sorted := slices.Clone(out)
	if value.Try(func() { slices.SortFunc(sorted, value.Compare) }) != nil {
		return out
	}
	return sorted
}

func every(list []value.Value, is func(value.Value) bool) bool {
	return !slices.ContainsFunc(list, func(v value.Value) bool { return !is(v) })
}

func hasKindSet(v value.Value) bool { return v.Kind() == value.KindSet }

// constant evaluates a set, or returns the zero Value.
func (n *inducer) constant(set ir.Expr) value.Value {
	if set == nil {
		return value.Value{}
	}
	v, err := n.value(set, nil, nil)
	if err != nil || v.Kind() != value.KindSet {
		return value.Value{}
	}
	return v
}

// finite returns the elements of a set, if it has at most limit.
func (n *inducer) finite(set ir.Expr, limit int) (all []value.Value, ok bool) {
	v := n.constant(set)
	_ = value.Try(func() { // it fails if the set cannot be counted
		if !v.IsZero() && v.IsFinite() && v.Card() <= int64(limit) {
			all, ok = v.Norm().Elems(), true
		}
	})
	return all, ok
}

// components returns the domain of the functions in a set, and the set of their values at each argument.
func (n *inducer) components(set ir.Expr) (domain value.Value, sets []ir.Expr) {
	if r, ok := set.(*ir.Record); ok && r.Set {
		var fields []value.Value
		for _, f := range r.Fields {
			fields = append(fields, n.Names.String(f))
		}
		domain = value.Set(fields...).Norm()
		for _, f := range domain.Elems() {
			sets = append(sets, r.Values[slices.Index(r.Fields, f.Text())])
		}
		return domain, sets
	}
	if args, ok := builtin(set, ir.Product); ok {
		return value.Range(1, int64(len(args))).Norm(), args
	}
	if args, ok := builtin(set, ir.Functions); ok {
		if keys, ok := n.finite(args[0], maxElements); ok {
			return value.Set(keys...).Norm(), slices.Repeat(args[1:], len(keys))
		}
	}
	return value.Value{}, nil
}

// formOf returns a form for the elements of a set, which may be nil or infinite. It includes the values seen.
func (n *inducer) formOf(set ir.Expr, seen []value.Value, limit int) *form {
	seen = distinct(seen)
	if set != nil {
		set = unfold(set)
	}
	if f := n.function(set, seen, limit); f != nil {
		return f
	}
	args, isSet := builtin(set, ir.PowerSet)
	if (isSet || set == nil && len(seen) > 0) && every(seen, hasKindSet) {
		var elements []value.Value
		for _, v := range seen {
			elements = append(elements, v.Elems()...)
		}
		f := n.list(append(slices.Clip(args), nil)[0], distinct(elements), maxElements)
		f.isSet, f.text = true, "any set, each element "+f.text
		if len(f.values) == 0 {
			f.text = "{}"
		}
		return f
	}
	return n.list(set, seen, limit)
}

// function returns the form of functions that have the same domain, or nil.
func (n *inducer) function(set ir.Expr, seen []value.Value, limit int) *form {
	domain, sets := n.components(set)
	if set == nil && len(seen) > 0 && seen[0].Kind() == value.KindFunc {
		domain = seen[0].Domain().Norm()
		sets = make([]ir.Expr, len(domain.Elems()))
	}
	has := func(v value.Value) bool { return v.Kind() == value.KindFunc && v.Domain().Hash() == domain.Hash() }
	if len(sets) == 0 || !every(seen, has) {
		return nil
	}
	// The values of a function on model values or of a declared [D -> R] share one form. Fields have their own.
	_, shared := builtin(set, ir.Functions)
	shared = shared || set == nil && domain.HasModel()
	f := &form{domain: domain, exact: true}
	for k := range sets {
		if shared && k > 0 {
			f.parts = append(f.parts, f.parts[0])
			continue
		}
		var at []value.Value
		for _, v := range seen {
			if shared {
				at = append(at, v.Vals()...)
			} else {
				at = append(at, v.At(k))
			}
		}
		part := n.formOf(sets[k], at, limit)
		f.parts, f.exact = append(f.parts, part), f.exact && part.exact
	}
	return f
}

// list returns a form that lists at most limit elements of a set, and the different values seen.
func (n *inducer) list(set ir.Expr, seen []value.Value, limit int) *form {
	f := &form{index: map[uint64]int{}}
	if f.values, f.exact = n.finite(set, limit); !f.exact {
		f.values, f.text = n.bounded(set, seen, limit)
	}
	f.values = distinct(slices.Concat(f.values, seen))
	for k, v := range f.values {
		f.values[k], f.index[v.Hash()] = n.table.Put(v), k
	}
	if f.text == "" {
		f.text = listed(f.values)
	}
	return f
}

// bounded returns some elements of a set that is unknown, infinite or large: those that are no larger than the values
// seen. It may also describe them.
func (n *inducer) bounded(set ir.Expr, seen []value.Value, limit int) (all []value.Value, text string) {
	if set != nil {
		set = unfold(set)
	}
	if args, ok := builtin(set, ir.Cup); ok {
		for _, alternative := range args {
			all = append(all, n.list(alternative, n.members(alternative, seen), limit).values...)
		}
		return all, ""
	}
	if a, ok := set.(*ir.Apply); ok && a.Def.Library && a.Def.Name == "Seq" && every(seen, value.Value.IsSeq) {
		return n.sequences(a.Args[0], seen, limit)
	}
	_, isSet := builtin(set, ir.PowerSet)
	if f := n.function(set, seen, limit); f != nil {
		return f.all(limit), ""
	} else if isSet && every(seen, hasKindSet) {
		return n.formOf(set, seen, limit).all(limit), ""
	}
	if len(seen) > 0 && every(seen, value.Value.IsInt) {
		least, greatest := seen[0].Int(), seen[len(seen)-1].Int()
		if uint64(greatest-least) < uint64(len(seen)+maxGaps) {
			return n.members(set, value.Range(least, greatest).Elems()), ""
		}
	}
	if len(seen) > 0 && every(seen, func(v value.Value) bool { return v.Kind() == value.KindBool }) {
		return n.members(set, value.Booleans().Elems()), ""
	}
	return nil, ""
}

// members returns the values that are in a set, or all if the set is not known.
func (n *inducer) members(set ir.Expr, values []value.Value) []value.Value {
	s := n.constant(set)
	return slices.DeleteFunc(slices.Clone(values), func(v value.Value) bool {
		has := s.IsZero()
		_ = value.Try(func() { has = has || s.Has(v) }) // a value of another kind is no member
		return !has
	})
}

func (n *inducer) sequences(set ir.Expr, seen []value.Value, limit int) (all []value.Value, text string) {
	var elements []value.Value
	longest := 0
	for _, v := range seen {
		elements, longest = append(elements, v.Seq()...), max(longest, len(v.Seq()))
	}
	element := n.list(set, distinct(elements), maxElements)
	all = []value.Value{value.Tuple()}
	for k := 0; k < len(all) && len(all[k].Seq()) < longest; k++ {
		if len(all)+len(element.values) > limit {
			return nil, ""
		}
		for _, e := range element.values {
			all = append(all, all[k].Append(e))
		}
	}
	return all, fmt.Sprintf("a sequence of length 0..%d, each element %s", longest, element.text)
}

// all returns the values of a form, or nil if there are more than limit.
func (f *form) all(limit int) []value.Value {
	if f.parts == nil && !f.isSet {
		return f.values
	}
	if f.isSet {
		if len(f.values) > 30 || 1<<len(f.values) > limit {
			return nil
		}
		return value.PowerSet(value.Set(f.values...)).Norm().Elems()
	}
	tuples := [][]value.Value{nil}
	for _, part := range f.parts {
		choices := part.all(limit)
		if len(tuples)*len(choices) > limit {
			return nil
		}
		var longer [][]value.Value
		for _, t := range tuples {
			for _, c := range choices {
				longer = append(longer, append(slices.Clip(t), c))
			}
		}
		tuples = longer
	}
	var all []value.Value
	for _, t := range tuples {
		all = append(all, value.Func(f.domain, t...))
	}
	return all
}

// maxListed is how many characters a list of values may have in a description.
const maxListed = 60

// listed describes sorted values.
func listed(values []value.Value) string {
	if n := len(values); n > 2 && every(values, value.Value.IsInt) && values[n-1].Int()-values[0].Int() == int64(n-1) {
		return fmt.Sprintf("in %v..%v", values[0], values[n-1])
	}
	if len(values) == 1 {
		return values[0].Brief()
	}
	var texts []string
	for _, v := range values {
		if texts = append(texts, v.Brief()); len(strings.Join(texts, ", ")) > maxListed {
			return fmt.Sprintf("one of %d values", len(values))
		}
	}
	return "one of " + strings.Join(texts, ", ")
}
