package statespace

import (
	"context"
	"math/rand/v2"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// reachable holds reachable states within the model's constraints.
type reachable struct {
	machine.Ignore
	states []unsafe.Pointer
	all    bool  // there are no others
	err    error // the failure of the model that ended the search

	machine *machine.Machine
	worker  machine.Worker
	seen    map[uint64]bool
	open    [][]byte
}

// reach visits about limit reachable states. It expands the first half in breadth-first order, and then prefers
// recent states, so as to see the values that only long behaviours produce.
func reach(ctx context.Context, m *machine.Machine, most int) *reachable {
	r := &reachable{machine: m, worker: m.NewWorker(), seen: map[uint64]bool{}}
	if failure := limit.Call(func() { r.search(ctx, most) }); failure != nil {
		r.err = failure
	}
	r.worker, r.seen, r.open = nil, nil, nil
	return r
}

func (r *reachable) search(ctx context.Context, limit int) {
	r.worker.Keep(true)
	skipped := false
	r.worker.Initial(func() {
		if len(r.states) >= limit || ctx.Err() != nil {
			skipped = true
			r.worker.Enough()
		} else if r.worker.Within(false) < 0 {
			r.Successor(0, r.worker.Fingerprint())
		}
	})
	rng := rand.New(rand.NewPCG(1, 1))
	for len(r.open) > 0 && len(r.states) < limit && ctx.Err() == nil {
		k := 0
		switch n := len(r.open); {
		case len(r.states) < limit/2:
		case rng.IntN(64) == 0:
			k = rng.IntN(n)
		default:
			k = n - 1 - rng.IntN(min(n, 4))
		}
		state := r.open[k]
		if k == 0 {
			r.open = r.open[1:]
		} else {
			r.open[k] = r.open[len(r.open)-1]
			r.open = r.open[:len(r.open)-1]
		}
		r.worker.LoadRaw(state)
		r.worker.Expand(r, false)
	}
	r.all = len(r.open) == 0 && !skipped
}

// Successor implements machine.Sink.
func (r *reachable) Successor(_ machine.Instance, fp uint64) {
	if !r.seen[fp] {
		r.seen[fp] = true
		r.states = append(r.states, r.machine.Clone(machine.Current(r.worker)))
		r.open = append(r.open, r.worker.EncodeRaw(nil))
	}
}
