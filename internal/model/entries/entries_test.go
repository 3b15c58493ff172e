package entries

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
)

// cluster needs a single term if nodes stop, and has three otherwise.
var cluster = &catalog.Entry{
	Name: "cluster",
	Params: []catalog.Param{
		{Name: "terms", Max: 5, Default: 3},
		{Name: "down", Max: 2, Optional: true},
	},
	Liveness: &catalog.Liveness{
		Down: "down",
		Fit:  func(map[string]int) map[string]int { return map[string]int{"terms": 1, "down": 1} },
	},
}

func TestDownSelectsConstants(t *testing.T) {
	type values = map[string]int
	for _, tt := range []struct {
		given, want values
		stated      int
	}{
		{values{}, values{"terms": 3, "down": 0}, 1},
		{values{"terms": 1}, values{"terms": 1, "down": 0}, 1},
		{values{"down": 2}, values{"terms": 1, "down": 2}, 2},
		{values{"down": 1, "terms": 3}, values{"terms": 3, "down": 1}, 2},
	} {
		c, err := cluster.Constants(tt.given, "")
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(tt.want, c.Values); diff != "" {
			t.Errorf("Constants(%v) (-want +got):\n%s", tt.given, diff)
		}
		if diff := cmp.Diff(tt.given, Given(cluster, c)); diff != "" {
			t.Errorf("Given(%v) (-want +got):\n%s", c.Values, diff)
		}
		if got := len(Stated(cluster, c)); got != tt.stated {
			t.Errorf("%v states %d constants, want %d", c.Values, got, tt.stated)
		}
	}
}
