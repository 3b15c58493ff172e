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

	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/parents"
	"github.com/mcheck/mcheck/internal/reduction"
	"github.com/mcheck/mcheck/internal/stateset"
)

// search is the state of one run. Between the phases of a round only the coordinating goroutine
// changes it. During a phase workers read it, and each changes its own blocks and partitions only.
type search struct {
	machine  *machine.Machine
	opts     Options
	evidence evidence
	prefix   *Followed // the steps after which the run starts, or nil
	// recording is nil unless temporal properties are to be decided, or distances to be measured.
	recording    *recording
	refined      []abstractSet // by refinement: the abstract states and steps seen
	checkpointer *checkpointer // nil unless checkpoints are wanted
	disk         *disk         // nil unless the search has outgrown its memory

	workers     []*worker
	made        []*machine.Representatives // by each of them, in this round
	usesCache   bool                       // they use the transition cache
	frontier    *frontier
	seen        stateset.Set
	tables      *stateset.Tables   // seen, if that consists of tables; else nil
	trees       *stateset.Trees    // seen, if full states are compared; else nil
	numbers     stateset.Numbering // seen, if it knows ordinals; else nil
	historyFree stateset.Tables    // fingerprints of states without their history variables: see noteHistory
	parents     parents.List
	totals      counts
	levels      []uint64
	reported    int      // how many of them Options.Level was called for
	digests     []Digest // by level
	depth       int      // of the deepest state
	rounds      uint64
	tooDeep     uint64 // states not expanded because of the depth limit
	initial     *block // where walks begin; nil if this is no simulation, or the initial states decide it
	walks       uint64
	before      []receipt // of the run before the checkpoint with which this one began

	buffers   [][stateset.Partitions][]stateset.Record // by block of the round
	newStates [stateset.Partitions][]newState
	ends      [stateset.Partitions][]int // of each block's new states
	ordered   []newState                 // of all partitions

	findings  []finding // the least of each property so far
	pending   []bool    // by property: a witness that was not found yet
	temporal  *temporal // once the state graph is complete
	answers   []answer  // about temporal properties
	failure   *failure
	reason    string // why the run was cut short
	finished  bool   // every state that can be reached from where the search began was visited
	began     time.Time
	last      atomic.Int64  // the last unit of the phase that workers should do: see endAfter
	abandoned chan struct{} // closed when the search gives up workers that hang
	shown     atomic.Pointer[Progress]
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
	result, _, err := runWithCertificate(ctx, m, opts, evidence{})
	return result, err
}

// evidence says what a run collects to show that the machine's reductions are sound.
type evidence struct {
	certificate bool // for the message abstraction
	images      bool // renamed images of all states, not just of a sample
}

// runWithCertificate is Run, which also returns the certificate for the machine's message abstraction. That is nil
// unless it was asked for, the machine has reductions, and the search has visited every state that it could reach.
func runWithCertificate(ctx context.Context, m *machine.Machine, opts Options, collect evidence) (*Result, *reduction.Certificate, error) {
	s, err := searchStates(ctx, m, opts, collect, (*search).decideTemporal)
	if err != nil {
		return nil, nil, err
	}
	defer s.free()
	if s.reason == (needsDistances{}).Error() {
		return nil, nil, needsDistances{}
	}
	result, err := s.result()
	if err == nil && opts.missed != nil {
		*opts.missed = s.missed()
	}
	if !s.finished {
		return result, nil, err
	}
	return result, s.certificate(), err
}

// searchStates makes a search and runs it to its end. Then decide, within the same time limit, answers questions about
// all states together, such as temporal properties.
func searchStates(ctx context.Context, m *machine.Machine, opts Options, collect evidence, decide func(*search, context.Context)) (*search, error) {
	opts, err := opts.complete()
	if err == nil {
		err = searchable(m, &opts, collect)
	}
	if err != nil {
		return nil, fmt.Errorf("explorer: %w", err)
	}
	s := &search{evidence: collect, machine: m, opts: opts, frontier: newFrontier(opts.Order), began: time.Now(), abandoned: make(chan struct{})}
	s.last.Store(math.MaxInt64)
	s.totals.reset(m)
	for _, p := range m.Properties {
		s.pending = append(s.pending, p.Kind == machine.KindReachable)
	}
	s.recording, s.refined, s.checkpointer = newRecording(m, &opts), newAbstractSets(m), newCheckpointer(m, &opts)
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
	if s.checkpointer != nil && s.reason == "" && s.failure == nil {
		s.checkpointer.dir.Clear()
	}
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
		s.reason = ended(ctx.Err(), o.Timeout)
	case o.MaxStates > 0 && s.totals.distinct > o.MaxStates && s.frontier.states > 0:
		s.reason = fmt.Sprintf("there are more states than the limit of %d", o.MaxStates)
	case o.withoutDistances > 0 && s.totals.distinct > o.withoutDistances:
		s.reason = needsDistances{}.Error()
	case o.tooLarge():
		s.reason = fmt.Sprintf("the memory limit of %d MiB was reached", o.Memory>>20)
	case s.disk != nil && s.disk.dir.Err() != nil:
		s.reason = s.disk.dir.Err().Error()
	case s.parents.N > parents.MaxOrdinal-2*roundRecords:
		s.reason = fmt.Sprintf("the limit of %d states that a trace can name was reached", parents.MaxOrdinal)
	}
	if s.failure != nil {
		return "failed"
	}
	return s.reason
}

// ended says why a context is done. The limit is 0 if it was the caller who set one.
func ended(err error, limit time.Duration) string {
	if errors.Is(err, context.DeadlineExceeded) {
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
		} else if !s.opts.measure && (!s.opts.Continue || s.confluentSends()) { // then the search begins anew without confluent sends
			return true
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
