package display

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
)

func TestVerdictAndReportNameOmittedClauses(t *testing.T) {
	whole := catalog.Specification{Added: []string{"Grows"}, Abstracted: []string{"validity"}}
	edited := []catalog.Change{{Part: variant.Rules}}
	abstracted := Caveat{"Not modelled", "validity"}
	lacking := Caveat{"Not in copy", "Grows, which a new copy of raft checks"}
	for name, test := range map[string]struct {
		declared catalog.Specification
		files    catalog.Copy
		want     []Caveat
	}{
		"unedited":   {whole, catalog.Copy{ChecksMore: true}, nil},
		"edited":     {whole, catalog.Copy{ChecksMore: true, Changes: edited}, []Caveat{abstracted}},
		"now stated": {catalog.Specification{Added: whole.Added}, catalog.Copy{ChecksMore: true, Changes: edited}, nil},
		"released":   {catalog.Specification{}, catalog.Copy{Changes: edited}, []Caveat{abstracted, lacking}},
	} {
		e := &catalog.Entry{Specification: test.declared, Original: &catalog.Entry{Name: "raft", Specification: whole}}
		catalog.SetCopy(e, &test.files)
		run := Run{Result: &explorer.Result{Verdict: explorer.Holds}}
		AddEdit(&run, e, &variant.Outlook{Effect: &variant.Effect{Kind: variant.None}})
		var verdict strings.Builder
		NewPrinter(&verdict).scope(run)
		for _, c := range []Caveat{abstracted, lacking} {
			want := slices.Contains(test.want, c)
			if strings.Contains(verdict.String(), c.Text) != want || slices.Contains(Caveats(run), c) != want {
				t.Errorf("%s: naming %q should be %v, in %v and in\n%s", name, c.Text, want, Caveats(run), &verdict)
			}
		}
	}
}
