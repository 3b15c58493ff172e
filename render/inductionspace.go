package render

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/machine"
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
	if isLimited(r) || r.TypeInvariant == "" {
		text = `only the states with the values under "values" above; no step leaves them`
	}
	if len(r.Within) > 0 {
		text += "; within the constraints " + strings.Join(r.Within, ", ")
	}
	return text
}

// isViolation reports whether a counterexample shows that a lemma or an invariant is false in a reachable state.
func isViolation(x *induct.Counterexample) bool {
	return x.Initial && !x.Undecided || x.Reachable == induct.Reachable
}

// advice says how to decide what a run on a derived space left undecided.
func advice(r *induct.Result) string {
	for _, x := range r.Counterexamples {
		switch {
		case x.Undecided && x.Reachable == induct.Reachable && x.Row == induct.EvaluationRow:
			return "fix the model: it fails in a reachable state"
		case x.Undecided && x.Row == induct.EvaluationRow:
			return "add a lemma that excludes the state above"
		}
	}
	for _, x := range r.Counterexamples {
		if x.Undecided {
			return "bound " + x.Field + " with a lemma or a state constraint"
		}
	}
	return ""
}
