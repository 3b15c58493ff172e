package display

// This file words the answer to whether a model makes progress under a partition.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/spec"
)

// cutProgress is what a question about progress under a partition adds to [Posed].
type cutProgress struct {
	ownForm bool     // the model breaks the links itself, at any time
	assumes []string // besides the partition
	means   []string // what the temporal properties say
	claims  []string // the same, without their names
	cause   string   // of the loop, or of its absence; may be empty
	uncut   bool     // the run of the result ends before the partition begins
}

// addProgress completes a question about progress, after its partition was added.
func (p *Posed) addProgress(e *catalog.Entry, c catalog.Constants, model catalog.Checkable, r *explorer.Result) {
	if !p.Question.Progress || p.changes == nil {
		return
	}
	p.progress = &cutProgress{ownForm: e.Liveness.BreaksLinks()}
	for _, t := range r.Ledger.Temporal {
		for _, property := range model.Untyped().Properties {
			if property.Name == t.Name && t.Verdict != "" {
				claim := citation.ReplaceAllString(property.Doc, "")
				p.progress.means = append(p.progress.means, withName(claim, t.Name))
				p.progress.claims = append(p.progress.claims, cmp.Or(claim, t.Name+" holds"))
			}
		}
	}
	if !p.progress.ownForm {
		premises := search.PremisesOf(e, c)
		all := slices.DeleteFunc(append([]string{premises.Failures}, premises.Assumes...), isEmpty)
		if len(all) > 0 && c.Bug == "" { // a bug may be to break a premise
			p.progress.assumes = []string{"apart from the partition, " + series(all, "and")}
		}
		if builtin.OrCopy(e) { // these make progress without a partition, unless a node fails
			p.progress.cause = p.strandedMessages(r.Violation())
		}
		return
	}
	declared := e.Liveness.Partition
	if declared.Assumes != nil {
		p.progress.assumes = declared.Assumes(c)
	}
	v := r.Violation()
	if v != nil {
		begins := slices.IndexFunc(v.Trace, func(s explorer.Step) bool { return s.Action == declared.Begins })
		p.changes[0].Step, p.progress.uncut = max(begins, 0), begins < 0
	}
	if m, ok := model.(entries.Questioned).Checkable.(explainer); ok && !p.progress.uncut {
		p.progress.cause = m.Cause(v)
	}
}

// explainer is the model of a question about a Go model.
type explainer interface {
	Cause(*explorer.Behaviour) string
}

// strandedMessages names the links on which the partition holds messages back at the end of a run, which may be nil.
// It returns "" if a node crashes in the run, since that may be the cause.
func (p *Posed) strandedMessages(v *explorer.Behaviour) string {
	const most = 3
	crashes := func(s explorer.Step) bool { return s.Event == spec.Crash }
	if v == nil || v.Lasso == nil || slices.ContainsFunc(v.Trace, crashes) {
		return ""
	}
	var stranded []string
	for _, m := range v.Trace[len(v.Trace)-1].InFlight {
		if text := "from " + m.From + " to " + m.To; p.lasting().Blocks(m) && !slices.Contains(stranded, text) {
			stranded = append(stranded, text)
		}
	}
	if len(stranded) > most {
		stranded = append(stranded[:most], "on further links")
	}
	if stranded == nil {
		return ""
	}
	return "The messages " + series(stranded, "and") + " can never arrive."
}

func isEmpty(text string) bool { return text == "" }

func withName(text, name string) string {
	if text == "" {
		return name
	}
	return text + " (" + name + ")"
}

// subject is what makes progress.
func (c *cutProgress) subject() string {
	if c.ownForm {
		return "the cluster"
	}
	return "the protocol"
}

// progressAnswer answers a question about progress. It reports false if the result is no such answer, as after a
// violation of safety.
func (r Run) progressAnswer() (short, why string, ok bool) {
	c, v := r.posed.progress, r.Result.Violation()
	switch {
	case c == nil:
	case OutlookOf(r) != nil && OutlookOf(r).Progress != "":
		o := OutlookOf(r)
		return c.subject() + " " + frequencies[o.Progress].answer, r.inUserNames(o.Because), true
	case v != nil && v.Kind == explorer.Liveness:
		return c.subject() + " can fail to make progress", "there is a run in which " + r.failure(v), true
	case r.Result.Verdict == explorer.Holds && HeldTemporal(r) != nil:
		return c.subject() + " makes progress", "in every run within the model's constants and these assumptions, " +
			strings.Join(c.means, "; and "), true
	}
	return "", "", false
}

// frequencies has the words for a whole answer, and for one of its cases.
var frequencies = map[catalog.Frequency]struct{ answer, inCase string }{
	catalog.Always:       {"always makes progress", "Yes"},
	catalog.Sometimes:    {"only sometimes makes progress", "Sometimes"},
	catalog.Never:        {"never makes progress", "No"},
	catalog.NeverLasting: {"never makes lasting progress", "Not lasting"},
}

// InCase says briefly whether there is progress in one case of an outlook.
func InCase(f catalog.Frequency) string { return cmp.Or(frequencies[f].inCase, "Undecided") }

// OutlookOf returns the cases of an answer about progress under a partition, or nil.
func OutlookOf(r Run) *catalog.Outlook {
	if r.posed == nil || r.posed.progress == nil || r.Result.Verdict == explorer.Incomplete {
		return nil
	}
	return r.posed.basis.Outlook
}

// ProgressQuestion asks whether there is progress under the partition, and says what that means. A picture of the
// network must follow it.
func (p *Posed) ProgressQuestion() string {
	condition := p.progressCondition("if")
	if cut := p.lasting(); cut.Partial() && len(cut.BrokenClauses()) > 1 { // a picture says it better
		condition = " if only the links below work"
	}
	return "Does " + p.progress.subject() + " make progress" + condition + "? Progress means that " +
		strings.Join(p.progress.claims, "; and ") + "."
}

// caseLines has a line for each case of the outlook.
func (r Run) caseLines() (lines []string) {
	if OutlookOf(r) == nil {
		return nil
	}
	for _, c := range OutlookOf(r).Cases {
		line := "if " + c.When + ": " + strings.ToLower(InCase(c.Progress)) + ". " + c.Why
		if c.Remedy != "" {
			line += " Remedy: " + c.Remedy
		}
		lines = append(lines, r.inUserNames(line))
	}
	return lines
}

func (r Run) inUserNames(text string) string {
	if r.entry.Rename == nil {
		return text
	}
	return r.entry.Rename(text)
}

func (r Run) failure(v *explorer.Behaviour) string {
	if text := r.entry.Failures[v.Property]; text != "" {
		return withName(text, v.Property)
	}
	return v.Property + " is violated"
}

// progressCondition continues an answer about progress with its partition. If few words describe that, they follow the
// conjunction.
func (p *Posed) progressCondition(conjunction string) string {
	if cut := p.lasting(); cut.Partial() && len(cut.BrokenClauses()) == 1 && len(cut.BrokenInWords()) <= longestLinks {
		return " " + conjunction + " " + cut.BrokenInWords()
	}
	return strings.TrimPrefix(p.partitionInWords(), ",")
}

// uncheckedUnderPartition names what a model's own form for progress leaves to another check.
func (r Run) uncheckedUnderPartition() []string {
	if !r.posed.hasOwnForm() || r.Result.Verdict != explorer.Holds || Reservations(r).Has(reservation.OnlyProgress) {
		return nil
	}
	unchecked := []string{"safety in general (omit --liveness)"}
	if sizes := search.DecisiveSizes(r.entry, r.values, nil); sizes != nil { // the user has chosen lower bounds
		raised := maps.Clone(sizes[len(sizes)-1].Values)
		maps.DeleteFunc(raised, func(name string, v int) bool { return v == r.values.Int(name) })
		unchecked = append(unchecked, "larger bounds that can change the answer (use "+search.Flags(r.entry, raised)+")")
	}
	return unchecked
}

// progressScope continues a claim of progress with its partition. A claim about a partition from the start has
// reservations, which its size would push out of sight.
func (r Run) progressScope() string {
	p := r.posed
	text := " if the partition " + named(p.lasting()) + " exists from the start"
	if p.hasOwnForm() {
		text = p.progressCondition("although") + ", whenever that begins"
	}
	if len(p.Question.Only)+len(p.Question.Never) > 0 {
		text += ", without the excluded steps"
	}
	if !p.hasOwnForm() {
		return text
	}
	var sizes, bounds []string
	for _, param := range r.entry.Params {
		switch v := r.values.Int(param.Name); {
		case param.Counts == "" || slices.Contains(r.entry.Liveness.Form, param.Name):
		case param.Bound:
			bounds = append(bounds, counted(param, v))
		default:
			sizes = append(sizes, counted(param, v))
		}
	}
	if p.unscoped || sizes == nil || bounds == nil {
		return text + ", within the bounds"
	}
	return text + ", with " + series(sizes, "and") + ", after " + series(bounds, "and")
}

// PartitionCause explains how the partition causes the loop v, or returns "". With a bug or an edit, it does so only if
// the protocol has no progress without that change either. If v is nil, it explains a run that holds.
func PartitionCause(r Run, v *explorer.Behaviour) string {
	isExplained := v != nil && v.Lasso != nil || v == nil && r.Result.Verdict == explorer.Holds
	if r.posed == nil || r.posed.progress == nil || !isExplained {
		return ""
	}
	if changed := r.Bug != "" || r.blind || r.entry.Original != nil; changed && !r.failsAnyway(v) {
		return ""
	}
	if o := OutlookOf(r); v != nil && o != nil && o.Because != "" { // one of its cases explains the loop
		return r.inUserNames(o.Because)
	}
	return r.inUserNames(r.posed.progress.cause)
}

// OpenCause is the warning for a run of which [CauseIsOpen] is true.
const OpenCause = "no search without the change has finished, so the partition alone may be the cause"

// CauseIsOpen reports whether it is unknown if a bug or an edit is needed for a failure to make progress.
func CauseIsOpen(r Run, v *explorer.Behaviour) bool {
	return slices.Contains(r.original.uncompared, v.Property)
}
