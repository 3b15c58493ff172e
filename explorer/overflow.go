package explorer

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/overflow"
	"github.com/mcheck/mcheck/internal/engine/parents"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// This file decides from which states the steps are examined for overflows that the check of each step misses. That
// takes longer than to expand them. So it is done for all states only once an integer has come near a limit of its
// type, and before that for the purity-checked states that have a large integer.

// thoroughOverflowStates is how many states get more effort: the first ones, which are all of a small model.
const thoroughOverflowStates = 1 << 10

// watchLimits notes whether the current state, which is new or cut off, has an integer near a limit.
func (w *worker) watchLimits() {
	if w.search.totals.hazards.nearLimit || !w.NearLimit() {
		return
	}
	w.counts.hazards.nearLimit = true
	if w.from != nil { // the step to it, an underflow perhaps, may not have been examined
		w.examineOverflows(w.from)
	}
}

// examineOverflows examines the steps from the parent, whose encoding is state.
func (w *worker) examineOverflows(state []byte) {
	if w.overflows == nil {
		w.overflows = w.search.machine.NewOverflowDetector()
	}
	if w.batch > 0 {
		w.overflows.Reset(w.batch, w.serial() < thoroughOverflowStates)
		w.batch = 0
	}
	h := &w.counts.hazards
	moves, found := w.overflows.Examine(state)
	if w.strictly && !w.overflows.Repeatable() {
		panic(&reduction.ImpureError{What: "the same state had different steps enabled when it was expanded again: " +
			outside})
	}
	for _, o := range found {
		h.addOverflow(overflowWarning{field: o.Field, depth: w.depth, text: o.Text})
	}
	for _, m := range moves {
		m.Depth, m.Parent = w.depth, w.parent
		if len(h.moves) == cap(h.moves) && len(h.moves) >= unsampledMoves {
			h.moves = overflow.Sample(h.moves)
			h.moves = slices.Grow(h.moves, len(h.moves)+unsampledMoves)
		}
		h.moves = append(h.moves, m)
	}
}

// unsampledMoves is how many moves a worker collects before it reduces them to a sample.
const unsampledMoves = 1 << 12

// judgeOverflows turns the moves that the search has seen into warnings. An overflow that is certain is a failure of
// the model, unless there is a counterexample: that is worth having, and the warning appears with it.
func (s *search) judgeOverflows() {
	violated := slices.ContainsFunc(s.findings, func(f finding) bool { return !f.witness })
	for _, o := range s.machine.Overflows(s.totals.hazards.moves) {
		s.totals.hazards.addOverflow(overflowWarning{field: o.Field, depth: o.Depth, text: o.Text})
		if o.Certain && !violated && !s.broken() {
			s.failure = &failure{parent: o.Parent, cause: &reduction.ImpureError{What: o.Text}}
			if s.opts.Order == Simulate { // later walks have reused the ordinal
				s.failure.parent = parents.None
			}
		}
	}
}
