package mirror

import (
	"context"
	"slices"
	"sync"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// hashVariables returns the hashes of the variables by pair, side and node, or nil if ctx ends. A variable has far
// fewer values than there are states, and viewing a state is slow, so each value is hashed once.
func (c *comparison) hashVariables(ctx context.Context, pairs [][2]*variable) map[int]*[2][]uint64 {
	hashes, forms := map[int]*[2][]uint64{}, make([]*form, len(pairs))
	for k := range pairs {
		hashes[k], forms[k] = &[2][]uint64{{0}, {0}}, newForm()
	}
	var fingerprints []uint64
	for side, g := range c.graphs {
		holders, known := make([]int, len(pairs)), make([]map[uint64]uint64, len(pairs))
		for k, pair := range pairs {
			holders[k], known[k] = c.holder(g, pair[side]), map[uint64]uint64{}
		}
		for n := 1; n <= g.states() && len(pairs) > 0; n++ {
			if ctx.Err() != nil {
				return nil
			}
			g.worker.LoadRaw([]byte(g.nodes[n].state))
			fingerprints = g.worker.VariableValues(fingerprints[:0])
			state := sync.OnceValue(func() machine.Value { return Contents(g.model, g.worker.State()) })
			for k, pair := range pairs {
				identity := uint64(n)
				if holders[k] >= 0 {
					identity = fingerprints[holders[k]]
				}
				hash, found := known[k][identity]
				if !found {
					hash = c.hash(forms[k].normal(pair[side].in(state()), g.side))
					known[k][identity] = hash
				}
				hashes[k][side] = append(hashes[k][side], hash)
			}
		}
	}
	return hashes
}

// holder returns the position of the engine's variable that determines the value of v, or -1.
func (c *comparison) holder(g *graph, v *variable) int {
	_, displayed := g.model.State.MethodByName("Display")
	if displayed || c.aliased && g.side == Module { // what is shown under a name may depend on any variable
		return -1
	}
	if k := slices.Index(g.machine.Variables, v.name); k >= 0 {
		return k
	}
	return slices.Index(g.machine.Variables, v.path[0])
}
