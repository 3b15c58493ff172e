package codec

import (
	"cmp"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"unsafe"
)

// plainCanonical is the definition of a representative, without caches, tables or shortcuts for zeros and twins.
// Stored checkpoints depend on it.
func plainCanonical(l *Layout, fresh func() unsafe.Pointer) []byte {
	r, p := l.NewRenamer(), fresh()
	r.tables = nil
	for i := range r.ops {
		o := &r.ops[i]
		o.hasZero = false
		for k := 0; o.kind == kArray && k < o.count; k++ {
			r.next[o.first+k] += Mix(r.hash(o.elem, unsafe.Add(p, o.off+uintptr(k)*o.node.stride), o.first+k), o.id)
		}
	}
	copy(r.color, r.next)
	for was, n := -1, r.orderAll(); n != was && n < l.symTot; was, n = n, r.orderAll() {
		clear(r.next)
		r.signatures(r.ops, p)
		for g := range r.color {
			r.color[g] = Mix(r.next[g], r.color[g])
		}
	}
	for g := range r.twin {
		r.twin[g] = g
	}
	r.tryTies(0, fresh)
	return r.best
}

// CheckShortcuts compares both ways of finding a representative with the definition, on random values of S,
// which has no slices.
func CheckShortcuts[S any](t *testing.T, domains []Domain, random func(*rand.Rand) S) {
	l, err := Of(reflect.TypeFor[S](), domains)
	if err != nil {
		t.Fatal(err)
	}
	r, source := l.NewRenamer(), rand.New(rand.NewPCG(1, 38))
	copier := func(v *S) func() unsafe.Pointer {
		return func() unsafe.Pointer { own := *v; return unsafe.Pointer(&own) }
	}
	tables := r.tables
	if tables == nil {
		t.Fatal("the layout has no tables")
	}
	for k := range 1000 {
		if r.tables = tables; k%4 == 0 {
			r.tables = nil
		}
		v := random(source)
		want := plainCanonical(l, copier(&v))
		arranged, sorted := v, v
		r.Arrange(unsafe.Pointer(&arranged))
		if got := r.Canonical(nil, unsafe.Pointer(&arranged), copier(&arranged)); !slices.Equal(got, want) {
			t.Fatalf("after Arrange, %+v has the representative %v; expected %v", v, got, want)
		}
		r.Presort(unsafe.Pointer(&sorted), true)
		if got := r.Canonical(nil, unsafe.Pointer(&sorted), copier(&sorted)); !slices.Equal(got, want) {
			t.Fatalf("after Presort, %+v has the representative %v; expected %v", v, got, want)
		}
	}
}

func TestOrderIsAStableSort(t *testing.T) {
	source := rand.New(rand.NewPCG(2, 38))
	for range 500 {
		size := 1 + source.IntN(2*fewElements)
		r := &Renamer{color: make([]uint64, 1+size), perm: make([]uint8, 1+size), rank: make([]int, 1+size)}
		color, want := r.color[1:], make([]int, size)
		for k := range color {
			color[k], want[k] = source.Uint64N(4)<<62, k
		}
		slices.SortStableFunc(want, func(a, b int) int { return cmp.Compare(color[a], color[b]) })
		colors := len(slices.Compact(slices.Sorted(slices.Values(color))))
		if n := r.order(1, size); n != colors || !slices.Equal(r.rank[1:], want) {
			t.Fatalf("%x: %d colors in the order %v; expected %d in %v", color, n, r.rank[1:], colors, want)
		}
		for k, e := range want {
			if int(r.perm[1+e]) != k+1 {
				t.Fatalf("%x: renaming %v for the order %v", color, r.perm[1:], want)
			}
		}
	}
}
