package sim

import (
	"context"

	"github.com/mcheck/mcheck/simnet"
)

// doubtRests repeats a failed run of a wrapped test without the sleep of its busy loops. A loop that ends by itself
// takes no time in a bubble, so the repetition has the verdict unless it does not end.
func (p *Program) doubtRests(ctx context.Context, task simnet.Task, r *Run) (*Run, error) {
	if _, polls := p.polls.Load(task.Test); polls || r.Problem == nil || !r.rested {
		return r, nil
	}
	limited, cancel := context.WithTimeout(ctx, 2*p.Patience) // a loop may send reports forever
	defer cancel()
	task.Restless = true
	switch again, err := p.run(limited, task); {
	case err != nil && (ctx.Err() != nil || limited.Err() == nil):
		return nil, err
	case err != nil || again.Problem != nil && again.Problem.stuck():
		p.polls.Store(task.Test, true)
		return r, nil
	default:
		return again, nil
	}
}
