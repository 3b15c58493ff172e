package explorer

import "github.com/mcheck/mcheck/internal/reduction"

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

// examineOverflows examines the steps from the parent, whose encoding is state. It panics if one overflows for certain.
func (w *worker) examineOverflows(state []byte) {
	if w.overflows == nil {
		w.overflows = w.search.machine.NewOverflowDetector()
	}
	if w.batch > 0 {
		w.overflows.Reset(w.batch, w.parent < thoroughOverflowStates)
		w.batch = 0
	}
	for _, o := range w.overflows.Examine(state) {
		if o.Certain {
			panic(&reduction.ImpureError{What: o.Text})
		}
		w.counts.hazards.addOverflow(overflowWarning{field: o.Field, depth: w.depth, text: o.Text})
	}
}
