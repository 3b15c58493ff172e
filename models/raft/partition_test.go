package raft_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

// wiringOf numbers the networks of some servers. Each bit of the number stands for one direction of one link.
func wiringOf(servers, number int) wiring {
	network := make(wiring, servers)
	for from := range network {
		network[from] = make([]bool, servers)
		for to := range network[from] {
			network[from][to] = from == to || number&1 == 1
			if from != to {
				number >>= 1
			}
		}
	}
	return network
}

// connecting returns the network in which the servers of each group hear each other. They count from 1.
func connecting(servers int, groups ...[]int) wiring {
	network := wiringOf(servers, 0)
	for _, group := range groups {
		for _, from := range group {
			for _, to := range group {
				network[from-1][to-1] = true
			}
		}
	}
	return network
}

// String returns the network as --partition takes it.
func (w wiring) String() string {
	var parts []string
	for from := range w {
		parts = append(parts, fmt.Sprint("s", from+1))
		for to := range w {
			if from != to && w[from][to] {
				parts = append(parts, fmt.Sprintf("s%d -> s%d", from+1, to+1))
			}
		}
	}
	return strings.Join(parts, " | ")
}

// shape is the same for networks that differ only in the names of their servers.
func (w wiring) shape(order []int) string {
	var shapes []string
	for i := range w {
		if !slices.Contains(order, i) {
			shapes = append(shapes, w.shape(append(slices.Clone(order), i)))
		}
	}
	if shapes != nil {
		return slices.Min(shapes)
	}
	var links []bool
	for _, from := range order {
		for _, to := range order {
			links = append(links, w[from][to])
		}
	}
	return fmt.Sprint(links)
}

// networksOf returns one network of each shape.
func networksOf(servers int) (all []wiring) {
	seen := map[string]bool{}
	for number := range 1 << (servers * (servers - 1)) {
		if w := wiringOf(servers, number); !seen[w.shape(nil)] {
			seen[w.shape(nil)] = true
			all = append(all, w)
		}
	}
	return all
}

// checkProgress checks the form for progress at the constants that the command line chooses.
func checkProgress(t *testing.T, typed map[string]int, bug string, broken catalog.BrokenLinks) *explorer.Result {
	t.Helper()
	values := raft.Protocol.Liveness.For(typed)
	if broken != nil {
		values["down"] = 0
	}
	c, err := raft.Protocol.Constants(values, bug)
	if err != nil {
		t.Fatal(err)
	}
	model, err := raft.Protocol.New(catalog.WithBrokenLinks(c, broken))
	if err != nil {
		t.Fatal(err)
	}
	options := explorer.CheckOptions{Liveness: true}
	options.SparseLiveness = true
	r, err := explorer.Check(t.Context(), model, options)
	if err != nil {
		t.Fatal(err)
	}
	if broken != nil && slices.ContainsFunc(r.Ledger.Constraints, func(c explorer.Cut) bool { return c.Steps > 0 }) {
		t.Errorf("the search has reached the limit on terms or logs")
	}
	return r
}

func verdictOn(t *testing.T, w wiring, bug string) explorer.Verdict {
	t.Helper()
	broken := func(from, to string) bool { return !w[from[1]-'1'][to[1]-'1'] }
	return checkProgress(t, map[string]int{"nodes": len(w)}, bug, broken).Verdict
}

func compareWithSimulation(t *testing.T, networks []wiring, pasts int) {
	t.Helper()
	verdicts := map[explorer.Verdict]int{}
	for _, w := range networks {
		want := explorer.Violated
		if alwaysSettles(w, pasts) {
			want = explorer.Holds
		}
		if got := verdictOn(t, w, ""); got != want {
			t.Errorf("--partition '%v': the model says %s, and the timed simulation says %s", w, got, want)
		}
		verdicts[want]++
	}
	if len(networks) > 1 && len(verdicts) < 2 {
		t.Errorf("all networks have the same verdict: %v", verdicts)
	}
}

func TestPartitionsOfThreeAgreeWithTimedSimulation(t *testing.T) {
	networks := networksOf(3)
	if len(networks) != 16 { // the number of directed graphs with three unnamed nodes
		t.Fatalf("got %d networks, want 16", len(networks))
	}
	compareWithSimulation(t, networks, 100)
}

func TestPartitionsOfFourAgreeWithTimedSimulation(t *testing.T) {
	slowtest.Skip(t)
	// In most networks of four no server reaches a majority, and the verdict is obvious.
	networks := slices.DeleteFunc(networksOf(4), func(w wiring) bool {
		for i := range w {
			partners := 0
			for j := range w {
				if w[i][j] && w[j][i] {
					partners++
				}
			}
			if partners > 2 {
				return false
			}
		}
		return true
	})
	if os.Getenv("MCHECK_FULL") == "" {
		rand.New(rand.NewPCG(1, 2)).Shuffle(len(networks), func(i, j int) {
			networks[i], networks[j] = networks[j], networks[i]
		})
		networks = networks[:30]
	}
	compareWithSimulation(t, networks, 1000)
}

// The centre of a star is the only server that can win. If its log is too old, the last leader must not be left to
// repair it in every run, although the bound allows only one term.
func TestTheCentreOfAStarCanBeOutdated(t *testing.T) {
	star := connecting(4, []int{1, 2}, []int{1, 3}, []int{1, 4})
	if got := verdictOn(t, star, ""); got != explorer.Violated {
		t.Errorf("got %s, want a violation", got)
	}
}

// To a majority that is fully connected, servers that are cut off look like servers that have stopped.
func TestAConnectedMajorityAgreesWithDown(t *testing.T) {
	bugs := []string{"", raft.KeepVote, raft.IgnoreTerm, raft.ResetAlways, raft.SameTimeout, raft.DoubleVote}
	for _, bug := range bugs {
		want := checkProgress(t, map[string]int{"nodes": 3, "down": 1}, bug, nil).Verdict
		if isCorrect := bug == ""; (want == explorer.Holds) != isCorrect {
			t.Errorf("with the bug %q, --down 1 says %s", bug, want)
		}
		if got := verdictOn(t, connecting(3, []int{1, 2}), bug); got != want {
			t.Errorf("with the bug %q: got %s, but --down 1 says %s", bug, got, want)
		}
	}
	if testing.Short() {
		return
	}
	for _, side := range [][]int{{1, 2, 3}, {1, 2, 3, 4}, {1, 2}} {
		want := checkProgress(t, map[string]int{"nodes": 5, "down": 5 - len(side)}, "", nil).Verdict
		if got := verdictOn(t, connecting(5, side), ""); got != want {
			t.Errorf("with %d of 5 connected: got %s, but --down says %s", len(side), got, want)
		}
	}
}
