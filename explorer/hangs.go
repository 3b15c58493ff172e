package explorer

// This file reports the hangs of a user's model that are no deadlocks, because some steps are still possible. Package
// audit has the rule.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// hangs is the property of the finding about a state at rest that hangs. The finding counts as a witness: like one it
// does not end the search, and is kept in checkpoints and shared among ranks.
const hangs = noProperty

// activity follows which actions of a user's model change the state. Its zero value follows none.
type activity struct {
	moved   []bool // by action: a step of it has changed a state; nil unless the model is a user's own Go model
	unmoved int    // the number of actions that have not

	kinds  []machine.EventKind // by action; nil unless states at rest are examined
	works  []bool              // by action: audit.IsWork
	parent uint64              // its fingerprint, or 0 if that is not known
	worked bool                // the parent need not be examined
	rest   *audit.RestCheck    // made on first use
}

func newActivity(s *search) (a activity) {
	m := s.machine
	if machine.IsOwn(m) {
		a.moved, a.unmoved = make([]bool, len(m.Actions)), len(m.Actions)
	}
	isPartial := s.opts.Order == Simulate || s.plan.measure || s.plan.noHints
	if !isPartial && judgesHangs(m, &s.opts) && audit.NeedsRestCheck(m) {
		a.kinds = audit.KindsOf(m)
		for _, kind := range a.kinds {
			a.works = append(a.works, audit.IsWork(kind))
		}
	}
	return a
}

// judgesHangs reports whether a hang would be the verdict. It is not in a search for a witness, or in place of TLC.
func judgesHangs(m *machine.Machine, o *Options) bool {
	isGoal := func(p machine.PropertyInfo) bool { return p.Never }
	return !slices.ContainsFunc(m.Properties, isGoal) && (m.Interpreted == nil || !o.TrustReductions)
}

// wants reports whether a further step from the parent could tell anything new.
func (a *activity) wants() bool { return a.unmoved > 0 || a.works != nil && !a.worked }

// note notes a step that changes the parent. The fingerprint of its result is 0 if the search does not go on there.
func (a *activity) note(step machine.Instance, fingerprint uint64) {
	action := step.Action()
	if a.unmoved > 0 && !a.moved[action] {
		a.moved[action] = true
		a.unmoved--
	}
	if a.works == nil || a.worked {
		return
	}
	// If the parent hangs, so does the state after a timer. It is enough to examine the greatest of such states.
	isHandedOn := a.parent != 0 && fingerprint > a.parent && a.kinds[action] == machine.Timeout
	a.worked = a.works[action] || isHandedOn
}

// examineRest records the parent, in which no work is possible, if it hangs.
func (w *worker) examineRest() {
	isEarlier := func(f finding) bool { return f.property == hangs && f.before(w.findingInParent(hangs)) }
	if slices.ContainsFunc(w.findings, isEarlier) || slices.ContainsFunc(w.search.findings, isEarlier) {
		return
	}
	if w.activity.rest == nil {
		w.activity.rest = w.search.newRestCheck()
	}
	state := w.at.State(w.index)
	if w.rows != nil {
		state = w.search.rows.Encode(state)
	}
	if w.activity.rest.Hang(state) != nil || w.activity.rest.Blocked(state) != nil {
		f := w.findingInParent(hangs)
		f.witness = true
		w.keep(f)
	}
}

func (s *search) newRestCheck() *audit.RestCheck {
	m, err := machine.OnlySteps(s.machine)
	if err != nil { // the same model has been compiled with more
		panic(err)
	}
	return audit.NewRestCheck(m)
}

// reserveRest adds the reservation for a state at rest that hangs to a result that holds.
func (s *search) reserveRest(r *Result) (err error) {
	k := slices.IndexFunc(s.findings, func(f finding) bool { return f.property == hangs })
	if k < 0 || r.Verdict != Holds {
		return nil
	}
	f := s.findings[k]
	trace, _, err := s.show(f)
	if err != nil {
		return err
	}
	defer s.errorOfPanic(&err)
	_, states := s.targets(s.machine.NewWorker(), append(s.pathTo(f.parent), f.step))
	var x Reservation
	isShortest := false // a link is blocked before the model comes to rest
	rest, last := s.newRestCheck(), states[len(states)-1]
	if hang := rest.Hang(last, r.Ledger.NeverEnabled...); hang != nil {
		x, isShortest = hangReservation(s.machine, hang), !hang.Moves
		for n := len(states); n == len(trace) && n > 1 && rest.Hang(states[n-2], r.Ledger.NeverEnabled...) != nil; n-- {
			trace = trace[:n-1] // only timers have fired since the hang began
		}
	} else if link := rest.Blocked(last); link != nil {
		x = blockedLink(link)
	} else { // only unused actions are stuck, or the finding is from the checkpoint of an earlier release
		return nil
	}
	run := runFor(x, trace)
	run.Unshortened = !isShortest
	s.hideUnusedHistory(run)
	r.Reserve(x, run)
	return nil
}

// reserveEndlessLoop adds a reservation if a model that says where it ends has a state from which it never does.
func (k *checker) reserveEndlessLoop(ctx context.Context, searched *machine.Machine, r *Result) error {
	in := searched.Interpreted
	saysWhere := in == nil && machine.HasTerminal(searched) || in != nil && in.Endings != nil && !in.Prints
	isStuck := r.Reservations.Has(reservation.HiddenDeadlock) || r.Reservations.Has(reservation.BoundHidesLoops)
	if !saysWhere || isStuck || !audit.ForbidsHangs(searched) || !judgesHangs(searched, &k.opts.Options) {
		return nil
	}
	m, err := machine.OnlySteps(searched)
	if err != nil {
		return err
	}
	hasUnusedFault := slices.ContainsFunc(m.Actions, func(a machine.ActionInfo) bool {
		return a.Environment.IsFault() && slices.Contains(r.Ledger.NeverEnabled, a.Name)
	})
	hang := audit.FindHang(ctx, m, r.Distinct, hasUnusedFault)
	if hang == nil {
		return nil
	}
	return reserveWithRun(r, m, hangReservation(m, hang), hang.At)
}

// endOfModule says how a module declares where it may end, so that it is still checked for other deadlocks.
const endOfModule = `if the system has finished there, add a disjunct such as Finished /\ UNCHANGED vars to Next, or ` +
	"in PlusCal let the processes leave their loops"

// hangReservation describes a hang.
func hangReservation(m *machine.Machine, hang *audit.Hang) Reservation {
	var names []string
	for _, action := range hang.Busy {
		names = append(names, m.Actions[action].Name)
	}
	busy, finished := strings.Join(names, ", "), "if the protocol has finished there, declare that with Model.Terminal"
	if m.Interpreted != nil {
		finished = endOfModule
	} else if machine.HasTerminal(m) {
		finished = "if the protocol has finished there, make Model.Terminal true in that state"
	}
	const stuck, hangsThere = "the model can get stuck in a state in which ", "the real system would hang at the end " +
		"of the run above; "
	x := Reservation{Kind: reservation.HiddenDeadlock, Advice: hangsThere + finished}
	switch {
	case hang.Limited:
		x.Kind, x.Text = reservation.BoundHidesLoops, fmt.Sprintf("the model may hang where only %s can go on", busy)
		x.Advice = "those steps lead nowhere at the end of the run above, even beyond their bounds; " + finished
	case hang.NeverEnds:
		x.Kind, x.Text = reservation.NothingChecked, "the model never finishes, and ends in a loop of "+busy
		x.Advice = "Terminal is false in every state; if the protocol is meant to run forever, leave Model.Terminal nil"
	case hang.Moves && m.Interpreted != nil && m.Interpreted.Endings == nil: // that these steps are timers is a guess
		x.Kind, x.Text = reservation.NothingChecked, fmt.Sprintf("the model may hang where only %s can go on", busy)
		x.Advice = "no other action can ever happen after the run above; " + finished
	case hang.Moves:
		x.Text = fmt.Sprintf("the model can get stuck in a loop of %s, from which it never finishes", busy)
	case names != nil:
		x.Text = fmt.Sprintf(stuck+"the steps of %s change nothing", busy)
	case m.AllowDeadlock:
		x.Text = stuck + "Terminal is false"
		x.Advice += "; AllowDeadlock has no effect in a model that has Terminal"
	default:
		x.Text, x.Advice = stuck+"only faults are possible", "a fault need not happen, so "+x.Advice
	}
	return x
}

// runFor returns a trace as the run that shows a reservation.
func runFor(x Reservation, trace []Step) *Behaviour {
	if x.Kind.Class() == reservation.Failure {
		return &Behaviour{Kind: Deadlock, Hang: x.Kind, Trace: trace, Message: x.Text}
	}
	return &Behaviour{Kind: Reached, Trace: trace, Message: x.Text}
}
