package report

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/prove/proof"
)

func TestNotationDefinesWhatIsUsed(t *testing.T) {
	sections := []*proof.Section{{Text: "| | |\n|---|---|\n| i *leads* t | i has won t |\n" +
		"| L(t) | the log of whoever leads t |\n| i *votes* | i replies |\n"}}
	want := []string{"i *leads* t: i has won t.", "L(t): the log of whoever leads t."}
	if got := notation(sections, "L(u) only grows."); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
