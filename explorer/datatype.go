package explorer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/datatype"
	"github.com/mcheck/mcheck/spec"
)

// confineDataType refuses the options with which the states of a replicated data type would leave the process.
func (k *checker) confineDataType() error {
	if leaves := k.opts.Checkpoints != nil || k.opts.Cluster != nil; leaves && datatype.Of(k.model) != nil {
		return fmt.Errorf("model %s: a replicated type is checked in one process, without a checkpoint or a cluster",
			k.model.Untyped().Name)
	}
	return nil
}

// qualifyDataType adds what the verdict on a replicated data type assumes and omits, and how it would differ with
// another network or clock.
func (k *checker) qualifyDataType(ctx context.Context, r *Result) {
	t := datatype.Of(k.model)
	if t == nil {
		return
	}
	// Reading is a step only if it changes the replica, which it need not do.
	isRead := func(action string) bool { return action == datatype.ReadAction }
	r.Ledger.NeverEnabled = slices.DeleteFunc(r.Ledger.NeverEnabled, isRead)
	r.Size = t.Size
	switch v := r.Violation(); {
	case r.Verdict == Holds:
		r.Ledger.Notes.Add(reservation.Assumption, t.Notes()...)
		for _, text := range t.Idle() {
			r.Reserve(Reservation{
				Kind: reservation.UnusedAction, Text: text,
				Advice: "check whether it writes to a copy; if it is not meant to change a replica, leave it out",
			}, nil)
		}
		k.tryWallClock(ctx, t, r)
	case v != nil && v.Kind == Unreachable: // no update changes a value, and the notes say which does nothing at all
		r.Ledger.Notes.Add(reservation.Explanation, append(t.Notes(), t.Idle()...)...)
	case v != nil:
		r.Ledger.Notes.Add(reservation.Explanation, t.Setting(operationsIn(v))...)
		k.tryStricter(ctx, t, r)
	}
}

// operationsIn returns the names of the operations that a run executes.
func operationsIn(v *Behaviour) (ops []string) {
	for _, step := range v.Trace {
		if step.Action == datatype.UpdateAction {
			ops = append(ops, step.Args[1])
		}
	}
	return ops
}

// tryWallClock adds a reservation if a type holds only because its timestamps were taken to be Lamport times.
// The search ends at its first failure, so a reservation leaves every property undecided.
func (k *checker) tryWallClock(ctx context.Context, t *datatype.Model, r *Result) {
	const choose = "set Clock: replicated.WallClock if the times come from time.Now, " +
		"or replicated.LamportClock if each exceeds all that its replica has seen"
	wall := t.WithWallClock()
	if wall == nil {
		return
	}
	other, err := k.checkAlternative(ctx, wall.Model, r)
	x := Reservation{Kind: reservation.FailsWithWallClock, Advice: choose, Undecided: slices.Clone(r.Ledger.Properties)}
	if failed, ok := errors.AsType[*ModelError](err); ok {
		x.Text, x.Advice = "the type fails if clocks tie or lag", fmt.Sprintf("%v; %s", failed.Cause, choose)
		r.Reserve(x, &Behaviour{Kind: Safety, Message: fmt.Sprint(failed.Cause), Trace: failed.Trace})
		return
	}
	switch {
	case err != nil || other.Verdict == Incomplete:
		x.Kind, x.Text = reservation.WallClockUndecided, "the search with clocks that tie or lag was not finished"
		r.Reserve(x, nil)
	case other.Verdict == Violated && other.Violation().Kind == Safety: // its runs may be too short for a witness
		v := other.Violation()
		x.Text = v.Property + " is violated if clocks tie or lag"
		if len(x.Undecided) > 1 {
			x.Text += ", which leaves the other properties undecided"
		}
		x.Advice = "in a run with such clocks, " + v.Message + "; " + choose
		r.Reserve(x, v)
	default:
		r.Ledger.Notes.Add(reservation.Assumption, wall.Note)
	}
}

// tryStricter notes the least demanding network or clock with which a violated type holds, if there is one, and
// those for which the search was not finished.
func (k *checker) tryStricter(ctx context.Context, t *datatype.Model, r *Result) {
	if k.opts.Order == Simulate { // the user expects the states to be too many for a search
		return
	}
	var unfinished []string
	for _, stricter := range t.Stricter() {
		other, err := k.checkAlternative(ctx, stricter.Model, r)
		if err != nil { // the user's code has failed, so the check does not pass
			continue
		}
		if other.Verdict == Holds {
			r.Ledger.Notes.Add(reservation.Explanation, stricter.Note)
			break
		}
		if other.Verdict == Incomplete {
			unfinished = append(unfinished, stricter.Setting)
		}
	}
	if unfinished != nil {
		r.Ledger.Notes.Add(reservation.Explanation, "a limited search did not determine whether the check passes with "+
			strings.Join(unfinished, " or with ")+"; set that to find out")
	}
}

// checkAlternative checks the same properties in another model of the type that has the result r. Its limit does not
// depend on MaxStates, with which a report is verified, but not written.
func (k *checker) checkAlternative(ctx context.Context, model spec.Checkable, r *Result) (*Result, error) {
	const leastStates, factor = 1_000_000, 20
	limits := Options{Workers: k.opts.Workers, Memory: k.opts.Memory, MaxStates: max(leastStates, factor*r.Distinct)}
	other, err := Check(ctx, model, CheckOptions{Options: limits, Properties: k.opts.Properties})
	if err != nil {
		return nil, err
	}
	return other.AsSearched(), nil // its actions are mcheck's own, and need not all happen
}
