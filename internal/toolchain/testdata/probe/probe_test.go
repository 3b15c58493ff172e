package probe

import (
	"fmt"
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
