package edits

import (
	"cmp"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// BenchmarkHarmlessEdit reports the CPU time of the plain check of a harmless edit of Raft, as a multiple of that of
// the same check without its searches for progress.
func BenchmarkHarmlessEdit(b *testing.B) {
	const name = "leader-as-vote"
	program := build(b, cmp.Or(*keep, b.TempDir()), []string{name})
	args := []string{name, "--workers=1"}
	if slowtest.Short(b) {
		args = append(args, "--terms=1", "--log=0")
	}
	run := func(flags ...string) time.Duration {
		cmd := exec.CommandContext(b.Context(), program, append(args, flags...)...)
		cmd.Env = append(cmd.Environ(), "MCHECK_REUSE=off")
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "HOLDS") {
			b.Fatalf("%v\n%s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	var plain, onlySafety time.Duration
	for b.Loop() {
		plain += run()
		onlySafety += run("--liveness=false")
	}
	b.ReportMetric(float64(plain)/float64(onlySafety), "x-safety")
}
