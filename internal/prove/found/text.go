package found

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Text writes the lemmas with their counterexamples, what the answer rests on, and the verdict.
func (r *Report) Text(w io.Writer) error {
	p := display.NewPrinter(w)
	if r.Verdict == Violated {
		r.trace(p)
		return p.Err
	}
	for k, l := range r.Lemmas {
		p.Linef("%d. %s", k+1, l.Name)
		p.Hanging("   ", l.Sentence+l.limit(), 3)
		if x := l.Removes; x != nil && x.Violates == Surplus {
			p.Linef("   It reduces the number of states to check, and excludes this one:")
			variables(p, x.From)
		} else if x != nil {
			if x.Constants != "" {
				p.Hanging("   ", "It is needed with "+x.Constants+".", 3)
			}
			l.Removes.text(p, "   Without it, a step from this state violates %s:")
		}
		p.Linef("")
	}
	if r.Open != nil {
		r.Open.text(p, "No candidate lemma excludes this state, from which a step violates %s:")
		p.Linef("")
	}
	if r.NextSize != nil && r.NextSize.Counterexample != nil {
		r.NextSize.Counterexample.text(p, "At the next size, this step violates %s:")
		p.Linef("")
	}
	r.ledger(p)
	p.Linef("")
	properties, lemmas := strings.Join(r.Properties, ", "), display.Count(uint64(len(r.Lemmas)), "lemma")
	switch {
	case r.Verdict != Proved:
		p.Hanging("INCOMPLETE: ", r.Reason+", so nothing is proved about "+properties, 12)
	case len(r.Lemmas) == 0:
		p.Hanging("PROVED: ", "no lemma is needed; "+strings.Join(r.Properties, " and ")+" is already inductive", 8)
	case len(r.Conjuncts) == 0:
		p.Hanging("PROVED: ", "found an inductive invariant of "+lemmas+" that implies "+properties, 8)
	default:
		p.Hanging("PROVED: ", "found an inductive invariant of "+lemmas+" together with "+properties, 8)
	}
	warn := func(property, constants, command string) {
		if property == "" {
			return
		}
		how := "To see the trace, run:"
		if !strings.HasPrefix(constants, "--") {
			how = "To see the trace, put these constants in the configuration and run:"
		}
		p.Hanging("warning: ", property+" is violated with "+constants+", which the model may not be meant for. "+how, 9)
		p.Linef("           %s", command)
	}
	for _, s := range r.Searches {
		warn(s.Violated, s.Constants, s.Command)
	}
	if n := r.NextSize; n != nil {
		warn(n.Violated, n.Constants, n.Command)
	}
	if n := r.NextSize; n != nil && n.Counterexample != nil {
		p.Hanging("warning: ", "the invariant is not inductive at the next size: "+n.Constants, 9)
	}
	if r.NotInductiveWith != "" {
		p.Hanging("warning: ", "the invariant is not inductive with "+r.NotInductiveWith, 9)
	}
	for _, l := range r.Lemmas {
		if l.FalseWith != "" {
			p.Hanging("warning: ", l.Name+" is false with "+l.FalseWith+", so it cannot be part of a general proof", 9)
		}
	}
	p.Entry("model", r.Title)
	if a := r.AllSizes; a != nil && a.Reason == "" {
		p.Entry("solver", "proved "+a.Range)
	} else if a != nil && a.Constants != "" {
		p.Entry("solver", "not proved for other sizes: with "+a.Constants+", "+a.Reason)
	} else if a != nil {
		p.Entry("solver", "not proved for other sizes: "+a.Reason)
	}
	if c := r.Checked; r.Verdict == Proved && c != nil {
		if len(c.Limited) > 0 {
			p.Entry("covers", `only the states with the values under "limited to" above`)
		}
		if len(c.Within) > 0 {
			p.Entry("covers", "only the states within the constraints "+strings.Join(c.Within, ", "))
		}
	}
	if r.Verdict == Proved && len(r.Unproved) > 0 {
		p.Entry("not proved", strings.Join(r.Unproved, ", "))
	}
	p.Verbatim("next", r.Next...)
	return p.Err
}

func (r *Report) ledger(p *display.Printer) {
	p.Linef("Scope and assumptions")
	if a := r.AllSizes; a != nil && a.Reason == "" {
		p.Entry("model", r.Title)
		p.Entry("solver", strings.TrimSpace("The translation to SMT-LIB and the solver are trusted. "+a.Assumptions))
	} else {
		p.Entry("model", r.Title+"; nothing is proved for other sizes")
	}
	p.Entry("size", r.Size...)
	p.Entry("searched", fmt.Sprintf("%s; took %.1fs", display.Count(uint64(r.Reachable), "reachable state"), r.ElapsedS))
	var searches []string
	for _, s := range r.Searches {
		searches = append(searches, s.text())
	}
	p.Entry("violations", searches...)
	if c := r.Checked; c != nil {
		p.Entry("checked", fmt.Sprintf("every type-correct state that satisfies the invariant: %s and %s",
			display.Count(c.Satisfying, "state"), display.Count(c.Steps, "step")))
		if m := c.Messages; m != nil {
			p.Entry("messages", m.text())
		}
		if c.DerivedFrom != "" {
			p.Entry("derived from", c.DerivedFrom)
			p.Entry("limited to", c.Limited...)
		}
		if len(c.Within) > 0 {
			p.Entry("bounds", "states: "+strings.Join(c.Within, ", "))
		}
		if c.Refused > 0 {
			p.Entry("bounds", "actions: "+display.Count(c.Refused, "step")+" beyond a bound, not checked")
		}
	} else if r.Sampled > 0 {
		p.Entry("sampled", display.Count(uint64(r.Sampled), "state"))
	}
	switch n := r.NextSize; {
	case n == nil:
	case n.Skipped != "":
		p.Entry("next size", "not tried: "+n.Skipped)
	case n.Counterexample != nil:
		p.Entry("next size", n.Constants+": the invariant is NOT inductive there; search at that size")
	default:
		p.Entry("next size", n.Constants+": no counterexample in "+display.Count(uint64(n.Sampled), "sampled state"))
	}
	p.Entry("also tested", r.Further...)
}

func (s Search) text() string {
	states := display.Count(s.States, "reachable state")
	switch size := cmp.Or(s.Constants, "this size") + ": "; {
	case s.Violated != "":
		return size + s.Violated + " is violated"
	case s.Complete:
		return size + "none in all " + states
	default:
		return size + "none in the first " + states
	}
}

func (m *Messages) text() string {
	text := "every set of " + display.Count(uint64(m.All), "type-correct message") + ", without Induction.Within"
	if m.Ambient > 0 {
		text += fmt.Sprintf("; the %d that no lemma mentions were deliverable in every state, "+
			"so states that differ only in those count as one", m.Ambient)
	}
	return text
}

func (x *Counterexample) text(p *display.Printer, format string) {
	if x.Violates == TypeCorrect {
		p.Linef(strings.Replace(format, "violates", "leaves the", 1), TypeCorrect+" states")
	} else {
		p.Linef(format, x.Violates)
	}
	variables(p, x.From)
	if x.Label != "" {
		p.Hanging("     ", x.Label, 9)
		p.Changes(x.From, x.To)
	}
}

func variables(p *display.Printer, state machine.Value) {
	for _, v := range display.Variables(state) {
		p.Hanging("       "+v.Name+" = ", v.Value, 11)
	}
}

func (r *Report) trace(p *display.Printer) {
	for k, step := range r.Trace {
		p.Hanging(fmt.Sprintf("%3d  ", k), cmp.Or(step.Label, "initial state"), 9)
		if k == 0 {
			variables(p, step.State)
		} else {
			p.Changes(r.Trace[k-1].State, step.State)
		}
	}
	p.Linef("")
	text := r.Violated + " is false after " + display.Count(uint64(max(0, len(r.Trace)-1)), "step")
	if r.ViolatedAt != "" {
		text += " at a larger size (" + r.ViolatedAt + "), so no invariant is given"
	} else {
		text += ", so no inductive invariant implies it"
	}
	p.Hanging("VIOLATED: ", text, 10)
	p.Entry("model", r.Title)
	p.Verbatim("next", r.Next...)
}
