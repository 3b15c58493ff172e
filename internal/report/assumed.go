package report

// This file states what the theorems of a user's proof assume about the constants of a TLA+ module.

import (
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/spec"
)

// moduleAssumptions is for the first page. It takes the assumptions from the module, because a write-up only refers to
// them, and the module may have changed since. A built-in proof states its assumptions in its sketch.
func (d *document) moduleAssumptions() (blocks []doc.Block) {
	presentsProof := d.writeUp != nil && d.subject.Constants.Bug == ""
	if !presentsProof || builtin.OrCopy(d.subject.Entry) && !d.writeUp.SelfContained() {
		return nil
	}
	var solved []*allsizes.Result
	if summary := d.provedForAllSizes(); summary != nil {
		solved = summary.Proofs
	}
	for _, r := range solved {
		if r.Verdict != allsizes.Proved || len(r.Given)+len(r.Assumptions) == 0 {
			continue
		}
		text := strings.Join(r.Assumptions, " ")
		if len(r.Given) > 0 {
			text = strings.Join(r.Given, "; ") + ". " + text
		}
		blocks = append(blocks, doc.Para(doc.Styled(doc.Bold, "Assumptions of the proof of "+r.Module+"."),
			doc.Plain(" "+doc.WithSymbols(text))))
	}
	if blocks != nil {
		return blocks
	}
	if formulas := d.assumeStatements(); formulas != nil {
		return []doc.Block{labelled("Assumptions.", "The constants satisfy:"), doc.TLA(strings.Join(formulas, "\n"))}
	}
	return nil
}

// assumeStatements returns the formulas of the ASSUME statements of the subject, or of its modules for a solver.
func (d *document) assumeStatements() (formulas []string) {
	var models []spec.Checkable
	if e := d.subject.Entry; tlafiles.Of(e) != nil {
		model, err := build(e, d.subject.Constants)
		d.check(err)
		models = append(models, model)
	} else if d.subject.TLA != nil {
		for _, own := range allsizes.Own(e) {
			if loaded, _, err := own.Load(d.subject.TLA, ""); err == nil { // a faulty module does not prevent a report
				model, _ := build(loaded, catalog.Constants{})
				models = append(models, model)
			}
		}
	}
	for _, model := range models {
		if module, ok := model.(tlafiles.Outliner); ok {
			if o, err := module.Outline(nil); err == nil {
				for _, a := range o.Assumptions {
					formulas = including(formulas, a.Text)
				}
			}
		}
	}
	return formulas
}
