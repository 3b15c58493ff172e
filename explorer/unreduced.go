package explorer

import (
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/numbered"
)

// expander is a transition cache as one worker sees it: see numbered.Worker.
type expander interface {
	Expand(state []byte, literal bool) *numbered.Expansion
	Make(from []byte, step machine.Instance, fingerprint uint64) (numbered.State, bool)
}

// unreduced is the cache of package machine as an expander.
type unreduced struct {
	machine.Ignore
	cache machine.TransitionCache
	found numbered.Expansion
	made  []byte
}

func newUnreduced(w *worker) *unreduced {
	u := &unreduced{cache: w.TransitionCache()}
	u.found.Enabled = make([]uint64, len(w.search.machine.Actions))
	return u
}

func (u *unreduced) Expand(state []byte, _ bool) *numbered.Expansion {
	x := &u.found
	clear(x.Enabled)
	x.Refused, x.Steps, x.Fingerprints = x.Refused[:0], x.Steps[:0], x.Fingerprints[:0]
	if _, known := u.cache.Expand(state, u); !known {
		return nil
	}
	return x
}

func (u *unreduced) Make(from []byte, step machine.Instance, _ uint64) (s numbered.State, known bool) {
	if u.made, known = u.cache.Make(u.made[:0], from, step); known {
		s.Encoding, s.Current = u.made, true
		s.WithoutHistory, _ = u.cache.WithoutHistory()
	}
	return s, known
}

// Enabled implements machine.BulkSink.
func (u *unreduced) Enabled() []uint64 { return u.found.Enabled }

// Successors implements machine.BulkSink.
func (u *unreduced) Successors(steps []machine.Instance, fingerprints []uint64) {
	u.found.Steps, u.found.Fingerprints = append(u.found.Steps, steps...), append(u.found.Fingerprints, fingerprints...)
}

// Refused implements machine.Sink.
func (u *unreduced) Refused(step machine.Instance, bound int) {
	u.found.Refused = append(u.found.Refused, numbered.Refusal{Step: step, Bound: bound})
}
