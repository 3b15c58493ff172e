package dropin_test

import (
	"strings"
	"testing"
)

// In this module, one of three nodes becomes the owner and gives up again; the first three changes are counted.
const owned = `---- MODULE C ----
EXTENDS Integers, TLC, SequencesExt
CONSTANTS Nodes, a, b, c, None, Cost(_)
VARIABLES owner, changes
All == {a, b, c}
Perms == Permutations(All)
First == CHOOSE n \in Nodes : TRUE
Last == CHOOSE n \in Nodes : n # First /\ n # (CHOOSE m \in Nodes \ {First} : TRUE)
Other(n) == CHOOSE m \in Nodes : m # n /\ m # (CHOOSE k \in Nodes \ {n} : TRUE)
NotC == owner # c
Typed == owner \in Nodes \cup {None}
m ++ n == changes + m + n
Free(n) == 0
Linear(n) == n
Shown == <<owner>>
Next == /\ owner' \in IF owner = None THEN Nodes ELSE {None}
        /\ changes' = IF changes < 3 THEN changes + 1 ELSE changes
Spec == owner = None /\ changes = 0 /\ [][Next]_<<owner, changes>>
Fussy == owner = None /\ changes = 0 /\ [][Next /\ (changes = 1 => owner = c)]_<<owner, changes>>
====
`

func TestFlagsAndReductions(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "C.tla", owned)
	const base = "SPECIFICATION Spec CONSTANTS a = a b = b c = c None = None Nodes <- All Cost <- Free "
	for _, c := range []struct {
		config, flags string
		status        int
		want          string
	}{
		{"SYMMETRY Perms", "--reach owner=c", 0, "SHOWN"},
		{"SYMMETRY Perms", "--invariant owner#b", 12, "VIOLATED"},
		{"SYMMETRY Perms", "--invariant NotC", 12, "VIOLATED"},
		{"SYMMETRY Perms", "--invariant owner#Last", 12, "VIOLATED"},
		{"SYMMETRY Perms", "--invariant owner#Other(None)", 12, "VIOLATED"},
		{"SYMMETRY Perms", "--invariant Typed", 0, " 5 distinct states"},
		{"SYMMETRY Perms", "--reach owner=SetToSeq(Nodes)[3]", 0, "SHOWN"},
		{"SYMMETRY Perms", `--reach ToString(owner)="c"`, 0, "SHOWN"},
		{"SYMMETRY Perms", "--spec Fussy --reach changes=2", 0, "SHOWN"},
		{"SYMMETRY Perms", "--const None=0", 0, " 5 distinct states"},
		{"SYMMETRY Perms", "--const Nodes={b,c}", 0, " 5 distinct states"},
		{"SYMMETRY Perms", "--const Nodes={b,c} --invariant NotC", 12, "VIOLATED"},
		{"SYMMETRY Perms", "--const All={a,b}", 0, " 5 distinct states"},
		{"SYMMETRY Perms INVARIANT Typed", "--const Typed=NotC", 12, "VIOLATED"},
		{"VIEW Shown INVARIANT Typed", "--const Typed=changes<3", 12, "VIOLATED"},
		{"VIEW Shown", "--invariant (0++0)<3", 12, "VIOLATED"},
		{"VIEW Shown", `--reach TLCGet("level")=4`, 0, "SHOWN"},
		{"VIEW Shown", "--reach changes=3", 0, "SHOWN"},
		{"VIEW Shown", "--invariant changes<3", 12, "VIOLATED"},
		{"VIEW Shown", "--invariant Typed", 0, " 4 distinct states"},
		{"VIEW Shown", "--const None=0", 0, " 4 distinct states"},
		{"", "--const Cost=Linear --invariant Cost(changes)#2", 12, "VIOLATED"},
		{"INVARIANT Typed", "--const Typed=NotC", 12, "VIOLATED"},
	} {
		write(t, "C.cfg", base+c.config)
		status, output := run(t, strings.Fields("C.tla "+c.flags)...)
		if status != c.status || !strings.Contains(output, c.want) {
			t.Errorf("%+v: got status %d:\n%s", c, status, output)
		}
	}
}
