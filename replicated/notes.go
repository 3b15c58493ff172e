package replicated

// This file says what a verdict rests on.

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/model/datatype"
)

// notes says what an exhaustive search has assumed or left out.
func (m *system) notes() (notes []string) {
	if m.want == nil {
		notes = append(notes, "lost updates were not checked, because no Want says what a replica should read")
	}
	if !m.merges {
		notes = append(notes, "messages are assumed to be serialised, and to arrive "+guarantees[m.delivery])
		if m.want != nil && m.delivery != Causal {
			notes = append(notes, "Want was skipped where a replica had an update but lacked one that its sender "+
				"had seen, or had an update that was made in such a state")
		}
	}
	notes = append(notes, m.clockNotes()...)
	var comparators []string
	for field := range m.compares.Range {
		comparators = append(comparators,
			fmt.Sprintf("the comparator in %s is assumed to be constant, and the same at every replica", field))
	}
	slices.Sort(comparators)
	return append(notes, comparators...)
}

func (m *system) clockNotes() []string {
	switch {
	case m.clock == LamportClock:
		return []string{"each time is assumed to exceed those that the replica has seen, unlike that of a wall clock"}
	case m.clock != WallClock || !m.clocks.used.Load():
		return nil
	case m.clocks.skewed < m.updates:
		const limited = "clocks tied and lagged only in runs of up to %d of the %d updates, and never went back"
		return []string{fmt.Sprintf(limited, m.clocks.skewed, m.updates)}
	}
	return []string{"clocks tied and lagged, but never went back"}
}

// setting says what a violation may be due to, given the operations in its run.
func (m *system) setting(ops []string) []string {
	notes := []string{m.network()}
	if m.clock == WallClock && m.clocks.used.Load() {
		notes = append(notes, "clocks may tie and lag (Clock: WallClock)")
	}
	isIdle := func(op string) bool { _, changes := m.changing.Load(op); return !changes }
	if slices.ContainsFunc(ops, isIdle) {
		m.tryPairs()
	}
	return append(notes, m.idle(ops)...)
}

var deliveryNames = [...]string{Unreliable: "Unreliable", Once: "Once", FIFO: "FIFO", Causal: "Causal"}

// network says what may happen to states or messages.
func (d description) network() string {
	if d.merges {
		return "a replica may merge a current or an earlier state, in any order, any number of times"
	}
	return fmt.Sprintf("messages may arrive %s (Delivery: %s)", guarantees[d.delivery], deliveryNames[d.delivery])
}

// idle names those of the operations that have done nothing at their own replica.
func (m *system) idle(ops []string) (notes []string) {
	for _, op := range m.ops {
		_, accepted := m.accepted.Load(op)
		_, changes := m.changing.Load(op)
		switch {
		case changes || !slices.Contains(ops, op):
		case !accepted:
			notes = append(notes, opName(op)+" always refused, so it was not checked")
		case m.merges:
			notes = append(notes, opName(op)+" always left its own replica unchanged")
		default:
			notes = append(notes, opName(op)+" always left its own replica unchanged; "+
				"it must apply its message there too, since only the others receive it")
		}
	}
	return notes
}

// tryPairs executes each operation after each other one. A search that ends at an early violation may have tried a
// removal only where there was nothing to remove.
func (m *system) tryPairs() {
	for first := range m.ops {
		for second := range m.ops {
			faults(func() { // it is not the subject of this verdict
				e := event{Op: uint8(first), Time: 1}
				if after := m.execute(m.start(m.all[0]), e).value; after != 0 {
					m.execute(after, event{ID: e.ID + 1, Past: e.ID.bit(), Op: uint8(second), Time: 2})
				}
			})
		}
	}
}

// stricter implements datatype.Model.Stricter.
func (d description) stricter() (all []datatype.Alternative) {
	add := func(other description, setting, advice string) {
		all = append(all, datatype.Alternative{
			Model: newSystem(other).spec(), Setting: setting, Note: "the check passes with " + setting + advice,
		})
	}
	for other := d; !d.merges && other.delivery != Causal; {
		other.delivery++ // each allows a part of the runs of the one before
		add(other, "Delivery: replicated."+deliveryNames[other.delivery],
			"; set that if your messages arrive "+guarantees[other.delivery])
	}
	if other := d; d.clock == WallClock {
		other.clock = LamportClock
		add(other, "Clock: replicated.LamportClock", ", so the cause is a clock that ties or lags; "+
			"set that only if each of your times exceeds all that its replica has seen")
	}
	return all
}
