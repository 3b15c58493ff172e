package display

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
)

func TestLargestOmitsASettingWithWhichTheOriginalFails(t *testing.T) {
	e := &catalog.Entry{Params: []catalog.Param{
		{Name: "nodes", Min: 1, Max: 5, Default: 3}, {Name: "crashes", Max: 3, Bound: true}, {Name: "suspicions", Max: 3},
	}}
	size := func(nodes, crashes, suspicions int, status search.Status) *search.Size {
		at := variant.Defaults(e).With("nodes", nodes).With("crashes", crashes).With("suspicions", suspicions)
		return &search.Size{Constants: at, Status: status}
	}
	all := search.Searched{size(4, 0, 0, search.Held), size(2, 1, 1, search.Held), size(1, 3, 0, search.Held)}
	for _, want := range []string{"nodes = 4, crashes = 1 and suspicions = 1", "nodes = 4 and crashes = 1"} {
		if got := NewSearched(e, all).Largest(); got != ", with at most "+want+", though not all at once" {
			t.Errorf("got %q; want %s", got, want)
		}
		all = append(all, size(2, 2, 1, search.Excluded))
	}
}
