package dropin_test

import (
	"strings"
	"testing"
)

func TestConstReplacesBindingsForOneModule(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Counter.tla", `---- MODULE Counter ----
EXTENDS Naturals
VARIABLE x
Top == 100
Spec == x = 0 /\ [][x < Top /\ x' = x + 1]_x
Within == x <= Top
====
`)
	write(t, "MC.tla", `---- MODULE MC ----
EXTENDS Counter
I == INSTANCE Counter
Two == 2
Small == x < 4
Refines == I!Within
====
`)
	const base = "SPECIFICATION Spec CHECK_DEADLOCK FALSE CONSTANTS "
	for _, c := range []struct {
		config, flags string
		status        int
		want          string
	}{
		{"Top <- [Counter] Two INVARIANT Small", "--const Top=3", 0, " 4 distinct states"},
		{"Top <- [Counter] Two INVARIANT Small", "--const Top=5", 12, "after 4 steps"},
		{"Top = [Counter] 2 INVARIANT Small", "--const Top=5", 12, "after 4 steps"},
		{"Top <- Two Top <- [Counter] Two INVARIANT Refines", "--const Top=Two+3", 0, " 6 distinct states"},
	} {
		write(t, "MC.cfg", base+c.config)
		status, output := run(t, strings.Fields("MC.tla "+c.flags)...)
		if status != c.status || !strings.Contains(output, c.want) {
			t.Errorf("%+v: got status %d:\n%s", c, status, output)
		}
	}
}
