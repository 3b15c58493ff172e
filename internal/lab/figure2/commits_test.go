package figure2

import "testing"

func TestOutOfOrderNamesTheSkippedIndex(t *testing.T) {
	applied := func(index int) Applied { return Applied{Index: index, Command: "a"} }
	for want, effects := range map[string][]any{
		"s0 applies index 3 after index 1, so it has skipped index 2": {applied(1), applied(3)},
		"s0 applies index 5 after index 1, so it has skipped index 2": {applied(1), applied(5)},
		"s0 applies index 2 after index 2":                            {applied(2), applied(2)},
		"s0 applies index 1 after index 2":                            {applied(2), applied(1)},
		"s0 applies index 6 after index 1, so it has skipped index 5": {
			applied(1), SnapshotApplied{Index: 4, Term: 1, Offered: true}, applied(6),
		},
	} {
		var r run
		r.elect(1)
		for index := 1; index <= 6; index++ {
			r.effect(1, applied(index))
		}
		for _, e := range effects {
			r.effect(0, e)
		}
		if v := Judge(3, r.events); len(v.Departures) != 1 || v.Departures[0].Text != want {
			t.Errorf("got %+v, want %q", v.Departures, want)
		}
	}
}
