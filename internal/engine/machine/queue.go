package machine

import "github.com/mcheck/mcheck/internal/engine/reduction"

// This file puts off the fingerprints of successors with a reduced network until all steps of the parent have been
// taken, so that their networks can be reduced together: see reduction.Messages.SettleAll.

// mostAside is how many successors are reduced together, at most.
const mostAside = 32

type queue struct {
	open     bool     // the current expansion uses the queue
	steps    []queued // in the order in which they were taken
	resolved int      // so many of them have their fingerprints
	used     int      // how many successors are set aside
	aside    [mostAside]reduction.Aside
	hashes   [mostAside]struct{ made, presorted, fingerprint uint64 } // made: as its action has made it
}

// queued is a step that changes the state.
type queued struct {
	step        Instance
	aside       int    // the index of its successor, or -1 if the fingerprint was known
	fingerprint uint64 // once it is resolved
}

// openQueue prepares an expansion. It uses the queue if the sink needs nothing but fingerprints.
func (w *worker) openQueue(sink Sink) {
	q := &w.queue
	_, bulk := sink.(BulkSink)
	q.open = bulk && w.network != nil && w.reduced != nil && !w.strict && !w.keep && !w.whole && !w.imaging &&
		w.cert == nil
	q.steps, q.resolved, q.used = q.steps[:0], 0, 0
}

// enqueue is successor for a step that is not idle, with the result put off.
func (w *worker) enqueue(id Instance) {
	q, s := &w.queue, w.private()
	made := w.read(s)
	if w.queueKnown(id, made) {
		return
	}
	presorted := made
	if w.presort(s) {
		if presorted = w.network.Hash(); w.queueKnown(id, presorted) {
			return
		}
	}
	w.network.SetAside(&q.aside[q.used], s)
	q.hashes[q.used].made, q.hashes[q.used].presorted = made, presorted
	q.steps = append(q.steps, queued{step: id, aside: q.used})
	if q.used++; q.used == mostAside {
		w.resolve()
	}
}

// queueKnown queues a step, and returns true, if a recent or a queued successor has the hash.
func (w *worker) queueKnown(id Instance, hash uint64) bool {
	q := &w.queue
	if fp, known := w.recent.Get(hash); known {
		q.steps = append(q.steps, queued{step: id, aside: -1, fingerprint: fp})
		return true
	}
	for k := range q.used {
		if h := &q.hashes[k]; h.made == hash || h.presorted == hash {
			q.steps = append(q.steps, queued{step: id, aside: k})
			return true
		}
	}
	return false
}

// resolve computes the fingerprints of the successors that are set aside.
func (w *worker) resolve() {
	q := &w.queue
	w.doing = abstraction
	all := q.aside[:q.used]
	w.network.SettleAll(all)
	for k := range all {
		w.known.Prefetch(all[k].Settled)
	}
	for k := range all {
		a, h := &all[k], &q.hashes[k]
		fp, known := w.known.Get(a.Settled)
		if !known {
			w.network.PutInto(a)
			w.arrange(a.State) // the renamer has colored other states since presort
			fp = w.canonicalize(a.State)
			w.known.Put(a.Settled, fp)
			w.made.add(h.made, fp, w.enc)
		}
		h.fingerprint = fp
		if w.recent.Put(h.made, fp); h.presorted != h.made {
			w.recent.Put(h.presorted, fp)
		}
	}
	for k := q.resolved; k < len(q.steps); k++ {
		if s := &q.steps[k]; s.aside >= 0 {
			s.fingerprint = q.hashes[s.aside].fingerprint
		}
	}
	q.resolved, q.used = len(q.steps), 0
}

// closeQueue reports the queued steps.
func (w *worker) closeQueue(sink Sink) {
	if !w.queue.open {
		return
	}
	w.resolve()
	w.doing = ""
	for _, s := range w.queue.steps {
		sink.Successor(s.step, s.fingerprint)
	}
}
