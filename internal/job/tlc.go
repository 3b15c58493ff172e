package job

import (
	"context"
	"errors"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror/tlc"
)

// Comparison is a request to compare the results of mcheck and TLC.
type Comparison struct {
	TLC     *tlc.TLC
	Machine *machine.Machine  // the model, with all properties
	Options explorer.Options  // Timeout applies to each checker
	Checked func(tlc.Outcome) // receives the result of mcheck before TLC starts
}

// Compared is the result of a Comparison.
type Compared struct {
	Version  string      `json:"tlc_version"`
	Symmetry bool        `json:"symmetry"`
	TLC      tlc.Outcome `json:"tlc"`
	Mcheck   tlc.Outcome `json:"mcheck"`
	Agree    bool        `json:"agree"`
}

// Class classifies the result.
func (r Compared) Class() outcome.Class {
	if r.Agree {
		return outcome.Success
	}
	return outcome.Differs
}

// Run asks both checkers, and compares their answers.
func (c Comparison) Run(ctx context.Context, task tlc.Job) (r Compared, err error) {
	r.Symmetry = task.Symmetry
	if r.Mcheck, err = c.ours(ctx, task); err != nil {
		return r, err
	}
	c.Checked(r.Mcheck)
	limited := ctx
	if c.Options.Timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, c.Options.Timeout)
		defer cancel()
	}
	if r.TLC, r.Version, err = c.TLC.Run(limited, &task); err != nil {
		return r, err
	}
	if a, b := r.Mcheck.Violated, r.TLC.Violated; a != b && a != "" && b != "" && task.Properties == nil {
		// Several properties may fail equally soon, and each name another one.
		task.Properties = []string{b}
		if r.Mcheck, err = c.ours(ctx, task); err != nil {
			return r, err
		}
	}
	bothHold := r.Mcheck.Violated == "" && r.TLC.Violated == ""
	r.Agree = r.Mcheck == r.TLC || r.Symmetry && bothHold // reduced counts are not comparable
	return r, nil
}

// ours returns the result of mcheck, without reductions unless TLC uses symmetry. Witnesses are left out: TLC has
// none.
func (c Comparison) ours(ctx context.Context, task tlc.Job) (out tlc.Outcome, err error) {
	opts := explorer.CheckOptions{Options: c.Options, Properties: task.Properties, NoReduction: !task.Symmetry}
	if task.Properties == nil {
		opts.Properties = safety(c.Machine)
	}
	r, err := search.Once(ctx, task.Entry, task.Constants, opts)
	switch {
	case err != nil:
		return out, err
	case r.Verdict == explorer.Incomplete:
		return out, &IncompleteError{"mcheck", r.Reason}
	}
	v := r.Violation()
	switch {
	case v == nil:
		return tlc.Outcome{Distinct: r.Distinct, Generated: r.Generated, Depth: r.Depth}, nil
	case v.Kind == explorer.Deadlock:
		return tlc.Outcome{Violated: tlc.Deadlock, Depth: len(v.Trace)}, nil
	case v.Kind == explorer.Liveness:
		return tlc.Outcome{Violated: v.Property}, nil
	}
	return tlc.Outcome{Violated: v.Property, Depth: len(v.Trace)}, nil
}

// safety names the properties that are violated by a finite trace.
func safety(m *machine.Machine) []string {
	names := []string{}
	for _, p := range m.Properties {
		if p.Kind != machine.KindReachable && !p.Kind.Temporal() {
			names = append(names, p.Name)
		}
	}
	return names
}

// IncompleteError says why one of the two checkers has no answer.
type IncompleteError struct{ Checker, Why string }

func (e *IncompleteError) Error() string { return "incomplete: " + e.Checker + ": " + e.Why }

// Outcome returns the outcome of the comparison.
func (e *IncompleteError) Outcome() outcome.Outcome {
	return outcome.Outcome{Class: outcome.Incomplete, Reason: e.Error()}
}

// CutShort returns the limit that an error of [Comparison.Run] stands for, or nil. timeout is as the user wrote it.
func CutShort(err error, timeout string) *IncompleteError {
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return &IncompleteError{"TLC", limit.Reached("time limit", timeout).Reason}
	case errors.Is(err, context.Canceled):
		return &IncompleteError{"TLC", "interrupted"}
	}
	cut, _ := errors.AsType[*IncompleteError](err)
	return cut
}
