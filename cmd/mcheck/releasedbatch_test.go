package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/released"
)

// A batch verifies the reports of many subtests in one command, which repeats only once what they have in common.
// Each subtest adds its report and calls t.Parallel, so it continues after its parent has called verify and returned.
type batch struct {
	t       *testing.T // the parent
	run     func(t *testing.T, line string) (status int, stdout []byte, stderr string)
	dirs    []string
	results []*verification
}

// A storedReport writes a report to a temporary directory, and returns that directory.
type storedReport func(*testing.T) string

// An expectation gets the exit status and the text with which verify would answer for one report.
type expectation func(t *testing.T, status int, out string)

func unpacked(dir string) storedReport {
	return func(t *testing.T) string { return released.Unpack(t, dir) }
}

func withEvidence(evidence []byte) storedReport {
	return func(t *testing.T) string {
		dir := t.TempDir()
		check(t, os.WriteFile(filepath.Join(dir, "evidence.json"), evidence, 0o600))
		return dir
	}
}

// expect starts the subtest RELEASE/KIND/NAME for a report that is named RELEASE/NAME.
func (b *batch) expect(kind, report string, want expectation) {
	release, name, _ := strings.Cut(report, "/")
	b.expectOf(release+"/"+kind+"/"+name, unpacked(release+"/reports/"+name), want)
}

func (b *batch) expectOf(subtest string, report storedReport, want expectation) {
	b.t.Run(subtest, func(t *testing.T) {
		result := b.add(report(t))
		t.Parallel()
		want(t, result.status(), result.text())
	})
}

// add returns the result that verify fills in for a directory.
func (b *batch) add(dir string) *verification {
	result := new(verification)
	b.dirs, b.results = append(b.dirs, dir), append(b.results, result)
	return result
}

func (b *batch) verify() {
	if len(b.dirs) == 0 {
		return
	}
	if len(b.dirs) == 1 { // the JSON of a single report has another form
		b.add(b.dirs[0])
	}
	status, stdout, stderr := b.run(b.t, "verify --json "+strings.Join(b.dirs, " "))
	var all struct {
		Reports []struct{ Result verification }
	}
	if err := json.Unmarshal(stdout, &all); err != nil || len(all.Reports) != len(b.dirs) {
		b.t.Fatalf("status %d, %v; want %d results\n%s%s", status, err, len(b.dirs), stdout, stderr)
	}
	worst := 0
	for k, report := range all.Reports {
		*b.results[k] = report.Result
		worst = max(worst, report.Result.status())
	}
	if status != worst {
		b.t.Errorf("status %d; want %d, which is that of the worst report\n%s", status, worst, stderr)
	}
}

// verification is the JSON that verify prints for one report.
type verification struct {
	Verdict, Reason, Answer string
	Details                 []string
	Parts                   []struct {
		What, Result, Note, Command string
		Wrong, Remarks              []string
	}
}

// status returns the exit status that belongs to the verdict.
func (v *verification) status() int {
	switch v.Verdict {
	case "verified", "verified in part":
		return 0
	case "corrected", "incomplete":
		return 3
	case "mismatch":
		return 16
	case "model changed":
		return 17
	}
	return 1
}

// text has the sentences that verify prints without --json. Its last line is the verdict.
func (v *verification) text() string {
	lines := append([]string{v.Answer}, v.Details...)
	for _, part := range v.Parts {
		lines = append(lines, fmt.Sprintf("%-6s %s: %s", part.Result, part.What, part.Note))
		lines = append(append(lines, part.Wrong...), part.Remarks...)
	}
	return strings.Join(append(lines, v.Reason), "\n") + "\n"
}

func skipWithoutZ3(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip(err)
	}
}
