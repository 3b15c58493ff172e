package search

import (
	"cmp"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
)

// The model has 100^(a+b+c-3) states, so a million at the user's constants. Raising a twice is affordable only with the
// others lowered, and must not wait for the large sizes.
func TestFrontierTradesConstants(t *testing.T) {
	e := &catalog.Entry{Params: []catalog.Param{
		{Name: "a", Min: 1, Max: 9, Default: 2}, {Name: "b", Min: 1, Max: 9, Default: 2},
		{Name: "c", Min: 1, Max: 9, Default: 2},
	}}
	base, _ := e.Constants(nil, "")
	f := frontier{entry: e, base: base, free: true, seen: map[string]bool{}}
	f.add(Size{Constants: base, Status: Held, States: 1e6})
	f.raise(f.sizes[0], true)
	for _, s := range f.sizes {
		s.probe = true
	}
	for spent := uint64(0); spent < 2e7; {
		s := slices.MinFunc(f.open(), func(a, b *Size) int { return cmp.Compare(a.price(), b.price()) })
		s.Status, s.States = Held, 1
		for range s.Constants.Int("a") + s.Constants.Int("b") + s.Constants.Int("c") - 3 {
			s.States *= 100
		}
		if s.States > s.budget() {
			s.Status, s.States = Unfinished, s.budget()
		}
		if s.Status == Held && s.Constants.Int("a") == 4 {
			return
		}
		spent += s.States
		f.extend(s)
	}
	t.Error("a = 4 was not covered within 20 million states")
}
