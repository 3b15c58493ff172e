package report_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/report"
)

// HOLDS is confirmed only if the search for progress is, whatever the search for safety shows.
func TestVerdictNeedsProgress(t *testing.T) {
	raw := released.Read(t, "87561458/reports/raft-liveness/evidence.json")
	findings := wantOutcome(t, realVerifier(), raw, report.Verified)
	_, claim, _ := strings.Cut(findings[0].Note, "; and progress (EventuallyLeader, EventuallyCommitted) for raft")
	if !strings.Contains(claim, "--down 1") {
		t.Errorf("the claim of progress is missing in %q", findings[0].Note)
	}
	for field, value := range (edits{"distinct": 1, "bug": "double-vote"}) {
		var forged any
		must(0, json.Unmarshal(raw, &forged))
		set(forged, []string{"progress", "result", field}, value)
		findings := must(realVerifier().Verify(t.Context(), must(json.Marshal(forged))))
		if got := findings[len(findings)-1].Note; got != "HOLDS was not confirmed" {
			t.Errorf("with a false %s in the search for progress, the verdict is %q", field, got)
		}
	}
}
