package inherit

import (
	"slices"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

func TestLemmaStillHoldsOnlyIfAllItsPartsWereChecked(t *testing.T) {
	const (
		lemma  = "# Motion\n\n## Lemma 1\n\nThe one outcome has a majority.\n\nPROOF: By Pass.\n\nCHECKED: `OneOutcome`\n\n"
		backed = "CHECKED: `Backed`\n"
	)
	partly := Row{"partly checked", "Lemma 1: without Backed"}
	for name, test := range map[string]struct {
		text     string
		selected []string // nil for all obligations
		want     Row
	}{
		"both checks":        {lemma + backed, nil, Row{"still holds", "Lemma 1"}},
		"a check is skipped": {lemma + backed, []string{"OneOutcome"}, partly},
		"a check is deleted": {lemma, nil, partly},
	} {
		ctx, e := variant.WithComparer(t.Context()), motion.Copy(motion.Edit{Passes: motion.Acclaims})
		written := func(text string) *catalog.Proof {
			p := *e.Proof
			p.Files = fstest.MapFS{p.File: {Data: []byte(text)}}
			return &p
		}
		e.Original.Proof, e.Proof = written(lemma+backed), written(test.text)
		checked, err := Check(ctx, e, proof.Options{Obligations: test.selected})
		if err != nil {
			t.Fatal(err)
		}
		a, err := Assess(ctx, e, Evidence{Proof: checked})
		if err != nil {
			t.Fatal(err)
		}
		if rows, _ := a.Table(false); !slices.Equal(rows, []Row{test.want}) {
			t.Errorf("%s: got %q, want %q", name, rows, test.want)
		}
	}
}
