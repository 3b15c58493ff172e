package sim

import (
	"context"

	"github.com/mcheck/mcheck/simnet"
)

// aimedFrom is the seed after which switches aim at single visits.
const aimedFrom = 100

// countVisits sets Task.Visits for the later seeds of a wrapped test, unless it has a Cluster or fails undisturbed.
// The counts are the same whichever run asks first.
func (p *Program) countVisits(ctx context.Context, task *simnet.Task) error {
	if task.Seed <= aimedFrom {
		return nil
	}
	counts, ok := p.counted.Load(task.Test)
	if !ok {
		r, err := p.run(ctx, simnet.Task{
			Test: task.Test, Seed: 1, Plan: &simnet.Plan{Seed: 1, Switches: true}, NoEvents: true, Count: true,
		})
		if err != nil {
			return err
		}
		counts, _ = p.counted.LoadOrStore(task.Test, r.end.Visits)
	}
	task.Visits = counts.(*simnet.VisitCounts)
	return nil
}
