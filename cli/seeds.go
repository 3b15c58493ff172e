package cli

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math"
	"strconv"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/show/display"
)

// consistentSeeds checks the flags that belong to --seeds.
func (c *check) consistentSeeds() error {
	switch walking := c.simulating || c.simulate.value; {
	case c.shards.running() && !walking:
		return usagef("--shard requires --simulate or sweep: an exhaustive search has no independent parts")
	case c.seeds.given && !walking:
		return usagef("--seeds requires --simulate")
	case c.shards.active() && !c.seeds.given:
		return usagef("--shard divides a simulation by seed; add --seeds N to run --walks walks with each of N seeds")
	case c.shards.active() && c.from.value == "-":
		return usagef("--shard requires a file for --from, not standard input")
	case c.seeds.given && c.seed.value > math.MaxInt64-uint64(c.seeds.value-1):
		return usagef("--seed and --seeds exceed the largest seed, %d", math.MaxInt64)
	}
	return nil
}

// runSeeds is search.Run for --seeds. A shard writes its file, and has no result.
func (c *check) runSeeds(
	ctx context.Context, constants catalog.Constants, req search.Request, live *progress,
) (r *search.Result, err error) {
	outer := live.outer
	req.Seeds = &search.Seeds{Count: c.seeds.value, Finished: func() {
		outer.done++
		live.setOuter(outer)
	}}
	if c.shards.merging() {
		req.Seeds.Shards, err = readShards(&c.shards, func(p shard.Part, t search.Tally) bool {
			return t.Finding != nil || p.Size(c.seeds.value) == 0 || t.Total != nil && t.Total.Verdict == explorer.Incomplete
		})
		if err != nil {
			return nil, err
		}
	} else {
		outer = work{label: "seed", total: uint64(c.shards.part.value.Size(c.seeds.value))}
		live.setOuter(outer)
	}
	if c.shards.running() {
		tally, err := search.Shard(ctx, c.entry, constants, req, c.shards.part.value)
		if err != nil && tally.Finding == nil {
			return nil, err
		}
		return nil, c.shards.write(tally, tally.Finding != nil, err)
	}
	if r, err = search.Run(ctx, c.entry, constants, req); err != nil || r.Verdict == explorer.Incomplete {
		return r, err
	}
	c.seeds.given = false // the suggested commands repeat only the seed with the finding
	return r, c.seed.Set(strconv.FormatUint(r.Options.Seed, 10))
}

// setShardInputs identifies what a simulation reads besides the executable: a TLA+ module, and the trace of --from.
func (c *check) setShardInputs(from *display.Saved) error {
	if !c.shards.active() || !c.seeds.given {
		return nil
	}
	sources, err := codeIdentity(c.entry)
	if err != nil {
		return err
	}
	inputs, err := json.Marshal([]any{sources, from})
	if err != nil {
		return err
	}
	return c.shards.setInputs(fmt.Sprintf("sha256:%x", sha256.Sum256(inputs)))
}
