package cli

import (
	"context"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/internal/shard"
	"github.com/mcheck/mcheck/lab"
)

// beginShards checks the flags of a shard or a merge. Several submissions are divided by submission, and a single
// one by seed.
func (l *laboratory) beginShards(args []string) error {
	switch bySeed := l.shards.active() && len(args) <= 1; {
	case bySeed && l.tests.given:
		return usagef("--shard with --tests divides the work by submission, so it needs several submissions")
	case bySeed && !l.seeds.given:
		return usagef("--shard divides the runs of one submission by seed; add --seeds N")
	}
	return l.shards.begin(args, len(args) > 1)
}

// sharesSeeds reports whether the seeds of the current submission are divided among shards.
func (l *laboratory) sharesSeeds() bool { return l.shards.active() && !l.many }

// build compiles the target. If the code does not compile, a shard still writes its file: the merge then reports the
// same error, instead of asking for the shard again.
func (l *laboratory) build(ctx context.Context, target *lab.Target, dir string) (*lab.Program, error) {
	if !l.sharesSeeds() {
		return target.Build(ctx, dir)
	}
	digest, err := target.Digest(ctx)
	if err == nil {
		err = l.shards.setInputs(digest)
	}
	if err != nil {
		return nil, err
	}
	program, err := target.Build(ctx, dir)
	if l.shards.running() && errors.Is(err, lab.ErrCompile) {
		err = l.shards.write(nil, false, err)
	}
	return program, err
}

// exploreSeeds is program.Explore for the shard's seeds, or the merged result of all shards.
func (l *laboratory) exploreSeeds(ctx context.Context, program *lab.Program, o lab.Options) (*lab.Result, error) {
	if !l.sharesSeeds() {
		return program.Explore(ctx, o)
	}
	total := new(lab.Result)
	if l.shards.merging() {
		results, err := readShards(&l.shards, func(_ shard.Part, r *lab.Result) bool { return r != nil })
		if err != nil {
			return total, err
		}
		for _, r := range results {
			total.Merge(r)
		}
		return total, nil
	}
	part := l.shards.part.value
	o.Seed, o.Stride, o.Seeds = o.Seed+uint64(part.Index-1), uint64(part.Count), part.Size(o.Seeds)
	if o.Seeds > 0 {
		var err error
		if total, err = program.Explore(ctx, o); err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return total, err
		}
	}
	return total, l.shards.write(total, total.Failure != nil || total.Trouble != nil, nil)
}

// runSubmissions runs the shard's submissions.
func (l *laboratory) runSubmissions(ctx context.Context, args []string, o lab.Options) error {
	var outcomes []labOutcome
	for i := range l.shards.part.value.Units(len(args)) {
		outcomes = append(outcomes, l.submissionAt(ctx, args, i, o))
	}
	failed := func(o labOutcome) bool { return worseStatus(o.Status, statusIncomplete) != statusIncomplete }
	return l.shards.write(outcomes, slices.ContainsFunc(outcomes, failed), nil)
}

// outcomeSource returns a function that gives the outcome of each submission: by running it, or from the shards.
func (l *laboratory) outcomeSource(ctx context.Context, args []string, o lab.Options) (func(int) labOutcome, error) {
	if !l.shards.merging() {
		return func(i int) labOutcome { return l.submissionAt(ctx, args, i, o) }, nil
	}
	shards, err := readShards(&l.shards, func(p shard.Part, rows []labOutcome) bool {
		return len(rows) == p.Size(len(args))
	})
	outcomes := shard.Interleave(shards)
	return func(i int) labOutcome { return outcomes[i] }, err
}
