package raft_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/raft"
)

// outlookOn asks about a network with low bounds on the past, on which the cases do not depend.
func outlookOn(t *testing.T, w wiring) *catalog.Outlook {
	t.Helper()
	asked, err := question.Ask(&raft.Protocol, asking.Question{
		Partition: w.String(), Progress: true, Method: asking.Latest,
	})
	if err != nil {
		t.Fatal(err)
	}
	values := search.SizeUnderPartition(&raft.Protocol, map[string]int{"nodes": len(w), "terms": 1, "log": 0}, "")
	at, err := asked.Constants(values, "")
	if err != nil {
		t.Fatal(err)
	}
	req := search.Request{Options: explorer.CheckOptions{Liveness: true}, Fixed: values}
	r, err := search.Decide(t.Context(), asked, at, req)
	if err != nil || r.Basis.Outlook == nil {
		t.Fatalf("%v: got %+v, %v; want an outlook", w, r, err)
	}
	return r.Basis.Outlook
}

// compareCases simulates each case in which one server leads, and random pasts if the answer is "never".
func compareCases(t *testing.T, w wiring, o *catalog.Outlook) {
	t.Helper()
	isNever := func(f catalog.Frequency) bool { return f == catalog.Never || f == catalog.NeverLasting }
	for seed := range uint64(4) {
		if isNever(o.Progress) && settlesAfter(w, seed, (*timedCluster).prepare) {
			t.Errorf("%v: the answer is %s, but the simulation settles", w, o.Progress)
		}
	}
	for _, c := range o.Cases {
		names, rest, isLed := strings.Cut(c.When, " leads")
		for leader := range w {
			if !isLed || names != "any server" && !strings.Contains(names, fmt.Sprint("s", leader+1)) {
				continue
			}
			settles := settlesAfter(w, 1, func(c *timedCluster) {
				c.reaches = func(int, int) bool { return true }
				c.stand(leader)
				if c.deliverAll(); strings.Contains(rest, "new entry") {
					c.servers[leader].log = []int{1}
				}
			})
			if c.Progress == "" || settles && isNever(c.Progress) || !settles && c.Progress == catalog.Always {
				t.Errorf("%v: if %s, got %q, but the simulation with s%d says %t", w, c.When, c.Progress, leader+1, settles)
			}
		}
	}
}

func TestCasesOfThreeAgreeWithTimedSimulation(t *testing.T) {
	slowtest.Skip(t)
	networks := networksOf(3)
	for _, w := range networks[:len(networks)-1] { // the last has no broken link
		o := outlookOn(t, w)
		if compareCases(t, w, o); o.Progress == "" {
			t.Errorf("%v: the answer is not definite", w)
		}
	}
}

// In a ring, two servers do not hear the leader, and one of them talks to its follower. In a chain, the same is true of
// every leader, but s5 may have been elected before s2 was, and then keeps s4 from timing out.
func TestNeverAllowsForVotesFromBeforeTheCut(t *testing.T) {
	slowtest.Skip(t)
	links := [][]int{{1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 1}}
	chain, ring := connecting(5, links[:4]...), connecting(5, links...)
	if o := outlookOn(t, ring); o.Progress != catalog.NeverLasting {
		t.Errorf("the ring has %+v", o)
	}
	if o := outlookOn(t, chain); o.Progress != catalog.Sometimes {
		t.Errorf("the chain has %+v", o)
	}
	twoLeaders := func(c *timedCluster) {
		c.reaches = func(int, int) bool { return true }
		c.stand(4)
		c.deliverAll()
		c.reaches = func(from, to int) bool { return max(from, to) < 3 }
		c.stand(1)
		c.deliverAll()
	}
	if !settlesAfter(chain, 1, twoLeaders) {
		t.Error("the simulated chain does not settle")
	}
}

func TestADeafServerHasBothCases(t *testing.T) {
	deaf := connecting(3, []int{1, 2})
	deaf[2][0], deaf[2][1] = true, true
	o := outlookOn(t, deaf)
	for when, remedy := range map[string]string{"s3 leads": "CheckQuorum", "s1 or s2 leads": "PreVote"} {
		if !slices.ContainsFunc(o.Cases, func(c catalog.OutlookCase) bool {
			return strings.HasPrefix(c.When, when) && strings.HasPrefix(c.Remedy, remedy)
		}) {
			t.Errorf("%+v does not recommend %s if %s", o, remedy, when)
		}
	}
}

// In a star, only the centre can win, and one entry decides that. In the last network, s3, s4 and s5 need the votes of
// all their partners, and form a chain with s5 in the middle. All three lose only if s5 is behind s3 or s4, and that
// server is in turn behind its other partner, which takes three lengths.
func TestDecisiveLog(t *testing.T) {
	for _, c := range []struct {
		network wiring
		want    int
	}{
		{connecting(5, []int{1, 2, 3}), 0},
		{connecting(5, []int{1, 2}, []int{1, 3}, []int{1, 4}, []int{1, 5}), 1},
		{connecting(5, []int{1, 4}, []int{2, 3}, []int{3, 5}, []int{4, 5}), 2},
	} {
		at, err := raft.Protocol.Constants(search.SizeUnderPartition(&raft.Protocol, map[string]int{"nodes": 5}, ""), "")
		if err != nil {
			t.Fatal(err)
		}
		at = catalog.WithBrokenLinks(at, func(from, to string) bool { return !c.network[from[1]-'1'][to[1]-'1'] })
		if got := raft.Protocol.Liveness.Partition.Decisive(at)["log"]; got != c.want {
			t.Errorf("%v: got %d entries, want %d", c.network, got, c.want)
		}
	}
}
