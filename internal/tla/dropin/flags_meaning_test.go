package dropin_test

import (
	"strings"
	"testing"
)

func TestFlagsKeepTheirMeaning(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module("CONSTANTS N, S\nSpec == Ring\nMost == 3\nNone == CHOOSE v : v \\notin S"))
	for _, c := range []struct {
		flags  string // separated by semicolons
		status int
		want   string
	}{
		{"--invariant;/\\ x >= 0 \\* a comment\n/\\ x < 2", 12, "x < 2 is false"},
		{"--invariant;/\\ x = 7 => y = 7\r\n/\\ x < 2", 12, "x < 2 is false"},
		{"--invariant;\n  /\\ \\/ x >= 0\n     \\/ x = 9\n  /\\ x < 2\n", 12, "x < 2 is false"},
		{"--invariant;/\\ x = 7 => y = 7\n      /\\ x < 2", 2, "start the expression with a line break"},
		{`--const;S={"a  b"};--invariant;"a b" \notin S`, 0, "HOLDS"},
		{`--invariant;"a  b" = "a b"`, 12, "VIOLATED"},
		{"--const;N=Most;--invariant;N = 3", 0, "HOLDS"},
		{"--const;N=Most+1;--const;S=1..N;--invariant;4 \\in S", 0, "with N = Most+1, S = 1..N\n"},
		{`--const;S={N, Most};--invariant;S = {1, 3}`, 0, "HOLDS"},
		{`--const;S=BOOLEAN;--invariant;TRUE \in S`, 0, "HOLDS"},
		{`--const;S={Most, a}`, 2, "unknown name a"},
		{`--const;N=N;--const;S={N, Up, None, a};--invariant;N \in S`, 0, "S = {N, Up, None, a}"},
		{"--const;N=Most+1;--const;N=2;--invariant;N = 2", 0, "HOLDS"},
	} {
		status, output := run(t, strings.Split("M.tla;--const;N=1;--const;S={};"+c.flags, ";")...)
		if status != c.status || !strings.Contains(output, c.want) {
			t.Errorf("%q: got status %d, want %d and %q in:\n%s", c.flags, status, c.status, c.want, output)
		}
	}
}

func TestSweepComparesNumbers(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module("CONSTANT N\nSpec == Ring"))
	_, output := run(t, "sweep", "M.tla", "--const", "N=10,2..5", "--invariant", "x < N")
	want := "\nsmallest failing: N = 2: the given invariant is violated\nlargest passing: N = 10\n"
	if !strings.HasSuffix(output, want) {
		t.Errorf("want %q at the end of:\n%s", want, output)
	}
}

func TestSweepRefusesARepeatedConstant(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module("CONSTANT N\nSpec == Ring"))
	for _, second := range []string{"N=3,4", "N = 4"} {
		status, output := run(t, "sweep", "M.tla", "--const", "N=1,2", "--const", second)
		if status != 2 || !strings.Contains(output, "sets N twice") {
			t.Errorf("%s: got status %d:\n%s", second, status, output)
		}
	}
}

// One initial state and its three successors are generated before the assertion fails.
func TestStepsBeforeAFailedAssertionCount(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "A.tla", `---- MODULE A ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Move == x' \in 1..3
Fail == Assert(FALSE, "no") /\ x' = x
Next == Move \/ Fail
====
`)
	status, output := run(t, "A.tla", "--json", "--no-deadlock")
	if status != 12 || !strings.Contains(output, `"generated": 4,`) {
		t.Errorf("got status %d:\n%s", status, output)
	}
}

func TestSweepKeepsTheCaveats(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module("CONSTANT N\nSpec == Ring"))
	write(t, "M.cfg", "SPECIFICATION Spec")
	for flags, want := range map[string]string{
		"":                                    "warning: no property was checked, only the absence of deadlock",
		"--invariant x<9 --constraint x<2":    "warning: only states with",
		"--temporal <>(x=9) --liveness=false": "warning: not checked: ",
	} {
		status, output := run(t, strings.Fields("sweep M.tla --const N=1..2 "+flags)...)
		if status != 0 || !strings.Contains(output, want) {
			t.Errorf("%q: got status %d, want %q in:\n%s", flags, status, want, output)
		}
	}
	status, output := run(t, strings.Fields("sweep M.tla --const N=1..2 --no-deadlock")...)
	if status != 3 || !strings.Contains(output, "neither a property nor the absence of deadlock was checked") {
		t.Errorf("with nothing to check, got status %d:\n%s", status, output)
	}
}
