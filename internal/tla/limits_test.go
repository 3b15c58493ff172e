package tla_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
)

func TestLongListsAreNotNesting(t *testing.T) {
	const n = 3000
	list := func(format string) string {
		var b strings.Builder
		for i := range n {
			b.WriteString(strings.ReplaceAll(format, "$", fmt.Sprint(i)))
		}
		return b.String()
	}
	for name, parts := range map[string]struct{ next, inv string }{
		"infix":    {"FALSE" + list(` \/ (x = $ /\ x' = ($ + 1) % 3)`), "TRUE" + list(` /\ x < 3 + $`)},
		"bulleted": {list("\n \\/ x = $ /\\ x' = ($ + 1) % 3"), list("\n /\\ x < 3 + $")},
		"values": {
			"x' = (x + 1) % 3" + list(` /\ x' >= 0`),
			"(<<>>" + list(" @@ $ :> x + $") + ")[2999] = x + 2999 /\\ 0" + list(" + x") + " = 3000 * x" +
				" /\\ Len(<<>>" + list(` \o <<x>>`) + ") = 3000 /\\ {}" + list(` \cup {x + $}`) + " = x..x + 2999",
		},
	} {
		body := "VARIABLE x\nInit == x = 0\nNext == " + parts.next + "\nInv == " + parts.inv
		r := check(t, body, "INIT Init NEXT Next INVARIANT Inv", explorer.Options{})
		if r.Verdict != explorer.Holds || r.Distinct != 3 {
			t.Errorf("%s: got %s with %d states, want 3 that satisfy Inv", name, r.Verdict, r.Distinct)
		}
	}
}

func TestSizesAreLimited(t *testing.T) {
	_, err := load("Init == TRUE"+strings.Repeat(` /\ TRUE`, 10_001), "INIT Init")
	if !strings.Contains(fmt.Sprint(err), "a chain of more than 10000 operators") {
		t.Errorf("long chain: got %v", err)
	}
	blank := strings.Repeat(" ", 16<<20+1)
	for name, texts := range map[string][2]string{"M.tla": {blank, "INIT Init"}, "M.cfg": {"", blank}} {
		_, err := load(texts[0], texts[1])
		if text := fmt.Sprint(err); !strings.Contains(text, name) || !strings.Contains(text, "size limit of 16 MiB") {
			t.Errorf("large %s: got %v", name, err)
		}
	}
}

func TestMaxStatesBoundsInitialStates(t *testing.T) {
	const body = "VARIABLES a, b\nInit == a \\in 1..100000 /\\ b \\in 1..100000\nNext == UNCHANGED <<a, b>>"
	r := check(t, body, "INIT Init NEXT Next", explorer.Options{MaxStates: 1000})
	if r.Verdict != explorer.Incomplete || r.Distinct != 1001 {
		t.Errorf("got %s with %d states, want the search to end with the first state beyond 1,000", r.Verdict, r.Distinct)
	}
}
