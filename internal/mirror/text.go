package mirror

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// width is the column at which lists are wrapped.
const width = 100

func count(n int, noun string) string { return display.Count(uint64(n), noun) }

type page struct{ strings.Builder }

func (p *page) line(format string, args ...any) {
	p.WriteString(safe.Line(fmt.Sprintf(format, args...)) + "\n")
}

// list writes a titled list, unless it is empty.
func (p *page) list(title string, items []string) {
	if len(items) == 0 {
		return
	}
	p.line("%s:", title)
	text := " "
	for k, item := range items {
		if k < len(items)-1 {
			item += ","
		}
		if k > 0 && len(text)+len(item) >= width {
			p.line("%s", text)
			text = " "
		}
		text += " " + item
	}
	p.line("%s", text)
}

// Text writes the result for people. The title names the two sides, as in "twopc --rms 2 and TwoPhase.tla".
func (r *Result) Text(w io.Writer, title string) error {
	var p page
	if r.Values.Differ() {
		title += "; the steps agree, but the values differ"
	}
	p.WriteString(display.Verdict(w, safe.Line(strings.ToUpper(string(r.Verdict))+": "+title)) + "\n")
	if r.Difference != nil {
		r.Difference.write(&p)
	} else {
		r.extent(&p)
	}
	if r.Values.Differ() {
		r.Values.writeDifferences(&p)
	}
	if r.Walks != nil && !r.Doubted() {
		r.Walks.write(&p)
	}
	p.line("")
	r.scope(&p)
	if r.Values != nil {
		r.Values.writeScope(&p, r.Walks != nil && r.Walks.Uncompared == "")
	}
	_, err := io.WriteString(w, strings.TrimRight(p.String(), "\n")+"\n")
	return err
}

func (w *Walks) write(p *page) {
	switch {
	case w.Difference != "":
		p.WriteString(safe.Text(w.Difference))
	case w.Uncompared != "":
		p.line("Not every field was compared: %s.", w.Uncompared)
	default:
		p.line("Every field has the same value in %s of the model.", count(w.Steps, "random step"))
	}
}

func (r *Result) extent(p *page) {
	states := count(r.ModelStates, "distinct state") + " on each side"
	if r.ModelStates != r.ModuleStates {
		states = fmt.Sprintf("%s in the model, %s in the module", count(r.ModelStates, "distinct state"),
			display.Group(uint64(r.ModuleStates)))
	}
	switch {
	case r.Verdict == Agree:
		p.line("Both have the same steps in all reachable states (%s).", states)
	case r.Doubted():
		p.line("Both have the same steps (%s).", states)
		p.line("But %s.", r.Reason)
		p.WriteString("\n" + r.Invariants.Detail())
	case r.NoVariable:
		p.line("Both have the same steps (%s), but %s.", states, r.Reason)
	case r.Verdict == Differ: // only in values
	case r.Depth < 0:
		p.line("Nothing was compared: %s.", r.Reason)
	default:
		p.line("Stopped early: %s.", r.Reason)
		p.line("No behaviour of at most %s shows a difference (%s).", count(r.Depth, "step"), states)
	}
}

func (r *Result) scope(p *page) {
	var whole, partly, byName, idle, uncompared []string
	for _, a := range r.Actions {
		switch {
		case a.Steps == 0:
			idle = append(idle, a.Name)
		case len(a.Arguments) == a.Parameters:
			whole = append(whole, a.Name)
		case len(a.Arguments) == 0:
			byName = append(byName, a.Name)
		default:
			args := strings.Split(strings.Repeat("_", a.Parameters), "")
			for _, i := range a.Arguments {
				args[i-1] = "x"
			}
			partly = append(partly, a.Name+"("+strings.Join(args, ", ")+")")
		}
	}
	for _, u := range r.Uncompared {
		uncompared = append(uncompared, fmt.Sprintf("%s (%s)", u.Name, u.Side))
	}
	if r.Difference == nil {
		p.list("Actions compared with all arguments", whole)
	}
	p.list("Actions compared with the arguments marked x", partly)
	p.list("Actions compared by name only", byName)
	if r.Difference == nil {
		p.list("Actions not compared, because they never changed the state on either side", idle)
		p.list("Properties compared", r.Properties)
		if r.Invariants != nil {
			p.list("Invariants compared only in states in which they are true", r.Invariants.Untested)
		}
		p.list("Properties not compared, because the other side has none of that name and kind", uncompared)
	}
}

// Sentence says what differs.
func (d *Difference) Sentence() string {
	when := "In an initial state"
	if steps := len(d.Behaviour) - 1; steps > 0 {
		when = "After " + count(steps, "step")
	}
	other := d.Side.other()
	switch {
	case d.Kind == KindStep:
		return fmt.Sprintf("%s, the %s has the step %s, and the %s does not.", when, d.Side, d.name(d.Step), other)
	case d.Kind == KindStates:
		return fmt.Sprintf("Both have the same steps, but two behaviours lead the %s to two states and the %s to one.",
			d.Side, other)
	case d.Kind == KindStepCheck && len(d.Behaviour) > 1:
		return fmt.Sprintf("Step %d violates %s in the %s, but not in the %s.",
			len(d.Behaviour)-1, d.Property, d.Side, other)
	default:
		return fmt.Sprintf("%s, %s is violated in the %s, but not in the %s.", when, d.Property, d.Side, other)
	}
}

func (d *Difference) write(p *page) {
	other := d.Side.other()
	p.line("%s", d.Sentence())
	if d.Message != "" {
		p.line("  %s", d.Message)
	}
	if d.initial[0] != d.initial[1] {
		p.line("The model has %s, and the module has %d.", count(d.initial[0], "initial state"), d.initial[1])
	}
	p.behaviour("Behaviour", d.Behaviour)
	if d.Ambiguous {
		p.line("Some of these steps can be matched in several ways. All of them lead to a difference.")
	}
	p.state("State of the model", d.ModelState)
	p.state("State of the module", d.ModuleState)
	switch d.Kind {
	case KindStep:
		p.line("")
		if p.list("Steps of the "+string(other)+" in this state", display.Convert(d.Enabled, d.name)); d.Enabled == nil {
			p.line("The %s has no step that changes this state.", other)
		}
	case KindStates:
		p.behaviour("Second behaviour", d.Second)
		p.state(fmt.Sprintf("State of the %s (that of the %s is the same as before)", d.Side, other), *d.SecondState)
	}
}

func (p *page) behaviour(title string, steps []Step) {
	p.line("")
	p.line("%s:", title)
	for k, s := range steps {
		if p.line("%4d  %s", k, cmp.Or(s.name, s.Model)); numbered(s.Model) != numbered(s.Module) {
			p.line("      module: %s", s.Module)
		}
	}
}

func (p *page) state(title string, state machine.Value) {
	p.line("")
	p.line("%s:", title)
	for _, v := range display.Variables(state) {
		p.line("  %s = %s", v.Name, v.Value)
	}
}
