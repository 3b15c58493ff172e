package proof_test

import (
	"slices"
	"strings"
	"testing"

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
