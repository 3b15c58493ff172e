package display

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/reduction"
)

// basis writes what the verdict rests on as far as it says something about this run: how
// much was explored, and whatever limits what the verdict is worth. Ledger has the rest.
func (p *Printer) basis(run Run) {
	r, l := run.Result, &run.Result.Ledger
	p.Linef("What this rests on")
	p.Entry("explored", extent(r))
	p.took(r)
	// What was found stands by itself: its steps were taken again without reductions.
	stands := r.Verdict == explorer.Violated || r.Verdict == explorer.Shown
	if !stands {
		p.brief("bounds", limits(l.Bounds))
		p.brief("constraints", limits(l.Constraints))
		p.brief("identity", []string{identity(r)})
	}
	p.brief("reductions", reductions(l))
	p.Entry("not checked", unchecked(l)...)
	if !stands {
		p.Entry("liveness", decided(l)...)
	}
	p.Entry("refinement", refinements(l)...)
	if r.Verdict != explorer.Shown && r.Verdict != explorer.NotShown {
		p.brief("witnesses", found(r))
	}
	p.brief("never enabled", l.NeverEnabled)
}

// brief writes an entry in as few lines as it takes, and none if there is nothing to tell.
func (p *Printer) brief(label string, texts []string) {
	if len(texts) > 0 {
		p.Entry(label, strings.Join(texts, ", "))
	}
}

// extent tells how much was explored.
func extent(r *explorer.Result) string {
	text := sizes(r)
	if r.Verdict == explorer.Violated && r.Ledger.Exhausted {
		text += ": all that are reachable"
	} else if r.Verdict == explorer.Violated {
		text += ", until the violation"
	} else if r.Verdict == explorer.Shown {
		text += ", until it was shown"
	}
	return text
}

// limits names the bounds that refused steps, or constraints that excluded successors.
func limits(cuts []explorer.Cut) (names []string) {
	for _, c := range cuts {
		switch {
		case c.Steps == 0:
		case c.Action != "":
			names = append(names, c.Action+" only if "+c.Name)
		default:
			names = append(names, c.Name)
		}
	}
	return names
}

// reductions names the symmetry, and tells at which constants the message abstraction was certified.
func reductions(l *explorer.Ledger) (parts []string) {
	if len(l.Symmetry) > 0 {
		parts = append(parts, "symmetry of "+strings.Join(l.Symmetry, ", "))
	}
	used := map[string]uint64{}
	for _, r := range l.Reductions {
		if r.Used && r.Name != reduction.ConfluentSends { // which needs no certificate
			used[r.Basis]++
		}
	}
	for _, r := range l.Reductions {
		if n := used[r.Basis]; n > 0 {
			parts = append(parts, Count(n, "message abstraction")+" "+r.Basis)
			delete(used, r.Basis)
		}
	}
	return parts
}

// unchecked names the properties that were not checked: those that are only when asked for, and others with the reason.
func unchecked(l *explorer.Ledger) (texts []string) {
	names := slices.Clone(l.Unchecked)
	for _, t := range l.Temporal {
		name := fmt.Sprintf("%s (%v)", t.Name, t.Kind)
		switch {
		case t.Verdict == "" && t.Why == explorer.NotAsked:
			names = append(names, name)
		case t.Verdict == "":
			texts = append(texts, name+": "+t.Why)
		}
	}
	if len(names) > 0 {
		texts = append([]string{strings.Join(names, ", ") + ": only when asked for"}, texts...)
	}
	return texts
}

// decided tells what was found of temporal properties, and under which fairness.
func decided(l *explorer.Ledger) (texts []string) {
	for _, t := range l.Temporal {
		if t.Verdict != "" {
			texts = append(texts, temporal(t))
		}
	}
	var assumed []string
	for _, f := range l.Fairness {
		if f.Enabled {
			assumed = append(assumed, f.Name)
		}
	}
	if len(texts) > 0 && len(assumed) > 0 {
		texts = append(texts, "assuming "+strings.Join(assumed, ", "))
	}
	return texts
}

// found names the witnesses that were found, and those that should have been.
func found(r *explorer.Result) []string {
	var names, missing []string
	for _, w := range r.Ledger.Witnesses {
		switch {
		case w.Found:
			names = append(names, w.Name)
		case w.Required:
			missing = append(missing, w.Name)
		}
	}
	var parts []string
	if len(names) > 0 && r.Verdict != explorer.Violated {
		parts = append(parts, strings.Join(names, ", ")+" found")
	}
	if len(missing) > 0 && (r.Verdict != explorer.Violated || r.Ledger.Exhausted) {
		parts = append(parts, strings.Join(missing, ", ")+" NOT found")
	}
	if len(r.Ledger.Witnesses) == 0 && r.Verdict != explorer.Violated {
		parts = append(parts, noWitness)
	}
	return parts
}

// verdict writes the verdict, and the commands that tell more.
func (p *Printer) verdict(run Run) {
	r := run.Result
	switch r.Verdict {
	case explorer.Holds:
		p.Hanging("HOLDS: ", "in every reachable state of "+run.Title(), 7)
		p.brief("properties", held(&r.Ledger))
	case explorer.Violated:
		p.violations(run)
		if r.Reason != "" {
			p.Hanging("cut short: ", r.Reason, 11)
		}
	case explorer.Shown:
		p.Hanging("SHOWN: ", soon(r, r.Witness)+", in "+run.Title(), 7)
		p.reasons(run, r.Witness)
	case explorer.NotShown:
		w := r.Ledger.Witnesses[0]
		p.Hanging("NOT REACHABLE: ", "no reachable state of "+run.Title()+" shows "+w.Name+unless(w), 15)
	case explorer.Incomplete:
		if r.Ledger.Exhausted {
			p.Hanging("INCOMPLETE: ", "every reachable state of "+run.Title()+" was visited, but "+r.Reason, 12)
			for _, v := range r.Bounded {
				p.reasons(run, v)
			}
			break
		}
		reason := r.Reason
		if len(r.Ledger.Properties) > 0 {
			reason = "no counterexample was found, but " + reason
		}
		p.Hanging("INCOMPLETE: ", reason+", so nothing is proved about "+run.Title(), 12)
	}
	for _, note := range r.Ledger.Notes {
		p.Hanging("note: ", note, 6)
	}
	label := "next"
	for _, line := range LineUp(run.Next) { // whole, since it is to be copied
		p.Linef("  %-*s%s", ledgerIndent-2, label, line)
		label = ""
	}
}

// held names the properties that were checked, none of which is violated.
func held(l *explorer.Ledger) []string {
	names := slices.Clone(l.Properties)
	for _, t := range l.Temporal {
		if t.Verdict == explorer.Holds {
			names = append(names, t.Name)
		}
	}
	if l.Deadlock {
		names = append(names, "no deadlock")
	}
	return names
}

// LineUp writes each command in a line, and if there is room, what it tells.
func LineUp(commands []Command) (lines []string) {
	long, tells := 0, 0
	for _, c := range commands {
		long, tells = max(long, len(c.Line)), max(tells, len(c.Tells))
	}
	for _, c := range commands {
		line := c.Line
		if ledgerIndent+long+2+tells <= Width {
			line = fmt.Sprintf("%-*s  %s", long, c.Line, c.Tells)
		}
		lines = append(lines, line)
	}
	return lines
}

// violations tells of each violation what it is, what the property claims, and which step
// is wrong.
func (p *Printer) violations(run Run) {
	in := ", in " + run.Title()
	for _, v := range run.Result.Violations {
		p.Hanging("VIOLATED: ", soon(run.Result, v)+in, 10)
		p.reasons(run, v)
		in = "" // is the same for all
	}
}

func (p *Printer) reasons(run Run, v *explorer.Behaviour) {
	if v.Claim != "" && v.Claim != v.Message {
		p.Entry("claim", v.Claim)
	}
	at := ""
	if len(v.Trace) > 0 && v.Lasso == nil {
		at = fmt.Sprintf("in state %d, ", len(v.Trace))
	}
	p.Entry("found", at+v.Message)
	if d := run.Divergences[v]; d != nil {
		p.Entry("wrong step", fmt.Sprintf("%d, %s", d.At+1, stepTitle(d.At, *d.Step)))
	} else if last := len(v.Trace) - 1; last > 0 && v.Kind == explorer.Safety {
		text := fmt.Sprintf("%d, %s", last+1, v.Trace[last].Label)
		if rule := v.Trace[last].Rule; rule != "" {
			text += " (" + rule + ")"
		}
		p.Entry("last step", text)
	}
	if run.Breaks != "" {
		p.Entry("breaks", run.Breaks)
	}
}

// unless says what constants a witness needs that this run does not have.
func unless(w explorer.Witness) string {
	if w.Required || w.Needs == "" {
		return ""
	}
	return "; it needs " + w.Needs
}

// soon names what is violated or shown, and after how many steps.
func soon(r *explorer.Result, v *explorer.Behaviour) string {
	text := v.Property
	switch v.Kind {
	case explorer.Deadlock:
		text = "deadlock"
	case explorer.Unreachable:
		return "no reachable state shows " + v.Property
	case explorer.Liveness:
		return text + " (" + Repeats(v) + ")"
	}
	text += ", after " + Count(uint64(len(v.Trace)-1), "step")
	if v.Unshortened {
		return text + ", perhaps sooner"
	}
	if r.Ledger.Order == explorer.BFS && len(r.Ledger.From) == 0 {
		text += " and never sooner"
	}
	return text
}
