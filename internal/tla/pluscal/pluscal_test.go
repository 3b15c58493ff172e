package pluscal

import (
	"os"
	"strings"
	"testing"
)

// The checksums in testdata are the translator's: that of Calls from its development version, that of Fair from 1.7.4.
func TestStale(t *testing.T) {
	for _, tc := range []struct {
		module, old, edited string
		stale               bool
	}{
		{"Calls", "", "", false},
		{"Calls", "\n", "\r\n", false},
		{"Calls", "never", "another comment (* *)", false},
		{"Calls", "    top: while (left > 0) {", "\n\ttop:\n while(left>0) (* loop *) {", false},
		{"Calls", "n > 0", "n > 1", true},
		{"Calls", "more:+", "more:", true},
		{"Calls", "fair process", "fair+ process", true},
		{"Calls", `  /\ total >= 0`, `/\ total >= 0`, true},
		{"Calls", "goto top", "goto back", true},
		{"Calls", `"b"`, `"c"`, true},
		{"Calls", "(total = 2)", "(total = 2", true},
		{"Calls", "--algorithm", "--fair algorithm", false}, // which leaves the tree as it is
		{"Fair", "", "", false},
		{"Fair", "total + 1", "total + 2", true},
		{"Fair", "chksum(pcal) =", `chksum(pcal) \in STRING /\ x =`, false},
	} {
		raw, err := os.ReadFile("testdata/" + tc.module + ".tla")
		if err != nil {
			t.Fatal(err)
		}
		text := strings.ReplaceAll(strings.ReplaceAll(string(raw), "\r", ""), tc.old, tc.edited)
		if _, stale := Stale(text); stale != tc.stale {
			t.Errorf("%s with %q for %q: stale = %v", tc.module, tc.edited, tc.old, stale)
		}
		for n := 0; tc.old == "" && n < len(text); n += 3 {
			Stale(text[:n] + text[min(n+4, len(text)):]) // must not panic
		}
	}
}
