package induct

import (
	"context"

	"github.com/mcheck/mcheck/internal/machine"
)

// CheckPruned is Check, which gives up states however few there are.
func CheckPruned(ctx context.Context, n *machine.Inductive, opts Options) (*Result, error) {
	result, _, err := check(ctx, n, opts.complete(), 0)
	return result, err
}
