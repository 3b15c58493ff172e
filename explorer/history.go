package explorer

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// noteHistory notes the current state of from, which is new, to find out how many states the history variables
// cost. If they are not all zero in that state, search.historyFree gets the fingerprint that it would have
// without them.
func (w *worker) noteHistory(from interface{ WithoutHistory() (uint64, bool) }) {
	if len(w.search.machine.History) == 0 {
		return
	}
	fp, differs := from.WithoutHistory()
	if !differs {
		return
	}
	w.counts.withHistory++
	if w.search.opts.Bitstate > 0 || w.search.disk != nil {
		return // there is no memory for another table
	}
	p := stateset.PartitionOf(fp)
	w.historyFree[p] = append(w.historyFree[p], fp)
}

// collectHistoryFree puts the fingerprints that workers have noted into the tables, one partition at a time:
// one table fits into a processor's cache, and all of them do not.
func (s *search) collectHistoryFree(ctx context.Context) {
	if len(s.machine.History) == 0 || s.share != nil { // see sendHistoryFree
		return
	}
	s.parallel(ctx, stateset.Partitions, func(_ *worker, p int) {
		for _, w := range s.workers {
			s.historyFree[p].AddAll(w.historyFree[p])
			w.historyFree[p] = w.historyFree[p][:0]
		}
	})
}

// historyFreeStates returns the number of distinct states that there would be without history variables, or 0
// if the model has none, or if the search keeps no table of states in memory.
func (s *search) historyFreeStates() uint64 {
	if len(s.machine.History) == 0 || s.opts.Order == Simulate || s.opts.Bitstate > 0 || s.disk != nil {
		return 0
	}
	if s.share != nil {
		return s.totals.distinct - s.totals.withHistory + s.share.historyOnly
	}
	return s.totals.distinct - s.totals.withHistory + s.historyOnly()
}

// historyOnly counts the states without history variables that were seen only with them.
func (s *search) historyOnly() (n uint64) {
	for p := range s.historyFree {
		for fp := range s.historyFree[p].All() {
			if !s.seen.Has(fp) {
				n++
			}
		}
	}
	return n
}

// writtenHistory names the history variables, if any state has written one of them.
func (s *search) writtenHistory() []string {
	if s.totals.withHistory == 0 && s.opts.Order != Simulate {
		return nil
	}
	return s.machine.History
}

// hideUnusedHistory leaves history variables out of a counterexample in which nothing was written
// to any of them.
func (s *search) hideUnusedHistory(v *Behaviour) { hideUnusedHistory(s.machine, v.steps()) }

// HideUnusedHistory leaves history variables out of a trace in which nothing was written to any of
// them, as Check does.
func HideUnusedHistory(m *machine.Machine, trace []Step) {
	hideUnusedHistory(m, (&Behaviour{Trace: trace}).steps())
}

func hideUnusedHistory(m *machine.Machine, steps []*Step) {
	isHistory := func(f machine.Field) bool { return slices.Contains(m.History, f.Name) }
	for _, step := range steps {
		if slices.ContainsFunc(step.State.Fields, func(f machine.Field) bool { return isHistory(f) && !isZero(f.Value) }) {
			return
		}
	}
	for _, step := range steps {
		step.State.Fields = slices.DeleteFunc(slices.Clone(step.State.Fields), isHistory)
	}
}

// steps lists the steps of a counterexample, the one that closes a loop too.
func (v *Behaviour) steps() (steps []*Step) {
	for k := range v.Trace {
		steps = append(steps, &v.Trace[k])
	}
	if v.Lasso != nil && v.Lasso.Back != nil {
		steps = append(steps, v.Lasso.Back)
	}
	return steps
}

// isZero reports whether v is the zero value of a variable.
func isZero(v machine.Value) bool {
	switch v.Atom {
	case nil, false, int64(0), uint64(0), "":
	default:
		return false
	}
	return !slices.ContainsFunc(v.Fields, func(f machine.Field) bool { return !isZero(f.Value) }) &&
		!slices.ContainsFunc(v.Elems, func(e machine.Value) bool { return !isZero(e) })
}
