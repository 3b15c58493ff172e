package machine

import (
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/steps"
)

// WhyNot says why a state has no step with a certain label.
type WhyNot struct {
	// Unknown says that the label begins with the name of no action.
	Unknown bool
	// Absent says that the action of Step has no such parameters in this state: the message was
	// not sent, or the domain has no such value.
	Absent bool
	Step   Instance
	Bound  string // that refuses the step; empty if none does
	// Guard is the text of the first guard that is false; empty if the action names no guards.
	Guard string
}

// WhyNot implements Worker.
func (w *worker) WhyNot(label string) WhyNot {
	name, _, _ := strings.Cut(label, "(")
	a, err := w.actionNamed(name)
	if err != nil {
		return WhyNot{Unknown: true}
	}
	act, params := w.actions[a], w.params(steps.InstanceOf(a, 0))
	for k := range params.Load(w.parent) {
		args := params.Args(k)
		if w.label(act, args) != label {
			continue
		}
		why := WhyNot{Step: steps.InstanceOf(a, k)}
		w.steps.From(w.parent)
		w.steps.Of(a)
		if w.steps.Try(k); w.steps.Refused >= 0 {
			why.Bound = act.Bounds[w.steps.Refused].Name
		} else if act.Otherwise != nil {
			why.Guard = w.guard(act, w.parent, args)
		}
		return why
	}
	return WhyNot{Absent: true, Step: steps.InstanceOf(a, 0)}
}

// guard returns the text of the first guard of an action that is false in s, or "".
func (m *Machine) guard(act *steps.Action, s unsafe.Pointer, args []any) string {
	if net := act.Receives; net != nil {
		s = net.Local(s, net.To(pointerTo(args[0])))
	}
	first := stateFor(act.Update, s)
	return act.Otherwise(valuesOf(first, args))
}
