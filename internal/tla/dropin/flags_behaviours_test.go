package dropin_test

import (
	"strings"
	"testing"
)

func TestFlagsDoNotGuessTheRestOfASpecification(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Ring.tla", `---- MODULE Ring ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 2) % 4
Start == x \in {0, 1}
Step == x' = (x + 1) % 4
Spec == Start /\ [][Step]_x /\ WF_x(Step)
Even == x % 2 = 0
====
`)
	const refusal = "only one part of the specification Spec"
	for _, c := range []struct {
		config, flags string
		status        int
		want          string
	}{
		{"SPECIFICATION Spec", "--next Next", 2, refusal},
		{"SPECIFICATION Spec", "--initial Init", 2, refusal},
		{"", "--initial Init", 2, refusal},
		{"", "--spec Spec --initial Init", 2, "cannot combine --spec"},
		{"", "--spec Spec --next Next", 2, "cannot combine --spec"},
		{"INIT Start NEXT Step", "--spec Spec --initial Init --next Next", 2, "cannot combine --spec"},
		{"SPECIFICATION Spec", "--initial Init --next Next", 0, " 2 distinct states"},
		{"INIT Start NEXT Step", "--next Next", 12, "in an initial state"},
		{"INIT Start NEXT Step", "--initial Init", 12, "after 1 step"},
	} {
		write(t, "Ring.cfg", c.config+" INVARIANT Even")
		status, output := run(t, strings.Fields("Ring.tla "+c.flags)...)
		if status != c.status || !strings.Contains(output, c.want) {
			t.Errorf("%+v: got status %d:\n%s", c, status, output)
		}
	}
}

func TestFlagReplacesAStateFunctionWithAVariable(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Up.tla", `---- MODULE Up ----
EXTENDS Naturals
CONSTANT Axes
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
Shown == x % 2
Small == Shown # 3
====
`)
	// The comment resembles those that hold the expressions of flags.
	write(t, "Up.cfg", "\\*! keep this small\nINIT Init NEXT Next CONSTANT Axes = {} INVARIANT Small")
	for flags, want := range map[string]int{"": 0, "--const Shown=x": 12, "--const Axes={x,y}": 0} {
		if status, output := run(t, strings.Fields("Up.tla "+flags)...); status != want {
			t.Errorf("%q: got status %d, want %d:\n%s", flags, status, want, output)
		}
	}
}
