package impurities

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// places is a state with four slices and a count of steps.
type places[S any] interface {
	*S
	get(k int) []int
	set(k int, v []int)
	steps() *int
}

type inFields struct {
	N     int
	A, B  []int
	Notes [1]note
	Seq   spec.Seq[note]
}

func (s *inFields) at(k int) *[]int {
	return []*[]int{&s.A, &s.B, &s.Notes[0].Entries, &s.Seq.At(1).Entries}[k]
}
func (s *inFields) get(k int) []int    { return *s.at(k) }
func (s *inFields) set(k int, v []int) { *s.at(k) = v }
func (s *inFields) steps() *int        { return &s.N }

type inObjects struct {
	N    int
	Map  map[int][]int
	P, Q *note // the same
	Any  any
}

func (s *inObjects) get(k int) []int {
	return [][]int{s.Map[0], s.Map[1], s.P.Entries, s.Any.([]int)}[k]
}

func (s *inObjects) set(k int, v []int) {
	switch k {
	case 2:
		s.Q.Entries = v
	case 3:
		s.Any = v
	default:
		s.Map[k] = v
	}
}
func (s *inObjects) steps() *int { return &s.N }

// sliceStep is a random statement about two of the places.
type sliceStep struct{ op, to, from, value int }

const sliceDepth = 4

func takeSliceStep[S any, P places[S]](s P, step sliceStep) bool {
	v := s.get(step.from)
	if *s.steps() == sliceDepth || len(v) == 0 && step.op < 3 {
		return false
	}
	*s.steps()++
	switch step.op {
	case 0:
		v[len(v)-1] = step.value
	case 1:
		s.set(step.to, v[1:])
	case 2:
		s.set(step.to, v[:len(v)-1])
	case 3:
		s.set(step.to, v)
	case 4:
		s.set(step.to, append(v, step.value))
	case 5:
		s.set(step.from, append(v, step.value))
	case 6:
		s.set(step.from, append(v[:0], step.value))
	default:
		s.set(step.to, slices.Clone(v))
	}
	return true
}

func showPlaces[S any, P places[S]](s P) string {
	return fmt.Sprint(*s.steps(), s.get(0), s.get(1), s.get(2), s.get(3))
}

// replayAll replays every path from a new initial state without copying. It returns the states, and whether a step
// would have had another result after copying.
func replayAll[S any, P places[S]](initial func() P, program []sliceStep) (states map[string]bool, differs bool) {
	states = map[string]bool{}
	var extend func(path []sliceStep)
	extend = func(path []sliceStep) {
		s, copied := initial(), initial()
		for _, step := range path {
			for k := range 4 {
				copied.set(k, slices.Clip(slices.Clone(s.get(k))))
			}
			if !takeSliceStep(s, step) {
				return
			}
			takeSliceStep(copied, step)
			differs = differs || showPlaces(s) != showPlaces(copied)
		}
		states[showPlaces(s)] = true
		for _, step := range program {
			extend(append(slices.Clip(path), step))
		}
	}
	extend(nil)
	return states, differs
}

func compareWithReplay[S any, P places[S]](t *testing.T, empty func() P) {
	outcomes := map[string]int{}
	for seed := range 60 + 4*seeds() {
		random := rand.New(rand.NewPCG(seed, 50))
		spare, overlapping := random.IntN(3), random.IntN(8) == 0
		initial := func() P {
			s := empty()
			s.set(0, append(make([]int, 0, 1+spare), 1))
			s.set(2, make([]int, 0, spare))
			if overlapping {
				s.set(3, s.get(0))
			}
			return s
		}
		var program []sliceStep
		var updates []func(*S) bool
		for range 4 {
			step := sliceStep{random.IntN(8), random.IntN(4), random.IntN(4), 2 + random.IntN(2)}
			program = append(program, step)
			updates = append(updates, func(s *S) bool { return takeSliceStep(P(s), step) })
		}
		m := modelOf(*initial(), updates...)
		bad := fmt.Sprint([]int{1 + random.IntN(3), 2 + random.IntN(2)})
		m.Properties = []spec.Property[S]{spec.Invariant("Safe", func(s *S) error {
			if strings.Contains(showPlaces(P(s)), bad) {
				return errors.New("unsafe")
			}
			return nil
		})}
		states, differs := replayAll(initial, program)
		want := explorer.Holds
		for s := range states {
			if strings.Contains(s, bad) {
				want = explorer.Violated
			}
		}
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
		if err == nil {
			r = r.AsSearched() // a random update may never be possible
		}
		switch {
		case err != nil && differs && strings.Contains(err.Error(), "share memory"):
			outcomes["refused"]++
		case err != nil:
			t.Errorf("seed %d: %v; copies differ: %v", seed, err, differs)
		case r.Verdict != want || want == explorer.Holds && (differs || r.Distinct != uint64(len(states))):
			t.Errorf("seed %d: %s with %d states; expected %s with %d; copies differ: %v",
				seed, r.Verdict, r.Distinct, want, len(states), differs)
		default:
			outcomes[string(want)]++
		}
	}
	if min(outcomes["refused"], outcomes["holds"], outcomes["violated"]) < 5 {
		t.Errorf("the models are too much alike: %v", outcomes)
	}
	t.Log(outcomes)
}

func TestRandomSlicesAgreeWithReplay(t *testing.T) {
	t.Run("fields", func(t *testing.T) {
		compareWithReplay(t, func() *inFields { return &inFields{Seq: spec.SeqOf(note{})} })
	})
	t.Run("objects", func(t *testing.T) {
		compareWithReplay(t, func() *inObjects {
			n := &note{}
			return &inObjects{Map: map[int][]int{0: nil, 1: nil}, P: n, Q: n, Any: []int(nil)}
		})
	})
}
