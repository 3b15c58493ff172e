package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/proof"
)

// shownInstances is how many instances the first page names for one theorem.
const shownInstances = 2

// theorems says for each theorem whether it is proved for all sizes, checked at some size, or only argued.
func (d *document) theorems() []doc.Block {
	if !d.proves() {
		return nil
	}
	table := doc.Table{Head: []doc.Text{doc.Plain("Theorem"), doc.Plain("Support")}}
	var cited []*allsizes.Result
	for _, s := range d.writeUp.Sections {
		if s.Claim == nil || !strings.HasPrefix(s.Claim.Name, "Theorem") {
			continue
		}
		support, proofs := d.provedSupport(s.Claim)
		if finite, fails := d.finiteSupport(s.Claim); support == nil || fails {
			support, proofs = finite, nil
		}
		title := s.Title
		if d.writeUp.SelfContained() { // it has few theorems, and no sketch that states them
			title += ": " + s.Claim.Statement
		}
		table.Rows, cited = append(table.Rows, []doc.Text{doc.WithCode(title), support}), append(cited, proofs...)
	}
	if table.Rows == nil {
		return nil
	}
	blocks := []doc.Block{table}
	if cited == nil {
		return blocks
	}
	text := "A solver proved the named properties of the TLA+ modules, which may cover only part of a theorem."
	for k, r := range cited {
		if r.Scope != "" && slices.Index(cited, r) == k {
			text += " Scope of " + r.Module + ": " + period(r.Scope)
		}
	}
	return append(blocks, doc.Para(doc.Styled(doc.Remark, text)))
}

// flattened returns a step and all below it.
func flattened(s *proof.Step) []*proof.Step {
	all := []*proof.Step{s}
	for _, below := range s.Steps {
		all = append(all, flattened(below)...)
	}
	return all
}

// provedSupport names what a solver proved of a theorem for this report, and returns these proofs. An invariant that
// only a substep cites counts if it is a property of its module, and not just a lemma.
func (d *document) provedSupport(theorem *proof.Step) (text doc.Text, proofs []*allsizes.Result) {
	summary := d.provedForAllSizes()
	if summary == nil {
		return nil, nil
	}
	label, parts := "Proved for all sizes:", []string(nil)
	for _, r := range summary.Proofs {
		var names []string
		for _, s := range flattened(theorem) {
			for _, cited := range s.AllSizes {
				name, own := strings.CutPrefix(cited, r.Module+"!")
				main := s == theorem || slices.Contains(slices.Concat(r.Properties, r.ActionProperties), name)
				if own && main && s.ProvedBy(summary.Proves()) && !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
		if names == nil {
			continue
		}
		parts, proofs = append(parts, strings.Join(names, ", ")+" in "+r.Module), append(proofs, r)
		if r.Sizes != allsizes.AllSizes {
			label = "Proved for the sizes that its module assumes:"
		}
	}
	if parts == nil {
		return nil, nil
	}
	return slices.Concat(doc.Styled(doc.Proved, label), doc.Plain(" "+strings.Join(parts, "; "))), proofs
}

// finiteSupport names the instances on which statements of a theorem were checked for this report.
// It also reports whether a check fails.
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
		if slices.Contains(labels, in.Label) {
			scopes = append(scopes, "`"+in.Scope+"`")
		}
	}
	switch {
	case scopes == nil && unproved:
		return doc.Styled(doc.Bold, "Unproved"), false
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
