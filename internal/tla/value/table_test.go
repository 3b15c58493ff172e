package value

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
)

func TestTable(t *testing.T) {
	var all []Value
	forRandomTypes(2000, func(_ *rand.Rand, next func() Value) { all = append(all, next()) })
	all = append(all, Int(1<<40), Range(1, 100), Tuple(names.String("")))
	table := NewTable()
	var workers sync.WaitGroup
	for range 3 {
		workers.Go(func() {
			for _, v := range all {
				if stored := table.Put(v); table.Get(v.Hash()) != stored || stored.String() != v.Norm().String() {
					t.Errorf("%v is stored as %v", v, stored)
				}
			}
		})
	}
	workers.Wait()

	var saved bytes.Buffer
	loaded := NewTable()
	if err := table.Save(&saved); err != nil {
		t.Fatal(err)
	}
	if err := loaded.Load(bytes.NewReader(saved.Bytes()), names); err != nil {
		t.Fatal(err)
	}
	for _, v := range all {
		if got := loaded.Get(v.Hash()); !Equal(got, v) {
			t.Fatalf("%v is loaded as %v", v, got)
		}
	}
	for _, n := range []int{0, 1, 100, saved.Len() - 1} {
		if NewTable().Load(bytes.NewReader(saved.Bytes()[:n]), names) == nil {
			t.Errorf("a table that is cut after %d bytes loads", n)
		}
	}
}

func TestTableSharesParts(t *testing.T) {
	table := NewTable()
	a, b := table.Put(Tuple(Set(Int(5)), Int(1))), table.Put(Set(Set(Int(5))))
	if a.At(0) != b.Elems()[0] || table.Len() != 3 {
		t.Errorf("the set {5} is not shared; the table has %d values", table.Len())
	}
}

func TestTableDetectsCollisions(t *testing.T) {
	table := NewTable()
	hash := table.Put(Set(Int(1))).Hash()
	if err := Try(func() { table.Put(Int(int64(hash))) }); err == nil || !strings.Contains(err.Error(), "same 64-bit") {
		t.Errorf("got %v; expected a collision", err)
	}
}

// Sums of terms must not cancel for the small, similar values that models have.
func TestHashesOfSimilarValuesDiffer(t *testing.T) {
	seen := map[uint64]bool{}
	for _, set := range []Value{
		PowerSet(Range(-3, 11)), PowerSet(PowerSet(Range(20, 23))), FuncSet(Range(1, 7), Range(0, 3)),
		FuncSet(Range(0, 2), FuncSet(Range(0, 2), Range(0, 2))),
	} {
		for v := range set.Each {
			if seen[v.Hash()] && !Same(v, Set()) {
				t.Fatalf("%v has the hash of another value", v)
			}
			seen[v.Hash()] = true
		}
	}
}

func TestEncoding(t *testing.T) {
	forRandomTypes(1000, func(r *rand.Rand, next func() Value) {
		v := next()
		buf := Encode(nil, v)
		if got, rest, err := Decode(append(buf, 7), names); err != nil || !Same(got, v) || len(rest) != 1 {
			t.Fatalf("%v is decoded as %v, %v", v, got, err)
		}
		if _, _, err := Decode(buf[:r.IntN(len(buf))], names); err == nil {
			t.Fatalf("a part of the encoding of %v is accepted", v)
		}
		buf[r.IntN(len(buf))] = byte(r.IntN(12))
		if got, _, err := Decode(buf, names); (err == nil) == got.IsZero() {
			t.Fatalf("damaged bytes are decoded as %v, %v", got, err)
		}
	})
}

func TestPermutations(t *testing.T) {
	a, b, c := names.Model("a"), names.Model("b"), names.Model("c")
	group, err := Group(Set(FromPairs([]Value{a, b}, []Value{b, a}), FromPairs([]Value{b, c}, []Value{c, b})))
	if err != nil || len(group) != 5 {
		t.Fatalf("two transpositions generate %d other permutations, %v; expected 5", len(group), err)
	}
	var hasher PermHasher
	var reference func(p *Perm, v Value) Value
	each := func(p *Perm, vs []Value) (out []Value) {
		for _, v := range vs {
			out = append(out, reference(p, v))
		}
		return out
	}
	reference = func(p *Perm, v Value) Value {
		switch v.Kind() {
		case KindModel:
			return p.Apply(v)
		case KindSet:
			return Set(each(p, v.Elems())...)
		case KindFunc:
			return FromPairs(each(p, v.Domain().Elems()), each(p, v.Vals()))
		}
		return v
	}
	forRandomTypes(2000, func(r *rand.Rand, next func() Value) {
		p, v := group[r.IntN(len(group))], next()
		if expected := reference(p, v); !Same(p.Apply(v), expected) || hasher.Hash(p, v) != expected.Hash() {
			t.Fatalf("%v is permuted to %v; expected %v", v, p.Apply(v), expected)
		}
	})
	for _, bad := range []Value{Int(1), Set(Int(1)), Set(Tuple(Int(1))), Set(Func(Set(a, b), a, a))} {
		if _, err := Group(bad); err == nil {
			t.Errorf("%v is accepted as a set of permutations", bad)
		}
	}
}
