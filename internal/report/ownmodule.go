package report

import (
	"context"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// This file reports and verifies the TLA+ modules that a user has written beside a Go model.

// Alone returns the outcome of [Proved.ProveVariant] for a model without a written proof, as a value for
// Subject.Solved. Of several proofs it has the first.
func (p *Proved) Alone() *Solved {
	switch summary := p.grant.Solved(); {
	case p.unsolved != "":
		return &Solved{whyNot: p.unsolved}
	case summary == nil || len(summary.Proofs) == 0:
		return nil
	case p.grant.SpecificationOnly():
		return &Solved{whyNot: "only the specification is proved, because the Go model cannot be compared with it: " +
			p.grant.Comparison().Reason}
	case summary.Proofs[0].Differs():
		return &Solved{whyNot: "a property of the module differs from that of the Go model"}
	case summary.Proofs[0].Sizes == allsizes.OneSize:
		return &Solved{whyNot: "the module has no size parameter"}
	default:
		return &Solved{result: summary.Proofs[0], grant: p.grant}
	}
}

// cited returns the invariants that are proved, each as Module!Name.
func (s *Solved) cited() []string {
	if s.proved() == nil {
		return nil
	}
	return allsizes.Summarize("", "", s.proved()).Proves()
}

// ownModules prints the modules of the proofs that the report cites, each after those that it builds on.
func (d *document) ownModules() (blocks []doc.Block) {
	cited := d.subject.Solved.cited()
	if d.writeUp != nil {
		for _, step := range d.writeUp.AllSizes() {
			cited = append(cited, step.AllSizes...)
		}
	}
	var seen []string
	var show func(module string)
	show = func(module string) {
		source, err := fs.ReadFile(d.subject.Entry.Module().Files, module+tlafiles.ModuleExt)
		if err != nil || slices.Contains(seen, module) { // a standard module is not among the files
			return
		}
		seen = append(seen, module)
		text := strings.ReplaceAll(string(source), "\r", "")
		for _, imported := range importedModules(text) {
			show(imported)
		}
		body := strings.Trim(moduleBorders.ReplaceAllString(text, ""), "\n")
		blocks = append(blocks, doc.Heading{Level: 1, Text: doc.Plain("Module " + module)}, doc.TLA(body))
	}
	for _, module := range allsizes.Modules(allsizes.Own(d.subject.Entry)) {
		if slices.ContainsFunc(cited, func(name string) bool { return strings.HasPrefix(name, module+"!") }) {
			show(module)
		}
	}
	if blocks == nil {
		return nil
	}
	legend := sentence("The solver reads the protocol and its lemmas in TLA+. %s", tlaLegend)
	return slices.Insert(blocks, 0, doc.Block(legend))
}

var (
	// moduleBorders matches the first line of a module with all before it, and the last with all after it.
	moduleBorders = regexp.MustCompile(`(?s)\A.*?-{4,}\s*MODULE\s+\w+\s*-{4,}|\n[ \t]*={4,}[^=]*\z`)
	moduleImports = regexp.MustCompile(`\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)`)
)

func importedModules(text string) (names []string) {
	for _, m := range moduleImports.FindAllStringSubmatch(text, -1) {
		names = append(names, strings.Fields(strings.ReplaceAll(m[1], ",", " "))...)
	}
	return names
}

// ownModule repeats the proof for all sizes of a model without a written proof. If the report claims no such proof,
// it says whether that is because the model differs from its module.
func (v *Verifier) ownModule(ctx context.Context, c *claim) ([]Finding, error) {
	if c.AllSizes != nil {
		names := make(list, len(c.AllSizes))
		for k, name := range c.AllSizes {
			names[k] = name
		}
		alone := *c
		alone.proved = fields{allSizesField: names}
		f, err := v.allSizes(ctx, &alone)
		return []Finding{f}, err
	}
	holds := c.verdict() == explorer.Holds && c.constants.Bug == ""
	if !holds || at(c.proved, allSizesField) != nil || allsizes.Own(c.entry) == nil || v.Quick || v.TLA == nil {
		return nil, nil
	}
	req := gate.Request{Request: allsizes.Request{StopAtFailure: true}, Load: v.TLA}
	if req.Proofs = allsizes.Covering(c.entry, c.constants); len(req.Proofs) == 0 {
		return nil, nil
	}
	grant, _ := gate.Prove(ctx, c.entry, req) // the report claims nothing that an error would put in doubt
	tied := grant.Comparison()
	if tied == nil || tied.Verdict != mirror.Differ && tied.Violates == "" {
		return nil, nil
	}
	return []Finding{{What: "proof for all sizes", Note: "none is claimed, and none applies: " + tied.Reason}}, nil
}
