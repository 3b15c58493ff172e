package gaps_test

import (
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/gaps"
	"github.com/mcheck/mcheck/spec"
)

type (
	token int16
	epoch uint64
)

var declared = []gaps.Counter{{Type: reflect.TypeFor[token](), Cap: 2}, {Type: reflect.TypeFor[epoch](), Cap: 1}}

func capped[S any](s *S) *S {
	gaps.NewRuler(reflect.TypeFor[S](), declared).Cap(unsafe.Pointer(s))
	return s
}

func TestCapKeepsZeroOrderAndSmallGaps(t *testing.T) {
	type state struct {
		Tokens []token
		epochs [3]epoch
		Plain  int
	}
	got := capped(&state{[]token{300, -1, 0, 301, 303, -50, 7}, [3]epoch{math.MaxUint64, 9, 9}, 300})
	if want := (&state{[]token{4, -1, 0, 5, 7, -3, 2}, [3]epoch{2, 1, 1}, 300}); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v; expected %v", got, want)
	}
}

func TestCapReachesCollections(t *testing.T) {
	var s struct {
		Set spec.Set[token]
		Vec spec.Vec[token, [2]token]
		Net spec.MessageBag[struct{ T token }]
	}
	s.Set = spec.SetOf[token](255, 256, -300)
	s.Vec.Append(512)
	s.Net.Send(struct{ T token }{600})
	capped(&s)
	if want := spec.SetOf[token](2, 3, -2); !slices.Equal(slices.Collect(s.Set.All()), slices.Collect(want.All())) {
		t.Errorf("set %v; expected %v", s.Set, want)
	}
	if s.Vec.Get(1) != 5 || s.Net.Count(struct{ T token }{7}) != 1 {
		t.Errorf("sequence %v and network %v; expected 5 and 7", s.Vec, s.Net)
	}
}

func TestCapRenamesSharedObjectsOnce(t *testing.T) {
	type node struct {
		T    token
		Next *node
	}
	type state struct {
		A, B    *node
		Inner   *token
		M, Same map[token]node
		Any     any
		Skipped token `spec:"-"`
	}
	build := func(ring, key, value, boxed token) *state {
		n, m := &node{T: ring}, map[token]node{key: {T: value}}
		n.Next = n
		return &state{n, n, &n.T, m, m, node{boxed, n}, 99}
	}
	if got, want := capped(build(10, 20, 21, 30)), build(2, 4, 5, 7); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v; expected %+v", got, want)
	}
}

func TestValidate(t *testing.T) {
	for want, counters := range map[string][]gaps.Counter{
		"zero value":            {{}},
		"a type of its own":     {{Type: reflect.TypeFor[int](), Cap: 1}},
		"the cap is 0":          {{Type: reflect.TypeFor[token]()}},
		"the cap is 30000":      {{Type: reflect.TypeFor[token](), Cap: 30000}},
		"declared twice":        {declared[0], declared[0]},
		"no value of this type": declared,
	} {
		if err := gaps.Validate(reflect.TypeFor[[]token](), counters); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: error %v; expected %q", counters, err, want)
		}
	}
}
