package display

// This file prints the reservations of a result. The code that decides one has recorded it, and none is derived here.

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
)

// Reservations returns the reasons why the verdict of a run may not be the answer to its request.
func Reservations(run Run) reservation.List {
	if run.qualified {
		return run.Result.Reservations
	}
	// A program has made this run from a result of explorer.Check, which knows of no bug and no request.
	r := search.Result{Result: new(*run.Result), Constants: run.values.WithBug(run.Bug)}
	r.ReserveScope(run.entry, run.Selected)
	return r.Reservations
}

// Reserve adds a reservation to a run, and leaves the result that the run was made from as it is.
func Reserve(run *Run, x explorer.Reservation, shown *explorer.Behaviour) {
	setReservations(run, Reservations(*run))
	run.Result.Reserve(x, shown)
}

// WithReservations returns a run that has the given reservations in place of its own.
func WithReservations(run Run, all reservation.List) Run {
	setReservations(&run, all)
	return run
}

func setReservations(run *Run, all reservation.List) {
	run.Result = new(*run.Result)
	run.Result.Reservations = all
	run.qualified = true
}

// Reservation continues the headline of a run with its reservations, or returns "". Every headline that claims the
// absence of violations ends with it.
func Reservation(run Run) string { return But(", ", Reservations(run)) }

// But joins reservations to a headline, after a separator. It returns "" if there are none. That no property was
// checked is a headline of its own, ignored prose precedes the answer, and a dependence on the past is the answer.
func But(separator string, all reservation.List) string {
	if all = all.Without(reservation.NoProperty, reservation.IgnoredProse, reservation.DependsOnPast); all == nil {
		return ""
	}
	return separator + "but " + all.Clauses()
}

// BesideReason returns the reservations of a run that its verdict does not state already, as its reason or its run.
func BesideReason(run Run) reservation.List {
	all, r := Reservations(run), run.Result
	switch {
	case r.SearchVerdict == "":
		return all
	case r.Verdict == explorer.Incomplete:
		return all.Of(reservation.Scope)
	}
	return all.Without(r.Violation().Hang, reservation.Selected, reservation.ProgressUnchecked, reservation.NoProperty)
}

// Judged returns a run with the verdict that its reservations call for. A report needs it, since it describes the
// search of an edited copy that has found nothing.
func Judged(run Run) Run {
	all := Reservations(run)
	if run.blocking != nil && run.Result.Verdict == explorer.Holds && !all.Has(reservation.EditFailsElsewhere) {
		blocking := *run.blocking
		blocking.answers, blocking.Next = run.answers, run.Next
		return WithReservations(blocking, all)
	}
	setReservations(&run, all)
	run.Result = run.Result.Judged()
	return run
}

// besideViolation continues the headline of a violation with its reservations, or returns "".
func besideViolation(run Run) (text string) {
	// The headline of an edit that blocks says so already.
	for _, clause := range BesideReason(run).Without(reservation.EditBlocks).Texts() {
		text += "; " + clause
	}
	return text
}

// ScopedAnswer is the short answer with every condition that it depends on. It is true without the rest of the output.
func ScopedAnswer(run Run) string {
	if ProofOf(run) != nil { // the limits of the search do not limit the proof
		return run.posed.ignoring() + answerWithScope(run)
	}
	if p := run.posed; p.dependsOnStart() {
		return p.ignoring() + dependsOnStart + ": " + run.bothStarts() + run.besideStart()
	}
	return run.posed.ignoring() + answerWithScope(run) + But("; ", Reservations(run))
}

// besideAnswer continues an answer about all runs with a failure to make progress, which the same search has found.
func besideAnswer(run Run) string {
	if v := run.Result.Violation(); v != nil && v.Kind == explorer.Liveness {
		return "; but " + Headline(v)
	}
	return ""
}

// decided returns those of the named properties that no reservation leaves undecided.
func decided(run Run, names []string) []string {
	all := Reservations(run)
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		_, undecided := all.Undecided(name)
		return undecided
	})
}

// reservedRuns writes the behaviours that show why reservations apply.
func (p *Printer) reservedRuns(run Run) {
	for _, x := range run.Result.Reservations {
		v := run.Result.ReservationRuns[x.Kind]
		isPrinted := x.Class() == reservation.Failure || x.Kind == reservation.PartitionBeginsLater // see otherRun
		if x.Kind == reservation.EditBlocks && run.blocking != nil {
			p.counterexamples(*run.blocking)
		} else if v != nil && len(v.Trace) > 0 && !isPrinted {
			p.steps(run, v)
			p.Linef("")
		}
	}
}

// reservationObject is a reservation in a JSON result.
type reservationObject struct {
	explorer.Reservation
	Class string           `json:"class"`
	Run   *violationObject `json:"run,omitempty"`
}

func reservationObjects(run Run) (objects []reservationObject) {
	for _, x := range Reservations(run) {
		o := reservationObject{Reservation: x, Class: x.Class().String()}
		if v := run.Result.ReservationRuns[x.Kind]; v != nil && v != run.Result.Violation() {
			o.Run = new(violationOf(v))
		}
		objects = append(objects, o)
	}
	return objects
}

// HideBug removes the injected bug from a run, for a reader who is to find it.
func HideBug(run *Run) {
	kept := Reservations(*run).Without(reservation.BugNotExposed, reservation.EditFailsElsewhere)
	if run.Result.Verdict == explorer.Holds { // the same with and without a bug
		blind := explorer.Reservation{Kind: reservation.BugNotExposed, Text: "other constants may expose a bug"}
		blind.Waived = true
		kept = slices.Insert(kept, 0, blind)
	}
	setReservations(run, kept)
	run.Bug, run.Breaks, run.Why = "", "", ""
	run.blind, run.blocking = true, nil
}
