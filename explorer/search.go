package explorer

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/goexit"
	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/memory"
	"github.com/mcheck/mcheck/internal/parents"
	"github.com/mcheck/mcheck/internal/reduction"
	"github.com/mcheck/mcheck/internal/stateset"
)

// search is the state of one search. Between the phases of a round only the coordinating goroutine changes it.
// During a phase workers read it, and each changes only its own blocks and partitions.
type search struct {
	// Configuration, fixed before the first round.
	machine      *machine.Machine
	opts         Options
	plan         plan
	prefix       *Followed     // the steps after which the search starts, or nil
	checkpointer *checkpointer // nil without Options.Checkpoints
	workers      []*worker     // set to nil if a worker hangs and is abandoned
	usesCache    bool          // the workers use the transition cache
	began        time.Time

	// The state space. It grows with every round.
	frontier    *frontier          // states that are still to be expanded
	seen        stateset.Set       // all states found so far
	tables      *stateset.Tables   // seen, if it consists of fingerprint tables; otherwise nil
	trees       *stateset.Trees    // seen, if it holds full states; otherwise nil
	numbers     stateset.Numbering // seen, if it maps states to ordinals; otherwise nil
	historyFree stateset.Tables    // fingerprints of states without their history variables; see noteHistory
	parents     parents.List       // the step by which each state was first reached
	recording   *recording         // the state graph; nil unless temporal properties or distances need it
	refined     []abstractSet      // the abstract states and steps seen, indexed by refinement
	disk        *disk              // nil until the search exceeds its memory limit
	initial     *block             // the states in which walks begin; nil unless simulating

	// Statistics, accumulated over all rounds.
	totals   counts
	levels   []uint64 // the number of new states, indexed by depth-1
	digests  []Digest // the digest of the new states, indexed by depth-1
	reported int      // the number of levels passed to Options.Level
	depth    int      // the depth of the deepest state
	rounds   uint64   // the number of rounds begun
	tooDeep  uint64   // the number of states not expanded because of the depth limit
	walks    uint64   // the number of walks begun

	// Scratch space, reused by every round.
	made      []*machine.Representatives               // canonical successors, indexed by worker
	buffers   [][stateset.Partitions][]stateset.Record // successors, indexed by block, then partition
	newStates [stateset.Partitions][]newState          // new states, indexed by partition
	ends      [stateset.Partitions][]int               // where each block's new states end in newStates
	ordered   []newState                               // the new states of all partitions, in order

	// The outcome so far.
	findings        []finding // the first violation or witness of each property
	pending         []bool    // whether a witness is still missing, indexed by property
	resumedReceipts []receipt // no-op deliveries found before the checkpoint that the search resumed
	resumedFormat2  bool      // some states come from a checkpoint of format 2, which has no hazards
	temporal        *temporal // set once the state graph is complete
	answers         []answer  // the verdicts on temporal properties
	renaming        renaming  // of counters
	extrapolation   extrapolation
	failure         *failure // the first failure of the model's code, or nil
	reason          string   // why the search stopped early; empty if it did not
	overBudget      bool     // it stopped because of plan.stateBudget
	finished        bool     // every state reachable from the start was visited

	// Shared with other goroutines during a phase.
	last      atomic.Int64             // the last unit of work that workers should do; see endAfter
	abandoned chan struct{}            // closed when the search gives up on hanging workers
	shown     atomic.Pointer[Progress] // the latest counts, for the progress callback
}

// plan is what the checker asks of one search, beyond the user's options.
type plan struct {
	certificate bool // collect a certificate for the message abstraction
	allImages   bool // compare every state with a permuted copy, not only a sample
	cacheOff    bool // do not use the transition cache
	noHints     bool // the result is not shown to the user, so skip the analysis of its notes

	dropped    []ReductionStatus // reductions dropped so far, for checkpoints and progress
	fallback   []Outline         // violations that earlier searches found with them
	asymmetric string            // why symmetry was dropped; empty if it was not

	stateBudget uint64     // stop with outcome.overBudget after this many states; 0 means no limit
	guide       *distances // skip states that are too far from the violation; may be nil
	measure     bool       // continue after violations, and record what distances need
}

// outcome is what one search returns to the checker.
type outcome struct {
	machine    *machine.Machine
	result     *Result // nil after an error, or if overBudget
	overBudget bool    // the search exceeded plan.stateBudget
	resumable  bool    // the search stopped early, so its checkpoints are still needed
	missed     []receipt

	cert       *reduction.Certificate // nil unless plan.certificate is set and the search was exhaustive
	refutation *reduction.Refutation  // set by the checker if cert does not verify
}

// The size of a round: about so many records, and at most so many states. And of
// a block, in states.
const (
	roundRecords = 1 << 20
	diskRecords  = 1 << 18
	exactRecords = 1 << 18 // with full states beside them
	roundStates  = 1 << 16
	minBlock     = 1 << 5
	maxBlock     = 1 << 10
)

// Run searches the reachable states of the machine. It returns an error if the options are wrong, the
// model's code fails (a *ModelError), or a trace does not replay. A violation in a machine with confluent sends
// is an error, too: Check then searches without them. If the search was cut short, the result says why.
func Run(ctx context.Context, m *machine.Machine, opts Options) (*Result, error) {
	var out outcome
	var err error
	if goexit.Catch(func() { out, err = runSearch(ctx, m, opts, plan{}) }) {
		return nil, exitError(m.Name)
	}
	if err == nil {
		opts.Checkpoints.finish(out, opts.Warn)
	}
	return out.result, err
}

// runSearch runs one search to its end and releases its memory.
func runSearch(ctx context.Context, m *machine.Machine, opts Options, p plan) (outcome, error) {
	out := outcome{machine: m}
	s, err := searchStates(ctx, m, opts, p, (*search).decide)
	if err != nil {
		return out, err
	}
	defer s.free()
	if s.overBudget {
		out.overBudget = true
		return out, nil
	}
	if out.result, err = s.result(); err != nil {
		return out, err
	}
	out.resumable, out.missed = s.reason != "", s.missed()
	if s.finished {
		out.cert = s.certificate()
	}
	return out, nil
}

// searchStates creates a search and runs it to its end. Then decide, within the same time limit, answers questions
// about the whole state graph, such as temporal properties.
func searchStates(
	ctx context.Context, m *machine.Machine, opts Options, p plan, decide func(*search, context.Context),
) (*search, error) {
	opts, err := opts.complete()
	if err == nil {
		err = searchable(m, &opts, p)
	}
	if err != nil {
		return nil, fmt.Errorf("explorer: %w", err)
	}
	s := &search{
		machine: m, opts: opts, plan: p, began: time.Now(),
		frontier: newFrontier(opts.Order), abandoned: make(chan struct{}),
	}
	s.last.Store(math.MaxInt64)
	s.totals.reset(m)
	for _, property := range m.Properties {
		s.pending = append(s.pending, property.Kind == machine.KindReachable)
	}
	s.recording, s.refined, s.checkpointer = newRecording(m, p), newAbstractSets(m), newCheckpointer(m, &opts)
	s.makeStateSet()
	for range opts.Workers {
		w := newWorker(s)
		s.workers, s.made = append(s.workers, w), append(s.made, w.Representatives())
	}
	if s.prefix, err = opts.start(m); err != nil {
		return nil, err
	}
	if err := s.resume(); err != nil {
		s.free()
		return nil, err
	}
	if opts.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, opts.Timeout)
		defer cancel()
	}
	done := make(chan struct{})
	var helpers sync.WaitGroup
	helpers.Go(func() { s.watch(ctx, done) })
	s.run(ctx)
	decide(s, ctx)
	close(done)
	helpers.Wait()
	return s, nil
}

// free gives back the memory that the search holds outside of the heap, unless a worker that hangs in the model's code
// may still use it.
func (s *search) free() {
	if s.disk != nil {
		s.disk.dir.Remove()
	}
	if s.hung() {
		return
	}
	s.parents.Free()
	s.seen.Free()
	s.historyFree.Free()
}

// run makes the initial states, unless it continues from a checkpoint, and runs the search loop. If the search was cut
// short, or temporal properties are still to be decided, it leaves a checkpoint. After a violation it leaves none: a
// search that continues from there would go on to the next level.
func (s *search) run(ctx context.Context) {
	if s.checkpointer == nil || !s.checkpointer.Resume {
		s.begin(ctx)
	}
	s.loop(ctx)
	if s.reason != "" || s.recording != nil && !s.decided() {
		s.writeCheckpoint()
	}
}

// loop is the search loop. It takes states from the frontier, round by round, and puts their new successors into it,
// until none is left, a violation is found, or the run is cut short. Breadth-first search completes the level first, so
// that the counterexample is a shortest one.
func (s *search) loop(ctx context.Context) {
	for s.cut(ctx) == "" {
		if s.disk == nil && s.outgrown() {
			s.spill(ctx)
			continue
		}
		if s.disk != nil {
			if !s.levelOnDisk(ctx) || s.decided() {
				return
			}
			s.levelsFound(ctx)
			continue
		}
		s.writeCheckpointIfDue()
		blocks := s.frontier.take(s.roundSize())
		if len(blocks) == 0 {
			if !s.nextBatch() {
				return
			}
			continue
		}
		depth := blocks[0].depth // the round recycles them
		s.round(ctx, blocks)
		s.publish()
		if next, ok := s.frontier.peek(); ok && s.opts.Order == BFS && next.depth == depth {
			continue // the level is not complete
		}
		if s.failure != nil || s.decided() {
			return
		}
		s.levelsFound(ctx)
	}
}

// cut returns why the run must end now, or "".
func (s *search) cut(ctx context.Context) string {
	o := &s.opts
	switch {
	case s.reason != "" || s.failure != nil:
	case ctx.Err() != nil:
		s.reason = ended(ctx, o.Timeout)
	case o.MaxStates > 0 && s.totals.distinct > o.MaxStates && s.frontier.states > 0:
		s.reason = fmt.Sprintf("the limit of %d states was reached", o.MaxStates)
	case s.plan.stateBudget > 0 && s.totals.distinct > s.plan.stateBudget:
		s.reason, s.overBudget = "the state budget was reached", true
	case o.tooLarge():
		s.reason = memory.LimitError{Bytes: o.Memory}.Error()
	case s.disk != nil && s.disk.dir.Err() != nil:
		s.reason = s.disk.dir.Err().Error()
	case s.parents.N > parents.MaxOrdinal-2*roundRecords:
		s.reason = fmt.Sprintf("the maximum of %d states per search was reached", parents.MaxOrdinal)
	}
	if s.failure != nil {
		return "failed"
	}
	return s.reason
}

// ended says why a context is done. The limit is 0 if it was the caller who set one.
func ended(ctx context.Context, limit time.Duration) string {
	cause := context.Cause(ctx)
	if exceeded, ok := errors.AsType[memory.LimitError](cause); ok {
		return exceeded.Error()
	}
	if errors.Is(cause, context.DeadlineExceeded) || errors.Is(ctx.Err(), context.DeadlineExceeded) {
		if limit == 0 {
			return "the time limit was reached"
		}
		return fmt.Sprintf("the time limit of %v was reached", limit)
	}
	return "interrupted"
}

// decided reports whether the findings so far end the search, and otherwise
// stops looking for the witnesses found.
func (s *search) decided() bool {
	for _, f := range s.findings {
		if f.witness {
			s.pending[f.property] = false
		} else if !s.plan.measure && (!s.opts.Continue || s.confluentSends()) {
			return true // with confluent sends, the checker restarts without them
		}
	}
	for _, w := range s.workers {
		w.Watch(s.pending)
	}
	return false
}

// roundSize is the number of states to expand in the next round: it depends on
// counts alone, never on the workers.
func (s *search) roundSize() int {
	if s.opts.Order == DFS {
		return roundStates / 16
	}
	if s.totals.expanded == 0 {
		return roundStates / 64
	}
	records := uint64(roundRecords)
	switch {
	case s.trees != nil:
		records = exactRecords
	case s.disk != nil: // where the order of the states does not depend on it
		records = diskRecords
	}
	branching := s.totals.generated/s.totals.expanded + 1
	return int(max(stateset.Partitions, min(roundStates, records/branching)))
}

// begin makes the initial states.
func (s *search) begin(ctx context.Context) {
	initial := new(block)
	s.parallel(ctx, 1, func(w *worker, _ int) { w.start(initial) })
	s.collectHistoryFree(ctx)
	if s.broken() {
		return // the block may still be written to
	}
	s.storeFullStates(ctx)
	s.nameInitial(initial)
	s.depth = min(1, initial.Count)
	s.levels = append(s.levels, uint64(initial.Count))
	s.digests = append(s.digests, initial.digest)
	if !s.decided() {
		s.levelsFound(ctx)
		s.admitInitial(initial)
	}
	s.publish()
}

// round expands blocks, decides which successors are new, and rebuilds those.
func (s *search) round(ctx context.Context, blocks []*block) {
	if s.expandAll(ctx, blocks) {
		s.rebuildAll(ctx, blocks, s.newStatesInOrder(ctx, blocks))
	}
}

// expandAll expands blocks and finds out which successors the tables do not have. It
// returns false if the model's code failed.
func (s *search) expandAll(ctx context.Context, blocks []*block) bool {
	s.rounds++
	for _, made := range s.made {
		made.Clear()
	}
	if s.trees != nil {
		s.trees.Begin(len(blocks))
	}
	for len(s.buffers) < len(blocks) {
		s.buffers = append(s.buffers, [stateset.Partitions][]stateset.Record{})
		if s.recording != nil {
			s.recording.blocks = append(s.recording.blocks, rawBlock{})
		}
	}
	s.parallel(ctx, len(blocks), func(w *worker, b int) { w.expand(blocks[b], b, &s.buffers[b]) })
	if s.broken() {
		return false
	}
	s.parallel(ctx, stateset.Partitions, func(_ *worker, p int) { s.merge(p, len(blocks)) })
	if s.broken() {
		return false
	}
	s.storeFullStates(ctx)
	return !s.broken()
}

// rebuildAll runs the steps to the new states again, from parents in the given blocks, checks the states, and
// puts them into the frontier. It returns false if the model's code failed.
func (s *search) rebuildAll(ctx context.Context, blocks []*block, newStates []newState) bool {
	size := max(minBlock, min(maxBlock, len(newStates)/stateset.Partitions))
	runs := slices.Collect(slices.Chunk(newStates, size))
	fresh := make([]*block, len(runs))
	for k := range fresh {
		fresh[k] = s.frontier.blank()
		fresh[k].depth = blocks[0].depth + 1
		fresh[k].first = uint32(s.parents.Grow(len(runs[k])))
		s.totals.distinct += uint64(len(runs[k]))
	}
	s.parallel(ctx, len(runs), func(w *worker, k int) { w.rebuild(blocks, runs[k], fresh[k]) })
	if s.broken() {
		return false
	}
	s.collectHistoryFree(ctx)
	for k, run := range runs {
		s.parents.Pack(fresh[k].first, len(run), func(i int) (parent, step uint32) {
			return blocks[run[i].block].first + run[i].index, run[i].step
		})
	}
	s.record(ctx, blocks, runs, fresh)
	for _, b := range fresh {
		s.enter(b)
	}
	for _, b := range blocks {
		s.frontier.recycle(b)
	}
	return true
}

// enter counts new states and admits them.
func (s *search) enter(b *block) {
	if b.Count > 0 {
		s.depth = max(s.depth, b.depth)
		for len(s.levels) < b.depth {
			s.levels = append(s.levels, 0)
			s.digests = append(s.digests, Digest{})
		}
		s.levels[b.depth-1] += uint64(b.Count)
		s.digests[b.depth-1].merge(b.digest)
	}
	s.admit(b)
}

// admit puts states into the frontier, unless they are too deep.
func (s *search) admit(b *block) {
	if d := s.opts.MaxDepth; d > 0 && b.depth+s.prefix.length() >= d && b.Count > 0 {
		if s.opts.Order != Simulate {
			s.tooDeep += uint64(b.Count)
		}
		b.Count = 0
	}
	s.frontier.put(b)
}
