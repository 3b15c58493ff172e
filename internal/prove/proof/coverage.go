package proof

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/induct"
)

// cases returns the actions of a run, with those of the same name merged.
func cases(r *induct.Result) (all []induct.Action) {
	for _, a := range r.Actions {
		if k := slices.IndexFunc(all, func(b induct.Action) bool { return b.Name == a.Name }); k >= 0 {
			all[k].Steps += a.Steps
		} else {
			all = append(all, a)
		}
	}
	return all
}

// implied returns the invariants that the lemmas of a run are to imply.
func implied(r *induct.Result) (names []string) {
	for _, row := range r.Obligations {
		if row.Kind == induct.ImpliedRow {
			names = append(names, row.Name)
		}
	}
	return names
}

// runs returns the finished runs of an obligation that is checked by induction.
func (c *checker) runs(o catalog.Obligation) (all []*induct.Result) {
	for _, s := range o.Scopes {
		if r := c.inductions[c.words(s)]; r != nil {
			all = append(all, r)
		}
	}
	return all
}

// missingCases reports the cases that a proof of Inv by cases leaves out, as it does after the model gains an action.
func (c *checker) missingCases() (defects []string) {
	cited := map[string]bool{}
	var byCases *catalog.Obligation
	for _, o := range c.entry.Proof.Obligations {
		if o.Claim == catalog.ClaimInductive && o.Property == catalog.Inv && o.Action != "" {
			byCases = &o
		}
		if o.Claim == catalog.ClaimInductive && (o.Action != "" || o.Property == catalog.Inv) {
			cited[o.Action] = true
		}
	}
	if byCases == nil {
		return nil
	}
	all, whole := &induct.Result{Actions: []induct.Action{{Name: initial, Steps: 1}}}, cited[""]
	for _, r := range c.runs(*byCases) {
		all.Actions = append(all.Actions, r.Actions...)
		whole = whole && !slices.Contains(implied(r), catalog.Inv) // or else the step is about that invariant
	}
	for _, a := range cases(all) {
		switch {
		case whole || cited[a.Name]:
		case a.Steps > 0:
			defects = append(defects, fmt.Sprintf("no step covers the case %s; add one with %s `%s`",
				a.Name, markChecked, byCases.Case(a.Name).Name()))
		case !c.document.mentions(a.Name) && !slices.ContainsFunc(c.runs(*byCases), stopped):
			defects = append(defects, fmt.Sprintf("no step covers the case %s, which cannot be checked because the "+
				"instances have no such step; add one that names `%[1]s`", a.Name))
		}
	}
	return defects
}

func stopped(r *induct.Result) bool { return r.Verdict != induct.Proved }

// mentions reports whether a statement or an argument has the name.
func (d *Document) mentions(name string) (found bool) {
	for _, claim := range d.Claims {
		claim.all(func(s *Step) {
			found = found || strings.Contains(s.Statement+" "+strings.Join(s.Proof, " "), name)
		})
	}
	return found
}

// missingTheorems returns a warning if a proof by induction says nothing about some invariants of the model.
func (c *checker) missingTheorems() []string {
	obligations := c.entry.Proof.Obligations
	var missing []string
	for _, o := range obligations {
		for _, r := range c.runs(o) {
			for _, name := range implied(r) {
				about := func(o catalog.Obligation) bool {
					return o.Property == name && o.Action == "" && o.Claim != catalog.ClaimViolated
				}
				if !slices.ContainsFunc(obligations, about) && !slices.Contains(missing, name) && !c.trivial(name) {
					missing = append(missing, name)
				}
			}
		}
	}
	if missing == nil {
		return nil
	}
	return []string{fmt.Sprintf("no step of %s has a check of %s", c.entry.Proof.File, strings.Join(missing, ", "))}
}
