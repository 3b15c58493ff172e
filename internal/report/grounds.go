package report

// This file presents and verifies the proof of a question's answer for all sizes.

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/prove/reasons"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// writtenReasons returns the reasons of the model that a question is about, or none if its rules may differ from them.
func (d *document) writtenReasons() reasons.File {
	asked, c := catalog.AskedOf(d.subject.Entry), d.subject.Constants
	unchanged := asked != nil && c.Bug == "" && !d.subject.Blind && builtin.Unedited(asked.Base)
	if !unchanged {
		return reasons.File{}
	}
	written := d.reasonsOf(asked.Base, c)
	// Rules that come with the arguments of a solver's proof are about the forms of the model that the proof covers.
	needsProof := len(written.Arguments) > 0 && !written.HasTopics() && !written.IsForSwitch()
	if needsProof && len(allsizes.Answering(asked.Base, c)) == 0 {
		return reasons.File{}
	}
	return written
}

// reasonsOf returns the reasons of a built-in model at some constants. Most models have none.
func (d *document) reasonsOf(e *catalog.Entry, c catalog.Constants) reasons.File {
	if e.Proof == nil || e.Proof.Files == nil {
		return reasons.File{}
	}
	written, err := reasons.Read(e.Proof)
	if !errors.Is(err, fs.ErrNotExist) {
		d.check(err)
	}
	return written.At(e.Params, c)
}

// arguments quotes what is argued about the topics of a claim that no run refutes, and that no solver has proved.
func (d *document) arguments(q *display.Posed) []doc.Block {
	asked := q.Question
	about := d.writtenReasons().ArgumentsAbout(slices.Concat(asked.Reach, asked.Invariants, asked.Only, asked.Never)...)
	if len(about) == 0 || !display.Universal(d.run) {
		return nil
	}
	return append(paragraphsOf(about), doc.Para(doc.Styled(doc.Italic, "These arguments come with mcheck, and hold for "+
		"any size. They were chosen by the variables of the question. No tool checks them, or that they imply the answer.")))
}

// rules states how the variables of a question change, if that is written down.
func (d *document) rules(q *display.Posed) []doc.Block {
	rules := d.writtenReasons().RulesFor(slices.Concat(q.Question.Reach, q.Question.Invariants)...)
	if rules == nil {
		return nil
	}
	return append(paragraphsOf(rules), sentence("No other step changes these variables."))
}

func paragraphsOf(all []*reasons.Reason) (blocks []doc.Block) {
	for _, r := range all {
		blocks = append(blocks, doc.Parse(r.Text)...)
	}
	return blocks
}

// grounds explains a proved answer in a sentence, and then by the written rules and arguments that it rests on.
func (d *document) grounds(q *display.Posed, p *answer.Proof) (summary string, blocks []doc.Block) {
	used := display.Convert(slices.Concat(p.Theorems, p.Lemmas), display.Unqualified)
	direct, supporting := d.writtenReasons().ArgumentsFor(used...)
	arguments := slices.Concat(direct, supporting)
	switch {
	case p.Inductive:
		summary = "That is so at the start, and each step that the rules below allow keeps it so."
	case p.OfSteps:
		summary = "The rules below list every step that changes its variables, and none of them is an exception."
	case len(direct) == 0:
		summary = "This follows from the values that the variables can have."
	default:
		summary = "It follows from the facts that are argued below."
		for _, r := range direct {
			summary += " " + r.Statement()
		}
	}
	// What the answer follows from comes first, in case the rest needs a second page.
	first, rest, heading := paragraphsOf(arguments), d.rules(q), rulesTitle
	if p.Inductive || p.OfSteps {
		first, rest, heading = rest, first, "What holds before every step"
	}
	if first != nil && rest != nil {
		first = append(first, doc.Heading{Level: 2, Text: doc.Plain(heading)})
	}
	blocks = slices.Concat(first, rest)
	if k := slices.IndexFunc(arguments, func(r *reasons.Reason) bool { return r.Figure != "" }); k >= 0 {
		figure := &proof.Sketch{Figure: arguments[k].Figure, Caption: "An example for the argument. " + arguments[k].Caption}
		blocks = append(blocks, d.sketchFigure(figure)...)
	}
	return summary, blocks
}

// derivation states exactly what the solver has proved.
func derivation(p *answer.Proof) []doc.Block {
	return []doc.Block{
		sentence("The solver (%s) proved the invariants of module %s, %s, and derived Claim from them. Assumptions: %s",
			strings.Join(p.Solvers, ", "), p.Module, p.Range, strings.Join(p.Assumptions, " ")),
		doc.Code(strings.Join(slices.Concat([]string{`\* From: TypeOK`}, p.Theorems, p.Lemmas), " ") + "\n" + p.Text),
	}
}

// provedAnswer repeats the proof of the answer, from the theorems and lemmas that the report names and without a cache.
// Unless that succeeds, it removes the proof from the claim. It returns an error only if ctx has ended.
func (v *Verifier) provedAnswer(ctx context.Context, c *claim) (Finding, error) {
	f, stored := Finding{What: allSizesFinding}, c.basis.Proof
	c.basis.Proof = nil
	if v.Quick {
		return f.skip("not re-checked with --quick"), nil
	}
	req := gate.ClaimRequest{Load: v.TLA, Repeat: stored}
	again, err := gate.ProveClaim(ctx, c.entry, c.constants, req)
	unproved, _ := errors.AsType[*gate.UnprovedError](err)
	switch {
	case ctx.Err() != nil:
		return f.abandon("not finished: " + context.Cause(ctx).Error()), ctx.Err()
	case unproved != nil && unproved.Inapplicable:
		return f.wrong(c, "result.question.proof: "+unproved.Why), nil
	case c.repeated != nil && !gate.Open(c.repeated):
		return f.wrong(c, "result.question.proof: a run contradicts it"), nil
	case err != nil: // this depends on the solver's version and on the machine, and accuses no one
		return f.skip("not confirmed: " + err.Error()), nil
	case again.OfSteps != stored.OfSteps || !maps.EqualFunc(again.Named, stored.Named, slices.Equal):
		return f.wrong(c, "result.question.proof: it is not that of the question"), nil
	}
	c.basis.Proof = stored
	f.Note = "the answer and the invariants of " + again.Module + " were proved again by " +
		strings.Join(again.Solvers, ", ")
	return f, nil
}
