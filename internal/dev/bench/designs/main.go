// Command designs checks one of six models that are written in ordinary Go, with maps, slices and interfaces:
// designs NAME. It uses one worker, and prints the counts and a digest of the states, which no speed-up may change.
package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/paxos"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/ptwopc"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/raft"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/readindex"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/replicaset"
	"github.com/mcheck/mcheck/internal/dev/bench/designs/internal/river"
	"github.com/mcheck/mcheck/spec"
)

var designs = map[string]spec.Checkable{
	"paxos": paxos.Config{Servers: 3, Proposers: 2}.Model(),
	"ptwopc": ptwopc.Config{
		Clients: []string{"c1", "c2"}, Participants: []string{"p1", "p2", "p3"}, AllowNewer: true,
	}.Model(),
	"raft":       raft.Config{Nodes: 3, Terms: 1, Log: 3}.Model(),
	"readindex":  readindex.Config{Reads: 1, Retries: 1, FreshCtx: true}.Model(),
	"replicaset": replicaset.Config{Replicas: 2, Generations: 8, ClearOnDelete: true}.Model(),
	"river": river.Config{
		Jobs: []string{"j1", "j2"}, Workers: []string{"w1", "w2"}, MaxTime: 4, MaxAttempts: 2, StuckAfter: 1,
		CheckState: true, CheckHorizon: true,
	}.Model(),
}

// check checks a design as a test does, but with one worker.
func check(ctx context.Context, design spec.Checkable) (*explorer.Result, error) {
	return explorer.Check(ctx, design, explorer.CheckOptions{Options: explorer.Options{Workers: 1}, Liveness: true})
}

// summary returns what must be equal in all versions of mcheck.
func summary(r *explorer.Result) string {
	digest := r.Coverage.Digests[len(r.Coverage.Digests)/2].String()
	return fmt.Sprintf("%s: %d distinct states, %d generated, digest %.8s", r.Verdict, r.Distinct, r.Generated, digest)
}

func main() {
	if len(os.Args) != 2 || designs[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: designs", strings.Join(slices.Sorted(maps.Keys(designs)), "|"))
		os.Exit(2)
	}
	r, err := check(context.Background(), designs[os.Args[1]])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(summary(r))
}
