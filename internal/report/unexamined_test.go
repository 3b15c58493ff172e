package report_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/spec"
)

// Earlier releases let a step write to a sequence and then share it.
func TestReportOfAModelThatIsNowRefusedIsCorrected(t *testing.T) {
	type disk struct{ Memory, Saved spec.Seq[int] }
	saving := func(save func(spec.Seq[int]) spec.Seq[int]) catalog.Entry {
		return catalog.Single(spec.Model[disk]{
			Name: "disk", Init: spec.Only(disk{Memory: spec.SeqOf(1)}),
			Actions: []spec.Action[disk]{spec.Do("Update", func(s *disk) bool {
				*s.Memory.At(1) = 2
				s.Saved = save(s.Memory)
				return true
			})},
		})
	}
	cloning, sharing := saving(spec.Seq[int].Clone), saving(func(s spec.Seq[int]) spec.Seq[int] { return s })
	today := saved(t, report.Subject{Entry: &cloning}, nil, "")[report.EvidenceFile] // both have the same states
	earlier := bytes.Replace(today, []byte(input.EvidenceFormat), []byte("mcheck evidence 11"), 1)

	verifier := &report.Verifier{Entries: []catalog.Entry{sharing}, Check: search}
	wantOutcome(t, verifier, today, report.NotVerified)
	findings := wantOutcome(t, verifier, earlier, report.Corrected)
	if !slices.ContainsFunc(findings, func(f report.Finding) bool { return strings.Contains(f.Note, "sequences share") }) {
		t.Errorf("got %+v", findings)
	}
}
