package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/models/twopc"
)

// The report's search holds, so only the drawn run supports its title.
func TestVerifyConfirmsTitleOfCopy(t *testing.T) {
	for answer, guard := range map[string]func(s *twopc.State, rms int) bool{
		// With three participants, the coordinator may abort after it has committed.
		"not safe": func(s *twopc.State, rms int) bool {
			return s.TMState == twopc.TMInit || rms > 2 && s.TMState == twopc.TMCommitted
		},
		// The coordinator waits forever for the vote of a participant that has aborted.
		"can block": func(s *twopc.State, _ int) bool { return s.TMState == twopc.TMInit && s.TMPrepared.Len() == 0 },
	} {
		t.Run(answer, func(t *testing.T) {
			c, dir := copyTwopc(t, abortingIf(guard)), t.TempDir()
			status := map[string]int{"not safe": 12, "can block": 13}[answer]
			flags := map[string]string{"not safe": " --property TypeOK"}[answer]
			c.expect(t, "report --rms 2 --proof none --short --out "+dir+flags, status)
			markdown, err := os.ReadFile(filepath.Join(dir, "report.md"))
			if err != nil {
				t.Fatal(err)
			}
			title, _, _ := strings.Cut(string(markdown), "\n")
			expectAll(t, title, map[string]string{"not safe": "not safe", "can block": "a participant waits forever"}[answer])
			c.expect(t, "verify "+dir, 0, "Answer: "+answer+": ", "ok drawn run", "ok verdict: "+answer+": ")
		})
	}
}

func TestCopyIgnoresFilesThatAreNotCompiled(t *testing.T) {
	c, dir := copyTwopc(t, nil), t.TempDir()
	backup := string(c.files["actions.go"].Data)
	c.files["_actions.go"] = &fstest.MapFile{Data: []byte(backup)}
	c.files["actions_old.go"] = &fstest.MapFile{Data: []byte("//go:build ignore\n\n" + backup)}
	c.files["actions_plan9.go"] = &fstest.MapFile{Data: []byte(backup)}
	adopted, err := fork.Adopt(c.entry, nil)
	if err != nil {
		t.Fatal(err)
	}
	files := variant.Of(&adopted)
	if len(files.Changes) > 0 {
		t.Errorf("the backups count as changes of %s", files.Changes[0].File)
	}

	// Earlier releases listed the backups in their evidence.
	c.expect(t, "report --rms 2 --proof none --short --out "+dir, 0)
	path := filepath.Join(dir, "evidence.json")
	evidence, err := os.ReadFile(path)
	listed, _ := json.Marshal(files.ChangesWithIgnored())
	earlier := strings.Replace(string(evidence), `"changes": []`, `"changes": `+string(listed), 1)
	if err != nil || !strings.Contains(earlier, "_actions.go") {
		t.Fatalf("the evidence has no list of changes: %v", err)
	}
	if err := os.Remove(filepath.Join(dir, "report.pdf")); err != nil { // it belongs to the unchanged evidence
		t.Fatal(err)
	}
	for format, status := range map[string]int{input.EvidenceFormat: 16, "mcheck evidence 11": 0} {
		stored := strings.Replace(earlier, input.EvidenceFormat, format, 1)
		if err := os.WriteFile(path, []byte(stored), 0o666); err != nil {
			t.Fatal(err)
		}
		c.expect(t, "verify "+path, status, "changed lines")
	}
}
