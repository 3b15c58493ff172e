package variant_test

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

// The seeds are the default 3/0, the lowered 2/0, and the bug's 1/1. Each step adds one term or one crash.
func TestListedSizesAreWithinTwoStepsOfASeed(t *testing.T) {
	e := motion.Copy(motion.Edit{})
	e.Params = []catalog.Param{
		{Name: "terms", Min: 1, Max: 4, Default: 3, Bound: true}, {Name: "crashes", Max: 2, Bound: true},
		{Name: "down", Max: 1},
	}
	e.Liveness = &catalog.Liveness{Form: []string{"down"}}
	e.Original.Params = e.Params
	e.Original.Bugs = []catalog.Bug{{Name: "forget", Exposed: map[string]int{"terms": 1, "crashes": 1}}}
	got := ""
	for _, c := range variant.Listed(e) {
		got += fmt.Sprintf("%d/%d ", c.Int("terms"), c.Int("crashes")+10*c.Int("down"))
	}
	if want := "1/1 2/0 3/0 " + "2/1 1/2 4/0 3/1 " + "2/2 4/1 3/2 "; got != want {
		t.Errorf("got %s; want %s", got, want)
	}
}
