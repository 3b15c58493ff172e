package explorer_test

import (
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/tla"
)

// The module reaches all sets of pairs. There are 104 relations on three unlabelled elements (OEIS A000595).
const relations = `---- MODULE M ----
EXTENDS TLC
CONSTANT P
VARIABLE r
Init == r = {}
Next == \E pair \in P \X P : r' = r \cup {pair}
Perms == Permutations(P)
====`

func TestModuleOnDisk(t *testing.T) {
	for symmetry, want := range map[string]uint64{"": 512, "SYMMETRY Perms": 104} {
		run := func(opts explorer.Options) *explorer.Result {
			config := tla.Options{ConfigText: "CONSTANT P = {a, b, c} INIT Init NEXT Next " + symmetry}
			m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(relations)}}, "M", config)
			if err != nil {
				t.Fatal(err)
			}
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: opts.SpillAt(t.TempDir(), 2)})
			if err != nil {
				t.Fatal(err)
			}
			return r
		}
		dir := t.TempDir()
		if r := run(explorer.Options{MaxStates: 50, Checkpoints: &explorer.Checkpoints{Dir: dir}}); r.Distinct >= want {
			t.Fatalf("%s: the search was not cut short", symmetry)
		}
		r := run(explorer.Options{Checkpoints: &explorer.Checkpoints{Dir: dir, Resume: true}})
		if r.Verdict != explorer.Holds || r.Distinct != want || r.Generated != 1+9*want {
			t.Errorf("%s: %s, %d distinct, %d generated; want %d", symmetry, r.Verdict, r.Distinct, r.Generated, want)
		}
	}
}
