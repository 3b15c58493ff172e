package edits

import (
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// recoveryVerdicts has the edits of testdata/recovery.json. Most change code that runs only after a crash.
var recoveryVerdicts = map[string][]command{
	"twopc-restart-aborts": {
		{"", 12, []string{"VIOLATED: TCConsistent", "--log-recovery=true"}, ""},
		{"prove", 12, []string{"TCConsistent is violated"}, ""},
	},
	"twopc-unlogged-abort": {{"", 0, []string{"HOLDS", "log-recovery = true", "as searched with"}, "VIOLATED"}},
	// This takes effect with a log of one entry, but does harm only with two.
	"raft-recover-commit": violates("LeaderCompleteness", "--crashes 1"),

	"raft-own-vote-lost": {
		{"--partition s1,s2|s3 --liveness", 12, []string{"VIOLATED: ElectionSafety", "before the partition begins"}, ""},
	},

	// These panic, but only after a crash.
	"raft-torn-write": {{"", 1, []string{"--crashes 1", "panicked"}, "HOLDS"}},
	"twopc-commit-early": {
		{"", 1, []string{"--recovery=true", "panicked"}, "HOLDS"},
		{"prove", 1, []string{"panicked"}, "HOLDS"},
	},

	"mapreduce-count-reduces": {
		{"", 14, []string{"the edit blocks the protocol", "faulty step"}, "can block"},
		{"report" + short, 14, []string{"What the run assumes"}, ""},
		{"verify DIR", 0, []string{"VERIFIED"}, ""},
	},
	"zab-no-delivery": {{"", 3, []string{"INCOMPLETE: the edit disables every step of Deliver"}, ""}},
	"paxos-promise-again": {
		{"", 3, []string{"progress is undecided", "needs a written argument"}, "no run blocks"},
		{"--liveness=false", 0, []string{"HOLDS"}, ""},
	},
}

// pairs lists unsafe edits, each with harmless edits of other actions of its model. Without MCHECK_FULL, only the quick
// ones are tested, with their first harmless edit.
var pairs = []struct {
	unsafe   string
	harmless []string
	quick    bool
}{
	{"twopc-restart-aborts", []string{"twopc-unlogged-abort", "twopc-cooperative", "early-abort"}, true},
	{"twopc-three-prepared", []string{"twopc-cooperative", "twopc-unlogged-abort"}, true},
	{"raft-recover-commit", []string{"leader-as-vote", "yield"}, true},
	{"raft-vote-not-persisted", []string{"leader-as-vote", "yield"}, false},
	{"follower-commits", []string{"yield"}, false},
	{"commits-old-term", []string{"leader-as-vote", "yield"}, false},
	{"most-frequent", []string{"paxos-promise-again"}, true},
	{"consecutive-slip", []string{"paxos-promise-again"}, false},
}

// TestAHarmlessEditHidesNoUnsafeOne tests the eighth law of docs/design.md.
func TestAHarmlessEditHidesNoUnsafeOne(t *testing.T) {
	slowtest.Skip(t)
	var names []string
	for _, p := range pairs {
		for k, harmless := range p.harmless {
			if p.quick && k == 0 || os.Getenv("MCHECK_FULL") != "" {
				names = append(names, p.unsafe+together+harmless)
			}
		}
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !affected(t, name) })
	for names := range slices.Chunk(names, perProgram) {
		program := build(t, filepath.Join(cmp.Or(*keep, t.TempDir()), names[0]), names)
		for _, name := range names {
			t.Run(name, func(t *testing.T) { expectDoubtOfSafety(t, program, name) })
		}
	}
}

// expectDoubtOfSafety fails unless a plain check finds the copy unsafe, or admits that it has not covered its edit.
func expectDoubtOfSafety(t *testing.T, program, name string) {
	t.Helper()
	out, failure := exec.CommandContext(t.Context(), program, name, "--json", "--quiet").Output()
	var r struct {
		lawResult
		Answers struct{ Safety struct{ Outcome string } }
	}
	if err := json.Unmarshal(out, &r); err != nil {
		t.Fatalf("%v, %v:\n%s", failure, err, out)
	}
	aboutSafety := []reservation.Kind{
		reservation.EditWithoutEffect, reservation.PartWithoutEffect, reservation.FurtherSearchUnfinished,
	}
	if r.Answers.Safety.Outcome != "no" && !slices.ContainsFunc(aboutSafety, r.Reservations.Has) {
		t.Errorf("got %+v; want a violation of safety, or a reservation about it", r)
	}
}
