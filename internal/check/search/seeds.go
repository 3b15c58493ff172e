package search

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/spec"
)

// Seeds repeats a simulation with consecutive seeds, from that of its options, until one has a finding: a violation,
// a witness or an error. The result is that of this seed alone, or else the total of all seeds.
//
// The walks of one simulation are not independent: each depends on the rounds of the search before it. So the unit
// that is repeated, and divided among shards, is a whole simulation.
type Seeds struct {
	Count    int
	Shards   []Tally // if not nil, these take the place of the simulations
	Finished func()  // called after each seed without a finding; optional
}

// Tally is what the simulations of some seeds have given. A shard stores it.
type Tally struct {
	Finding *uint64          `json:"finding,omitempty"` // the first seed with a finding
	Total   *explorer.Result `json:"total,omitempty"`   // of all seeds, if there is no finding
}

// Part chooses some of the seeds, as a shard.Part does. That package would add its hashes to the explore page.
type Part interface {
	Seeds(first uint64, count int) iter.Seq[uint64]
}

// whole is the part that has all seeds.
type whole struct{}

func (whole) Seeds(first uint64, count int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for k := range uint64(count) {
			if !yield(first + k) {
				return
			}
		}
	}
}

// Shard simulates a part of req.Seeds. An error in the model or in the trace to start from is a finding, and is
// returned together with the tally.
func Shard(ctx context.Context, e *catalog.Entry, c catalog.Constants, req Request, part Part) (Tally, error) {
	if err := req.complete(e, c); err != nil {
		return Tally{}, err
	}
	t, r, _, err := req.Seeds.simulate(ctx, req.Model, req.Options, part)
	switch {
	case err != nil && !errors.As(err, new(*explorer.ModelError)) && !errors.As(err, new(*explorer.AstrayError)):
		return Tally{}, err
	case t.Total != nil && t.Total.Stopped:
		return Tally{}, &limit.Error{Reason: r.Reason}
	}
	return t, err
}

// simulate returns the tally of a part, the result and error of the last simulation, and the number of seeds that
// were finished without a finding.
func (s *Seeds) simulate(
	ctx context.Context, model spec.Checkable, opts explorer.CheckOptions, part Part,
) (t Tally, last *explorer.Result, finished int, err error) {
	for opts.Seed = range part.Seeds(opts.Seed, s.Count) {
		last, err = explorer.Check(ctx, model, opts)
		if err != nil || last.Verdict != explorer.Incomplete {
			return Tally{Finding: &opts.Seed}, last, finished, err
		}
		t.Total = addSimulation(t.Total, last)
		if last.Stopped {
			t.Total.Reason, t.Total.Stopped = last.Reason, true
			break
		}
		finished++
		if s.Finished != nil {
			s.Finished()
		}
	}
	return t, last, finished, nil
}

// run returns the result of all seeds. If one has a finding, it becomes the seed of opts.
func (s *Seeds) run(ctx context.Context, model spec.Checkable, opts *explorer.CheckOptions) (*explorer.Result, error) {
	if s.Shards != nil {
		return s.merge(ctx, model, opts)
	}
	t, r, finished, err := s.simulate(ctx, model, *opts, whole{})
	if t.Finding == nil {
		return noteSeeds(t.Total, opts.Seed, finished), nil
	}
	opts.Seed = *t.Finding
	return foundWith(opts.Seed, r, err)
}

// merge adds up the shards' totals, or repeats the lowest seed with a finding.
func (s *Seeds) merge(
	ctx context.Context, model spec.Checkable, opts *explorer.CheckOptions,
) (*explorer.Result, error) {
	var total *explorer.Result
	var findings []uint64
	for _, t := range s.Shards {
		if t.Finding != nil {
			findings = append(findings, *t.Finding)
		} else if t.Total != nil {
			total = addSimulation(total, t.Total)
		}
	}
	if findings == nil {
		return noteSeeds(total, opts.Seed, s.Count), nil
	}
	opts.Seed = slices.Min(findings)
	r, err := explorer.Check(ctx, model, *opts)
	switch {
	case err != nil || r.Verdict != explorer.Incomplete:
		return foundWith(opts.Seed, r, err)
	case r.Stopped:
		reason := fmt.Sprintf("%s while repeating seed %d, which has a finding", r.Reason, opts.Seed)
		return nil, &limit.Error{Reason: reason}
	}
	return nil, fmt.Errorf("a shard has a finding with seed %d that does not repeat; the model is not deterministic",
		opts.Seed)
}

// foundWith returns the finding of a seed.
func foundWith(seed uint64, r *explorer.Result, err error) (*explorer.Result, error) {
	if err != nil {
		return nil, fmt.Errorf("seed %d: %w", seed, err)
	}
	r.Ledger.Notes.Add(reservation.Method, fmt.Sprintf("found with seed %d; the counts are those of this seed", seed))
	r.Elapsed, r.PeakRSS, r.Workers = 0, 0, 0
	return r, nil
}

// noteSeeds says which seeds a total covers.
func noteSeeds(total *explorer.Result, first uint64, finished int) *explorer.Result {
	note := fmt.Sprintf("finished %s, starting at %d", text.Count(uint64(finished), "seed"), first)
	if len(total.Ledger.Refinements) > 0 {
		note += "; the counts of abstract states and steps are the largest of any one seed"
	}
	total.Ledger.Notes.Add(reservation.Method, note)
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
	if other.SymmetryTest == explorer.SymmetrySampled {
		l.SymmetryTest = other.SymmetryTest
	}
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
func common[S ~[]E, E comparable](a, b S) S {
	return slices.DeleteFunc(a, func(s E) bool { return !slices.Contains(b, s) })
}
