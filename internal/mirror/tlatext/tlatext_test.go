package tlatext

import (
	"slices"
	"testing"
)

var modules = map[string]string{
	"Proof.tla": "EXTENDS Naturals, Base\nSmall == \\A k \\in 1..Limit : r.y # \"z\" \\* and w\nASSUME v\n",
	"Other.tla": "Limit == other\n",
	"Base.tla": `Limit == x
Send(m) == msgs' = msgs \cup {m}
Step ==
  /\ x > 0
  /\ y' = IF x = 1 /\ y = 1 THEN 0
          ELSE 1
  /\ Send(x)
  /\ UNCHANGED << x,
                  z >>
`,
}

func TestUses(t *testing.T) {
	d := Read(modules, Imported(modules, "Proof.tla"))
	for name, want := range map[string]bool{"x": true, "y": false, "z": false, "w": false, "v": false, "other": false} {
		if got := slices.Contains(d.Used("Small"), name); got != want {
			t.Errorf("Small uses %s: got %t", name, got)
		}
	}
}
