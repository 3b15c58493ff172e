package cli

// This file summarizes a written proof whose checks all pass.

import (
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
)

var claimName = regexp.MustCompile(`^(Lemma|Theorem) \d+`)

// proofPart is a row of the summary: a theorem, all lemmas, or all bugs.
type proofPart struct {
	name, title     string
	checked, argued int
}

// proofParts counts the checks of a proof, and the steps without one, by theorem.
func proofParts(d *proof.Document, r *proof.Result) []proofPart {
	var parts []proofPart
	for _, s := range d.Sections {
		if name := claimName.FindString(s.Title); strings.HasPrefix(name, "Theorem") {
			title := strings.TrimLeft(strings.TrimPrefix(s.Title, name), " .:")
			if inner, ok := strings.CutPrefix(title, "("); ok {
				title = strings.TrimSuffix(inner, ")")
			}
			parts = append(parts, proofPart{name: name, title: title})
		}
	}
	lemmas, bugs := len(parts), len(parts)+1
	parts = append(parts, proofPart{name: "Lemmas"}, proofPart{name: "Bugs", title: "where each breaks the proof"})
	partOf := func(step string) *proofPart {
		name := claimName.FindString(step)
		if name == "" {
			return &parts[bugs]
		}
		if k := slices.IndexFunc(parts, func(p proofPart) bool { return p.name == name }); k >= 0 {
			return &parts[k]
		}
		return &parts[lemmas]
	}
	for _, row := range r.Rows {
		partOf(row.Step).checked++
	}
	for _, step := range r.Unchecked {
		partOf(step).argued++
	}
	return slices.DeleteFunc(parts, func(p proofPart) bool {
		return !claimName.MatchString(p.name) && p.checked+p.argued == 0
	})
}

// summarize writes a row for each theorem of the entry's proof, the verdict, and the commands that tell more.
func (p *proving) summarize(w io.Writer, e *catalog.Entry, r *proof.Result) error {
	source, err := fs.ReadFile(e.Proof.Files, e.Proof.File)
	if err != nil {
		return err
	}
	d, err := proof.Parse(input.Decoded(source))
	if err != nil {
		return err
	}
	out := display.NewPrinter(w)
	const columns = "%-10s  %13v  %17v  "
	out.Linef("%s", strings.TrimRight(fmt.Sprintf(columns, "", "checks passed", "steps only argued"), " "))
	for _, part := range proofParts(d, r) {
		if head := fmt.Sprintf(columns, part.name, part.checked, part.argued); part.title == "" {
			out.Linef("%s", strings.TrimRight(head, " "))
		} else {
			out.Hanging(head, part.title, len(head))
		}
	}
	out.Linef("")
	checks := fmt.Sprintf("%s of %s", display.Count(uint64(len(r.Rows)), "check"), r.WriteUp)
	if len(r.Rows) > 1 {
		checks = "all " + checks
	}
	if r.LeftOut > 0 {
		checks += fmt.Sprintf(" (%d more skipped)", r.LeftOut)
	}
	out.Hanging("HOLD: ", checks, len("HOLD: "))
	for _, warning := range r.Warnings {
		out.Hanging("warning: ", warning, len("warning: "))
	}
	out.Linef("The checks test statements on finite instances. The reasoning in PROOF paragraphs is not checked.")
	details := "--ledger"
	if p.quick.value {
		details = "--quick --ledger"
	}
	next := []display.Command{{Line: p.again(details), Tells: "list every check and instance"}}
	if len(allsizes.Declared(p.entry)) > 0 {
		line := p.app.line("prove", p.entry, "--all-sizes")
		next = append(next, display.Command{Line: line, Tells: "prove safety for all sizes (needs z3)"})
	}
	out.Next(next)
	return out.Err
}
