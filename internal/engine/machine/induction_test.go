package machine_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// TestApart: which values of a function, by place, a lemma for some elements reads.
func TestApart(t *testing.T) {
	type server string
	type place = machine.Place
	for _, tt := range []struct {
		at, lemma place
		apart     bool
	}{
		{place{server("a")}, place{server("a")}, false},
		{place{server("a")}, place{server("b")}, true},
		{place{server("a")}, place{1}, false},
		{place{server("a")}, nil, false},
		{nil, place{server("a")}, false},
		{place{server("a"), 1}, place{server("a")}, false},
		{place{server("a"), 1}, place{2}, true},
		{place{server("a"), server("b")}, place{server("a"), server("b")}, false},
		{place{server("b"), server("a")}, place{server("a"), server("b")}, true},
		{place{server("b")}, place{server("a"), server("b")}, false},
		{place{server("c")}, place{server("a"), server("b")}, true},
		{place{server("a"), server("b")}, place{server("b")}, false},
		{place{server("a"), server("b")}, place{server("c")}, true},
	} {
		if got := machine.Apart(tt.at, tt.lemma); got != tt.apart {
			t.Errorf("f%v is apart from a lemma for %v: %v", tt.at, tt.lemma, got)
		}
	}
}
