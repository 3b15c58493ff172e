package lab

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// A written test fails until the bug is fixed, also after an edit has moved the line at which a goroutine must stall.
func TestWrittenTestFollowsEdits(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip(err)
	}
	const bug = "args.Term = rf.currentTerm; "
	source := copyExample(t)
	file := filepath.Join(source, "raft1", "replication.go")
	edit(t, file, "", "\tvar reply AppendReply\n", "\trf.mu.Lock(); "+bug+"rf.mu.Unlock(); var reply AppendReply\n")
	target, err := Find(t.Context(), source, "./raft1")
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Workers: 1, Time: 5 * time.Minute, Seed: 1}
	found, err := p.Explore(t.Context(), o)
	if err != nil || found.Failure == nil {
		t.Fatal(found, err)
	}
	f, err := p.Retell(t.Context(), *found.Failure, o)
	if err != nil || !hasStalls(f.Plan) {
		t.Fatalf("expected a run with stalls: %v", err)
	}
	command, err := target.WriteTest(t.TempDir(), f.Plan)
	if err != nil {
		t.Fatal(err)
	}
	edit(t, file, "// A new first line.\n\n")
	out, _ := exec.CommandContext(t.Context(), "sh", "-c", command).CombinedOutput()
	if !strings.Contains(string(out), "Election Safety is violated") {
		t.Errorf("with the bug:\n%s", out)
	}
	edit(t, file, "", bug, "")
	if out, err := exec.CommandContext(t.Context(), "sh", "-c", command).CombinedOutput(); err != nil {
		t.Errorf("without the bug: %v\n%s", err, out)
	}
}
