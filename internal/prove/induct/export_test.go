package induct

import (
	"context"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// CheckPruned is Check, which gives up states however few there are.
func CheckPruned(ctx context.Context, n *machine.Inductive, opts Options) (*Result, error) {
	r := newRun(n, opts.complete())
	if r.mode == All {
		r.mode = Pruned
	}
	total, err := r.walk(ctx)
	if err != nil {
		return nil, err
	}
	return r.result(ctx, total), nil
}
