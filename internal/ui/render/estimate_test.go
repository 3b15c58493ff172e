package render_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/forecast"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/render"
)

func TestIntervals(t *testing.T) {
	for _, test := range []struct {
		low, high float64
		write     func(forecast.Interval) string
		want      string
	}{
		{2_149_000, 3_310_000, render.Number, "2.1 to 3.3 million"},
		{41.2, 13_300, render.Number, "41 to 13 thousand"},
		{3_000_000, 3_000_000, render.Number, "3 million"},
		{0, 7.2, render.Seconds, "0 to 7.2 s"},
		{50, 102, render.Seconds, "50 s to 1.7 min"},
		{300 << 20, 1100 << 20, render.Memory, "300 MiB to 1.1 GiB"},
	} {
		if got := test.write(forecast.Interval{Low: test.low, High: test.high}); got != test.want {
			t.Errorf("%v to %v: %q, want %q", test.low, test.high, got, test.want)
		}
	}
}

// TestEstimate: a run that was cut short says what it has not seen.
func TestEstimate(t *testing.T) {
	cut := display.Run{Result: &explorer.Result{Model: "made", Distinct: 130_431, Elapsed: time.Second}}
	e := &render.Estimate{
		Run: cut, States: &forecast.Interval{Low: 2e5, High: 3e6}, Seconds: &forecast.Interval{Low: 2, High: 90},
		Smaller: []render.Less{
			{By: "--n 4", Estimate: render.Estimate{Run: cut, States: &forecast.Interval{Low: 1e5, High: 1e6}}},
		},
	}
	var out strings.Builder
	if err := render.WriteEstimate(&out, e); err != nil {
		t.Fatal(err)
	}
	const want = `made

forecast: 200 thousand to 3 million states, 2 s to 1.5 min
  visited: 130,431 states in 0 levels, 1.00 s

approximate size of smaller checks
  --n 4: 100 thousand to 1 million states
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", &out, want)
	}
}

func TestGrowingEstimateHasNoUpperBound(t *testing.T) {
	cut := display.Run{Result: &explorer.Result{Model: "made", Distinct: 130_431, Elapsed: time.Second}}
	e := &render.Estimate{
		Run: cut, States: &forecast.Interval{Low: 2e5, High: 3e6}, Seconds: &forecast.Interval{Low: 2, High: 90},
		Growing: true,
	}
	e.Smaller = []render.Less{{By: "--n 4", Estimate: *e}}
	var text, object strings.Builder
	if err := errors.Join(render.WriteEstimate(&text, e), render.EstimateJSON(&object, e)); err != nil {
		t.Fatal(err)
	}
	const want = `made

forecast: at least 200 thousand states, at least 2 s
  no upper bound: the levels of the search are still growing
  visited: 130,431 states in 0 levels, 1.00 s

approximate size of smaller checks
  --n 4: at least 200 thousand states
`
	if text.String() != want {
		t.Errorf("got\n%swant\n%s", &text, want)
	}
	var got struct {
		States     [2]float64
		Unreliable bool `json:"upper_bounds_unreliable"`
	}
	if err := json.Unmarshal([]byte(object.String()), &got); err != nil || got.States[1] != 3e6 || !got.Unreliable {
		t.Errorf("got %s, %v; want the upper bound, marked as unreliable", &object, err)
	}
}
