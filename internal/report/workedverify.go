package report

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
	classes "github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/consistency"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	exercises "github.com/mcheck/mcheck/internal/show/solution"
)

// earlierExerciseFormat returns the format that the releases up to aa94685f gave an exercise with this tree of facts.
func earlierExerciseFormat(facts any) string {
	if at(facts, "schedulers") != nil || at(facts, "fifo_holdback") != nil {
		return "mcheck evidence 6"
	}
	return declaredWorkFormat
}

// answerWidth is the number of columns for the tables and paragraphs of a recomputed answer.
const answerWidth = 100

// exerciseEvidence is what evidence.json holds for an Exercise.
type exerciseEvidence struct {
	Format  string        `json:"format"`
	Version string        `json:"version"`
	Input   worked.Input  `json:"exercise"`
	Result  worked.Record `json:"result"`
}

func isExercise(raw []byte) bool {
	all, _ := tree(raw) // readClaim reports the error
	return at(all, "exercise") != nil && input.CheckFormat(at(all, "format")) == nil
}

// solver returns the function that answers exercises on a subject, or nil.
func (v *Verifier) solver(ctx context.Context, subject string) func(worked.Input) (*worked.Answer, error) {
	if subject == consistency.Subject {
		return func(in worked.Input) (*worked.Answer, error) { return consistency.Solve(ctx, in) }
	}
	for k := range v.Entries {
		e := &v.Entries[k]
		if s, ok := e.Diagrams.(*worked.Solver); ok && e.Name == subject && e.Original == nil {
			return s.Solve
		}
	}
	return nil
}

// exercise computes the answer again from the stored input.
func (v *Verifier) exercise(ctx context.Context, raw []byte) ([]Finding, error) {
	given, answer := Finding{What: "evidence"}, Finding{What: "answer"}
	var e exerciseEvidence
	if err := json.Unmarshal(raw, &e); err != nil {
		given.Wrong = []string{shorten(err.Error())}
		return []Finding{given}, nil
	}
	solve := v.solver(ctx, e.Input.Subject)
	if solve == nil {
		return []Finding{given.abandon("this program answers no exercises on " + brief(e.Input.Subject))}, nil
	}
	given.Note = fmt.Sprintf("answers an exercise on %s; check that this is the run you expect", e.Input.Subject)
	given.Remarks = strings.Split(strings.TrimRight(e.Input.Text, "\n"), "\n")
	for _, flag := range slices.Sorted(maps.Keys(e.Input.Options)) {
		given.Remarks = append(given.Remarks, shorten("with --"+flag+" "+e.Input.Options[flag]))
	}
	sameBuild, in := v.wrote(e.Version), e.Input
	a, err := solve(in)
	var titles []int
	if err != nil && !sameBuild {
		in.Text, titles = rowtext.Retitled(in.Text, func(text string) error {
			in.Text = text
			a, err = solve(in)
			return err
		})
	}
	if ctx.Err() != nil {
		return []Finding{given, answer.abandon("stopped early")}, ctx.Err()
	}
	if _, isAboutLine := errors.AsType[*rowtext.LineError](err); isAboutLine && !sameBuild {
		return []Finding{given, answer.abandon(rejectedToday + err.Error())}, nil
	}
	if err != nil {
		answer.Wrong = []string{"cannot be repeated: " + err.Error()}
		return []Finding{given, answer}, nil
	}
	if answer.Wrong, err = e.differences(raw, a, sameBuild); err != nil {
		return nil, err
	}
	if len(answer.Wrong) > 0 && a.Revised && !sameBuild {
		answer.Wrong = nil
		answer.Remarks = []string{"read now: " + a.Reading, "the answer is now: " + a.Headline}
		return []Finding{given, answer.abandon(misreadEarlier)}, nil
	}
	given.Remarks = append(given.Remarks, "read: "+a.Reading)
	answer = answer.worded(sameBuild, differences("result.reason", e.Result.Reason, a.Headline))
	answer.Note = "computed again: " + a.Headline
	answer.Answer = append([]string{a.Headline}, exercises.Sections(a, answerWidth)...)
	answer.rechecked = true
	answer.Partial = a.Class == classes.Incomplete
	if a.Ignored != "" {
		today := Finding{What: "today's verdict", Corrected: true}
		today.Note = "the report has an answer, but today there is none: " + rowtext.NotApplied(a.Ignored).Error()
		return []Finding{given, answer, today}, nil
	}
	return append([]Finding{given, answer}, retitled(titles)...), nil
}

// These explain a report that is not confirmed, through no fault of its author.
const (
	misreadEarlier = "the release that wrote this report read its text as another run, which has been corrected; ask again"
	rejectedToday  = "another release wrote this report, and this one does not read its text; correct that and ask again: "
)

// retitled returns a finding if some lines were skipped as an earlier release did.
func retitled(lines []int) (findings []Finding) {
	for _, number := range lines {
		why := fmt.Sprintf("line %d was skipped as a title, as in the release that wrote this report; "+
			"check that it is not a part of the run", number)
		findings = append(findings, Finding{What: "title"}.skip(why))
	}
	return findings
}

// differences compares the whole file with the evidence for an answer, so that it can have no unchecked field. It
// leaves out the headline, which another build may have worded differently.
func (e exerciseEvidence) differences(raw []byte, a *worked.Answer, sameBuild bool) ([]string, error) {
	claimed, err := tree(raw)
	if err != nil {
		return nil, err
	}
	format := e.Format
	if (&evidence{Format: format}).predates(classedVerdictFormat) {
		format = earlierExerciseFormat(at(claimed, "result", "facts"))
	}
	expected := exerciseEvidence{Format: format, Version: e.Version, Input: e.Input, Result: a.Record()}
	expected.Result.Reason = e.Result.Reason
	found, err := treeOf(expected)
	found = withoutLaterFields("evidence", claimed, found, sameBuild)
	return differences("evidence", claimed, found), err
}
