package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// largestRaft is the largest size in the README.
var largestRaft = []string{"--nodes=5", "--terms=8", "--log=4", "--crashes=3"}

// sizesOfBug returns the flags of a bug's own constants, of these with each failure turned on, and of the largest size.
// A failure is a switch or a number that is off both by default and at the bug's constants.
func sizesOfBug(b *testing.B, e *catalog.Entry, bug string) [][]string {
	own, err := e.Constants(nil, bug)
	if err != nil {
		b.Fatal(err)
	}
	sizes := [][]string{nil}
	for _, p := range e.Params {
		if p.Choices == nil && p.Default == 0 && own.Int(p.Name) == 0 {
			sizes = append(sizes, []string{fmt.Sprintf("--%s=%v", p.Name, p.Value(1))})
		}
	}
	if e.Name == raft.Protocol.Name {
		sizes = append(sizes, largestRaft)
	}
	return sizes
}

// BenchmarkBugs reports the CPU time and the states of the check of each bug of the main models. A check that takes
// seconds to report few states spends its time on something other than the search for the bug.
func BenchmarkBugs(b *testing.B) {
	program := filepath.Join(b.TempDir(), "mcheck.exe")
	if out, err := exec.CommandContext(b.Context(), "go", "build", "-o", program, ".").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	var checks [][]string
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &twopc.Protocol, &pbft.Protocol, &crdt.Protocol} {
		for _, bug := range e.Bugs {
			for _, size := range sizesOfBug(b, e.Current(), bug.Name) {
				checks = append(checks, slices.Concat([]string{e.Name, "--bug=" + bug.Name}, size))
			}
		}
	}
	if testing.Short() {
		checks = checks[:1]
	}
	for _, args := range checks {
		b.Run(strings.ReplaceAll(strings.Join(args, "/"), "--", ""), func(b *testing.B) { timeBug(b, program, args) })
	}
}

var explored = regexp.MustCompile(`([\d,]+) distinct state`)

// timeBug reads the text of the verdict, because a check with --json does not choose a run to print.
func timeBug(b *testing.B, program string, args []string) {
	var cpu time.Duration
	var states int
	for b.Loop() {
		// Some bugs are too deep for the largest size, so the search has a limit.
		cmd := exec.CommandContext(b.Context(), program, append(args, "--workers=1", "--timeout=20s")...)
		out, err := cmd.CombinedOutput()
		if status := cmd.ProcessState.ExitCode(); status == 2 || status == 10 {
			b.Skipf("the model rejects these constants: %s", out)
		}
		counts := explored.FindAllSubmatch(out, -1)
		if counts == nil {
			b.Fatalf("%v\n%s", err, out)
		}
		states, _ = strconv.Atoi(strings.ReplaceAll(string(counts[len(counts)-1][1]), ",", "")) // it has only digits
		cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	b.ReportMetric(cpu.Seconds(), "CPU-s")
	b.ReportMetric(float64(states), "states")
}
