package report

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/internal/base/input"
)

func TestEveryFormatUpToTheNewestIsKnown(t *testing.T) {
	for k, name := range evidenceFormats {
		if want := fmt.Sprint("mcheck evidence ", k+1); name != want || !knownFormat(want) {
			t.Errorf("format %d is %q, want the known format %q", k+1, name, want)
		}
		if got, want := (&evidence{Format: name}).predates(classedVerdictFormat), k+1 < 12; got != want {
			t.Errorf("%q predates format 12: %t, want %t", name, got, want)
		}
	}
	if newest := evidenceFormats[len(evidenceFormats)-1]; newest != input.EvidenceFormat {
		t.Errorf("the newest format is %q, but input.EvidenceFormat is %q", newest, input.EvidenceFormat)
	}
	if knownFormat("mcheck evidence 0") || knownFormat(map[string]any{}) {
		t.Error("an unknown format is accepted")
	}
}
