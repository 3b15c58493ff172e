package cli

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/spec"
)

// The walks of one simulation are not independent: each depends on the rounds of the search before it. So the unit
// that --seeds repeats and --shard divides is a whole simulation.

// seedsResult is what the simulations of some seeds have given.
type seedsResult struct {
	Finding *uint64          `json:"finding,omitempty"` // the first seed with a violation, a witness or an error
	Total   *explorer.Result `json:"total,omitempty"`   // of all seeds, if there is no finding
}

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

// checkSeeds is explorer.Check, repeated for each of --seeds until one has a finding. The result is that of this
// seed alone, or else the total of all seeds.
func (c *check) checkSeeds(
	ctx context.Context, model spec.Checkable, opts explorer.CheckOptions, live *progress,
) (*explorer.Result, error) {
	if !c.seeds.given {
		return explorer.Check(ctx, model, opts)
	}
	if c.shards.merging() {
		return c.mergeSeeds(ctx, model, opts)
	}
	var total *explorer.Result
	part := c.shards.part.value
	live.outer = work{label: "seed", total: uint64(part.Size(c.seeds.value))}
	for opts.Seed = range part.Seeds(c.seed.value, c.seeds.value) {
		r, err := explorer.Check(ctx, model, opts)
		switch finding := err != nil || r.Verdict != explorer.Incomplete; {
		case finding && c.shards.running():
			ofInput := errors.As(err, new(*explorer.ModelError)) || errors.As(err, new(*explorer.AstrayError))
			if err != nil && !ofInput {
				return nil, err
			}
			return nil, c.shards.write(seedsResult{Finding: &opts.Seed}, true, err)
		case finding:
			return c.foundWith(opts.Seed, r, err)
		case r.Stopped && c.shards.running():
			return nil, &limit.Error{Reason: r.Reason}
		}
		if total = addSimulation(total, r); r.Stopped {
			total.Reason, total.Stopped = r.Reason, true
			return c.noteSeeds(total, live.outer.done), nil
		}
		live.outer.done++
	}
	if c.shards.running() {
		return nil, c.shards.write(seedsResult{Total: total}, false, nil)
	}
	return c.noteSeeds(total, uint64(c.seeds.value)), nil
}

// setShardInputs identifies what a simulation reads besides the executable: a TLA+ module, and the trace of --from.
func (c *check) setShardInputs(from *render.Saved) error {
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

// mergeSeeds adds up the shards' totals, or repeats the lowest seed with a finding.
func (c *check) mergeSeeds(
	ctx context.Context, model spec.Checkable, opts explorer.CheckOptions,
) (*explorer.Result, error) {
	shards, err := readShards(&c.shards, func(p shard.Part, r seedsResult) bool {
		return r.Finding != nil || p.Size(c.seeds.value) == 0 || r.Total != nil && r.Total.Verdict == explorer.Incomplete
	})
	if err != nil {
		return nil, err
	}
	var total *explorer.Result
	var findings []uint64
	for _, r := range shards {
		if r.Finding != nil {
			findings = append(findings, *r.Finding)
		} else if r.Total != nil {
			total = addSimulation(total, r.Total)
		}
	}
	if findings == nil {
		return c.noteSeeds(total, uint64(c.seeds.value)), nil
	}
	opts.Seed = slices.Min(findings)
	r, err := explorer.Check(ctx, model, opts)
	switch {
	case err != nil || r.Verdict != explorer.Incomplete:
		return c.foundWith(opts.Seed, r, err)
	case r.Stopped:
		return nil, &limit.Error{Reason: fmt.Sprintf("%s while repeating seed %d, which has a finding", r.Reason, opts.Seed)}
	}
	return nil, fmt.Errorf("a shard has a finding with seed %d that does not repeat; the model is not deterministic",
		opts.Seed)
}

// foundWith returns the finding of a seed, and makes the suggested commands repeat only that seed.
func (c *check) foundWith(seed uint64, r *explorer.Result, err error) (*explorer.Result, error) {
	if err != nil {
		return nil, fmt.Errorf("seed %d: %w", seed, err)
	}
	r.Ledger.Notes = append(r.Ledger.Notes, fmt.Sprintf("found with seed %d; the counts are those of this seed", seed))
	r.Elapsed, r.PeakRSS, r.Workers = 0, 0, 0
	c.seeds.given = false
	return r, c.seed.Set(strconv.FormatUint(seed, 10))
}

// noteSeeds says which seeds a total covers.
func (c *check) noteSeeds(total *explorer.Result, finished uint64) *explorer.Result {
	note := fmt.Sprintf("finished %s, starting at %d", display.Count(finished, "seed"), c.seed.value)
	if len(total.Ledger.Refinements) > 0 {
		note += "; the counts of abstract states and steps are the largest of any one seed"
	}
	total.Ledger.Notes = append(total.Ledger.Notes, note)
	return total
}

// maxSeedWarnings bounds the warnings of a total: each seed may show the same overflow with other values.
const maxSeedWarnings = 5

// addSimulation adds to total, which may be nil, a simulation of the same model without a finding, or another total.
// The order of the calls does not matter. A total has no time, memory or workers, so it is the same everywhere.
func addSimulation(total, r *explorer.Result) *explorer.Result {
	if total == nil {
		total, r.Elapsed, r.PeakRSS, r.Workers = r, 0, 0, 0
	} else {
		total.Generated, total.Walks = total.Generated+r.Generated, total.Walks+r.Walks
		total.Warnings = append(total.Warnings, r.Warnings...)
		addLedger(&total.Ledger, &r.Ledger)
		addCoverage(&total.Coverage, &r.Coverage)
	}
	slices.Sort(total.Warnings)
	total.Warnings = slices.Compact(total.Warnings)
	total.Warnings = total.Warnings[:min(len(total.Warnings), maxSeedWarnings)]
	return total
}

func addLedger(l, other *explorer.Ledger) {
	addCut := func(a *explorer.Cut, b explorer.Cut) { a.Steps, a.Ends = a.Steps+b.Steps, a.Ends+b.Ends }
	addEach(l.Bounds, other.Bounds, addCut)
	addEach(l.Constraints, other.Constraints, addCut)
	addEach(l.Witnesses, other.Witnesses, func(a *explorer.Witness, b explorer.Witness) {
		if b.Found && (!a.Found || b.Depth < a.Depth) {
			*a = b
		}
	})
	larger := func(a, b explorer.Part) explorer.Part {
		return explorer.Part{Seen: max(a.Seen, b.Seen), Of: max(a.Of, b.Of), Beyond: max(a.Beyond, b.Beyond)}
	}
	addEach(l.Refinements, other.Refinements, func(a *explorer.Refinement, b explorer.Refinement) {
		a.States, a.Steps = larger(a.States, b.States), larger(a.Steps, b.Steps)
	})
	l.NeverEnabled, l.Notes = common(l.NeverEnabled, other.NeverEnabled), common(l.Notes, other.Notes)
	l.Symmetry, l.Asymmetric = common(l.Symmetry, other.Symmetry), max(l.Asymmetric, other.Asymmetric)
	l.SymmetryImages += other.SymmetryImages
	l.CollisionChance = max(l.CollisionChance, other.CollisionChance)
}

func addCoverage(c, other *explorer.Coverage) {
	addEach(c.Actions, other.Actions, func(a *explorer.ActionCount, b explorer.ActionCount) {
		a.Enabled, a.New = a.Enabled+b.Enabled, a.New+b.New
	})
	addEach(c.Evaluations, other.Evaluations, func(a *explorer.PropertyCount, b explorer.PropertyCount) {
		a.Count += b.Count
	})
	if other.Expanded > 0 {
		c.MinOut, c.MaxOut = min(c.MinOut, other.MinOut), max(c.MaxOut, other.MaxOut)
	}
	c.Expanded += other.Expanded
}

func addEach[T any](to, from []T, add func(*T, T)) {
	for i := range min(len(to), len(from)) {
		add(&to[i], from[i])
	}
}

// common removes from a what is not in b.
func common(a, b []string) []string {
	return slices.DeleteFunc(a, func(s string) bool { return !slices.Contains(b, s) })
}
