package codec

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"unsafe"
)

func TestRecycledValuesKeepNothingOfEarlierOnes(t *testing.T) {
	t.Run("Recycle", func(t *testing.T) { keepsNothing(t, (*Scratch).Recycle) })
	t.Run("Reuse", func(t *testing.T) { keepsNothing(t, (*Scratch).Reuse) })
}

func TestRecycleAfterReuse(t *testing.T) {
	type state struct{ Items map[int]*[]int }
	l, err := Of(reflect.TypeFor[state](), nil)
	if err != nil {
		t.Fatal(err)
	}
	first, second := state{map[int]*[]int{1: {1}}}, state{map[int]*[]int{2: {2, 3}, 4: {5}}}
	encoding, memory := l.Append(nil, unsafe.Pointer(&first)), l.NewScratch()
	var got state
	memory.Recycle(unsafe.Pointer(&got), encoding)
	memory.Reuse(unsafe.Pointer(&got), l.Append(nil, unsafe.Pointer(&second)))
	memory.Recycle(unsafe.Pointer(&got), encoding)
	if !reflect.DeepEqual(got, first) {
		t.Errorf("got %v, want %v", got, first)
	}
}

func keepsNothing(t *testing.T, decode func(*Scratch, unsafe.Pointer, []byte)) {
	type item struct {
		Votes map[int]bool
		Next  *item
		List  []*int
	}
	type state struct{ Items map[int]*item }
	l, err := Of(reflect.TypeFor[state](), nil)
	if err != nil {
		t.Fatal(err)
	}
	random, memory, foreign := rand.New(rand.NewPCG(1, 2)), l.NewScratch(), map[int]bool{7: true}
	var got state
	for range 200 {
		want := state{map[int]*item{}}
		for k := range random.IntN(12) {
			it := &item{Next: want.Items[random.IntN(4)]}
			if n := random.IntN(4); n > 0 {
				it.Votes, it.List = map[int]bool{n: k%2 == 0}, make([]*int, n)
				it.List[random.IntN(n)] = new(k)
			}
			want.Items[k] = it
		}
		decode(memory, unsafe.Pointer(&got), l.Append(nil, unsafe.Pointer(&want)))
		if !reflect.DeepEqual(got, want) || len(foreign) != 1 || !foreign[7] {
			t.Fatalf("got %v, want %v; the foreign map is %v", got, want, foreign)
		}
		for _, it := range got.Items { // as an action might
			it.Votes, it.Next = foreign, it
		}
	}
}
