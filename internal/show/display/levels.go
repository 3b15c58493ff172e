package display

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// This file shows the abstract level of a counterexample to a refinement beside the
// concrete one.

// abstractChanges lists what step k changes at the abstract level.
func abstractChanges(steps []explorer.Step, k int) []Change {
	if k == 0 || steps[k].Abstract == nil || steps[k-1].Abstract == nil {
		return nil
	}
	return Changes(steps[k-1].Abstract.State, steps[k].Abstract.State)
}

// Abstract says what step k is to the abstract model of a violated refinement, and what
// it changes there; nothing if there is none.
func Abstract(v *explorer.Behaviour, k int) (title string, changes []Change) {
	if v.Trace[k].Abstract == nil {
		return "", nil
	}
	return v.Abstract + ": " + abstractTitle(v.Trace[k].Abstract, k), abstractChanges(v.Trace, k)
}

// abstractTitle says what a step is to the abstract model.
func abstractTitle(v *machine.AbstractView, k int) string {
	switch v.Kind {
	case machine.AbstractInitial:
		return "initial state"
	case machine.AbstractStep:
		return v.Label
	case machine.AbstractStutter:
		return "stutters"
	}
	if k == 0 {
		return "NOT AN INITIAL STATE"
	}
	return "NOT A VALID STEP"
}

// abstract writes the abstract level of step k, if it has one. Where the refinement
// fails, the abstract states before and after are shown whole.
func (p *Printer) abstract(steps []explorer.Step, k int, model string) {
	v := steps[k].Abstract
	if v == nil {
		return
	}
	text := abstractTitle(v, k)
	if k == 0 {
		text += ": " + Whole(v.State)
	} else if changes := abstractChanges(steps, k); len(changes) > 0 {
		text += ": " + SideBySide(changes, v.State)
	}
	p.Hanging("     | "+model+": ", text, 9)
	if k > 0 && v.Kind == machine.AbstractNone && steps[k-1].Abstract != nil {
		p.Hanging("     |   from ", Whole(steps[k-1].Abstract.State), 11)
		p.Hanging("     |   to ", Whole(v.State), 11)
	}
}

// abstractColumn draws the abstract level of a counterexample to the right of the
// concrete one: one box a state, level with the state that is mapped to it.
func (p *Printer) abstractColumn(v *explorer.Behaviour) {
	last := -1 // the last step with a box
	for k, s := range v.Trace {
		if s.Abstract == nil {
			continue
		}
		p.Linef("  s%d [group=concrete];", k+1)
		p.Linef("  a%d [group=abstract, label=<", k+1)
		p.abstractBox(v, k)
		p.Linef("  >];")
		p.Linef("  { rank=same; s%d; a%d; }", k+1, k+1)
		p.Linef("  s%d -> a%d [style=dotted, arrowhead=none, color=%q];", k+1, k+1, environment.back)
		if last >= 0 {
			p.Linef("  a%d -> a%d [%s];", last+1, k+1, abstractEdge(s.Abstract))
		}
		last = k
	}
}

func abstractEdge(v *machine.AbstractView) string {
	if v.Kind == machine.AbstractStutter {
		return fmt.Sprintf("style=dashed, color=%q, label=<%s>", environment.back, edgeText("stutters", ""))
	}
	c := environment
	text := v.Label
	if v.Kind == machine.AbstractNone {
		c, text = alarm, "not a valid step"
	}
	return fmt.Sprintf("color=%q, penwidth=1.5, label=<%s>", c.back, edgeText(text, ""))
}

// abstractBox writes the table of the abstract state after step k.
func (p *Printer) abstractBox(v *explorer.Behaviour, k int) {
	s := v.Trace[k].Abstract
	c, frame := environment, ` BORDER="1" COLOR="#808080"`
	if s.Kind == machine.AbstractNone {
		c, frame = alarm, fmt.Sprintf(` BORDER="3" COLOR="%s"`, alarm.back)
	}
	p.Linef(`    <TABLE%s CELLBORDER="0" CELLSPACING="0" CELLPADDING="3" BGCOLOR="#F2F2F2">`, frame)
	p.Linef(`    <TR><TD COLSPAN="2" BGCOLOR="%s" ALIGN="LEFT" BALIGN="LEFT">`+
		`<FONT COLOR="%s"><B>%s: %s</B></FONT></TD></TR>`,
		c.back, c.text, dotText(v.Abstract), paragraphIn(abstractTitle(s, k)))
	changed := map[string]bool{}
	for _, x := range abstractChanges(v.Trace, k) {
		name, _, _ := strings.Cut(x.Path, "[")
		changed[name] = true
	}
	for _, x := range Variables(s.State) {
		attributes := ""
		if name, _, _ := strings.Cut(x.Name, "["); changed[name] {
			attributes = ` BGCOLOR="#FFF8DC"`
		}
		p.row(x.Name, paragraphIn(x.Value), attributes)
	}
	p.Linef(`    </TABLE>`)
}

// refinements tells how much of the abstract models was seen.
func refinements(l *explorer.Ledger) []string {
	var out []string
	for _, r := range l.Refinements {
		of := ""
		if len(r.Sizes) > 0 {
			of = " with " + strings.Join(r.Sizes, ", ")
		}
		renaming := ""
		if len(l.Symmetry) > 0 {
			renaming = ", up to symmetry"
		}
		out = append(out, fmt.Sprintf("%s: checked against %s%s; the run covered %s and %s%s",
			r.Property, r.Abstract, of, seen(r.States, "reachable state"), seen(r.Steps, "step"), renaming))
	}
	return out
}

// seen says how much there is of a part.
func seen(p explorer.Part, noun string) string {
	if p.Of == 0 {
		return Count(p.Seen, noun) + " (total unknown)"
	}
	text := fmt.Sprintf("%s of %s", Group(p.Seen-p.Beyond), Count(p.Of, noun))
	if p.Beyond > 0 {
		text += fmt.Sprintf(" (and %s beyond its bounds)", Group(p.Beyond))
	}
	return text
}
