package induct

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"math/big"
	"runtime"
	"strconv"
	"time"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// Options of a run. The zero value makes every state, with one worker a processor.
type Options struct {
	Workers int // 0 means one a processor
	// Samples, if not 0, is how many states to draw instead of making all of them.
	Samples uint64
	Seed    uint64
	// MaxStates is how many partial states to make at most; 0 means 100 million.
	MaxStates uint64
	// MaxSteps, if not 0, is how many steps to check at most when all states are made.
	MaxSteps uint64
	// MaxSupport is how many states to make at most in order to find out what lemmas
	// are needed for: all type-correct ones, or else partial ones that fail a lemma for
	// one element. 0 means 4 million; for derived states 500,000, or 100,000 of a module.
	MaxSupport uint64
	Timeout    time.Duration // 0 means no limit
	// MaxReachable bounds the search that finds out whether the states of
	// counterexamples are reachable, in states; 0 means a million; for derived
	// states 200,000, or 30,000 of a module or where the search cannot give a proof.
	MaxReachable uint64
	// AssumeRanges allows a proof although steps leave a derived space, if a search finds that all reachable states are
	// in it. The lemmas are then inductive relative to the ranges of the space; see Result.Enclosed.
	AssumeRanges bool
	// Observer, if not nil, receives progress reports.
	Observer Observer

	briefReachable uint64 // replaces MaxReachable where the search cannot give a proof
}

// Defaults of the bounds in Options.
const (
	defaultStates    = 100_000_000
	defaultSupport   = 4_000_000
	defaultReachable = 1_000_000
)

// TooLargeError says that there are too many states to make.
type TooLargeError struct {
	Model string
	Space *big.Int // type-correct states; nil if that is not known
	Limit uint64   // partial states, unless Steps is set
	Steps bool     // the limit is Options.MaxSteps
}

func (e *TooLargeError) Error() string {
	space := "an unknown number of"
	if e.Space != nil {
		space = Approximately(e.Space)
	}
	what := "partial states"
	if e.Steps {
		what = "steps"
	}
	return fmt.Sprintf("model %s has %s type-correct states, and more than %d %s remain after pruning; "+
		"use smaller constants, a higher limit or sampling", e.Model, space, e.Limit, what)
}

// ModelError says that code of the model failed on a type-correct state.
type ModelError struct {
	Model string
	Where string
	Cause any
	State machine.Value
	Stack []byte
}

func (e *ModelError) Error() string {
	if e.Cause == limit.ErrGoexit {
		return fmt.Sprintf("model %s: %s %v; state: %v", e.Model, e.Where, e.Cause, e.State)
	}
	if fault, ok := e.Cause.(*machine.EvaluationError); ok {
		return fmt.Sprintf("%v (while evaluating %s); type-correct state: %v", fault, e.Where, e.State)
	}
	if impure, ok := e.Cause.(*reduction.ImpureError); ok {
		return fmt.Sprintf("model %s: %v; state: %v", e.Model, impure, e.State)
	}
	return fmt.Sprintf("model %s: %s panicked in a type-correct state: %v; state: %v", e.Model, e.Where, e.Cause, e.State)
}

// Unwrap returns the cause, if it is an error.
func (e *ModelError) Unwrap() error {
	err, _ := e.Cause.(error)
	return err
}

// FootprintError says that a lemma reads more than it declares.
type FootprintError struct {
	Model string
	Err   error
	State machine.Value
}

func (e *FootprintError) Error() string {
	return fmt.Sprintf("model %s: %v; state: %v", e.Model, e.Err, e.State)
}

// Unwrap returns what is wrong with the lemma.
func (e *FootprintError) Unwrap() error { return e.Err }

// Approximately writes a large number with three digits.
func Approximately(n *big.Int) string {
	if n.IsUint64() && n.Uint64() < 10_000_000 {
		return n.String()
	}
	if x, _ := n.Float64(); !math.IsInf(x, 0) {
		return strconv.FormatFloat(x, 'g', 3, 64)
	}
	return "more than 1e+308"
}

// Check tries to establish the inductive invariant of a model.
func Check(ctx context.Context, n *machine.Inductive, opts Options) (*Result, error) {
	began := time.Now()
	ctx, cancel := limit.Start(ctx, opts.Timeout, 0)
	defer cancel()
	opts = opts.forDerived(n).complete()
	if hopeless(ctx, n, opts) {
		return nil, &TooLargeError{Model: n.Machine.Name, Space: space(n), Limit: opts.MaxStates}
	}
	r := newRun(n, opts)
	total, err := r.walk(ctx)
	if err != nil {
		return nil, err
	}
	r, total = r.widen(ctx, total)
	var result *Result
	// Describing a counterexample runs the model's code again.
	if failure := limit.Call(func() { result = r.result(ctx, total) }); failure != nil {
		return nil, fmt.Errorf("model %s: while a counterexample was replayed, the model %w", n.Machine.Name, failure)
	}
	if err := r.confirmOverlaps(ctx, result); err != nil {
		return nil, err
	}
	result.Elapsed = time.Since(began)
	return result, nil
}

// confirmOverlaps returns an error if a proof, which treats slices as values, does not apply to the Go code.
func (r *run) confirmOverlaps(ctx context.Context, result *Result) error {
	if result.Verdict != Proved || !r.Machine.SawOverlap() {
		return nil
	}
	complete, err := r.Machine.SearchOverlaps(ctx, machine.OverlapScope{States: r.opts.MaxReachable})
	if err == nil && !complete {
		result.Verdict = Incomplete
		result.Reason = "slices overlap, and writes through them were not ruled out; store slices.Clone(x) instead of x"
	}
	return err
}

func (o Options) complete() Options {
	o.Workers = cmp.Or(o.Workers, runtime.GOMAXPROCS(0))
	o.MaxStates = cmp.Or(o.MaxStates, defaultStates)
	o.MaxSupport = cmp.Or(o.MaxSupport, defaultSupport)
	o.MaxReachable = cmp.Or(o.MaxReachable, defaultReachable)
	o.briefReachable = cmp.Or(o.briefReachable, o.MaxReachable)
	return o
}

// newRun prepares a run with complete options.
func newRun(n *machine.Inductive, opts Options) *run {
	r := &run{Inductive: n, opts: opts, space: space(n), mode: Pruned}
	switch {
	case opts.Samples > 0:
		r.mode = Sampled
	case r.space != nil && r.space.IsUint64() && r.space.Uint64() <= opts.MaxSupport:
		r.mode = All
	}
	return r
}

// run is what the workers of a run share.
type run struct {
	*machine.Inductive
	opts  Options
	mode  Mode
	space *big.Int
	limit budget
}

// space returns the number of type-correct states, or nil.
func space(n *machine.Inductive) *big.Int {
	size := big.NewInt(1)
	for _, v := range n.Variables {
		if v.Values < 0 {
			return nil
		}
		size.Mul(size, big.NewInt(int64(v.Values)))
	}
	return size
}
