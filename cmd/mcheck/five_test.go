package main

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// BenchmarkProofEndsSearch reports the CPU time of commands for five nodes, with an empty solver cache, as a multiple
// of that of a plain check of Raft. The time includes the solvers.
func BenchmarkProofEndsSearch(b *testing.B) {
	if _, err := exec.LookPath("z3"); err != nil {
		b.Skip("z3 is not installed")
	}
	const cut, leaders = "--partition=s1 s2 | s3 s4 s5", "--reach=server[s1].role = leader && server[s3].role = leader"
	cases := [][]string{ // each has its name first
		{"paxos", "paxos", "--acceptors=5"},
		{"raft", "raft", "--nodes=5"},
		{"partition", "raft", cut},
		{"each-side", "raft", cut, leaders},
		{"one-term", "raft", "--nodes=5", leaders + " && server[s1].currentTerm = server[s3].currentTerm"},
	}
	if testing.Short() {
		cases = cases[:1]
	}
	program := filepath.Join(b.TempDir(), "mcheck.exe")
	if out, err := exec.CommandContext(b.Context(), "go", "build", "-o", program, ".").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	run := func(b *testing.B, args ...string) time.Duration {
		b.Helper()
		cmd, cache := exec.CommandContext(b.Context(), program, args...), b.TempDir()
		cmd.Env = append(cmd.Environ(), "MCHECK_REUSE=off", "HOME="+cache, "XDG_CACHE_HOME="+cache, "LocalAppData="+cache)
		out, err := cmd.CombinedOutput()
		if !strings.Contains(string(out), "HOLDS:") && !strings.Contains(string(out), "NOT REACHABLE:") {
			b.Fatalf("%v\n%s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	unit := run(b, "raft")
	for _, c := range cases {
		b.Run(c[0], func(b *testing.B) {
			var cpu time.Duration
			for b.Loop() {
				cpu = run(b, c[1:]...)
			}
			b.ReportMetric(float64(cpu)/float64(unit), "x-raft")
		})
	}
}
