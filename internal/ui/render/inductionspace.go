package render

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/show/display"
)

// covered describes the values of each field in a derived space.
func covered(r *induct.Result) (out []string) {
	for _, c := range r.Coverage {
		line := c.Field + ": " + c.Values
		if c.Seen {
			line += " *"
		}
		out = append(out, line)
	}
	if isLimited(r) {
		out = append(out, "* limited to the values seen")
	}
	return out
}

func isLimited(r *induct.Result) bool {
	return slices.ContainsFunc(r.Coverage, func(c machine.Coverage) bool { return c.Seen })
}

// covers says in the verdict which states a proof on a derived space is about.
func covers(r *induct.Result) string {
	text := "all states that satisfy " + r.Source
	if isLimited(r) || r.TypeInvariant == "" || r.Enclosed > 0 {
		text = `only the states with the values under "values" above`
		if r.Enclosed == 0 && r.Refused == 0 && len(r.Within) == 0 {
			text += "; no step leaves them"
		}
	}
	if len(r.Within) > 0 {
		text += "; within the constraints " + strings.Join(r.Within, ", ")
	}
	return text
}

// provisos writes what a proof assumes and what it leaves out.
func (p *printer) provisos(r *induct.Result) {
	if r.Enclosed > 0 {
		p.Entry("assumes", fmt.Sprintf("these ranges, which a search confirmed in every reachable state (%s); "+
			"they are not inductive, since %s (#1)", display.Group(r.Enclosed), failure(r.Counterexamples[0])))
	}
	var omitted, idle []string
	if r.Refused > 0 {
		omitted = append(omitted, display.Count(r.Refused, "step")+" beyond the bound of an action")
	}
	if r.Source != "" {
		omitted = append(omitted, r.Unchecked...)
		for _, a := range r.Actions {
			if a.Steps == 0 {
				idle = append(idle, a.Name)
			}
		}
	}
	if len(omitted) > 0 {
		p.Entry("not checked", strings.Join(omitted, ", "))
	}
	if len(idle) > 0 {
		p.Entry("never taken", strings.Join(idle, ", ")+"; the proof says nothing about such steps")
	}
}

// advice says how to decide what a run on a derived space left undecided.
func advice(r *induct.Result) string {
	for _, x := range r.Counterexamples {
		switch {
		case x.Undecided && x.Reachable == induct.Reachable && x.Row == induct.EvaluationRow:
			return "fix the model: it fails in a reachable state"
		case x.Undecided && x.Reachable == induct.Reachable:
			return x.Field + " has further values in reachable states; if it grows without limit, bound it with a " +
				"state constraint"
		case x.Undecided && x.Row == induct.EvaluationRow && r.Mode != induct.Sampled:
			return "add a lemma that excludes the state above"
		}
	}
	for _, x := range r.Counterexamples {
		if x.Undecided && r.Mode != induct.Sampled {
			return "bound " + x.Field + " with a lemma or a state constraint"
		}
	}
	return ""
}
