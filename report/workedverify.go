package report

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
	classes "github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/model/consistency"
	exercises "github.com/mcheck/mcheck/internal/show/solution"
)

// exerciseFormat is the first format that can hold an exercise.
const exerciseFormat = declaredWorkFormat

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
	a, err := solve(e.Input)
	if ctx.Err() != nil {
		return []Finding{given, answer.abandon("stopped early")}, ctx.Err()
	}
	if err != nil {
		answer.Wrong = []string{"cannot be repeated: " + err.Error()}
		return []Finding{given, answer}, nil
	}
	if answer.Wrong, err = e.differences(raw, a); err != nil {
		return nil, err
	}
	answer = answer.worded(v.wrote(e.Version), differences("result.reason", e.Result.Reason, a.Headline))
	answer.Note = "computed again: " + a.Headline
	answer.Answer = append([]string{a.Headline}, exercises.Sections(a, answerWidth)...)
	answer.rechecked = true
	answer.Partial = a.Class == classes.Incomplete
	return []Finding{given, answer}, nil
}

// differences compares the whole file with the evidence for an answer, so that it can have no unchecked field. It
// leaves out the headline, which another build may have worded differently.
func (e exerciseEvidence) differences(raw []byte, a *worked.Answer) ([]string, error) {
	expected := exerciseEvidence{Format: exerciseFormat, Version: e.Version, Input: e.Input, Result: a.Record()}
	expected.Result.Reason = e.Result.Reason
	claimed, err := tree(raw)
	if err != nil {
		return nil, err
	}
	found, err := treeOf(expected)
	return differences("evidence", claimed, found), err
}
