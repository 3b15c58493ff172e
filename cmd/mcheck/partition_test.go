//go:build unix

package main

import (
	"io"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// BenchmarkPartition measures questions about five nodes, with their larger bounds, against plain "mcheck raft".
func BenchmarkPartition(b *testing.B) {
	example, err := os.ReadFile("../../examples/runs/partition-raft.txt")
	if err != nil {
		b.Fatal(err)
	}
	cut, _, _ := strings.Cut(string(example), "ClientRequest")
	healed, _, _ := strings.Cut(string(example), "s3 -> s1")
	const voted = "RMPrepare(r1) RMPrepare(r2) RMPrepare(r3) RMPrepare(r4) RMPrepare(r5)\n" +
		"r1 r2 r3 r4 r5 -> TM\npartition r1 r2 | others"
	const elects = "raft --partition s1,s2|s3,s4,s5 --reach server[s1].role=leader"
	questions := []struct {
		name, args, story string
		status            int
	}{
		{"blocked", "twopc --story - --reach rmState[r1]#prepared", voted, 14},
		{"minority commits", "raft --story - --reach server[s1].commitIndex>0", cut, 14},
		{"majority commits", "raft --story - --reach server[s3].commitIndex>0", cut, 0},
		{"healed", "raft --story - --reach Terms(s1)=(<<2>>)", healed, 0},
		{"minority elects", elects, "", 14},
		{"small quorums", elects + " --bug minority-quorum", "", 0},
		{"minority accepts", "paxos --partition a1,a2|a3,a4,a5 --reach maxVal[a1]=v1", "", 14},
	}
	baseline := "raft"
	if testing.Short() {
		questions, baseline = questions[:1], "raft --terms 1 --log 0"
	}
	plain := cpuOfCommand(b, baseline, "", 0)
	for _, q := range questions {
		b.Run(q.name, func(b *testing.B) {
			total := 0.0
			for b.Loop() {
				total += cpuOfCommand(b, q.args, q.story, q.status)
			}
			b.ReportMetric(total/float64(b.N)/plain, "x-raft")
		})
	}
}

// cpuOfCommand returns the nanoseconds of CPU time that a command takes.
func cpuOfCommand(b *testing.B, args, input string, want int) float64 {
	b.Helper()
	used := func() int64 {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			b.Fatal(err)
		}
		return usage.Utime.Nano() + usage.Stime.Nano()
	}
	b.Setenv("XDG_CACHE_HOME", b.TempDir())
	program, before := cli.Program{Models: []catalog.Entry{paxos.Protocol, raft.Protocol, twopc.Protocol}}, used()
	status := program.Run(b.Context(), strings.Fields("mcheck "+args), strings.NewReader(input), io.Discard, io.Discard)
	if status != want {
		b.Fatalf("%s: status %d; want %d", args, status, want)
	}
	return float64(used() - before)
}
