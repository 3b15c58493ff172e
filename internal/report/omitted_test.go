package report

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/doc"
)

func TestHoldingReportStatesOmittedRuns(t *testing.T) {
	simplifications := []catalog.Simplification{{Text: "Votes never split."}, {Text: "Any order.", Permissive: true}}
	for _, row := range []struct {
		verdict  explorer.Verdict
		original *catalog.Entry
		want     string
	}{
		{explorer.Holds, nil, "In this model. Votes never split."},
		{explorer.Holds, &catalog.Entry{}, "In the original model. Votes never split."},
		{explorer.Incomplete, nil, ""},
	} {
		d := &document{subject: Subject{Entry: &catalog.Entry{Simplifications: simplifications, Original: row.original}}}
		d.run.Result = &explorer.Result{Verdict: row.verdict}
		got := ""
		for _, block := range d.omittedRuns() {
			got += block.(doc.Paragraph).Text.String()
		}
		if got != row.want {
			t.Errorf("%s: %q, want %q", row.verdict, got, row.want)
		}
	}
}
