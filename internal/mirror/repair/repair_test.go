package repair_test

import (
	"io/fs"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror/repair"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/tla"
)

// repaired edits a file of two-phase commit, and returns the result of its proof after a repair.
func repaired(t *testing.T, file, old, replacement string) *allsizes.Result {
	t.Helper()
	e, module, files := twopc.Protocol, *twopc.Protocol.Module(), fstest.MapFS{}
	for _, name := range []string{"TwoPhase.tla", "TwoPhaseProof.tla", "TwoPhaseProof.cfg"} {
		text, err := fs.ReadFile(module.Files, name)
		if err != nil || name == file && !strings.Contains(string(text), old) {
			t.Fatalf("%s lacks %s; %v", name, old, err)
		}
		if name == file {
			text = []byte(strings.Replace(string(text), old, replacement, 1))
		}
		files[name] = &fstest.MapFile{Data: text}
	}
	module.Files, e.TLA = files, &module
	solve := func(d allsizes.Declaration) (*allsizes.Result, error) {
		req := allsizes.Request{StopAtFailure: true}
		s, err := allsizes.Model(t.Context(), tla.Load, e.Name, []allsizes.Declaration{d}, "", req)
		if err != nil {
			return nil, err
		}
		return s.Proofs[0], nil
	}
	d := allsizes.Declared(&e)[0]
	failed, err := solve(d)
	if err != nil || failed.Verdict == allsizes.Proved {
		t.Fatalf("the proof needs no repair; %v", err)
	}
	return repair.Proof{Declaration: d, Loader: tla.Load, Failed: failed, Solve: solve}.Run(t.Context())
}

func TestRun(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	t.Run("a false lemma that is not needed", func(t *testing.T) {
		r := repaired(t, "TwoPhaseProof.tla", "Inv ==", "Idle == tmPrepared = {}\nInv ==\n  /\\ Idle")
		if r.Verdict != allsizes.Proved || !slices.Equal(r.Repair.Dropped, []string{"Idle"}) || r.Repair.Found != nil {
			t.Errorf("got %s with %+v; %s", r.Verdict, r.Repair, r.Unrepaired)
		}
	})
	t.Run("a missing lemma", func(t *testing.T) {
		r := repaired(t, "TwoPhaseProof.tla", "  /\\ CountedSent\n", "")
		if r.Verdict != allsizes.Proved || r.Repair.Dropped != nil || r.Repair.Found == nil {
			t.Errorf("got %s with %+v; %s", r.Verdict, r.Repair, r.Unrepaired)
		}
	})
	t.Run("a false theorem", func(t *testing.T) {
		r := repaired(t, "TwoPhase.tla", "tmPrepared = RM", "tmPrepared # {}")
		if r.Verdict != allsizes.Refuted || r.Repair != nil || !strings.Contains(r.Unrepaired, "no other lemma can replace") {
			t.Errorf("got %s with %+v; %s", r.Verdict, r.Repair, r.Unrepaired)
		}
	})
	// Three votes are all votes in the instance that is searched, so only the solver can tell.
	t.Run("a theorem that is false at a larger size", func(t *testing.T) {
		r := repaired(t, "TwoPhase.tla", "tmPrepared = RM",
			`\E a, b, c \in tmPrepared : a # b /\ b # c /\ a # c`)
		if r.Verdict == allsizes.Proved || !strings.Contains(r.Unrepaired, "found no lemmas") {
			t.Errorf("got %s with %+v; %s", r.Verdict, r.Repair, r.Unrepaired)
		}
	})
}

func TestValidate(t *testing.T) {
	for l, valid := range map[allsizes.NewLemma]bool{
		{Name: "L", Formula: `\A r \in RM : x[r] = 1`}: true,
		{Name: "L", Formula: "TRUE\nM == TRUE"}:        false,
		{Name: "L", Formula: "TRUE ASSUME FALSE"}:      false,
		{Name: "L", Formula: "TRUE\n===="}:             false,
		{Name: "L", Formula: "TRUE (*"}:                false,
		{Name: "ASSUME L", Formula: "FALSE"}:           false,
	} {
		err := repair.Validate(allsizes.Repair{Lemmas: []string{"Inv"}, Found: []allsizes.NewLemma{l}})
		if (err == nil) != valid {
			t.Errorf("%+v: %v", l, err)
		}
	}
	if repair.Validate(allsizes.Repair{}) == nil {
		t.Error("a repair without lemmas is valid")
	}
}
