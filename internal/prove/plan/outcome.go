package plan

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// single returns an outcome with one test case.
func single(suite, name string, class outcome.Class, reason string) outcome.Outcome {
	s := outcome.Suite{Name: suite}
	outcome.Add(&s, name, class, reason, "")
	return outcome.Outcome{Class: class, Reason: reason, Suites: []outcome.Suite{s}}
}

var proofClasses = map[proof.Verdict]outcome.Class{
	proof.Holds: outcome.Success, proof.Fails: outcome.Safety, proof.Incomplete: outcome.Incomplete,
}

// OfProof returns the outcome of checking a written proof. It has a test case for each check, and one for the whole.
func OfProof(r *proof.Result) outcome.Outcome {
	o := outcome.Outcome{Class: proofClasses[r.Verdict], Reason: strings.Join(r.Defects, "; ")}
	if o.Class == outcome.Success && len(r.Stale) > 0 {
		o.Class = outcome.Differs
		o.Reason = fmt.Sprintf("%s is out of date in %s", r.WriteUp, r.Stale[0].Step)
	} else if o.Class == outcome.Incomplete && len(r.Unproved) > 0 {
		o.Reason = "no argument is given for " + strings.Join(r.Unproved, ", ")
	}
	s := outcome.Suite{Name: "proof of " + r.Model}
	for _, row := range r.Rows {
		name := fmt.Sprintf("%s: %s (%s)", row.Step, row.Obligation, row.Scope)
		outcome.Add(&s, name, proofClasses[row.Verdict], row.Reason, row.How)
	}
	outcome.Add(&s, r.WriteUp, o.Class, o.Reason, "")
	o.Suites = []outcome.Suite{s}
	return o
}
