package report

// This file writes what a report says about the proofs for all sizes.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// granted returns the gate's answer about a Go model, or nil.
func (d *document) granted() *gate.Grant {
	switch {
	case d.subject.Proof != nil:
		return d.subject.Proof.grant
	case d.subject.Solved != nil:
		return d.subject.Solved.grant
	}
	return nil
}

// modulesOf names what some proofs are about, as in "module VoteProof".
func modulesOf(proofs ...*allsizes.Result) string {
	names := display.Convert(proofs, func(r *allsizes.Result) string { return r.Module })
	if len(names) > 1 {
		return "modules " + enumerated(names)
	}
	return "module " + enumerated(names)
}

// agreement continues a title that names a proved module, if a Go model was compared with it.
func (d *document) agreement() string {
	tied := d.granted().Comparison()
	if tied == nil || tied.Sizes == nil {
		return ""
	}
	return "; the Go model agreed with it in small tests (" + inherit.Extent(d.subject.Entry, tied.Instances()) + ")"
}

// tested returns the paragraph about the Go model that follows a solver's theorem, if there is one.
func (d *document) tested() []doc.Block {
	findings := d.granted().Findings()
	if findings == nil {
		return nil
	}
	return []doc.Block{doc.Para(doc.WithCode(strings.Join(findings, " ")))}
}

// proofFault continues the title of a model that holds, if its proof is known to be wrong or about another protocol.
func (d *document) proofFault() string {
	tied := d.granted().Comparison()
	switch {
	case d.subject.Proof == nil || d.subject.Entry.Original != nil || d.run.Result.Verdict != explorer.Holds:
		return ""
	case d.subject.Proof.Result != nil && d.subject.Proof.Result.Verdict == proof.Fails:
		return ", but the proof fails"
	case tied != nil && tied.Verdict == mirror.Differ:
		return ", but the Go model differs from its specification"
	}
	return ""
}

// uncompared says why the solver's proofs are not about the Go model, after a space, or returns "".
func (d *document) uncompared() string {
	if !d.granted().SpecificationOnly() {
		return ""
	}
	return " Only the specification is proved, because the Go model cannot be compared with it: " +
		period(d.granted().Comparison().Reason)
}

// provedForAllSizes returns what a solver found about the variant of this report, or nil.
func (d *document) provedForAllSizes() *allsizes.Summary {
	if r := d.subject.Solved.proved(); r != nil {
		return allsizes.Summarize(d.subject.Entry.Name, "", r)
	}
	if d.granted().Solved() == nil || d.subject.Constants.Bug != "" {
		return nil
	}
	covering := allsizes.Modules(allsizes.Covering(d.subject.Entry, d.subject.Constants))
	proofs := slices.DeleteFunc(slices.Clone(d.granted().Solved().Proofs), func(r *allsizes.Result) bool {
		return !slices.Contains(covering, r.Module)
	})
	return allsizes.Summarize(d.subject.Entry.Name, "", proofs...)
}

// solution is what a solver proved of the invariants that some steps cite.
type solution struct {
	proofs []*allsizes.Result
	names  []string // for each of the proofs, as in "P, Q in Module"
	extent string   // as in "for the voting rules, for all sizes"
}

// solution relies only on what the solver proved for this report, and never on the write-up's word.
func (d *document) solution(steps ...*proof.Step) (found solution) {
	summary := d.provedForAllSizes()
	if summary == nil {
		return found
	}
	proved, sizes := summary.Proves(), forAllSizes
	var only []string
	if d.granted().SpecificationOnly() {
		only = []string{"only for the TLA+ specification"}
	}
	for _, r := range summary.Proofs {
		var names []string
		for _, s := range steps {
			for _, cited := range s.AllSizes {
				name, own := strings.CutPrefix(cited, r.Module+"!")
				if !own || !slices.Contains(proved, cited) {
					continue
				}
				names = including(names, name)
				if s.AllSizesFor != "" {
					only = including(only, "for "+s.AllSizesFor)
				}
			}
		}
		if names == nil {
			continue
		}
		only = including(only, d.switchesOf(r.Module)...)
		found.proofs = append(found.proofs, r)
		found.names = append(found.names, strings.Join(names, ", ")+" in "+r.Module)
		if r.Sizes != allsizes.AllSizes {
			sizes = "for the sizes that its module assumes"
		}
	}
	if tied := d.granted().Comparison(); tied != nil && !tied.Uncompared { // its author wrote the protocol twice
		only = slices.Insert(only, 0, "for "+modulesOf(found.proofs...))
	}
	found.extent = strings.Join(append(only, sizes), ", ")
	return found
}

// switchesOf names the switches that a proof sets otherwise than this report, as in "with Recovery = TRUE".
func (d *document) switchesOf(module string) (clauses []string) {
	for _, declared := range allsizes.Declared(d.subject.Entry) {
		if declared.Module != module || d.subject.Solved != nil {
			continue
		}
		for _, k := range declared.Conflicts(d.subject.Constants) {
			clauses = append(clauses, "with "+k.Name+" = "+k.Value)
		}
	}
	return clauses
}

func including(list []string, items ...string) []string {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// allSizesMark says which of the invariants that a step cites are proved.
func (d *document) allSizesMark(s *proof.Step) doc.Text {
	var names []string
	for _, cited := range s.AllSizes {
		_, name, _ := strings.Cut(cited, "!")
		names = including(names, name)
	}
	if names == nil {
		return d.inductionMark(s)
	}
	found, list := d.solution(s), strings.Join(names, ", ")
	if found.proofs == nil {
		return doc.Text{{Text: " "}, {Text: fmt.Sprintf(markNotAllSizes, list), Style: doc.Remark}}
	}
	if !s.ProvedBy(d.provedForAllSizes().Proves()) {
		list = "only " + strings.Join(found.names, "; ")
	}
	return doc.Text{{Text: " "}, {Text: fmt.Sprintf(markProved, list, found.extent), Style: doc.Proved}}
}

// inductionMark says whether the part of a solver's induction that a step cites is proved.
func (d *document) inductionMark(s *proof.Step) doc.Text {
	if s.Induction == nil {
		return nil
	}
	part := "induction"
	if s.Induction.Case != "" {
		part = "case " + s.Induction.Case
	}
	found := d.solution(&proof.Step{AllSizes: s.ProvedByInduction(d.provedForAllSizes())})
	if found.proofs == nil {
		return doc.Text{{Text: " "}, {Text: fmt.Sprintf(markNotAllSizes, part), Style: doc.Remark}}
	}
	return doc.Text{{Text: " "}, {Text: fmt.Sprintf(markProved, part, found.extent), Style: doc.Proved}}
}

func (d *document) allSizesLegend() []doc.Block {
	if len(d.writeUp.AllSizes()) == 0 {
		return nil
	}
	summary := d.provedForAllSizes()
	blocks := []doc.Block{doc.Para(
		doc.Styled(doc.Proved, fmt.Sprintf(markProved, "P", forAllSizes)),
		doc.Plain(" means that an SMT solver proved the invariant P of a TLA+ module, for any size of its constants. "+
			"P may cover only part of the statement, and the solver does not read the argument. "),
		doc.Styled(doc.Remark, fmt.Sprintf(markNotAllSizes, "P")),
		doc.Plain(" means that no solver was run, that it did not succeed, or that the module has only one size "+
			"or is about another variant."),
	)}
	if summary == nil {
		return blocks
	}
	for _, r := range summary.Proofs {
		if r.Scope != "" {
			blocks = append(blocks, labelled("Scope of "+r.Module+":", period(r.Scope)))
		}
	}
	return blocks
}

// allSizesChecks states what the solver found, and what that rests on.
func (d *document) allSizesChecks() (blocks []doc.Block) {
	summary := d.provedForAllSizes()
	if summary == nil {
		return nil
	}
	for _, r := range summary.Proofs {
		text := fmt.Sprintf("Not proved; the result is %s.", r.Verdict)
		if r.Verdict == allsizes.Proved {
			text = fmt.Sprintf("Proved, in %s: %s%s.",
				display.Count(uint64(len(r.Obligations)), "obligation"), strings.Join(r.Invariants(), ", "), r.Caveat())
		}
		if o := r.Undefined(); o != nil {
			text += " " + cmp.Or(o.Operation, o.Lemma) + " may have no value."
		}
		if r.Inferred != nil {
			text += " The types include " + doc.WithSymbols(strings.Join(r.Inferred, "; ")) + "."
		}
		if len(r.Assumptions) > 0 {
			text += " Assumptions: " + strings.Join(r.Assumptions, " ")
		}
		if history := r.History.Sentence(); history != "" {
			text += " " + history
		}
		if r.Comparison != nil {
			text += " Go lemmas: " + strings.Join(r.Comparison.Sentences(), " ")
		}
		text += fmt.Sprintf(" Trusted: mcheck's translation to SMT-LIB, the solver (%s), and that the module "+
			"specifies the model.", strings.Join(r.Solvers, ", "))
		text += d.uncompared()
		blocks = append(blocks, labelled("Module "+r.Module+", "+r.Range()+":", text))
	}
	return blocks
}
