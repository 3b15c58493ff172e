package edits

import (
	"cmp"
	"os"
	"os/exec"
	"testing"
	"time"
)

// BenchmarkHarmlessEdit reports the CPU time of the plain check of a harmless edit of Raft, as a multiple of that of
// the same check without its searches for progress.
func BenchmarkHarmlessEdit(b *testing.B) {
	const name = "leader-as-vote"
	program := build(b, cmp.Or(*keep, b.TempDir()), []string{name})
	args := []string{name, "--workers=1"}
	if testing.Short() {
		args = append(args, "--terms=1", "--log=0")
	}
	run := func(flags ...string) time.Duration { return cpuTime(b, program, append(args, flags...)...) }
	var plain, onlySafety time.Duration
	for b.Loop() {
		plain += run()
		onlySafety += run("--liveness=false")
	}
	b.ReportMetric(float64(plain)/float64(onlySafety), "x-safety")
}

// BenchmarkWaiting reports the CPU time of the plain check of three edits of Raft, as a multiple of that of the same
// check in the program that the variable MCHECK_BASE names. That is a program with these copies that was built, with
// the flag -keep, in a checkout of another commit. Without the variable, it reports the seconds.
func BenchmarkWaiting(b *testing.B) {
	names := []string{"raft-vote-unrecorded", "raft-equivalent", "raft-prevote"}
	if testing.Short() {
		names = names[:1]
	}
	program := build(b, cmp.Or(*keep, b.TempDir()), names)
	for _, name := range names {
		b.Run(name, func(b *testing.B) {
			var ours, base time.Duration
			for b.Loop() {
				ours += cpuTime(b, program, name, "--workers=1")
				if other := os.Getenv("MCHECK_BASE"); other != "" {
					base += cpuTime(b, other, name, "--workers=1")
				}
			}
			if base == 0 {
				b.ReportMetric(ours.Seconds()/float64(b.N), "cpu-s/op")
				return
			}
			b.ReportMetric(float64(ours)/float64(base), "x-base")
		})
	}
}

// cpuTime runs a check that must reach a verdict, without reusing earlier searches.
func cpuTime(b *testing.B, program string, args ...string) time.Duration {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), program, args...)
	cmd.Env = append(cmd.Environ(), "MCHECK_REUSE=off")
	if out, err := cmd.CombinedOutput(); headline.Find(out) == nil {
		b.Fatalf("%v\n%s", err, out)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}
