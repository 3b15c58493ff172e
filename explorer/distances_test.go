package explorer_test

import (
	"context"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestDistances: a search that is guided by distances finds traces that are as short as those of one without any
// reduction.
func TestDistances(t *testing.T) {
	slowtest.Skip(t)
	t.Run("measured once", compareGuidedTraces)
	defer explorer.SetWeakGuide(3)()
	t.Run("measured twice", compareGuidedTraces)
}

func compareGuidedTraces(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 14))
	guided := 0
	for range 250 {
		tab := randomTables(r)
		m := tab.model(neverSo([2]uint8{uint8(r.IntN(gossipStates)), uint8(r.IntN(gossipStates))})...)
		m.Symmetry = m.Domains
		var lengths [2]int
		for k, property := range []string{"Never", "Unchanged"} {
			for _, plain := range []bool{false, true} {
				result, err := explorer.Check(context.Background(), m, explorer.CheckOptions{Properties: []string{property}, NoReduction: plain})
				if err != nil {
					t.Fatal(err)
				}
				length := 0
				if v := result.Violation(); v != nil {
					length = len(v.Trace)
				}
				if !plain {
					lengths[k] = length
					if strings.Contains(result.Ledger.Reductions[len(result.Ledger.Reductions)-1].Basis, "among the states that can lead") {
						guided++
						if result.FirstSearch == 0 {
							t.Fatalf("%+v: %s: the states of the first search are not reported", tab, property)
						}
					}
				} else if length != lengths[k] {
					t.Fatalf("%+v: %s: a trace of %d states, and of %d without reductions", tab, property, lengths[k], length)
				}
			}
		}
	}
	if guided < 25 {
		t.Errorf("%d searches were guided", guided)
	}
}
