package edits

import (
	"cmp"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
)

// largeCases returns commands for large clusters that a run answers. Each has its name first.
func largeCases() [][]string {
	cases := [][]string{
		{"edit/any-log", "any-log", "--nodes=5"},
		{"edit/two-copies", "two-copies", "--nodes=5"},
		{"edit/commits-old-term", "commits-old-term", "--nodes=5", "--terms=4"},
	}
	for _, q := range [][2]string{
		{"all-commit", `\A i \in Server : server[i].commitIndex = 1`},
		{"two-terms", `Terms(s1) = <<1, 2>> && server[s1].commitIndex = 2`},
		{"three-leaders", `Cardinality({i \in Server : server[i].role = leader}) = 3`},
	} {
		cases = append(cases, []string{"question/" + q[0], builtIn, "raft", "--nodes=5", "--reach", q[1]})
	}
	sizes := map[string]string{"raft": "--nodes=5", "paxos": "--nodes=5", "pbft": "--nodes=7"}
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &pbft.Protocol} {
		for _, bug := range e.Bugs {
			if at, err := e.Constants(nil, bug.Name); err == nil && !search.InProgressForm(e, at) {
				cases = append(cases, []string{e.Name + "/" + bug.Name, builtIn, e.Name, sizes[e.Name], "--bug", bug.Name})
			}
		}
	}
	return cases
}

// BenchmarkFiveServers reports the CPU time of each case as a multiple of that of a plain check of Raft. A case is
// answered if it gets a run within ten times that, and within 1 GiB.
func BenchmarkFiveServers(b *testing.B) {
	cases, copies := largeCases(), []string{"any-log", "two-copies", "commits-old-term"}
	if testing.Short() {
		cases = [][]string{{"raft/double-vote", builtIn, "raft", "--nodes=5", "--bug", raft.DoubleVote}}
		copies = nil
	}
	program := build(b, cmp.Or(*keep, b.TempDir()), copies)
	run := func(b *testing.B, args ...string) (cpu time.Duration, output string) {
		cmd := exec.CommandContext(b.Context(), program, append(args, "--workers=1", "--mem=1GiB")...)
		cmd.Env = append(cmd.Environ(), "MCHECK_REUSE=off")
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState == nil || !strings.Contains(string(out), "explored") {
			b.Fatalf("%v\n%s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), string(out)
	}
	began := time.Now()
	unit, _ := run(b, builtIn, "raft")
	timeout := "--timeout=" + (12 * time.Since(began)).String()
	for _, c := range cases {
		b.Run(c[0], func(b *testing.B) {
			var cpu time.Duration
			var out string
			for b.Loop() {
				cpu, out = run(b, append(c[1:], timeout)...)
			}
			answered := 0.0
			if hasRun := strings.Contains(out, "VIOLATED:") || strings.Contains(out, "SHOWN:"); hasRun && cpu <= 10*unit {
				answered = 1
			}
			b.ReportMetric(answered, "answered")
			b.ReportMetric(float64(cpu)/float64(unit), "x-raft")
		})
	}
}
