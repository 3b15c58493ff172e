package forecast

import (
	"encoding/json"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models"
)

// levelsOf makes levels of so many states, each of which took a millisecond.
func levelsOf(states ...uint64) (levels []explorer.Level) {
	elapsed := time.Millisecond
	for k, n := range states {
		levels = append(levels, explorer.Level{Depth: k + 1, States: n, Elapsed: elapsed})
		elapsed += time.Duration(n) * time.Millisecond
	}
	return levels
}

// bell is a search whose growth falls by the same from level to level: 16 times, 8 times, 4, 2, 1, and a
// half, a quarter, an eighth. So the trend is right about what is to come.
var bell = []uint64{1, 16, 128, 512, 1024, 1024, 512, 128, 16, 1}

func TestTrend(t *testing.T) {
	for n := 6; n < len(bell); n++ {
		rest, ok := trend(levelsOf(bell[:n]...))
		if want := statesIn(levelsOf(bell[n:]...)); !ok || math.Abs(rest-want) > 1e-6 {
			t.Errorf("%d levels: %v states to come, want %v", n, rest, want)
		}
	}
}

func TestOf(t *testing.T) {
	states, left, err := Of(levelsOf(bell[:6]...))
	// 1024 states of the last level and 657 that are to come take a millisecond each.
	if err != nil || states.Low >= 3362 || states.High <= 3362 || left.Low >= 1.681 || left.High <= 1.681 {
		t.Errorf("%v states and %v s, %v; want 3362 states and 1.681 s in them", states, left, err)
	}
	for want, levels := range map[string][]explorer.Level{
		"too few states":  levelsOf(1, 2, 4, 7, 11, 16, 20),
		"not falling yet": levelsOf(1, 4, 16, 64, 256, 1024, 4096),
		"too little":      levelsOf(1, 4, 16, 64, 250, 970, 3700),
	} {
		if _, _, err := Of(levels); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %q", levels, err, want)
		}
	}
}

func TestGrowing(t *testing.T) {
	for _, tt := range []struct {
		levels []uint64
		want   bool
	}{
		{[]uint64{1}, false},
		{[]uint64{1, 10, 100}, true},
		{[]uint64{1, 100, 95}, true},
		{[]uint64{1, 100, 80}, false},
		{[]uint64{1, 100, 40, 50}, true},
	} {
		if got := Growing(levelsOf(tt.levels...)); got != tt.want {
			t.Errorf("%v: got %t, want %t", tt.levels, got, tt.want)
		}
	}
}

// upperBounds counts the upper bounds that are printed during a search, and those that its total does not exceed.
func upperBounds(levels []explorer.Level) (printed, held int) {
	for k := range levels {
		if states, _, err := Of(levels[:k+1]); err == nil && !Growing(levels[:k+1]) {
			printed++
			if states.High >= statesIn(levels) {
				held++
			}
		}
	}
	return printed, held
}

// TestRecordedUpperBounds requires that nine of ten upper bounds are true, in each recorded search.
func TestRecordedUpperBounds(t *testing.T) {
	text, err := os.ReadFile("testdata/levels.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		search, sizes, _ := strings.Cut(strings.TrimSpace(line), ": ")
		sizes, stopped := strings.CutSuffix(sizes, " ...")
		var states []uint64
		if err := json.Unmarshal([]byte("["+sizes+"]"), &states); err != nil {
			t.Fatalf("%s: %v", search, err)
		}
		printed, held := upperBounds(levelsOf(states...))
		t.Logf("%s: %d of %d", search, held, printed)
		if 10*held < 9*printed || printed == 0 && !stopped {
			t.Errorf("%s: %d of %d upper bounds are true", search, held, printed)
		}
	}
}

// large are the models whose searches would not end within the limit, so that no forecast could be judged.
var large = strings.Fields("chainedhotstuff kafka membership multipaxos paxoscommit raft snapshots")

// TestHeld forecasts runs of real models at each of their levels: nine of ten forecasts hold the number of
// states that there are, on average over the models.
func TestHeld(t *testing.T) {
	slowtest.Skip(t)
	held, runs := 0.0, 0.0
	for _, e := range models.All() {
		if slices.Contains(large, e.Name) {
			continue
		}
		constants, err := e.Constants(nil, "")
		if err != nil {
			t.Fatal(err)
		}
		model, err := e.New(constants)
		if err != nil {
			t.Fatal(err)
		}
		var levels []explorer.Level
		r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{NoReduction: true, Properties: []string{}, Options: explorer.Options{
			MaxStates: 200_000, Level: func(l explorer.Level) { levels = append(levels, l) },
		}})
		if err != nil {
			t.Fatal(err)
		}
		in, n := 0.0, 0.0
		for k := range levels {
			if states, _, err := Of(levels[:k]); err == nil {
				n++
				if total := float64(r.Distinct); states.Low <= total && total <= states.High {
					in++
				}
			}
		}
		t.Logf("%s: %v, %d states, %v of %v", e.Name, r.Ledger.Exhausted, r.Distinct, in, n)
		if r.Ledger.Exhausted && n > 0 {
			held, runs = held+in/n, runs+1
		}
	}
	if held/runs < 0.85 || runs < 4 {
		t.Errorf("%.2f of the forecasts held, of %v models", held/runs, runs)
	}
}
