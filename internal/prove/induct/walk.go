package induct

import (
	"context"
	"errors"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// budget is what the workers of a walk share: units of work, taken in order, and when
// to stop.
type budget struct {
	next     atomic.Int64 // the next unit
	last     atomic.Int64 // the last unit that is worth while: one failed
	made     atomic.Uint64
	steps    atomic.Uint64
	complete atomic.Uint64 // states; for progress reports only
	exceeded atomic.Bool
	stopped  atomic.Bool // by the context
}

// walker makes the states of one worker. A unit of its work is what follows a partial
// state of the first variables, or a sample.
type walker struct {
	machine.Ignore
	*run
	pass
	prover machine.Prover
	*tally
	first   bool // this walker counts the partial states that every worker visits
	split   int  // the variable before which units begin
	leaf    int64
	unit    int64
	within  uint64    // partial states of the unit that were given up
	before  uint64    // partial states that were given up before units begin
	pending int       // states made since the budget was told
	visited uint64    // complete states since the budget was updated
	at      int       // how many variables are assigned
	found   []finding // in the steps from the state at hand
	failing uint64    // lemmas that the state at hand fails
	own     uint64    // its fingerprint
	err     error
}

// finding is a counterexample in the steps from the state at hand.
type finding struct {
	slot **witness
	step machine.Instance
}

// minUnits is how many units there should at least be.
const minUnits = 256

// walk makes all states, or samples. If steps lead to states that it did not make, a second pass looks for such
// steps. If states that fail lemmas were left out, it makes some of those, too.
func (r *run) walk(ctx context.Context) (*tally, error) {
	slack := 0
	if r.mode == All {
		slack = math.MaxInt
	}
	total, err := r.pass(ctx, pass{phase: "checking obligations", slack: slack, most: r.opts.MaxStates})
	if err != nil || r.mode == Sampled || ctx.Err() != nil {
		return total, err
	}
	if outside := total.outside(); len(outside) > 0 {
		hunt := pass{phase: "locating type errors", slack: slack, most: r.opts.MaxStates, hunted: outside}
		again, err := r.pass(ctx, hunt)
		if err != nil {
			return nil, err
		}
		total.outsideAt = again.outsideAt
	}
	if r.mode == All {
		return total, nil
	}
	if r.Space.Derived() && total.refuted() { // the letters are not worth a second pass
		return total, nil
	}
	if r.space == nil && total.partial <= maxTested { // known ones are all made if they are few
		if err := r.footprints(ctx); err != nil {
			return nil, err
		}
	}
	return total, r.support(ctx, total)
}

// support makes the states that fail one lemma for one element, too, if they are not
// too many: they tell what lemmas are needed for.
func (r *run) support(ctx context.Context, total *tally) error {
	if r.supportHopeless(ctx, total.partial) {
		return nil
	}
	more, err := r.pass(ctx, pass{phase: "finding lemma dependencies", slack: 1, most: r.opts.MaxSupport})
	if _, ok := errors.AsType[*TooLargeError](err); ok {
		return nil
	}
	if err == nil && ctx.Err() == nil {
		total.kept, total.implied, total.led = more.kept, more.implied, more.led
		total.supported, total.failingOne = true, more.made-total.made
	}
	return err
}

// maxTested is how many partial states there may be if all are made to test what lemmas declare to read.
const maxTested = 100_000

// footprints tests on all states what lemmas declare to read, if it turns out that there are few:
// of states that were given up only some have been completed.
func (r *run) footprints(ctx context.Context) error {
	_, err := r.pass(ctx, pass{phase: "testing lemma read sets", slack: math.MaxInt, most: maxTested, testing: true})
	if _, ok := errors.AsType[*TooLargeError](err); ok {
		return nil
	}
	return err
}

// pass tells what one pass over the states is for.
type pass struct {
	phase   string          // for progress reports
	slack   int             // of how many elements lemmas may be false
	most    uint64          // partial states
	hunted  map[uint64]bool // states to find a way to, in place of everything else
	testing bool            // only what lemmas declare to read
}

// pass makes all states once.
func (r *run) pass(ctx context.Context, p pass) (*tally, error) {
	r.limit = budget{}
	r.limit.last.Store(math.MaxInt64)
	defer context.AfterFunc(ctx, func() { r.limit.stopped.Store(true) })()
	defer r.observe(p)()
	split := r.split()
	var walkers []*walker
	var group sync.WaitGroup
	for k := range r.opts.Workers {
		w := &walker{run: r, prover: r.NewProver(), tally: newTally(r.Inductive), first: k == 0, split: split, unit: -1, pass: p}
		w.prover.Keep(true)
		walkers = append(walkers, w)
		group.Go(func() { w.guarded(w.work) })
	}
	group.Wait()
	total := newTally(r.Inductive)
	var failed *walker
	for _, w := range walkers {
		if w.err != nil && (failed == nil || w.unit < failed.unit) {
			failed = w
		}
		total.merge(w.tally)
	}
	if failed != nil {
		return nil, failed.err
	}
	if r.mode != Sampled && total.partial > p.most {
		return nil, &TooLargeError{Model: r.Machine.Name, Space: r.space, Limit: p.most}
	}
	if r.tooManySteps(total.steps) {
		return nil, &TooLargeError{Model: r.Machine.Name, Space: r.space, Limit: r.opts.MaxSteps, Steps: true}
	}
	return total, nil
}

func (r *run) tooManySteps(steps uint64) bool {
	return r.mode != Sampled && r.opts.MaxSteps > 0 && steps > r.opts.MaxSteps
}

// split returns how many variables make a unit: it does not depend on the workers.
func (r *run) split() int {
	units := 1
	for k, v := range r.Variables[:len(r.Variables)-1] {
		if units >= minUnits {
			return k
		}
		units *= max(1, v.Values)
	}
	return len(r.Variables) - 1
}

func (w *walker) work() {
	if w.first {
		w.begin()
	}
	if w.mode == Sampled {
		for w.claim(); w.unit < int64(w.opts.Samples) && !w.over(); w.claim() {
			w.sample()
		}
		return
	}
	w.claim()
	w.extend(0, 0, 0)
}

func (w *walker) claim() { w.unit = w.limit.next.Add(1) - 1 }

// guarded runs f and turns a panic or runtime.Goexit in the model's code into an error.
func (w *walker) guarded(f func()) {
	failure := limit.Call(f)
	if failure == nil {
		return
	}
	err := &ModelError{Model: w.Machine.Name, Where: "an action", Cause: failure.Cause, Stack: failure.Stack}
	if _, impure := err.Cause.(*reduction.ImpureError); impure { // the stack is ours
		err.Stack = nil
	}
	describe := func() { err.State, err.Where = w.prover.Made(w.at), w.prover.Where() }
	// Finding the failed step runs its action again. If that exits too, a second call names only the action.
	if limit.Call(describe) != nil {
		_ = limit.Call(describe)
	}
	w.fail(err)
}

// fail ends the work, but for units before this one, so that it is the first failure
// that is reported.
func (w *walker) fail(err error) {
	w.err = err
	for last := w.limit.last.Load(); w.unit < last; last = w.limit.last.Load() {
		w.limit.last.CompareAndSwap(last, w.unit)
	}
}

// over reports whether the walker should stop.
func (w *walker) over() bool {
	return w.err != nil || w.limit.stopped.Load() || w.limit.exceeded.Load() || w.unit > w.limit.last.Load()
}

// spend counts a partial state.
func (w *walker) spend() {
	w.partial++
	if w.pending++; w.pending == 1<<10 {
		w.limit.complete.Add(w.visited)
		w.pending, w.visited = 0, 0
		if w.limit.made.Add(1<<10) > w.most && w.mode != Sampled {
			w.limit.exceeded.Store(true)
		}
	}
}

// countStep counts a step from a state that satisfies the lemmas.
func (w *walker) countStep() {
	const batch = 1 << 10
	w.steps++
	if w.steps%batch == 0 && w.tooManySteps(w.limit.steps.Add(batch)) {
		w.limit.exceeded.Store(true)
	}
}

// extend gives all values to the variables from the k-th on, in a partial state that
// fails the given lemmas, for so many elements.
func (w *walker) extend(k int, failing uint64, cases int) {
	if k != w.split {
		w.choose(k, failing, cases)
		return
	}
	w.leaf++
	if w.leaf-1 == w.unit {
		w.within = 0
		w.choose(k, failing, cases)
		w.claim() // not deferred: a panic is the failure of this unit, not of the next
	}
}

// choose is extend within a unit, or outside of all.
func (w *walker) choose(k int, failing uint64, cases int) {
	if k == len(w.Variables) {
		w.state(failing)
		return
	}
	mine := k >= w.split || w.first
	for v := range w.prover.Choices(k) {
		if w.over() {
			return
		}
		w.assign(k, v)
		f, n := w.prover.Decided(k)
		f, n = f|failing, n+cases
		if mine {
			w.spend()
		}
		if n > w.slack {
			if mine {
				w.abandoned++
				w.doubt(k)
			}
			continue
		}
		w.extend(k+1, f, n)
	}
}

func (w *walker) assign(k, v int) {
	w.at = k
	w.prover.Assign(k, v)
	w.at = k + 1
}

// maxDoubts is how often a partial state is completed that was given up before units begin.
const maxDoubts = 1000

// doubt completes a partial state that was given up, now and then, by values drawn at
// random: lemmas that were found false must be false of the complete state. The few
// that stand for the most states are completed the most often.
func (w *walker) doubt(k int) {
	if w.Machine.Interpreted != nil { // what a lemma of a module reads is known
		return
	}
	if k < w.split {
		w.before++
		rng := rand.New(rand.NewPCG(0, w.before))
		for range max(1, maxDoubts/w.before) {
			w.finish(rng, k+1)
		}
		return
	}
	if w.within++; w.within <= 100 || w.within%64 == 0 {
		w.finish(rand.New(rand.NewPCG(uint64(w.unit), w.within)), k+1)
	}
}

// finish gives the variables from the k-th on values drawn at random, if they have any.
func (w *walker) finish(rng *rand.Rand, k int) {
	for ; k < len(w.Variables); k++ {
		n := w.prover.Choices(k)
		if n == 0 {
			return
		}
		w.assign(k, rng.IntN(n))
		w.prover.Decided(k)
	}
	w.prover.Complete()
	w.checkFootprint()
}

func (w *walker) checkFootprint() {
	if w.Machine.Interpreted != nil {
		return
	}
	if err := w.prover.Footprint(); err != nil && w.err == nil {
		w.fail(&FootprintError{Model: w.Machine.Name, Err: err, State: w.prover.State()})
	}
}

// state looks at a complete state that fails the given lemmas.
func (w *walker) state(failing uint64) {
	w.visited++
	w.prover.Complete()
	w.checkFootprint()
	w.examine(failing)
}

// examine checks the obligations in the parent.
func (w *walker) examine(failing uint64) {
	w.failing = failing
	if w.Space.Derived() {
		defer w.tolerate()
	}
	if w.testing || w.err != nil || !w.prover.Inside() {
		return
	}
	w.made++
	if failing == 0 {
		w.satisfying++
	}
	if w.own = w.prover.Fingerprint(); bits.OnesCount64(failing) <= 1 {
		w.states.add(w.own)
	}
	strict := failing == 0 // a proof rests on these states, so the code must keep its contract in all of them
	isNews := func(f family) bool { return failing == 0 || w.Space.Derived() || !f.covers(failing) }
	if w.hunted == nil && slices.ContainsFunc(w.implied, isNews) {
		w.prover.CheckState(strict, func(p int, _ error) {
			w.implied[p].add(failing)
			w.counterexample(&w.impliedAt[p], 0)
		}, nil)
	}
	if w.hunted == nil || failing == 0 {
		w.prover.Expand(w, strict)
	}
	w.record()
}

// informative returns the lemmas whose failure after an action would be news. Most states fail several lemmas, and so
// only tell which lemmas the preservation of another needs. A family that has a subset of these knows that already.
func (w *walker) informative(action int) (lemmas uint64) {
	// A lemma may panic in a derived space, and what a worker has seen before must not decide whether it does.
	if bits.OnesCount64(w.failing) <= 1 || w.Space.Derived() {
		return math.MaxUint64
	}
	for i := range w.kept {
		if !w.kept[i][action].covers(w.failing) {
			lemmas |= 1 << i
		}
	}
	return lemmas
}

// counterexample notes that the state at hand, or a step from it, is one.
func (w *walker) counterexample(slot **witness, step machine.Instance) {
	if w.failing == 0 && *slot == nil {
		w.found = append(w.found, finding{slot, step})
	}
}

// record keeps the notes of a step, now that the current state is the parent again.
func (w *walker) record() {
	for _, f := range w.found {
		if *f.slot == nil {
			*f.slot = &witness{unit: w.unit, from: w.prover.EncodeRaw(nil), step: f.step}
		}
	}
	w.found = w.found[:0]
}

// Successor implements machine.Sink.
func (w *walker) Successor(step machine.Instance, fp uint64) { w.successor(step, fp) }

// Cut implements machine.Sink. What a constraint excludes is a successor all the same.
func (w *walker) Cut(step machine.Instance, _ int) { w.successor(step, w.prover.Fingerprint()) }

// Refused implements machine.Sink.
func (w *walker) Refused(machine.Instance, int) {
	if w.failing == 0 {
		w.refused++
	}
}

func (w *walker) successor(step machine.Instance, fp uint64) {
	a := step.Action()
	if w.hunted != nil {
		if w.hunted[fp] {
			w.counterexample(&w.outsideAt[a+1], step)
		}
		return
	}
	after := w.failing
	if stays := fp == w.own && w.failing != 0; !stays { // only the support relies on equal fingerprints
		after = w.prover.FailingAmong(w.informative(a))
	}
	for _, i := range lemmasIn(after) {
		w.kept[i][a].add(w.failing)
		w.counterexample(&w.keptAt[i][a], step)
	}
	if w.failing == 0 {
		w.countStep()
		w.taken[a]++
		if after == 0 && w.arrive(fp) {
			w.counterexample(&w.outsideAt[a+1], step)
		}
	}
	// Whether a state that fails a lemma for several elements is type-correct is known only if all are made.
	if bits.OnesCount64(w.failing) == 1 && (after == 0 || after == w.failing && w.mode == All) && w.prover.Inside() {
		w.led[bits.TrailingZeros64(w.failing)].add(fp)
	}
}

// begin looks at the initial states.
func (w *walker) begin() {
	w.prover.Initial(func() {
		w.initials++
		fp := w.prover.Fingerprint()
		if w.hunted != nil {
			if w.hunted[fp] && w.outsideAt[0] == nil {
				w.outsideAt[0] = w.initialState()
			}
			return
		}
		failing := w.prover.Failing()
		for _, i := range lemmasIn(failing) {
			w.initial[i].add(0)
			if w.initialAt[i] == nil {
				w.initialAt[i] = w.initialState()
			}
		}
		if failing == 0 && w.arrive(fp) && w.outsideAt[0] == nil {
			w.outsideAt[0] = w.initialState()
		}
	})
}

// arrive notes that the current state, which satisfies the lemmas, must be type-correct unless a bound excludes it.
// It reports whether the state is already known not to be.
func (w *walker) arrive(fp uint64) bool {
	switch {
	case !w.prover.Inside():
	case w.Space.Derived():
		return w.outside(fp)
	default:
		w.reached.add(fp)
	}
	return false
}

func (w *walker) initialState() *witness { return &witness{from: w.prover.EncodeRaw(nil), first: true} }
