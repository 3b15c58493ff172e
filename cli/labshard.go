package cli

import (
	"cmp"
	"context"
	"errors"
	"os/exec"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/show/display"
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

// errCompiles ends the merge's attempt to repeat a shard's failure to compile a submission.
var errCompiles = errors.New("the submission compiles")

// build compiles the target, and records for the shards which files it has.
func (l *laboratory) build(ctx context.Context, target *lab.Target, dir string) (*lab.Program, error) {
	if !l.shards.active() {
		return target.Build(ctx, dir)
	}
	digest, err := target.Digest(ctx)
	if err == nil && l.sharesSeeds() {
		err = l.shards.setInputs(digest)
	}
	if err != nil {
		return nil, err
	}
	program, err := target.Build(ctx, dir)
	if l.shardRow.Digest, l.shardRow.Compiled = digest, err == nil; err == nil && l.many && l.shards.merging() {
		return nil, errCompiles
	}
	return program, err
}

// labSeeds is what the seeds of a shard have given.
type labSeeds struct {
	Result      *lab.Result `json:"result"`
	Unsupported string      `json:"unsupported,omitempty"` // the lab.ErrHarness that has ended the runs
}

// exploreSeeds is program.Explore for the shard's seeds, or the merged result of all shards.
func (l *laboratory) exploreSeeds(ctx context.Context, program *lab.Program, o lab.Options) (*lab.Result, error) {
	if !l.sharesSeeds() {
		return program.Explore(ctx, o)
	}
	total := new(lab.Result)
	if l.shards.merging() {
		results, err := readShards(&l.shards, func(_ shard.Part, r labSeeds) bool { return r.Result != nil })
		if err != nil {
			return total, err
		}
		for _, r := range results {
			if r.Unsupported != "" {
				return total, errors.New(r.Unsupported)
			}
			total.Merge(r.Result)
		}
		program.Retrace(ctx, total, o)
		return total, ctx.Err()
	}
	part := l.shards.part.value
	o.Seed, o.Stride, o.Seeds = o.Seed+uint64(part.Index-1), uint64(part.Count), part.Size(o.Seeds)
	if o.Seeds > 0 {
		var err error
		if total, err = program.Explore(ctx, o); err == nil {
			err = ctx.Err()
		}
		if errors.Is(err, lab.ErrHarness) {
			return total, l.shards.write(labSeeds{total, oneLine(err)}, false, err)
		} else if err != nil {
			return total, err
		}
	}
	return total, l.shards.write(labSeeds{Result: total}, total.Failure != nil || total.Trouble != nil, nil)
}

// A labRow is the result of one of several submissions in a shard's file.
type labRow struct {
	Outcome  labOutcome `json:"outcome"`
	Digest   string     `json:"digest,omitempty"` // of the submission, if it could be loaded
	Compiled bool       `json:"compiled"`
}

// runSubmissions runs the shard's submissions.
func (l *laboratory) runSubmissions(ctx context.Context, args []string, o lab.Options) error {
	var rows []labRow
	found := false
	for i := range l.shards.part.value.Units(len(args)) {
		l.shardRow = labRow{}
		outcome := l.submissionAt(ctx, args, i, o)
		rows = append(rows, labRow{outcome, l.shardRow.Digest, l.shardRow.Compiled})
		found = found || worseStatus(outcome.Status, statusIncomplete) != statusIncomplete
	}
	return l.shards.write(rows, found, nil)
}

// outcomeSource returns a function that gives the outcome of each submission: by running it, or from the shards.
func (l *laboratory) outcomeSource(ctx context.Context, args []string, o lab.Options) (func(int) labOutcome, error) {
	if !l.shards.merging() {
		return func(i int) labOutcome { return l.submissionAt(ctx, args, i, o) }, nil
	}
	shards, err := readShards(&l.shards, func(p shard.Part, rows []labRow) bool { return len(rows) == p.Size(len(args)) })
	if err != nil {
		return nil, err
	}
	rows := shard.Interleave(shards)
	return func(i int) labOutcome { return rows[i].Outcome }, l.verifyRows(ctx, args, rows, o)
}

// verifyRows rejects the shards with a row that is not true of the submission as it is here.
func (l *laboratory) verifyRows(ctx context.Context, args []string, rows []labRow, o lab.Options) error {
	_, noGo := exec.LookPath("go")
	unverified := uint64(0)
	for i := range rows {
		row := &rows[i]
		if noGo != nil || !isDir(args[i]) && l.digestOf(ctx, args[i]) == "" {
			if noGo != nil || row.Digest != "" {
				unverified++
			}
			continue
		}
		cause, err := l.verifyRow(ctx, args[i], row, o)
		if ctx.Err() != nil {
			return limit.Cause(ctx)
		} else if err != nil {
			return err
		} else if cause == "" {
			continue
		}
		owner, _ := shard.Locate(i, l.merged.Count)
		l.merged.Reject(cause, func(f *shard.File) bool { return f.Index == owner+1 })
		if cause == shard.Failed {
			l.merged.Error = cmp.Or(l.merged.Error, args[i]+" compiles here, but not in its shard: "+row.Outcome.Message)
		}
	}
	if !l.merged.Complete() {
		return errShardsRejected
	}
	if unverified > 0 {
		l.live.println("warning: " + display.Count(unverified, "row") + " may be out of date; " +
			"to verify them, run merge with Go installed and in the directory of the shards' command")
	}
	return nil
}

// verifyRow returns why the row's shard must run again, or "". A submission that did not compile is compiled again,
// because a fault of the shard's machine must not become a grade.
func (l *laboratory) verifyRow(ctx context.Context, arg string, row *labRow, o lab.Options) (shard.Cause, error) {
	if row.Digest != "" && row.Digest != l.digestOf(ctx, arg) {
		return shard.OtherInputs, nil
	}
	if row.Compiled || row.Outcome.Status == statusIncomplete {
		return "", nil
	}
	outcome, err := l.submission(ctx, arg, o)
	switch {
	case errors.Is(err, errCompiles):
		return shard.Failed, nil
	case outcome.Status == statusIncomplete:
		return "", err
	}
	row.Outcome = outcome
	return "", nil
}

// digestOf returns the digest of a submission, or "" if it cannot be loaded.
func (l *laboratory) digestOf(ctx context.Context, arg string) string {
	target, _, err := l.find(ctx, arg)
	if err != nil {
		return ""
	}
	digest, _ := target.Digest(ctx)
	return digest
}
