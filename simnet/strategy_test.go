package simnet

import (
	"testing"
	"time"
)

func TestStallsAtPartitions(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name        string
		node        int
		now         time.Duration
		least, most time.Duration
	}{
		{"before the partition", 2, 900 * ms, 0, 0},
		{"cut off, until shortly after the heal", 2, 1100 * ms, 440 * ms, 1400 * ms},
		{"in the majority", 0, 1100 * ms, 0, 0},
		{"not a node", NoNode, 1100 * ms, 0, 0},
		{"long after the partition began", 2, 1300 * ms, 0, 0},
		{"after the heal", 2, 1550 * ms, 0, 0},
		{"limited by Longest", 1, 3000 * ms, 2000 * ms, 2000 * ms},
		{"limited by Until", 0, 7000 * ms, 100 * ms, 100 * ms},
	} {
		for seed := range uint64(20) {
			d := &disturbance{
				seed: seed, plan: &Plan{Nodes: 3},
				draw: &Stalls{Share: 1, Longest: 2000 * ms, Until: 7100 * ms, AtPartitions: true},
				links: []Step{
					{At: 1000 * ms, Do: Partition, Nodes: []int{0, 1}}, {At: 1500 * ms, Do: Heal},
					{At: 3000 * ms, Do: Partition, Nodes: []int{1}}, {At: 7000 * ms, Do: Partition, Nodes: []int{0}},
					{At: 7500 * ms, Do: Heal},
				},
			}
			if got := d.drawStall(&site{}, &visits{}, c.node, c.now); got < c.least || got > c.most {
				t.Errorf("%s, seed %d: stall of %v, expected %v to %v", c.name, seed, got, c.least, c.most)
			}
		}
	}
}

func TestSweeps(t *testing.T) {
	for total, want := range map[int]int{50: 2, 201: 6, 1000: 6, 4096: 6} {
		counts, hits, handedOver := VisitCounts{Total: total}, map[int]int{}, map[int]int{}
		for seed := range max(counts.LastSweep(), 2000) + 100 {
			visit, handovers := counts.sweptVisit(seed)
			hits[visit]++
			handedOver[visit] += min(len(handovers), 1)
		}
		for visit := 1; visit <= total; visit++ {
			if hits[visit] != want || handedOver[visit] != 2 {
				t.Fatalf("visit %d of %d has %d seeds, %d with handovers; want %d and 2",
					visit, total, hits[visit], handedOver[visit], want)
			}
		}
	}
}
