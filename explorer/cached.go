package explorer

import (
	"bytes"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/numbered"
)

// This file expands states from the transition cache: the tables of package numbered or, for a model without reductions,
// the cache of package machine. On a sample of the states it also runs the model's code, and compares.

// cache is that of one search. Like cacheUser, it does nothing if it is nil.
type cache struct {
	states  *numbered.Tables // nil if each worker has a cache of package machine
	pending []bool           // the witnesses that the tables look for
}

// newCache returns nil if the model cannot have tables, or if the search needs to know more of steps than the states to
// which they lead.
func newCache(s *search) *cache {
	m := s.machine
	temporal := s.recording != nil && (!s.plan.measure || len(m.Atoms)+len(m.Fairness) > 0)
	if s.plan.cacheOff || s.trees != nil || s.opts.Order == Simulate || temporal || s.opts.Variables {
		return nil
	}
	c := &cache{states: m.NewTables(s.opts.tablesSize()), pending: slices.Clone(s.pending)}
	if c.states == nil {
		if s.recording != nil || s.plan.guide != nil || m.NewWorker().TransitionCache() == nil {
			return nil
		}
		return c
	}
	return c
}

// prepare is called before a round of so many states.
func (c *cache) prepare(states int, pending []bool) {
	if c == nil || c.states == nil {
		return
	}
	if !slices.Equal(c.pending, pending) {
		copy(c.pending, pending)
		c.states.Invalidate()
	}
	c.states.Prepare(states)
}

func (c *cache) free() {
	if c != nil && c.states != nil {
		c.states.Free()
	}
}

// Limits of the size of a worker's caches for reductions, in bytes. They grow on demand.
var leastCaches, mostCaches uint64 = 4 << 20, 64 << 20

// cacheSize returns the limit for one worker: all together get an eighth of the memory.
func (o *Options) cacheSize() int {
	if o.Memory == 0 {
		return int(mostCaches)
	}
	return int(min(mostCaches, max(leastCaches, o.Memory/8/uint64(o.Workers))))
}

// tablesSize returns the limit for the transition cache, which the workers share.
func (o *Options) tablesSize() int {
	if o.Memory == 0 {
		return int(2 * mostCaches)
	}
	return int(min(2*mostCaches, max(leastCaches, o.Memory/8)))
}

// cacheUse is what the ledger says of the cache.
func (s *search) cacheUse() *CacheUse {
	switch {
	case s.plan.cacheOff:
		return &CacheUse{Dropped: cacheMismatch{}.Error()}
	case s.cache == nil || s.totals.watched == s.totals.expanded:
		return nil
	}
	return &CacheUse{Compared: s.totals.watched}
}

// cacheUser is a worker's access to the cache.
type cacheUser struct {
	worker       *worker
	states       expander
	images       *numbered.Worker // nil without symmetry
	made         []byte           // the encoding that the cache has for the new state at hand
	done         transcript       // of the steps that the model's code takes from the parent
	known, image likeness
}

func (c *cache) newUser(w *worker) *cacheUser {
	if c == nil {
		return nil
	}
	if c.states == nil {
		return &cacheUser{worker: w, states: newUnreduced(w)}
	}
	u := &cacheUser{worker: w, states: c.states.NewWorker(machine.NewJudge(w.Worker), w.cert)}
	if len(w.search.machine.Symmetric) > 0 {
		u.images = c.states.NewWorker(machine.NewJudge(w.Worker), nil)
	}
	return u
}

// sampled tells whether a state that is watched for impure code is left to the model's code. The tables watch the code
// that fills them, so a smaller sample will do where that code is slow: with reductions of messages.
func (u *cacheUser) sampled(ordinal uint32) bool {
	return len(u.worker.search.machine.Reductions) == 0 || ordinal < strictStates/32 ||
		codec.Mix(uint64(ordinal), fewStates)%fewStates == 0
}

func (u *cacheUser) compares() bool {
	return u != nil && u.worker.strictly && u.sampled(u.worker.serial())
}

// expand expands the parent from the cache. It returns false if the cache cannot tell all successors.
func (u *cacheUser) expand(state []byte) bool {
	if u == nil || u.compares() {
		return false
	}
	w := u.worker
	if w.identity != nil && (w.search.totals.hazards.identityRead || w.identity.PositionsKnown()) {
		return false
	}
	imaged := u.images != nil && (w.search.plan.allImages || w.strictly && w.imaged(w.serial()))
	x := u.states.Expand(state, imaged)
	if x == nil || x.Large && w.strictly || imaged && !u.symmetric(state, x) {
		return false
	}
	if w.recorder != nil {
		w.recorder.open()
	}
	successors := 0
	for a, n := range x.Enabled {
		w.counts.enabled[a] += n
		successors += int(n)
	}
	for _, r := range x.Refused {
		w.Refused(r.Step, r.Bound)
	}
	sink := w.sink.(machine.BulkSink)
	for from := 0; from < len(x.Steps); from += machine.MaxSteps {
		to := min(from+machine.MaxSteps, len(x.Steps))
		sink.Successors(x.Steps[from:to], x.Fingerprints[from:to])
	}
	if successors == 0 {
		w.Load(state) // end asks whether the state is a deadlock
	}
	w.end(successors)
	if w.recorder != nil {
		w.recorder.close()
	}
	return true
}

// symmetric reports whether the tables show that an image of the parent behaves as the parent does.
func (u *cacheUser) symmetric(state []byte, x *numbered.Expansion) bool {
	own := codec.Hash(state)
	u.made = u.images.Image(u.made[:0], state, own)
	y := u.images.Expand(u.made, true)
	if y == nil || !x.Quiet || !y.Quiet || len(x.Steps) == 0 {
		return false
	}
	u.known.of(x, own)
	u.image.of(y, own)
	if !slices.Equal(u.known, u.image) {
		return false
	}
	u.worker.counts.images++
	return true
}

// likeness is what renamings do not change of an expansion.
type likeness []uint64

func (s *likeness) of(x *numbered.Expansion, own uint64) {
	*s = append(append((*s)[:0], own), x.Fingerprints...)
	slices.Sort(*s)
	var steps, refused uint64
	for _, n := range x.Enabled {
		steps += n
	}
	for _, r := range x.Refused {
		refused += codec.Mix(uint64(r.Step.Action()), uint64(r.Bound))
	}
	*s = append(slices.Compact(*s), steps, refused)
}

// listen returns the sink for the model's code.
func (u *cacheUser) listen(sink machine.Sink) machine.Sink {
	if !u.compares() {
		return sink
	}
	enabled := append(u.done.enabled[:0], make([]uint64, len(u.worker.search.machine.Actions))...)
	u.done = transcript{Sink: sink, own: u.worker.own, steps: u.done.steps[:0], enabled: enabled}
	return &u.done
}

// compare compares the steps that the model's code has taken from the parent with those of the cache.
func (u *cacheUser) compare(state []byte) {
	if !u.compares() {
		return
	}
	u.worker.counts.watched++
	x, done := u.states.Expand(state, false), &u.done
	if x == nil {
		return
	}
	var known transcript
	for k, step := range x.Steps {
		known.add(step, x.Fingerprints[k])
	}
	if done.remarks > 0 || done.refused != len(x.Refused) || !slices.Equal(done.enabled, x.Enabled) ||
		!slices.Equal(done.steps, known.steps) {
		panic(cacheMismatch{})
	}
}

// cacheMismatch is what a worker panics with when the model's code does something else than the cache says. Check
// then searches again without the cache.
type cacheMismatch struct{}

func (cacheMismatch) Error() string {
	return "the model behaved differently for the same node states and messages"
}

// make makes a new state from the cache. If it returns false, the caller runs the model's code, and then compareMade.
func (u *cacheUser) make(parent []byte, n *newState, into *block) bool {
	if u == nil {
		return false
	}
	w := u.worker
	state, known := u.states.Make(parent, w.step, n.fp)
	u.made, w.strictly = u.made[:0], w.strictNext(into)
	if !known {
		return false
	}
	if w.strictly && u.sampled(w.nextSerial(into)) {
		u.made = append(u.made, state.Encoding...)
		return false
	}
	if !state.Current && (!state.Quiet || w.search.plan.guide != nil || w.measured != nil) {
		w.Observe(nil)
		w.Restore(state.Encoding)
		w.Observe(w.cert)
	}
	if w.search.plan.guide.tooFar(w.Worker, w.depth) {
		return true
	}
	into.Data = append(into.Data, state.Encoding...)
	w.note(w.add(n, into))
	w.noteHistory(func() (uint64, bool) { return state.WithoutHistory, state.WithoutHistory != 0 })
	if state.Quiet {
		w.counts.checked++
	} else {
		w.check(w.step)
	}
	w.noted()
	return true
}

// compareMade compares the encoding of a new state with that from the cache, if the cache has one.
func (u *cacheUser) compareMade(state []byte) {
	if u != nil && len(u.made) > 0 && !bytes.Equal(state, u.made) {
		panic(cacheMismatch{})
	}
}

// outside says why a model does different things in one state.
const outside = "the model depends on something outside its state, " +
	"such as map iteration order, a global variable or the time"
