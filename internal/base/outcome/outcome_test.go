package outcome

import (
	"strings"
	"testing"
)

func TestOnlySuccessHasStatusZero(t *testing.T) {
	if (Outcome{}).Class.Status() == 0 {
		t.Error("the zero outcome is a success")
	}
	for _, status := range []int{0, 1, 2, 3, 10, 11, 12, 13, 14, 15, 16, 17} {
		if c := OfStatus(status); c == Invalid || c.Status() != status {
			t.Errorf("status %d has the class %q", status, c)
		}
	}
	if c := OfStatus(4); c != Invalid {
		t.Errorf("the unknown status 4 has the class %q", c)
	}
}

func TestRankings(t *testing.T) {
	for _, c := range []struct {
		ranking       Ranking
		worse, better Class
	}{
		{OfModels, Liveness, Deadlock},
		{OfPrograms, Deadlock, Liveness},
		{OfModels, Incomplete, Assumption},
		{OfPrograms, Incomplete, Success},
		{OfModels, Invalid, Safety},
	} {
		if c.ranking.Worse(c.worse, c.better) != c.worse || c.ranking.Worse(c.better, c.worse) != c.worse {
			t.Errorf("%q is not worse than %q", c.worse, c.better)
		}
	}
}

func TestJUnitAgreesWithTheClass(t *testing.T) {
	for class, want := range map[Class]string{
		Success: `failures="0" errors="0"`, Differs: `failures="1" errors="0"`,
		Incomplete: `failures="0" errors="1"`, Invalid: `failures="0" errors="1"`,
	} {
		var xml strings.Builder
		if err := (Outcome{Class: class}).JUnit(&xml); err != nil || !strings.Contains(xml.String(), want) {
			t.Errorf("%q: got %s, %v; want %s", class, xml.String(), err, want)
		}
	}
}
