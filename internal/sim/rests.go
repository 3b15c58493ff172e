package sim

import (
	"context"
	"math"

	"github.com/mcheck/mcheck/simnet"
)

// restlessPasses has the values of Task.Restless to try. The second is for a test that also has a loop that waits for
// the clock.
var restlessPasses = []int{math.MaxInt32, 1_000_000}

// doubtRests repeats a failed run of a wrapped test without the sleep of its long loops. A loop that ends by itself
// takes no time in a bubble, so the first repetition that ends has the verdict.
func (p *Program) doubtRests(ctx context.Context, task simnet.Task, r *Run) (*Run, error) {
	known, _ := p.polls.Load(task.Test)
	stuck, _ := known.(int)
	if stuck == len(restlessPasses) || task.Restless > 0 || r.Problem == nil || !r.rested {
		return r, nil
	}
	limited, cancel := context.WithTimeout(ctx, 2*p.Patience) // a loop may send reports forever
	defer cancel()
	restless := task
	restless.Restless = restlessPasses[stuck]
	switch again, err := p.run(limited, restless); {
	case err != nil && (ctx.Err() != nil || limited.Err() == nil):
		return nil, err
	case err != nil || again.Problem != nil && again.Problem.stuck():
		p.polls.Store(task.Test, stuck+1)
		return p.doubtRests(ctx, task, r)
	default:
		return again, nil
	}
}
