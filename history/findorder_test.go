package history

import (
	"math/rand/v2"
	"runtime"
	"testing"

	"github.com/anishathalye/porcupine"
)

// registerCall writes a value, or has read it.
type registerCall struct {
	writes bool
	value  int
}

func stepOfRegister(state, call any) any {
	if c := call.(registerCall); c.writes || c.value == state {
		return c.value
	}
	return nil
}

// overlapping returns the calls of a correct register, each of which overlaps its neighbours.
func overlapping(r *rand.Rand, n int) (spans []span) {
	value := 0
	for k := range n {
		c := registerCall{writes: r.IntN(2) == 0, value: value}
		if c.writes {
			c.value = r.IntN(3)
		}
		value, spans = c.value, append(spans, span{call: c, from: k, to: k + 1 + r.IntN(4)})
	}
	return spans
}

func never() bool { return false }

func TestFindOrderAgreesWithPorcupine(t *testing.T) {
	model := porcupine.Model{Init: func() any { return 0 }, Step: func(state, call, _ any) (bool, any) {
		next := stepOfRegister(state, call)
		return next != nil, next
	}}
	r, verdicts := rand.New(rand.NewPCG(1, 2)), map[Verdict]int{}
	for trial := range 1000 {
		spans := overlapping(r, 1+r.IntN(60))
		for range 2 {
			spans[r.IntN(len(spans))].call = registerCall{value: r.IntN(3)}
		}
		var operations []porcupine.Operation
		for _, s := range spans {
			operations = append(operations, porcupine.Operation{Input: s.call, Call: int64(s.from), Return: int64(s.to)})
		}
		got := findOrder(spans, 0, never, stepOfRegister)
		if verdicts[got]++; (got == Holds) != porcupine.CheckOperations(model, operations) {
			t.Fatalf("trial %d: got %s for %v", trial, got, spans)
		}
	}
	if verdicts[Holds] < 100 || verdicts[Violated] < 100 {
		t.Errorf("the verdicts are too uneven to show much: %v", verdicts)
	}
}

func TestFindOrderNeedsMemoryInProportion(t *testing.T) {
	allocated := func(n int) uint64 {
		spans := overlapping(rand.New(rand.NewPCG(3, 4)), n)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		if got := findOrder(spans, 0, never, stepOfRegister); got != Holds {
			t.Fatalf("%d operations: got %s", n, got)
		}
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if small, large := allocated(10_000), allocated(100_000); large > 20*small {
		t.Errorf("ten times as many operations take %d bytes in place of %d", large, small)
	}
}
