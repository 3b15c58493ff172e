package display

// This file lists what qualifies the answer to a question, below its headline.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
)

const sameAnswer = "same answer"

// Qualifications lists what else a reader needs to understand the answer.
func Qualifications(run Run) (all []Caveat) {
	p, b := run.posed, run.posed.basis
	add := func(label string, texts ...string) {
		if len(texts) > 0 {
			all = append(all, Caveat{label, strings.Join(texts, "; ")})
		}
	}
	all = run.dependenceCaveats()
	if b.Proof != nil { // the extent of the searches no longer matters
		return append(all, p.provedQualifications()...)
	}
	if isRestricted := len(p.Question.Only)+len(p.Question.Never) > 0; b.Unproved != "" && isRestricted {
		add("all sizes", "not proved; "+b.Unproved, "a solver is asked about all runs, without --only and --never")
	} else if b.Unproved != "" {
		add("all sizes", "not proved; "+b.Unproved)
	}
	if b.Moved != nil {
		found := "this run"
		if !slices.ContainsFunc(run.Result.Behaviours(), func(v *explorer.Behaviour) bool { return len(v.Trace) > 0 }) {
			found = "one of the goals" // several goals get no trace
		}
		add("constants", "the first search had no room for "+found+"; it was found with "+search.Flags(run.entry, b.Moved))
	}
	if p.Story == nil && p.later(run.Result) { // what follows a story is plainly later
		text := "this is about a later state, which need not have the given situation any more"
		if p.condition != "" && len(p.Question.Reach) == 1 {
			text += fmt.Sprintf(`. To ask about a state that has it, use only --reach %s, and add your condition with /\`,
				safe.ShellWord(strings.TrimPrefix(p.condition, `TRUE /\ `)))
		}
		add("now or later", text)
	}
	if b.Depends() {
		return all
	}
	if len(b.Unchanged) > 0 {
		add("never changed", series(b.Unchanged, "and")+run.searchedSides()+", in any run that was tried")
	}
	add("out of range", OutOfRange(run)...)
	add("not covered", run.laterRounds()...)
	if run.Result.Verdict == explorer.Incomplete {
		add("also searched", run.furtherSizes(true)...)
	} else {
		add(sameAnswer, run.furtherSizes(true)...)
	}
	if open := run.furtherSizes(false); open != nil {
		add("not decided", "a larger search, "+series(open, "or")+", did not finish", "add those flags to run it to the end")
	}
	if b.AtLimit != nil {
		add("at the limit", "the model allows no larger --"+strings.Join(b.AtLimit, " or --"))
	}
	switch {
	case b.Past == nil:
	case b.Past.Finished:
		add("other pasts", "at the first constants, the answer is the same from every state with the given values")
	default:
		add("other pasts", "other states with the given values were searched only in part")
	}
	return all
}

// OutOfRange says which numbers of the question the first search did not reach.
func OutOfRange(run Run) (texts []string) {
	for _, n := range run.posed.basis.OutOfRange {
		texts = append(texts, fmt.Sprintf("the question needs %d, but %s is at most %d%s with %s",
			n.Named, n.Of, n.Reached, run.searchedSides(), run.constants()))
	}
	declared := run.entry.Questions
	takesRows := declared != nil && declared.Stories != nil && declared.Stories.Rows != nil
	if takesRows && run.posed.limitInWords() != "" {
		texts = append(texts, "to ask about one run with these numbers, write it as rows for --story")
	}
	return texts
}

// furtherSizes returns the flags of the sizes that were finished, or of those that were not.
func (r Run) furtherSizes(finished bool) (texts []string) {
	sizes := r.posed.basis.Sizes
	if finished {
		sizes = r.largerSizes()
	}
	for _, size := range sizes {
		if size.Finished == finished {
			texts = append(texts, "with "+r.flagsOf(size.Values))
		}
	}
	return texts
}

// largerSizes returns the sizes after the first that the answer is about.
func (r Run) largerSizes() []answer.Size {
	if r.posed.holdsLater() { // the answer speaks of any partition; the first size is the run's own
		return r.posed.basis.Later.Same[1:]
	}
	return r.posed.basis.Sizes
}

// flagsOf returns the flags by which a size differs from that of the run.
func (r Run) flagsOf(size map[string]int) string {
	differing := map[string]int{}
	for name, v := range size {
		if v != r.values.Values[name] {
			differing[name] = v
		}
	}
	return search.Flags(r.entry, differing)
}
