package probe

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// TestProbe runs a plan with stalls, and prints what the build supports.
func TestProbe(t *testing.T) {
	known := false
	p := simnet.Plan{Seed: 1, Nodes: 1, Length: time.Second}
	p.DrawStalls(time.Second)
	p.Run(t, func(n *simnet.Network) simnet.System {
		return simnet.System{Start: func(node *simnet.Node) { node.Do(func() { known = n.Running() == node }) }}
	})
	fmt.Printf("deterministic: %v, node known: %v\n", simnet.Deterministic(), known)
}

// TestRace has a data race between goroutines that pass hooks but share no lock.
func TestRace(t *testing.T) {
	shared := 0
	p := simnet.Plan{Seed: 1, Nodes: 2, Length: time.Second, Yield: 0.5}
	p.Run(t, func(*simnet.Network) simnet.System {
		return simnet.System{Start: func(*simnet.Node) {
			go func() {
				var own sync.Mutex
				for range 10 {
					own.Lock()
					shared++
					own.Unlock()
				}
			}()
		}}
	})
}
