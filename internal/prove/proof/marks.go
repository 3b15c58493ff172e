package proof

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// Status says what supports a step besides its written argument.
type Status string

// The statuses of a step.
const (
	Checked    Status = "machine-checked"    // a check of the step holds, and none fails
	Witnessed  Status = "example found"      // the only checks that hold are witnesses, which find one state
	Refuted    Status = "check failed"       // a check of the step fails
	NotRun     Status = "check not run"      // the step cites a check that was skipped or did not finish
	Argued     Status = "argued only"        // the step cites no check
	BySubsteps Status = "proved by substeps" // the step cites no check, and its substeps have their own marks
)

// Mark is the short note beside a step.
type Mark struct {
	Status Status
	// Instances holds the labels of the instances on which the step was checked, or on which it failed.
	Instances []string
	// Inductive and Reachable say how a Checked step was checked. Both may be set.
	Inductive, Reachable bool
}

// String returns the mark as in "machine-checked on I1, I2".
func (m Mark) String() string {
	if len(m.Instances) == 0 {
		return string(m.Status)
	}
	return string(m.Status) + " on " + strings.Join(m.Instances, ", ")
}

// Instance is a model with constants, and the label by which marks refer to it.
type Instance struct {
	Label string // I1
	Scope string // as on the command line
}

// Instances lists the instances on which lemmas and theorems were checked in this run, in order of first use.
// Instances that only the sections about bugs use are omitted. The result may be nil.
func (d *Document) Instances(r *Result) (all []Instance) {
	if r == nil {
		return nil
	}
	for _, row := range r.Rows {
		aboutBug := slices.ContainsFunc(d.Bugs, func(b *BugSection) bool { return b.Bug == row.Step })
		if !aboutBug && !slices.ContainsFunc(all, func(in Instance) bool { return in.Scope == row.Scope }) {
			all = append(all, Instance{Label: "I" + strconv.Itoa(len(all)+1), Scope: row.Scope})
		}
	}
	return all
}

// Mark returns the mark of a step. It relies only on the checks in r, which may be nil, and never on the results
// that the write-up stores.
func (d *Document) Mark(s *Step, r *Result) Mark {
	switch {
	case len(s.Checks) == 0 && len(s.Steps) > 0:
		return Mark{Status: BySubsteps}
	case len(s.Checks) == 0:
		return Mark{Status: Argued}
	}
	labels, claims := map[Status][]string{}, map[catalog.Claim]bool{}
	for _, in := range d.Instances(r) {
		for _, row := range r.Rows {
			if row.Step == s.Path() && row.Scope == in.Scope {
				labels[row.status()] = append(labels[row.status()], in.Label)
				claims[row.Claim] = claims[row.Claim] || row.status() == Checked
			}
		}
	}
	for _, status := range []Status{Refuted, Checked, Witnessed} {
		if len(labels[status]) > 0 {
			return Mark{
				Status: status, Instances: slices.Compact(labels[status]),
				Inductive: claims[catalog.ClaimInductive], Reachable: claims[catalog.ClaimHolds],
			}
		}
	}
	return Mark{Status: NotRun}
}

// MayBeVacuous reports whether a lemma or theorem cites witnesses, none of which was found in the scope. That its
// statements hold there is then no evidence for it.
func (r *Result) MayBeVacuous(claim *Step, scope string) bool {
	witness := func(c Citation) bool { return r.witnesses[c.Obligation] }
	found := func(row Row) bool { return row.Step == claim.Path() && row.Scope == scope && row.status() == Witnessed }
	return slices.ContainsFunc(claim.Checks, witness) && !slices.ContainsFunc(r.Rows, found)
}

func (o Outcome) status() Status {
	switch {
	case o.Verdict == Fails:
		return Refuted
	case o.Verdict != Holds:
		return NotRun
	case o.Witness:
		return Witnessed
	}
	return Checked
}

// Break says where a bug breaks the proof.
type Break struct {
	// Step is the step that the write-up names in FAILS AT.
	Step *Step
	// Consequences are the other steps that cite the property that the bug is declared to violate.
	Consequences []*Step
	// Why is the write-up's explanation, as Markdown.
	Why string
}

// Broken returns where the named bug of the entry breaks the proof, or nil if the write-up names no step for it.
func (d *Document) Broken(e *catalog.Entry, bug string) *Break {
	k := slices.IndexFunc(d.Bugs, func(s *BugSection) bool { return s.Bug == bug })
	if k < 0 {
		return nil
	}
	b := &Break{Step: d.find(d.Bugs[k].FailsAt, d.Claims), Why: d.Bugs[k].Text}
	if b.Step == nil {
		return nil
	}
	for _, at := range d.citations() {
		o, ok := obligation(e, at.Obligation)
		violated := ok && o.Claim != catalog.ClaimViolated && o.Scopes[0].Entry == nil &&
			slices.ContainsFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == bug && b.Violates == o.Property })
		if violated && at.step != nil && at.step != b.Step && !slices.Contains(b.Consequences, at.step) {
			b.Consequences = append(b.Consequences, at.step)
		}
	}
	return b
}

// Section returns the section of the lemma or theorem that contains the step. Its title includes the claim's name,
// as in "Theorem 3 (Election Safety)".
func (d *Document) Section(s *Step) *Section {
	for _, section := range d.Sections {
		if section.Claim == s.root() {
			return section
		}
	}
	return nil
}
