package library

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var finiteSets = map[string]*Operator{
	"Cardinality": {F1: func(s val) val { return value.Int(s.Card()) }},
	"IsFiniteSet": {F1: func(s val) val {
		if !s.IsFinite() && !s.IsInfinite() {
			value.Fail("cannot decide whether %v is finite", s)
		}
		return value.Bool(s.IsFinite())
	}},
}

// Folds visit a set in ascending order, as TLC's implementations do.
var finiteSetsExt = map[string]*Operator{
	"FoldSet": {F: func(_ *Env, args []val, ops []Op) val { return fold(ops[0], args[0], args[1].Elems()) }},
	"Min":     {F1: func(s val) val { return numbers("Min", s)[0] }},
	"Max": {F1: func(s val) val {
		all := numbers("Max", s)
		return all[len(all)-1]
	}},
	"kSubset": {F2: func(k, s val) val {
		var all []val
		value.Subsets(s.Elems(), int(min(max(k.Int(), -1), value.MaxSize+1)), func(subset val) bool {
			all = collect(all, subset)
			return true
		})
		return value.SortedSet(all)
	}},
}

var functions = map[string]*Operator{
	"Range":        {F1: func(f val) val { return value.Set(f.Vals()...) }},
	"IsInjective":  {F1: func(f val) val { return value.Bool(value.Set(f.Vals()...).Card() == int64(len(f.Vals()))) }},
	"AntiFunction": {F1: func(f val) val { return value.FromPairs(f.Vals(), f.Domain().Elems()) }},
	"FoldFunction": {F: func(_ *Env, args []val, ops []Op) val { return fold(ops[0], args[0], args[1].Vals()) }},
	"FoldFunctionOnSet": {F: func(_ *Env, args []val, ops []Op) val {
		op, result, f := binary(ops[0]), args[0], args[1]
		for _, key := range args[2].Elems() {
			result = op(f.Apply(key), result)
		}
		return result
	}},
}

var folds = map[string]*Operator{
	"MapThenFoldSet": {F: func(_ *Env, args []val, ops []Op) val {
		op, f, choose := ops[0], ops[1], ops[2]
		base := args[0]
		var chosen []val
		for s := args[1].Norm(); !s.IsEmpty(); {
			x := choose(s)
			if !s.Has(x) {
				value.Fail("MapThenFoldSet chose %v, which is not in %v", x, s)
			}
			chosen, s = append(chosen, f(x)), s.Without(x)
		}
		slices.Reverse(chosen)
		return fold(op, base, chosen)
	}},
}

var apalache = map[string]*Operator{
	"ApaFoldSeqLeft": {F: foldLeft},
	"ApaFoldSet": {F: func(env *Env, args []val, ops []Op) val {
		return foldLeft(env, []val{args[0], value.Tuple(args[1].Elems()...)}, ops)
	}},
}

// binary returns op with two parameters, in a form that does not allocate for each call.
func binary(op Op) func(a, b val) val {
	args := make([]val, 2)
	return func(a, b val) val {
		args[0], args[1] = a, b
		return op(args...)
	}
}

// fold returns op(xs[n-1], ... op(xs[0], base)).
func fold(op Op, base val, xs []val) val {
	call := binary(op)
	for _, x := range xs {
		base = call(x, base)
	}
	return base
}

func foldLeft(_ *Env, args []val, ops []Op) val {
	op, result := binary(ops[0]), args[0]
	for _, x := range args[1].Seq() {
		result = op(result, x)
	}
	return result
}

// numbers returns the elements of a non-empty set of integers.
func numbers(operator string, s val) []val {
	all := s.Elems()
	if len(all) == 0 || !all[0].IsInt() {
		value.Fail("%s expects a non-empty set of integers, found %v", operator, s)
	}
	return all
}

// collect appends an element of a set that is being built.
func collect(all []val, x val) []val {
	if len(all) >= value.MaxSize {
		failSize()
	}
	return append(all, x)
}

func failSize() {
	message := fmt.Sprintf("a set has more than %d elements, which is the limit", value.MaxSize)
	panic(&value.Error{Message: message, Limit: true})
}

// arrangements returns the set of the bijections from dom to the Elems of a set.
func arrangements(dom val, elems []val) val {
	for n, count := 1, 1; n <= len(elems); n++ {
		if count *= n; count > value.MaxSize {
			failSize()
		}
	}
	var all []val
	var extend func(chosen, rest []val)
	extend = func(chosen, rest []val) {
		if len(rest) == 0 {
			all = append(all, value.Func(dom, chosen...))
		}
		for i, x := range rest {
			extend(append(chosen, x), slices.Concat(rest[:i], rest[i+1:]))
		}
	}
	extend(make([]val, 0, len(elems)), elems)
	return value.Set(all...)
}
