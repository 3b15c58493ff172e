package codec_test

import (
	"container/list"
	"errors"
	"io"
	"log"
	"math/big"
	"os"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/spec"
)

// copyOf returns a deep copy of an initial state, after checking that it has the same encoding.
func copyOf[T any](t *testing.T, v *T) *T {
	t.Helper()
	l, out := layout[T](t, nil), new(T)
	if err := l.Learn(unsafe.Pointer(v)); err != nil {
		t.Fatal(err)
	}
	l.NewScratch().Copy(unsafe.Pointer(out), unsafe.Pointer(v))
	if encode(l, v) != encode(l, out) {
		t.Fatalf("the copy of %+v has another encoding", v)
	}
	return out
}

func TestCopyKeepsSharing(t *testing.T) {
	type item struct{ A, B int }
	type tree struct{ Children []tree }
	type state struct {
		First      *int // before its target
		Items      []item
		Inline     item
		ByName     map[string]*item
		Same       map[string]*item
		Nil, Empty map[int]int
		None, Zero []byte
		Self       *state
		Boxed      any
		Tree       tree
	}
	s := &state{Items: []item{{1, 2}, {3, 4}}, Empty: map[int]int{}, Zero: []byte{}, Tree: tree{[]tree{{[]tree{{}}}}}}
	shared := &item{5, 6}
	s.ByName = map[string]*item{"a": shared, "b": shared, "c": {5, 6}, "d": &s.Inline, "e": &s.Items[0]}
	s.First, s.Same, s.Self, s.Boxed = &s.Items[1].B, s.ByName, s, struct{ P *int }{&shared.B}
	c := copyOf(t, s)
	c.Same["f"] = nil
	for name, holds := range map[string]bool{
		"shared object":      c.ByName["a"] == c.ByName["b"] && c.ByName["a"] != shared && *c.ByName["a"] == *shared,
		"equal object":       c.ByName["a"] != c.ByName["c"],
		"field":              c.ByName["d"] == &c.Inline,
		"element":            c.ByName["e"] == &c.Items[0] && c.First == &c.Items[1].B && c.First != s.First,
		"shared map":         len(c.ByName) == 6 && len(s.ByName) == 5,
		"nil and empty":      c.Nil == nil && c.Empty != nil && c.None == nil && c.Zero != nil,
		"cycle":              c.Self == c,
		"inside an any":      c.Boxed.(struct{ P *int }).P == &c.ByName["a"].B,
		"type inside itself": reflect.DeepEqual(c.Tree, s.Tree),
	} {
		if !holds {
			t.Errorf("the copy differs: %s", name)
		}
	}
}

func TestCopyOfLibraryTypes(t *testing.T) {
	type state struct {
		Last  *list.Element
		Mu    *sync.Mutex
		Times [3]time.Time
		Big   *big.Int
		Cell  atomic.Pointer[int]
	}
	queue, seven := list.New(), 7
	queue.PushBack("a")
	s := &state{Last: queue.PushBack(2), Mu: new(sync.Mutex), Big: new(big.Int).Lsh(big.NewInt(1), 100)}
	s.Times = [3]time.Time{time.Unix(1, 0), time.Unix(2, 0).UTC(), time.Unix(3, 0).In(time.FixedZone("east", 3600))}
	s.Cell.Store(&seven)
	s.Mu.Lock()
	c := copyOf(t, s)
	first := c.Last.Prev()
	if first.Value != "a" || first.Prev() != nil || first.Next() != c.Last || c.Last.Next() != nil {
		t.Error("the list differs")
	}
	if c.Mu.TryLock() || c.Times != s.Times || c.Big.Cmp(s.Big) != 0 || *c.Cell.Load() != 7 || c.Cell.Load() == &seven {
		t.Errorf("copy %+v of %+v", c, s)
	}
}

type owned struct {
	Owner *owner
}

type owner struct {
	N    int
	Part owned
}

func TestObjectReachedOnlyThroughItsField(t *testing.T) {
	o := &owner{N: 3}
	o.Part.Owner = o
	part := &o.Part
	if c := *copyOf(t, &part); c != &c.Owner.Part || c.Owner.N != 3 || c.Owner == o {
		t.Errorf("copy %+v", c)
	}
}

func TestValuesThatAreRefused(t *testing.T) {
	type state struct {
		A, B []int
		P    *int
		Any  any
		Errs []error
		Keys map[any]int
	}
	numbers, loop := []int{1, 2}, []any{nil}
	loop[0] = loop
	for want, s := range map[string]state{
		"an element that two slices share": {A: numbers, B: numbers, P: &numbers[1]},
		"Any.(func()): type func()":        {Any: func() {}},
		"two different errors":             {Errs: []error{errTwin, errOtherTwin}},
		"a key holds a pointer":            {Keys: map[any]int{new(int): 1}},
		"contains itself":                  {Any: loop},
	} {
		if err := layout[state](t, nil).Within(unsafe.Pointer(&s)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, expected %q", err, want)
		}
	}
}

var errTwin, errOtherTwin = errors.New("twin"), errors.New("twin")

func TestAllRefusalsAtOnce(t *testing.T) {
	type peer struct{ Done chan int }
	type state struct {
		Log   *os.File
		Peers map[string]*peer
		Other peer // reported once
		Rate  float64
		Pipe  io.PipeReader
	}
	_, err := codec.Of(reflect.TypeFor[state](), nil)
	refusal, ok := errors.AsType[*codec.Refusal](err)
	if !ok || len(refusal.Problems) != 6 {
		t.Fatalf("error %v, expected 6 problems", err)
	}
	for k, want := range []string{
		"state.Log: type *os.File", "Peers[].Done", "use integers", `spec.IgnoreFields[io.PipeReader]("pipe.wrCh")`,
	} {
		if !strings.Contains(refusal.Problems[k], want) {
			t.Errorf("problem %q does not say %q", refusal.Problems[k], want)
		}
	}
	// An ignored number is reset before each step, so that advice would hide an overdraft.
	if offers := func(k int) bool { return strings.Contains(refusal.Problems[k], "tag it") }; !offers(0) || offers(2) {
		t.Errorf("only the file may be ignored: %q", refusal.Problems)
	}
}

type library struct {
	n     int
	inner *struct{ hook func() int }
}

func TestIgnoredFields(t *testing.T) {
	spec.IgnoreFields[library]("inner.hook")
	type state struct {
		Log   *log.Logger    `spec:"-"`
		Mu    *sync.Mutex    `spec:"-"`
		Cache map[string]int `spec:"-"`
		Lib   library
	}
	s := &state{Log: log.Default(), Mu: new(sync.Mutex), Cache: map[string]int{"a": 1}}
	s.Lib = library{1, &struct{ hook func() int }{func() int { return 9 }}}
	c := copyOf(t, s)
	if c.Cache["b"] = 2; c.Log != s.Log || c.Mu == nil || c.Mu == s.Mu || len(c.Cache) != 2 || len(s.Cache) != 1 {
		t.Errorf("copy %+v of %+v", c, s)
	}
	l := layout[state](t, nil)
	if c.Lib.n != 1 || c.Lib.inner.hook() != 9 || encode(l, c) != encode(l, s) || len(l.Ignored()) != 4 {
		t.Errorf("copy %+v, ignored %q", c.Lib, l.Ignored())
	}
	if err := codec.Ignore(reflect.TypeFor[library](), "inner.hok"); err == nil {
		t.Error("a field that does not exist was accepted")
	}
}

func TestIgnoredFieldsThatCopiesWouldChange(t *testing.T) {
	type replica struct {
		N    int
		Peer *replica `spec:"-"`
		Send func()   `spec:"-"`
	}
	s := []*replica{{}, {}}
	for k, r := range s {
		r.Peer, r.Send = s[1-k], func() { r.N++ }
	}
	err := layout[[]*replica](t, nil).Learn(unsafe.Pointer(&s))
	for _, want := range []string{"Peer is ignored but points into the state", "Send is ignored but holds different"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, expected %q", err, want)
		}
	}
}
