package report

// This file computes the answer to a question again, and compares it with the stored one.

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/show/display"
)

// answer returns the findings about a question, or none if the report has none. It returns an error only if ctx has
// ended.
func (v *Verifier) answer(ctx context.Context, c *claim) ([]Finding, error) {
	if c.basis.Proof == nil {
		return v.searchedAnswer(ctx, c, true)
	}
	proved, err := v.provedAnswer(ctx, c)
	if err != nil {
		return []Finding{proved}, err
	}
	// The stored words of an unconfirmed proof claim more than the searches, and its finding has said so.
	findings, err := v.searchedAnswer(ctx, c, c.basis.Proof != nil)
	return append([]Finding{proved}, findings...), err
}

// searchedAnswer is answer for a claim whose proof, if it has one, is confirmed.
func (v *Verifier) searchedAnswer(ctx context.Context, c *claim, compareWords bool) ([]Finding, error) {
	f, err := v.basis(ctx, c)
	switch {
	case err != nil || f.Skipped:
		return []Finding{f}, err
	case c.repeated == nil:
		return c.correctedMethod(), nil
	}
	result := c.repeated
	if len(f.Wrong) == 0 { // otherwise the answer has the scope of the first search alone
		result = c.withFurtherSearches()
	}
	// The words of a scope depend on the defaults, which were the command line's.
	s := c.subject(c.entry.Current())
	s.Blind, s.Options.Properties = c.Hidden != "", c.Options.Properties
	if !s.asSearched {
		result = c.withStoredDoubts(result).Judged()
	}
	run, err := s.run(ctx, result)
	if err != nil {
		return answerFailed(ctx, c, f, err)
	}
	if run = display.WithModuleQuestion(run); display.QuestionOf(run) == nil {
		return nil, nil
	}
	stored, err := storedQuestion(ctx, s, result)
	if err != nil || ctx.Err() != nil { // after a stopped comparison, the words may differ
		return answerFailed(ctx, c, f, err)
	}
	f.Answer = answerLines(run)
	if words, ok := stored.(fields); ok {
		// Only the report's writer knew its request and its further searches, so the reservations are the report's.
		words["answer"] = display.ScopedAnswer(display.WithReservations(run, c.storedReservations()))
	}
	if compareWords {
		f = f.worded(c.sameBuild, differences("result.question", c.result["question"], stored))
	}
	corrected := c.correctedMethod()
	if corrected != nil {
		f.Answer[0] += " (by an earlier method; ask again)"
	}
	var story []Finding
	if c.story() != "" {
		story = []Finding{{What: "story", Note: "replayed again"}}
	}
	return slices.Concat(story, []Finding{f}, corrected), nil
}

func answerFailed(ctx context.Context, c *claim, f Finding, err error) ([]Finding, error) {
	f, err = searchFailed(ctx, c, f, err)
	return []Finding{f}, err
}

// withFurtherSearches returns the repeated result with what the report says of further searches. Check these first.
func (c *claim) withFurtherSearches() *explorer.Result {
	if c.repeated.Basis == nil {
		return c.repeated
	}
	result, basis := *c.repeated, c.basis
	basis.Start = result.Basis.Start
	if basis.Sizes == nil { // otherwise a variable may have changed at a larger size
		basis.Unchanged = result.Basis.Unchanged
	}
	basis.Moved = maps.Clone(basis.Moved)
	for name := range basis.Moved { // the report is of the search at these values
		basis.Moved[name] = c.constants.Values[name]
	}
	result.Basis = &basis
	question.ReserveForLater(c.entry, &result, c.laterRun)
	return &result
}

// storedQuestion returns what this build stores as result.question.
func storedQuestion(ctx context.Context, s *Subject, result *explorer.Result) (any, error) {
	e, err := newEvidence(ctx, s, result)
	if err != nil {
		return nil, err
	}
	stored, err := tree(e.Result)
	return at(stored, "question"), err
}

// answerLines returns the answer as the title has it, then what else follows, and the state after a story.
func answerLines(run display.Run) []string {
	q := display.QuestionOf(run)
	lines := []string{display.ScopedAnswer(run)}
	for _, finding := range slices.Concat(q.Findings, q.Commits) {
		if !strings.Contains(lines[0], finding) {
			lines = append(lines, finding)
		}
	}
	if q.Story != nil {
		lines = append(lines, q.Story.StateHeading()+":")
		for _, line := range q.Story.State() {
			lines = append(lines, "  "+line)
		}
	}
	return lines
}

// worded adds the differences between the stored words of an answer and today's. They are mismatches only if the same
// build wrote both.
func (f Finding) worded(sameBuild bool, differing []string) Finding {
	if sameBuild {
		f.Wrong = append(f.Wrong, differing...)
	} else if len(differing) > 0 {
		f.Remarks = append(f.Remarks, "another build stored the answer in other words, which were not checked")
	}
	return f
}

// correctedMethod returns a finding if a later method may give the report's question another answer.
func (c *claim) correctedMethod() []Finding {
	asked := catalog.AskedOf(c.entry)
	if asked == nil {
		return nil
	}
	var flaw string
	q := asked.Question
	// A run stands whichever method found it, and so does the model's own decision on a situation.
	bounded := c.verdict() != explorer.Shown && len(q.Properties()) > 0 && !c.refutedByRun() &&
		at(c.result, "question", "impossible") == nil
	switch {
	case q.Method < asking.Checked && q.Assumes():
		flaw = "did not check that the given state can occur"
	case q.Method < asking.Checked && bounded:
		flaw = "tried no larger bounds"
	case q.Method < asking.Sought && len(q.Given) > 0:
		flaw = "did not always seek a run to the given state"
	default:
		return nil
	}
	return []Finding{Finding{What: "method"}.skip("ask again, as the answer may differ: " +
		"the release that wrote this report " + flaw)}
}

// refutedByRun reports whether the result has a counterexample to the only thing that was asked.
func (c *claim) refutedByRun() bool {
	asked := catalog.AskedOf(c.entry).Question.Properties()
	return len(asked) == 1 && textAt(c.result, "violation", "property") == asked[0] &&
		len(listAt(c.result, "violation", "trace")) > 0
}
