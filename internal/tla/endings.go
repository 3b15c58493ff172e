package tla

// This file guesses what a Go model declares for the search for hangs: where it may end, and which steps are timers.

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// programCounter returns the index of the variable pc of a PlusCal algorithm, or -1.
func (b *builder) programCounter() int {
	return slices.IndexFunc(b.Spec.Variables, func(v *ir.Var) bool { return v.Name == "pc" && len(b.algorithms) > 0 })
}

// findEndings finds the actions that say that the variables stay the same. Beside one for the whole system, one with
// parameters only lets a process wait.
func (b *builder) findEndings(actions []*eval.Action) {
	stutters := func(e ir.Expr) bool { return b.levels.Level(e) == ir.ActionLevel && neverChanges(e) }
	var ofProcesses []int
	for k, a := range actions {
		switch {
		case !slices.ContainsFunc(a.Disjuncts, stutters):
		case a.Def != nil && len(a.Def.Params) > 0:
			ofProcesses = append(ofProcesses, k)
		default:
			b.in.Endings = append(b.in.Endings, k)
		}
	}
	if b.in.Endings == nil {
		b.in.Endings = ofProcesses
	}
	// The translation of PlusCal has such an action if it can end. Without a pc, it has no place to wait at.
	b.in.SaysEnds = b.in.Endings != nil || b.programCounter() >= 0
}

// findTimers finds the actions that go round a cycle of their own. A process of PlusCal that is such a timer never
// ends, so the algorithm has finished if each other process is done, or is back at its first label.
func (b *builder) findTimers(actions []*eval.Action, model *machine.Model) {
	var loops []string
	for k, a := range actions {
		if parts := a.Disjuncts; len(parts) == 1 && !neverChanges(parts[0]) && b.isTimer(parts[0], a.Name) {
			b.in.Timers, loops = append(b.in.Timers, k), append(loops, a.Name)
		}
	}
	pc, ev := b.programCounter(), b.evaluator
	if pc < 0 || loops == nil {
		return
	}
	labelsAt := func(s unsafe.Pointer) []value.Value {
		labels := ev.state(s)[pc]
		if labels.Kind() == value.KindFunc {
			return labels.Vals()
		}
		return []value.Value{labels}
	}
	first := sync.OnceValue(func() []value.Value {
		for s := range model.Init {
			return labelsAt(s)
		}
		return nil
	})
	model.Terminal = func(s unsafe.Pointer) bool {
		ticks := false // otherwise the state may be a deadlock
		for k, label := range labelsAt(s) {
			if slices.Contains(loops, label.Text()) {
				ticks = true
			} else if label.Text() != "Done" && label.Text() != first()[k].Text() {
				return false
			}
		}
		return ticks
	}
}

// isTimer reports whether an action has no guard, and computes each variable that it sets from that variable alone.
// In PlusCal it may test that the process is at its label, and must then stay there.
func (b *builder) isTimer(action ir.Expr, label string) bool {
	e, isBuiltin := action.(*ir.Builtin)
	switch {
	case !isBuiltin:
		return false
	case e.Op == ir.And:
		return !slices.ContainsFunc(e.Args, func(conjunct ir.Expr) bool { return !b.isTimer(conjunct, label) })
	case e.Op != ir.Eq:
		return e.Op == ir.Unchanged
	case slices.Equal(b.levels.Info(e).Reads.Indexes(), []int{b.programCounter()}):
		staysThere := false
		ir.Walk(e.Args[1], func(e ir.Expr) bool {
			text, _ := stringOf(e)
			staysThere = staysThere || text == label
			return true
		})
		return staysThere
	}
	v, next := variableOf(e.Args[0]), b.levels.Info(e.Args[1])
	return b.levels.Level(e.Args[0]) == ir.ActionLevel && v != nil && len(next.Free) == 0 &&
		slices.Equal(next.Reads.Indexes(), []int{v.Index})
}
