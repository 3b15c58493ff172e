package report

// This file verifies a story that an earlier release read by other rules.

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const partitionCorrected = "an earlier release wrote this report, and how the model behaves under a partition " +
	"has been corrected since; ask again"

// verifyAsRead is verify, but does not blame an author for how another release read a partition or the prose around a
// story.
func (v *Verifier) verifyAsRead(ctx context.Context, raw []byte) ([]Finding, error) {
	findings, err := v.verify(ctx, raw, nil)
	all, _ := tree(raw) // verify has reported the error
	question, _ := at(all, "result", "question").(fields)
	stored := textAt(question, "story")
	k := slices.IndexFunc(v.Entries, func(e catalog.Entry) bool { return e.Name == textAt(all, "result", "model") })
	if err != nil || k < 0 || v.wrote(textAt(all, "version")) {
		return findings, err
	}
	outcome := OutcomeOf(findings)
	confirmed := outcome == Verified || outcome == VerifiedInPart
	earlierPartition := partition.In(asking.Question{Story: stored, Partition: textAt(question, "partition")}) &&
		(&evidence{Format: textAt(all, "format")}).predates(partitionFormat)
	if stored == "" && earlierPartition && !confirmed {
		return []Finding{Finding{What: "partition"}.abandon(partitionCorrected)}, nil
	} else if stored == "" {
		return findings, nil
	}
	var sheet *rowtext.Sheet
	var rejected error
	text, titles := rowtext.Retitled(stored, func(text string) error {
		method := asking.Method(countAt(question, "method"))
		sheet, rejected = play.Sheet(&v.Entries[k], asking.Question{Story: text, Method: method})
		return rejected
	})
	f := Finding{What: "story", Remarks: strings.Split(strings.TrimRight(stored, "\n"), "\n")}
	headed := rejected == nil && len(sheet.Lines) > 0 && sheet.Lines[0].Headed
	switch {
	case rejected != nil:
		return []Finding{f.abandon(rejectedToday + rejected.Error())}, nil
	case !confirmed && earlierPartition:
		return []Finding{f.abandon(misreadEarlier)}, nil
	case countedHeading(sheet, listAt(question, "replay", "state")), !confirmed && headed:
		return []Finding{f.abandon(misreadEarlier)}, nil
	case confirmed || sheet.Title == "":
		return findings, nil
	}
	// As a comment, a title is not rejected for what it says about the nodes.
	lines := strings.Split(text, "\n")
	for k, line := range lines[:sheet.Start()-1] {
		lines[k] = "# " + strings.TrimPrefix(line, "# ")
	}
	question["story"] = strings.Join(lines, "\n")
	if raw, err = json.Marshal(all); err != nil {
		return nil, err
	}
	findings, err = v.verify(ctx, raw, nil)
	return append(findings, retitled(titles)...), err
}

// countedHeading reports whether the stored state after a story has a node whose row is a heading.
func countedHeading(sheet *rowtext.Sheet, state list) bool {
	return slices.ContainsFunc(sheet.Remarks, func(remark rowtext.Line) bool {
		name, rest, isRow := strings.Cut(strings.TrimSpace(remark.Whole), ":")
		return isRow && rest == "" && slices.ContainsFunc(state, func(node any) bool {
			line, _ := node.(string)
			return strings.HasPrefix(line, name+": ")
		})
	})
}
