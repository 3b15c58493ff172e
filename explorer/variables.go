package explorer

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// VariableCount tells how many values a variable takes in the states that were
// expanded: in their representatives, if there is a symmetry.
type VariableCount struct {
	Name   string
	Values uint64
}

// tally notes the values of the parent's variables, if they are to be counted.
func (w *worker) tally() {
	if !w.search.opts.Variables {
		return
	}
	w.values = w.VariableValues(w.values[:0])
	if w.tallies == nil {
		w.tallies = make([]stateset.Table, len(w.values))
	}
	for k, fp := range w.values {
		w.tallies[k].Add(fp)
	}
}

// variables counts the values that workers have seen.
func (s *search) variables() (counts []VariableCount) {
	if !s.opts.Variables {
		return nil
	}
	for k, name := range s.machine.Variables {
		counts = append(counts, VariableCount{name, s.valuesOf(k)})
	}
	for _, w := range s.workers {
		for k := range w.tallies {
			w.tallies[k].Free()
		}
	}
	return counts
}

// valuesOf counts the values of a variable that workers have seen, each value once.
func (s *search) valuesOf(variable int) (n uint64) {
	var before []*stateset.Table
	for _, w := range s.workers {
		if w.tallies == nil {
			continue
		}
		own := &w.tallies[variable]
		for fp := range own.All() {
			if !slices.ContainsFunc(before, func(t *stateset.Table) bool { return t.Has(fp) }) {
				n++
			}
		}
		before = append(before, own)
	}
	return n
}
