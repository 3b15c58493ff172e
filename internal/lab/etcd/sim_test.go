package etcd

import (
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// TestSimulation is a simulation test: mcheck sim runs it with many seeds and stalls its goroutines.
func TestSimulation(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		limits := simnet.Limits{Nodes: []int{3}, Length: 8 * time.Second, Crashes: true}
		events := simnet.Cluster(t, limits, func(n *simnet.Network, servers int) simnet.System {
			return System(n, servers, false)
		})
		for _, e := range events {
			if e.Kind == simnet.Panicked {
				t.Errorf("s%d panicked: %s", e.Node, e.Text)
			}
		}
		for _, v := range figure2.Judge(3, events).Violations {
			t.Errorf("%s is violated at %v", v.Name, events[v.At].At)
		}
	})
}
