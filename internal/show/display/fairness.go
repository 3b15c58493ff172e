package display

import (
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/explorer"
)

// Fairness writes which fairness a temporal property needs, and what happens
// without it. The run is that of needs.Result.
func Fairness(w io.Writer, run Run, needs *explorer.FairnessNeeds) error {
	p := NewPrinter(w)
	if needs.Result.Verdict != explorer.Holds || len(needs.Minimal) == 0 {
		return Text(w, run)
	}
	for k, set := range needs.Minimal {
		for _, d := range set.Without {
			p.dropped(needs, k, d)
		}
	}
	p.needs(run, needs)
	return p.Err
}

// dropped shows the behaviour that appears when a conjunct of the k-th set is left
// out.
func (p *Printer) dropped(needs *explorer.FairnessNeeds, k int, d explorer.FairnessDropped) {
	head := "Without " + d.Conjunct
	if d.Instead != "" {
		head = fmt.Sprintf("With %s instead of %s", d.Instead, d.Conjunct)
	}
	if len(needs.Minimal) > 1 {
		head = fmt.Sprintf("Set %d: %s", k+1, head)
	}
	p.Linef("%s", head)
	p.behaviour(d.Violation)
	p.Linef("")
}

func (p *Printer) needs(run Run, needs *explorer.FairnessNeeds) {
	head := fmt.Sprintf("%s holds in %s", needs.Property, run.Title())
	switch {
	case len(needs.Minimal[0].Conjuncts) == 0:
		p.Hanging("", head+" without any fairness", 2)
	case len(needs.Minimal) == 1:
		p.Hanging("", head+" and needs all of these fairness conditions:", 2)
	default:
		p.Hanging("", fmt.Sprintf("%s under each of %d minimal sets of fairness conditions:", head, len(needs.Minimal)), 2)
	}
	for k, set := range needs.Minimal {
		number := "  "
		if len(needs.Minimal) > 1 {
			number = fmt.Sprintf("  %d. ", k+1)
		}
		for _, c := range set.Conjuncts {
			p.Hanging(number, c, len(number))
			number = strings.Repeat(" ", len(number))
		}
	}
	for _, f := range needs.Result.Ledger.Fairness {
		if f.Stops != nil {
			p.Hanging("assumed throughout: ", f.Name, 2)
		}
	}
	for _, name := range needs.Unneeded {
		p.Hanging("not needed: ", name, 12)
	}
	for _, warning := range needs.Result.Warnings {
		p.Hanging("warning: ", warning, 9)
	}
}

// needsObject is what FairnessJSON writes.
type needsObject struct {
	Model    string           `json:"model"`
	Params   Params           `json:"params"`
	Bug      string           `json:"bug"`
	Property string           `json:"property"`
	Verdict  explorer.Verdict `json:"verdict"` // under all of the fairness declared
	Reason   string           `json:"reason,omitempty"`
	Declared []string         `json:"declared"`
	Minimal  []setObject      `json:"minimal"`
	Unneeded []string         `json:"unneeded"`
	// Violation is what violates the property under all of the fairness.
	Violation *violationObject `json:"violation"`
	Warnings  []string         `json:"warnings,omitempty"`
}

type setObject struct {
	Conjuncts []string        `json:"conjuncts"`
	Without   []droppedObject `json:"without"`
}

type droppedObject struct {
	Conjunct  string          `json:"conjunct"`
	Instead   string          `json:"instead"` // "" if the conjunct was left out
	Violation violationObject `json:"violation"`
}

// FairnessJSON writes the same as one object.
func FairnessJSON(w io.Writer, run Run, needs *explorer.FairnessNeeds) error {
	r := needs.Result
	out := needsObject{
		Model: r.Model, Params: run.Constants, Bug: run.Bug, Property: needs.Property, Verdict: r.Verdict, Reason: r.Reason,
		Declared: Convert(needs.Declared, Same), Unneeded: Convert(needs.Unneeded, Same), Warnings: r.Warnings,
		Minimal: Convert(needs.Minimal, func(s explorer.FairnessSet) setObject {
			return setObject{Convert(s.Conjuncts, Same), Convert(s.Without, func(d explorer.FairnessDropped) droppedObject {
				return droppedObject{d.Conjunct, d.Instead, violationOf(d.Violation)}
			})}
		}),
	}
	if v := r.Violation(); v != nil {
		o := violationOf(v)
		out.Violation = &o
	}
	return WriteJSON(w, out)
}
