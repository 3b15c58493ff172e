package tla

import (
	"context"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla/unbounded"
)

// ProveAllSizes implements allsizes.Prover.
func (n *named) ProveAllSizes(ctx context.Context, req allsizes.Request) (*allsizes.Result, error) {
	return unbounded.Prove(ctx, n.module, req)
}
