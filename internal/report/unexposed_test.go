package report_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/twopc"
)

// The bug needs a crash. A blind report does not reveal whether it has one.
func TestUnexposedBug(t *testing.T) {
	for _, c := range []struct {
		bug            string
		blind          bool
		title, verdict string
	}{
		{"", false, "hold", "HOLDS confirmed; properties"},
		{"commit-before-log", false, "bug was not exposed", "INCOMPLETE confirmed: the bug was not exposed"},
		{"commit-before-log", true, "exposed no bug", "HOLDS confirmed; a blind report may have"},
		{"", true, "exposed no bug", "HOLDS confirmed; a blind report may have"},
	} {
		e := twopc.Protocol
		e.Proof = nil // its theorem would be the title
		subject := report.Subject{Entry: &e, Blind: c.blind, Short: true}
		files := saved(t, subject, map[string]int{"rms": 1, "participant-crashes": 0}, c.bug)
		title, _, _ := strings.Cut(string(files["report.md"]), "\n")
		findings := wantOutcome(t, realVerifier(), files[report.EvidenceFile], report.Verified)
		verdict := findings[len(findings)-1].Note
		if !strings.Contains(title, c.title) || !strings.HasPrefix(verdict, c.verdict) {
			t.Errorf("got the title %q and the verdict %q; want %+v", title, verdict, c)
		}
	}
}
