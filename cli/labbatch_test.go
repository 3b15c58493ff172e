package cli

import (
	"testing"

	"github.com/mcheck/mcheck/lab"
	"github.com/mcheck/mcheck/render"
)

func TestSpreadsheetCell(t *testing.T) {
	for text, want := range map[string]string{
		"alice": "alice", "": "", "=1+1": "'=1+1", " @x": "' @x", "-2": "'-2", "a;+b": "a;'+b", "a-b": "a-b",
	} {
		if got := spreadsheetCell(text); got != want {
			t.Errorf("%q becomes %q, expected %q", text, got, want)
		}
	}
}

// A skipped test is neither passed nor failed, and does not hide a failure.
func TestVerdictOfTests(t *testing.T) {
	passed, skipped := lab.TestResult{Runs: 2}, lab.TestResult{Skipped: "why"}
	failed := lab.TestResult{Runs: 2, Failed: 1}
	for want, results := range map[string][]lab.TestResult{
		labPassed: {passed}, labIncomplete: {passed, skipped}, labFailed: {skipped, failed, skipped},
	} {
		if got := testedOutcome(render.LabTests{Results: results}, 2, statusHolds).Verdict; got != want {
			t.Errorf("%+v is %s, expected %s", results, got, want)
		}
	}
}
