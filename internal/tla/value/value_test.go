package value

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

var names = NewNames([]string{"z", "y", "x", "c", "b", "a"})

func ints(is ...int64) (vs []Value) {
	for _, i := range is {
		vs = append(vs, Int(i))
	}
	return vs
}

// generator returns a source of random values of one random type, which can therefore be compared.
func generator(r *rand.Rand, depth int) func() Value {
	pick := func(s string) string { return string(s[r.IntN(len(s))]) }
	if depth == 0 {
		return []func() Value{
			func() Value { return Bool(r.IntN(2) == 0) },
			func() Value { return Int(r.Int64N(5) - 1) },
			func() Value { return Int(r.Int64N(200)) },
			func() Value { return names.String(pick("zyxpq")) },
			func() Value { return names.Model(pick("abcd")) },
		}[r.IntN(5)]
	}
	a, b := generator(r, r.IntN(depth)), generator(r, r.IntN(depth))
	return []func() Value{
		func() Value { return Set(draw(a, r.IntN(4))...) },
		func() Value { return Tuple(draw(a, r.IntN(4))...) },
		func() Value { return FromPairs([]Value{names.String("x"), names.String("y")}, []Value{a(), b()}) },
		func() Value { n := r.IntN(4); return FromPairs(draw(b, n), draw(a, n)) },
	}[r.IntN(4)]
}

func draw(next func() Value, n int) (vs []Value) {
	for range n {
		vs = append(vs, next())
	}
	return vs
}

func forRandomTypes(n int, check func(r *rand.Rand, next func() Value)) {
	r := rand.New(rand.NewPCG(1, 2))
	for range n {
		check(r, generator(r, r.IntN(4)))
	}
}

// referenceOrder is TLC's order, from its description.
func referenceOrder(a, b Value) int {
	switch a.Kind() {
	case KindBool:
		return strings.Compare(a.String(), b.String())
	case KindInt:
		return cmp.Compare(a.Int(), b.Int())
	case KindString, KindModel:
		return cmp.Compare(strings.Index("zyxcbadpq", a.Text()), strings.Index("zyxcbadpq", b.Text()))
	case KindSet:
		return cmp.Or(cmp.Compare(a.Card(), b.Card()), slices.CompareFunc(a.Elems(), b.Elems(), referenceOrder))
	}
	if c := referenceOrder(a.Domain(), b.Domain()); c != 0 {
		return c
	}
	return slices.CompareFunc(a.Vals(), b.Vals(), referenceOrder)
}

func referenceHas(vs []Value, x Value) bool {
	return slices.ContainsFunc(vs, func(v Value) bool { return v.String() == x.String() })
}

// checkSet compares a set with a list of its elements, in any order and with duplicates.
func checkSet(t *testing.T, what string, got Value, elems []Value) {
	t.Helper()
	elems = slices.Clone(elems)
	slices.SortFunc(elems, referenceOrder)
	elems = slices.CompactFunc(elems, func(a, b Value) bool { return referenceOrder(a, b) == 0 })
	streamed := slices.Collect(got.Each)
	if fmt.Sprint(streamed) != fmt.Sprint(elems) || got.Card() != int64(len(elems)) ||
		got.IsEmpty() != (len(elems) == 0) || got.Hash() != SortedSet(elems).Hash() || !Equal(got, SortedSet(elems)) {
		t.Fatalf("%s is %v, streamed as %v; expected %v", what, got, streamed, elems)
	}
}

func TestOrderEqualityAndHash(t *testing.T) {
	forRandomTypes(3000, func(_ *rand.Rand, next func() Value) {
		a, b := next(), next()
		c := referenceOrder(a, b)
		if Compare(a, b) != c || Equal(a, b) != (c == 0) || (a.Hash() == b.Hash()) != (c == 0) {
			t.Fatalf("%v and %v: Compare is %d and Equal %t; expected %d", a, b, Compare(a, b), Equal(a, b), c)
		}
	})
}

func TestSetAlgebra(t *testing.T) {
	forRandomTypes(300, func(r *rand.Rand, next func() Value) {
		size := []int{3, 6, 60}[r.IntN(3)]
		as, bs, x := draw(next, r.IntN(size)), draw(next, r.IntN(size)), next()
		a, b := Set(as...), Set(bs...)
		if r.IntN(3) == 0 {
			a = Filter(a, func(Value) bool { return true })
		}
		if r.IntN(3) == 0 {
			b = Lenient.lazyUnion(b, b)
		}
		without := func(vs, other []Value) []Value {
			return slices.DeleteFunc(slices.Clone(vs), func(v Value) bool { return referenceHas(other, v) })
		}
		only := without(as, bs)
		for what, c := range map[string]struct {
			got   Value
			elems []Value
		}{
			"Set":       {a, as},
			"Union":     {Union(a, b), slices.Concat(as, bs)},
			"UnionOf":   {UnionOf(a, b, Set(x)), slices.Concat(as, bs, []Value{x})},
			"Flatten":   {Flatten(Set(a, b)), slices.Concat(as, bs)},
			"Minus":     {Minus(a, b), only},
			"Intersect": {Intersect(a, b), without(as, only)},
			"With":      {a.With(x), append(slices.Clone(as), x)},
			"Without":   {a.Without(x), without(as, []Value{x})},
		} {
			if c.got.Has(x) != referenceHas(c.elems, x) {
				t.Fatalf("%s of %v and %v: wrong membership of %v", what, a, b, x)
			}
			checkSet(t, what, c.got, c.elems)
		}
		if SubsetEq(a, b) != (len(only) == 0) {
			t.Fatalf("SubsetEq(%v, %v) is wrong", a, b)
		}
	})
}

func TestLazySets(t *testing.T) {
	forRandomTypes(100, func(r *rand.Rand, next func() Value) {
		a, b := Set(draw(next, r.IntN(4))...), Set(draw(next, r.IntN(4))...)
		fields := Set(names.String("x"), names.String("y"))
		subsets, funcs := []Value{Set()}, []Value{Tuple()}
		var pairs, records []Value
		for _, x := range a.Elems() {
			var longer []Value
			for _, y := range b.Elems() {
				pairs, records = append(pairs, Tuple(x, y)), append(records, Func(fields, x, y))
				for _, f := range funcs {
					longer = append(longer, Merge(f, Func(Set(x), y)))
				}
			}
			for _, s := range subsets {
				subsets = append(subsets, s.With(x))
			}
			funcs = longer
		}
		check := func(what string, set Value, elems []Value, probe Value) {
			for _, x := range append(slices.Clone(elems), probe) {
				if set.Has(x) != referenceHas(elems, x) {
					t.Fatalf("wrong membership of %v in %v", x, set)
				}
			}
			checkSet(t, what, set, elems)
		}
		check("PowerSet", PowerSet(a), subsets, Set(next()))
		check("Product", Product(a, b), pairs, Tuple(next(), next()))
		check("RecordSet", RecordSet(fields, a, b), records, Func(fields, next(), next()))
		check("FuncSet", FuncSet(a, b), funcs, Func(a, draw(next, len(a.Elems()))...))
	})
}

func TestFunctions(t *testing.T) {
	forRandomTypes(300, func(r *rand.Rand, next func() Value) {
		n := r.IntN([]int{5, 60}[r.IntN(2)])
		keys, vals, key, x := draw(next, n), draw(next, n), next(), next()
		f := FromPairs(keys, vals)
		checkSet(t, "Domain", f.Domain(), keys)
		got, ok := f.Lookup(key)
		i := slices.IndexFunc(keys, func(k Value) bool { return referenceOrder(k, key) == 0 })
		if ok != (i >= 0) || ok && (!Same(got, vals[i]) || !Same(f.Apply(key), got)) {
			t.Fatalf("%v[%v] is %v", f, key, got)
		}
		merged, changed := FromPairs(append([]Value{key}, keys...), append([]Value{x}, vals...)), f
		if ok {
			changed = merged
		}
		if !Same(f.Except(key, x), changed) || !Same(Merge(Func(Set(key), x), f), merged) {
			t.Fatalf("%v with %v at %v is %v or %v", f, x, key, f.Except(key, x), Merge(Func(Set(key), x), f))
		}
		seq := Tuple(vals...).Append(x)
		if !Same(seq, Func(Range(1, int64(n+1)), append(vals, x)...)) ||
			!Same(seq, Merge(Func(Set(Int(int64(n+1))), x), Tuple(vals...))) {
			t.Fatalf("%v differs from the function with its graph", seq)
		}
	})
}

func TestInfiniteSets(t *testing.T) {
	huge, model := FuncSet(Range(1, 100), Range(1, 100)), names.Model("a")
	square := LazyFunc(Naturals(), func(n Value) Value { return Mul(n, n) })
	for i, holds := range []bool{
		Minus(Naturals(), Set(Int(0))).Has(Int(1)),
		!Minus(Naturals(), Set(Int(0))).Has(Int(0)),
		!Naturals().Has(model) && Naturals().With(model).Has(model),
		SeqSet(Integers()).Has(Tuple(ints(-1, 2)...)) && !SeqSet(Naturals()).Has(Tuple(ints(-1)...)),
		!FuncSet(Naturals(), Naturals()).Has(Tuple()),
		Flatten(Set(huge, SeqSet(Naturals()))).Has(Tuple(Int(7))),
		Tuple(Naturals(), Strings()).Apply(Int(2)).Has(names.String("q")),
		PowerSet(Naturals()).Has(Range(5, 1<<40)),
		!Equal(huge, Set()) && Equal(Range(5, 1<<40), Range(5, 1<<40)),
		Equal(Tuple(Range(1, 2000)), Tuple(Range(1, 2000).Norm())),
		Set(Range(1, 2000), Range(1, 2000).Norm()).Card() == 1,
		PowerSet(Range(1, 62)).Card() == 1<<62,
		Equal(Intersect(Naturals(), Range(-2, 1)), Range(0, 1)),
		square.Except(Int(3), Int(0)).Apply(Int(4)) == Int(16) && square.Except(Int(3), Int(0)).Apply(Int(3)) == Int(0),
		Minus(Naturals(), Set(Int(0))).IsInfinite() && !Minus(Naturals(), Integers()).IsInfinite(),
	} {
		if !holds {
			t.Errorf("case %d does not hold", i)
		}
	}
}

func TestErrors(t *testing.T) {
	a := names.String("a")
	for message, f := range map[string]func(){
		`cannot compare the integer 1 with the string "a"`:   func() { Equal(Int(1), a) },
		`cannot compare the string "a" with the integer 1`:   func() { Set(a, Int(1)).Elems() },
		"cannot compare <<1>> with <<TRUE>>":                 func() { Set(Tuple(Int(1)), Tuple(Bool(true))).Card() },
		"typed model value A_1 with the typed model value B": func() { Equal(names.Model("A_1"), names.Model("B_1")) },
		`whether the string "a" is in Nat`:                   func() { SeqSet(Naturals()).Has(Tuple(a)) },
		`whether the string "a" is in {1, 2}`:                func() { Range(1, 2).Has(a) },
		"cannot enumerate Nat":                               func() { NewTable().Put(Tuple(Naturals())) },
		"more than 10000000 elements":                        func() { PowerSet(Range(1, 24)).Elems() },
		"index 2 is out of range for the sequence <<1>>":     func() { Tuple(Int(1)).Apply(Int(2)) },
		"the record [a |-> 1] has no field b":                func() { Func(Set(a), Int(1)).Apply(names.String("b")) },
		"expected an integer, found TRUE":                    func() { Add(Int(1), Bool(true)) },
		"expected a set, found 1":                            func() { Union(Set(), Int(1)) },
	} {
		if err := Try(f); err == nil || !strings.Contains(err.Error(), message) {
			t.Errorf("got %v; expected %s", err, message)
		}
	}
}

func TestArithmetic(t *testing.T) {
	edges := []int64{math.MinInt64, math.MinInt64 + 1, -1 << 32, -7, -2, -1, 0, 1, 2, 3, 62, 63, 1 << 31, math.MaxInt64}
	for _, x := range edges {
		for _, y := range edges {
			check := func(name string, op func(a, b Value) Value, exact *big.Int) {
				var got Value
				err := Try(func() { got = op(Int(x), Int(y)) })
				if (err == nil) != exact.IsInt64() || err == nil && got.Int() != exact.Int64() {
					t.Errorf("%d %s %d is %v, %v; expected %v", x, name, y, got, err, exact)
				}
			}
			a, b := big.NewInt(x), big.NewInt(y)
			check("+", Add, new(big.Int).Add(a, b))
			check("-", Sub, new(big.Int).Sub(a, b))
			check("*", Mul, new(big.Int).Mul(a, b))
			if y > 0 {
				check("div", Div, new(big.Int).Div(a, b))
				check("%", Mod, new(big.Int).Mod(a, b))
			}
			if y > 0 && y < 64 {
				check("^", Pow, new(big.Int).Exp(a, b, nil))
			}
		}
	}
}
