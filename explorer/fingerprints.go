package explorer

// This file chooses the kind of fingerprint, and with it the form in which a search holds its states.

import (
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Fingerprints names a way to compute the fingerprints of states. Digests, ActionCount.New, the choice among shortest
// traces and the counts of an unfinished search depend on it; verdicts and the lengths of shortest traces do not.
type Fingerprints string

// The kinds. Reports and checkpoints store these names.
const (
	PlainFingerprints Fingerprints = "plain"  // hashes of encoded representatives; any model can have them
	RowFingerprints   Fingerprints = "rows"   // sums over the nodes and messages of a reduced network
	OrbitFingerprints Fingerprints = "orbits" // sums over all permutations of a state
	MixedFingerprints Fingerprints = "mixed"  // plain, after a search or a certificate on rows
)

// summedFingerprints are sums over the messages of a network. Only checkpoints store this name. The result is that of
// the plain search, whose digests it has too.
const summedFingerprints Fingerprints = "sums"

// Known reports whether f is one of the kinds, or empty.
func (f Fingerprints) Known() bool {
	all := []Fingerprints{"", PlainFingerprints, RowFingerprints, OrbitFingerprints, MixedFingerprints}
	return slices.Contains(all, f)
}

// fingerprintsFact is the name under which a checkpoint stores the kind.
const fingerprintsFact = "kind of fingerprint"

// shortSearch is a number of states up to which speed matters little. A violation within so many gets the trace of the
// plain search, which tries steps in the order of the model.
var shortSearch uint64 = 20_000

// mayBeFast reports whether the options allow other fingerprints than plain ones.
func (o *Options) mayBeFast() bool {
	return o.Fingerprints != PlainFingerprints && !o.Exact && !o.Variables && o.Order != Simulate
}

// continueFrom makes a run that resumes a checkpoint keep its fingerprints.
func (o *Options) continueFrom(head *Checkpoint) {
	if kind, _ := factValue(head.Facts, fingerprintsFact); Fingerprints(kind) == PlainFingerprints {
		o.Fingerprints, o.resumesPlain = PlainFingerprints, true
	}
}

// chooseFirstReductions is chooseReductions for a run that may resume a checkpoint. If that is of a plain search for a
// shortest trace, the run had made its certificate before, with the requested kind, and must report the same one.
func (k *checker) chooseFirstReductions(ctx context.Context, requested Fingerprints) error {
	if resumed := k.opts.Fingerprints; len(k.fallback) > 0 && resumed != requested {
		k.opts.Fingerprints = requested
		err := k.chooseReductions(ctx)
		k.opts.Fingerprints = resumed
		if !errors.Is(err, errRows) {
			return err
		}
		k.usedRows = false // so the run was plain from its start
	}
	return k.chooseReductions(ctx)
}

// chooseFingerprints equips a new worker for the fastest kind that applies.
func (w *worker) chooseFingerprints() {
	s := w.search
	endedPlain := s.opts.Fingerprints == MixedFingerprints // the run that is repeated had no keys
	switch {
	case s.rows != nil:
		w.rows, s.fingerprints = s.rows.NewWorker(w.cert, s.pending), RowFingerprints
		w.Observe(nil)
	case s.maySum() && !slices.Contains(w.activity.kinds, machine.Timeout) && machine.UseSums(w.Worker):
		s.fingerprints = summedFingerprints
	case s.opts.mayBeFast() && !endedPlain && s.opts.Order == BFS && s.opts.Bitstate == 0 && s.recording == nil:
		if w.keys = machine.UseOrbitKeys(w.Worker); w.keys != nil {
			s.fingerprints = OrbitFingerprints
		}
	}
}

// maySum reports whether only the workers of the search compute its fingerprints. In a model with timers, those also
// decide which states are examined for hangs: see activity.note.
func (s *search) maySum() bool {
	o, p := &s.opts, &s.plan
	isPlainSearch := o.Order == BFS && o.Bitstate == 0 && !o.Exact && s.recording == nil
	return usesLanes && isPlainSearch && !o.resumesPlain && p.partial.within == nil && !p.measure && p.guide == nil
}

// asReached reports whether the states at a depth are stored as they were reached, not as representatives. With the
// keys of orbits that begins once the search is not short. Until then its result is exactly that of the plain search.
func (s *search) asReached(depth int) bool {
	if s.fingerprints != OrbitFingerprints || s.totals.distinct <= shortSearch {
		return false
	}
	before := uint64(0)
	for k := 0; k < min(depth-1, len(s.levels)) && before <= shortSearch; k++ {
		before += s.levels[k]
	}
	return before > shortSearch
}

// reportedFingerprints returns the kind that the result depends on.
func (s *search) reportedFingerprints() Fingerprints {
	if s.fingerprints == summedFingerprints || s.fingerprints == OrbitFingerprints && !s.asReached(s.depth) {
		return PlainFingerprints
	}
	return s.fingerprints
}

// digestPlainly gives a block of representatives the digest that it has in the plain search.
func (b *block) digestPlainly() {
	b.digest = Digest{}
	for i := range b.Count {
		b.digest.add(codec.Hash(b.State(i)))
	}
}

// along makes the states of a path current in w, and yields their positions and the encodings of their representatives.
// raw is set to the encoding of the first state itself.
func (s *search) along(w machine.Worker, path []uint32, raw *[]byte) iter.Seq2[int, []byte] {
	represent := func() []byte {
		w.Fingerprint() // what Encode asks for
		return w.Encode(nil)
	}
	return func(yield func(int, []byte) bool) {
		var state []byte
		initial := uint32(0)
		s.prefix.starts(w, func() {
			if initial == path[0] {
				*raw, state = w.EncodeRaw(nil), represent()
				w.Enough()
			}
			initial++
		})
		if initial <= path[0] {
			panic(errors.New("the model has fewer initial states than before: " + outside))
		}
		next := s.rowPath(*raw)
		for k := 1; yield(k-1, state) && k < len(path); k++ {
			switch step := machine.Instance(path[k]); {
			case next != nil:
				w.Restore(next(step))
			case s.asReached(k):
				w.LoadRaw(w.EncodeRaw(nil))
				w.Apply(step)
			default:
				w.Load(state)
				w.Apply(step)
			}
			state = represent()
		}
	}
}
