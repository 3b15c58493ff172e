package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/excerpt"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// shownInstances is how many instances the table names for one theorem.
const shownInstances = 2

// theorems says for each theorem whether it is proved for all sizes, checked at some size, or only argued.
func (d *document) theorems() []doc.Block {
	if !d.proves() {
		return nil
	}
	return slices.Concat(d.theoremsOf(d.theoremSections()))
}

func (d *document) theoremSections() []*proof.Section {
	return slices.DeleteFunc(slices.Clone(d.writeUp.Sections), func(s *proof.Section) bool {
		return s.Claim == nil || !excerpt.IsTheorem(s.Claim)
	})
}

// theoremsOf is theorems for some claims of the proof. It returns the scopes of the solver's proofs separately.
func (d *document) theoremsOf(sections []*proof.Section) (blocks, scopes []doc.Block) {
	table := doc.Table{Head: []doc.Text{doc.Plain("Theorem"), doc.Plain("Support")}}
	var cited []*allsizes.Result
	for _, s := range sections {
		support, proofs := d.support(s.Claim)
		title := authorsLine(s.Title, s.Title)
		if d.writeUp.SelfContained() { // it has few theorems, and no sketch that states them
			title = slices.Concat(title, doc.Plain(": "), authorsLine(s.Claim.Statement, s.Claim.Text))
		}
		table.Rows, cited = append(table.Rows, []doc.Text{title, support}), append(cited, proofs...)
	}
	if table.Rows == nil {
		return nil, nil
	}
	blocks = []doc.Block{table}
	if cited == nil {
		return blocks, nil
	}
	blocks = append(blocks, d.tested()...)
	text := "The solver proved formulas about a TLA+ specification of the protocol. " +
		"No tool checks that these formulas say the same as the theorems' words." + d.uncompared()
	for k, r := range cited {
		if r.Scope != "" && slices.Index(cited, r) == k {
			scope := "Scope of the solver's proof " + r.Module + ": " + period(r.Scope)
			scopes = append(scopes, doc.Para(doc.Styled(doc.Remark, scope)))
		}
	}
	return append(blocks, doc.Para(doc.Styled(doc.Remark, strings.ReplaceAll(text, "`", "")))), scopes
}

// announce passes the support of the theorems to Subject.Supported, in the words of the table.
func (d *document) announce(theorems []*proof.Section) {
	if d.subject.Supported == nil {
		return
	}
	var lines []string
	proved := true
	for _, s := range theorems {
		support, _ := d.support(s.Claim)
		lines = append(lines, s.Title+". "+period(support.String()))
		unconditional := d.solution(s.Claim.Equivalents()...).extent == forAllSizes
		proved = proved && support[0].Style == doc.Proved && unconditional
	}
	if own := d.solvedProperties(theorems); own.proofs != nil {
		lines = slices.Insert(lines, 0, d.claimIs(own))
	}
	d.subject.Supported(lines, proved)
}

// provedHow says how a solver supports a theorem. Names of invariants mean something only if the report defines them.
func (d *document) provedHow(s solution) string {
	if d.writeUp.SelfContained() || d.subject.Solved != nil {
		return strings.Join(s.names, "; ")
	}
	return "by induction in " + modulesOf(s.proofs...) + ", with an SMT solver"
}

// flattened returns a step and all below it.
func flattened(s *proof.Step) []*proof.Step {
	all := []*proof.Step{s}
	for _, below := range s.Steps {
		all = append(all, flattened(below)...)
	}
	return all
}

// solvedWhole returns the solver's proof of all of a claim, or the zero value. Only the invariants that a theorem
// itself or its Q.E.D. step cites state all of it.
func (d *document) solvedWhole(claim *proof.Step) solution {
	stating := claim.Equivalents()
	open := func(s *proof.Step) bool { return s.AllSizes != nil && !s.ProvedBy(d.provedForAllSizes().Proves()) }
	if !excerpt.IsTheorem(claim) || slices.ContainsFunc(stating, open) {
		return solution{}
	}
	return d.solution(stating...)
}

// support says what this report has established of a theorem, and returns the solver's proofs that it names.
func (d *document) support(theorem *proof.Step) (doc.Text, []*allsizes.Result) {
	finite, fails := d.finiteSupport(theorem)
	part := d.solution(flattened(theorem)...)
	if fails || part.proofs == nil {
		return finite, nil
	}
	if whole := d.solvedWhole(theorem); whole.proofs != nil {
		label := doc.Styled(doc.Proved, "Proved "+whole.extent+":")
		return slices.Concat(label, doc.Plain(" "+d.provedHow(whole))), whole.proofs
	}
	rest := ". A part is proved " + part.extent + ": " + d.provedHow(part)
	return slices.Concat(finite, doc.Plain(rest)), part.proofs
}

// finiteSupport names the instances on which statements of a theorem were checked for this report, except those in
// which it may be vacuous. It also reports whether a check fails.
func (d *document) finiteSupport(theorem *proof.Step) (text doc.Text, fails bool) {
	var labels []string
	unproved, skipped := false, false
	for _, s := range flattened(theorem) {
		unproved = unproved || s.Unproved()
		switch m := d.writeUp.Mark(s, d.checked()); m.Status {
		case proof.Refuted:
			return doc.Styled(doc.Bold, "A check fails"), true
		case proof.Checked:
			labels = append(labels, m.Instances...)
		case proof.NotRun:
			skipped = true
		}
	}
	var scopes []string
	for _, in := range slices.Backward(d.writeUp.Instances(d.checked())) {
		if slices.Contains(labels, in.Label) && !d.checked().MayBeVacuous(theorem, in.Scope) {
			scopes = append(scopes, "`"+in.Scope+"`")
		}
	}
	switch {
	case scopes == nil && unproved:
		return doc.Styled(doc.Bold, "Unproved"), false
	case scopes == nil && labels != nil:
		return doc.Styled(doc.Remark, "Argued only; it may be vacuous in the instances that were tested"), false
	case scopes == nil && skipped:
		return doc.Styled(doc.Remark, "Argued only; its checks were not run"), false
	case scopes == nil:
		return doc.Styled(doc.Remark, "Argued only"), false
	}
	list := " " + strings.Join(scopes[:min(len(scopes), shownInstances)], " and ")
	if more := len(scopes) - shownInstances; more > 0 {
		list += fmt.Sprintf(", and %d more", more)
	}
	if unproved {
		list += "; unproved for other sizes"
	}
	return slices.Concat(doc.Styled(doc.Checked, "Checked at fixed sizes:"), doc.WithCode(list)), false
}
