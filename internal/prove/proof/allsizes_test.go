package proof_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

func TestAllSizesCitations(t *testing.T) {
	const text = "### Lemma 1\n\nA claim.\n\n- **⟨1⟩1.** A step.\n\n  PROOF: Why.\n\n  ALL SIZES: `M!A`, `M!B`.\n"
	d, err := proof.Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	steps := d.AllSizes()
	if len(steps) != 1 || !slices.Equal(steps[0].AllSizes, []string{"M!A", "M!B"}) || steps[0].Argument != "Why." {
		t.Fatalf("got %+v", steps)
	}
	all := []string{"M!A", "M!B"}
	if !steps[0].ProvedBy(all) || steps[0].ProvedBy(all[:1]) || d.Claims[0].ProvedBy(all) {
		t.Error("expected that a step is proved only if it cites invariants, and all of them are proved")
	}
	if _, err := proof.Parse([]byte(strings.Replace(text, "`M!B`", "obviously", 1))); err == nil {
		t.Error("expected an error for a citation that is no name")
	}
}

func TestACaseIsProvedOnlyByItsOwnInduction(t *testing.T) {
	const text = "### Lemma 1\n\nA claim.\n\n" +
		"- **⟨1⟩1.** A case.\n\n  PROOF: Why.\n\n  ALL SIZES: `M by induction, Go`.\n\n" +
		"- **⟨1⟩2.** Q.E.D.\n\n  PROOF: Why.\n\n  ALL SIZES: `M!A`, `M!B`.\n"
	d, err := proof.Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	step := d.Claims[0].Steps[0]
	for name, change := range map[string]func(*allsizes.Result){
		"":               func(*allsizes.Result) {},
		"another module": func(r *allsizes.Result) { r.Module = "N" },
		"another action": func(r *allsizes.Result) { r.Actions = []string{"Stop"} },
		"undecided":      func(r *allsizes.Result) { r.Verdict = allsizes.Unknown },
		"one size":       func(r *allsizes.Result) { r.Sizes = allsizes.OneSize },
		"a lemma more":   func(r *allsizes.Result) { r.Lemmas = append(r.Lemmas, "C") },
		"a lemma less":   func(r *allsizes.Result) { r.Lemmas = r.Lemmas[:1] },
	} {
		r := &allsizes.Result{
			Module: "M", Verdict: allsizes.Proved, Sizes: allsizes.AllSizes,
			Lemmas: []string{"A", "B"}, Actions: []string{"Go"},
		}
		change(r)
		if got := step.ProvedByInduction(allsizes.Summarize("", "", r)); (got != nil) != (name == "") {
			t.Errorf("%q: the case is proved by %v", name, got)
		}
	}
	if got := step.ProvedByInduction(nil); got != nil {
		t.Errorf("without a solver, the case is proved by %v", got)
	}
}
