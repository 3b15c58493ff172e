package grade

import (
	"cmp"
	"context"
	"errors"
	"os/exec"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/lab"
)

// sharesSeeds reports whether the seeds of the submission are divided among shards. A batch is divided by submission.
func (s *submission) sharesSeeds() bool { return s.sharded() && !s.inBatch }

// errCompiles ends the merge's attempt to repeat a shard's failure to compile a submission.
var errCompiles = errors.New("the submission compiles")

// build compiles the target, and records for the shards which files it has.
func (s *submission) build(ctx context.Context, dir string) (err error) {
	if s.sharded() {
		s.result.Share.Inputs, err = s.target.Digest(ctx)
	}
	if err == nil && s.sharesSeeds() && s.Merged != nil {
		err = s.Merged.RequireInputs(s.result.Share.Inputs)
	}
	if err == nil {
		s.program, err = s.target.Build(ctx, dir)
	}
	s.result.compiled = err == nil
	if err == nil && s.inBatch && s.Merged != nil {
		return errCompiles
	}
	return err
}

// labSeeds is what the seeds of a shard have given.
type labSeeds struct {
	Result      *lab.Result `json:"result"`
	Unsupported string      `json:"unsupported,omitempty"` // the lab.ErrHarness that has ended the runs
}

// exploreSeeds is program.Explore for the shard's seeds, or the merged result of all shards.
func (s *submission) exploreSeeds(ctx context.Context, o lab.Options) (*lab.Result, error) {
	if !s.sharesSeeds() {
		return s.program.Explore(ctx, o)
	}
	total := new(lab.Result)
	if s.Merged != nil {
		results, err := shard.Read(s.Merged, func(_ shard.Part, r labSeeds) bool { return r.Result != nil })
		if err != nil {
			return total, err
		}
		for _, r := range results {
			if r.Unsupported != "" {
				return total, errors.New(r.Unsupported)
			}
			total.Merge(r.Result)
		}
		s.program.Retrace(ctx, total, o)
		return total, ctx.Err()
	}
	part := s.Part
	o.Seed, o.Stride, o.Seeds = o.Seed+uint64(part.Index-1), uint64(part.Count), part.Size(o.Seeds)
	if o.Seeds > 0 {
		var err error
		if total, err = s.program.Explore(ctx, o); err == nil {
			err = ctx.Err()
		}
		if errors.Is(err, lab.ErrHarness) {
			s.result.Share.Data = labSeeds{total, safe.Error(err)}
		}
		if err != nil {
			return total, err
		}
	}
	s.result.Share.Data, s.result.Share.Found = labSeeds{Result: total}, total.Failure != nil || total.Trouble != nil
	s.result.Share.Found = s.result.Share.Found || s.FailOnDeviation && len(total.Departures) > 0
	return total, nil
}

// A labRow is the result of one of several submissions in a shard's file.
type labRow struct {
	Grade    Grade  `json:"outcome"`
	Digest   string `json:"digest,omitempty"` // of the submission, if it could be loaded
	Compiled bool   `json:"compiled"`
}

// shareOf runs the shard's submissions.
func (l Lab) shareOf(ctx context.Context, args []string) (s Share) {
	var rows []labRow
	for i := range l.Part.Units(len(args)) {
		r := l.runAt(ctx, args, i)
		rows = append(rows, labRow{r.Grade, r.Share.Inputs, r.compiled})
		s.Found = s.Found || outcome.OfPrograms.Worse(r.Class(), outcome.Incomplete) != outcome.Incomplete
	}
	s.Data = rows
	return s
}

// mergedRows returns the row of each submission from the shards.
func (l Lab) mergedRows(ctx context.Context, args []string) ([]labRow, error) {
	shards, err := shard.Read(l.Merged, func(p shard.Part, rows []labRow) bool {
		ungraded := func(r labRow) bool { return r.Grade.Class() == outcome.Invalid }
		return len(rows) == p.Size(len(args)) && !slices.ContainsFunc(rows, ungraded)
	})
	if err != nil {
		return nil, err
	}
	rows := shard.Interleave(shards)
	return rows, l.verifyRows(ctx, args, rows)
}

// verifyRows rejects the shards with a row that is not true of the submission as it is here.
func (l Lab) verifyRows(ctx context.Context, args []string, rows []labRow) error {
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
		cause, err := l.verifyRow(ctx, args[i], row)
		if ctx.Err() != nil {
			return limit.Cause(ctx)
		} else if err != nil {
			return err
		} else if cause == "" {
			continue
		}
		owner, _ := shard.Locate(i, l.Merged.Count)
		l.Merged.Reject(cause, func(f *shard.File) bool { return f.Index == owner+1 })
		if cause == shard.Failed {
			l.Merged.Error = cmp.Or(l.Merged.Error, args[i]+" compiles here, but not in its shard: "+row.Grade.Message)
		}
	}
	if !l.Merged.Complete() {
		return shard.ErrRejected
	}
	if unverified > 0 {
		l.Progress.Warn(text.Count(unverified, "row") + " may be out of date; " +
			"to verify them, run merge with Go installed and in the directory of the shards' command")
	}
	return nil
}

// verifyRow returns why the row's shard must run again, or "". A submission that did not compile is compiled again,
// because a fault of the shard's machine must not become a grade.
func (l Lab) verifyRow(ctx context.Context, arg string, row *labRow) (shard.Cause, error) {
	if row.Digest != "" && row.Digest != l.digestOf(ctx, arg) {
		return shard.OtherInputs, nil
	}
	if row.Compiled || row.Grade.Class() == outcome.Incomplete {
		return "", nil
	}
	r, err := l.runInBatch(ctx, arg)
	switch {
	case errors.Is(err, errCompiles):
		return shard.Failed, nil
	case r.Class() == outcome.Incomplete:
		return "", err
	}
	row.Grade = r.Grade
	return "", nil
}

// digestOf returns the digest of a submission, or "" if it cannot be loaded.
func (l Lab) digestOf(ctx context.Context, arg string) string {
	target, _, err := l.find(ctx, arg)
	if err != nil {
		return ""
	}
	digest, _ := target.Digest(ctx)
	return digest
}
