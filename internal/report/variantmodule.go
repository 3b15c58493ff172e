package report

import (
	"context"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// differenceField says, in the evidence's result, how a copy differs from its edited module.
const differenceField = "module_difference"

// CompareModule briefly compares a copy that is violated with its edited TLA+ module, so that the report can say if
// they differ. It does nothing for any other subject. The function load is tla.Load.
func (s *Subject) CompareModule(
	ctx context.Context, result *explorer.Result, load func(module string, opts tlafiles.Options) (*catalog.Entry, error),
) {
	if v := result.Violation(); v != nil && len(s.moduleChanges()) > 0 {
		s.differs = howUntied(tie.Along(ctx, load, s.Entry, s.Constants, v.Trace))
	}
}

func (s *Subject) moduleChanges() []variant.Change {
	if files := variant.Of(s.Entry); files != nil && s.ofVariant() {
		return files.In(variant.Module)
	}
	return nil
}

// moduleDifference says in sentences how a copy is known to differ from its edited module, or returns "".
func (s *Subject) moduleDifference() string {
	if s.differs == "" && s.Proof != nil {
		return howUntied(s.Proof.differs)
	}
	return s.differs
}

func howUntied(r *tie.Result) string {
	if r == nil {
		return ""
	}
	reason := period(r.Reason)
	if rest, found := strings.CutPrefix(reason, "the "); found { // a file's name keeps its case
		reason = "The " + rest
	}
	return strings.TrimSpace(reason + " " + r.How)
}

// aboutGoOnly limits the answer to one of the two edits of a copy, if that is refuted or if they differ.
func (d *document) aboutGoOnly() []doc.Block {
	const limit = "The answer is about the rule in Go."
	if how := d.subject.moduleDifference(); how != "" {
		return []doc.Block{doc.Para(doc.Styled(doc.Bold, limit), doc.WithCode(" "+how))}
	}
	if len(d.refutedModuleChanges()) > 0 {
		return []doc.Block{sentence("%s The edit in TLA+ may or may not state the same rule.", limit)}
	}
	return nil
}

// refutedModuleChanges returns the edit in TLA+ of a copy that has a counterexample.
func (d *document) refutedModuleChanges() []variant.Change {
	found := d.subject.assessed
	if d.run.Result.Violation() != nil || found != nil && found.Answer == inherit.Unsafe {
		return d.subject.moduleChanges()
	}
	return nil
}

func moduleEdit(changes []variant.Change) []doc.Block {
	if len(changes) == 0 {
		return nil
	}
	return []doc.Block{
		sentence("The change in the TLA+ specification, where x' is the value of x after a step:"), changedLines(changes),
	}
}

// moduleDifference repeats for the grader that the two edits differ, if the report says so.
func (c *claim) moduleDifference() []Finding {
	how := textAt(c.result, differenceField)
	if how == "" {
		return nil
	}
	return []Finding{{
		What: "TLA+ module", Skipped: true, Remarks: []string{safe.Line(how)},
		Note: "the report says that Go and TLA+ differ, so its answer is about the Go model only",
	}}
}
