package library

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var bags = map[string]*Operator{
	"IsABag": {F1: func(b val) val {
		return value.Bool(b.Kind() == value.KindFunc && !slices.ContainsFunc(b.Vals(), isNotCount))
	}},
	"BagIn": {F: func(env *Env, args []val, _ []Op) val {
		return value.Bool(env.copies(args[0], args[1]).Int() > 0)
	}},
	"CopiesIn": {F: func(env *Env, args []val, _ []Op) val { return env.copies(args[0], args[1]) }},
	`\oplus`:   {F2: bagSum},
	`\ominus`: {F: func(env *Env, args []val, _ []Op) val {
		a, b := args[0], args[1]
		var keys, left []val
		for i, n := range a.Vals() {
			if n = value.Sub(n, env.copies(a.KeyAt(i), b)); n.Int() > 0 {
				keys, left = append(keys, a.KeyAt(i)), append(left, n)
			}
		}
		return value.Func(value.SortedSet(keys), left...)
	}},
	"BagUnion": {F1: func(s val) val {
		sum := value.Tuple()
		for _, b := range s.Elems() {
			sum = bagSum(sum, b)
		}
		return sum
	}},
	"BagCardinality": {F1: func(b val) val {
		sum := value.Int(0)
		for _, n := range counts(b) {
			sum = value.Add(sum, n)
		}
		return sum
	}},
	"BagOfAll": {F: func(_ *Env, args []val, ops []Op) val {
		b, image := args[0], value.Tuple()
		for i, n := range b.Vals() {
			image = addCopies(image, ops[0](b.KeyAt(i)), n)
		}
		return image
	}},
	"SubBag": {F1: func(b val) val {
		all := []val{value.Tuple()}
		for i, most := range counts(b) {
			for _, smaller := range all {
				for n := range value.Range(1, most.Int()).Each {
					all = collect(all, addCopies(smaller, b.KeyAt(i), n))
				}
			}
		}
		return value.Set(all...)
	}},
}

func isNotCount(n val) bool { return !n.IsInt() || n.Int() < 1 }

func counts(bag val) []val {
	if bag.Kind() != value.KindFunc || slices.ContainsFunc(bag.Vals(), isNotCount) {
		value.Fail("expected a bag, found %v", bag)
	}
	return bag.Vals()
}

func (env *Env) copies(x, bag val) val {
	if env.Comparison == value.Strict && bag.IsLazy() {
		value.MustSort(bag.Domain())
	}
	if n, ok := bag.Lookup(x); ok {
		return n
	}
	env.Comparison.MustFit(bag, x)
	return value.Int(0)
}

func addCopies(bag, x, n val) val {
	if i := bag.Find(x); i >= 0 {
		return bag.Replace(i, value.Add(bag.At(i), n))
	}
	return value.Merge(bag, singleton(x, n))
}

func bagSum(a, b val) val {
	if len(counts(a)) < len(counts(b)) {
		a, b = b, a
	}
	for i, n := range b.Vals() {
		a = addCopies(a, b.KeyAt(i), n)
	}
	return a
}
