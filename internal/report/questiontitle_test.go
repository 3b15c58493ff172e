package report_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	searching "github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/pdf"
	"github.com/mcheck/mcheck/models/twopc"
)

func TestAnswerWithReservationsHasAShortTitleAndVerifies(t *testing.T) {
	const cut = "r1 | others"
	const contrast = "No %s was found if the partition exists from the start, but %s if the partition begins later"
	reaches := fmt.Sprintf(contrast, "run", "it can happen")
	selected, never := []string{"TCConsistent"}, []string{"rmState[r1] = committed && rmState[r2] = aborted"}
	for name, c := range map[string]struct {
		q          asking.Question
		properties []string
		blind      bool
		further    explorer.ReservationKind // a reservation that verify cannot derive
		title      string
	}{
		"selected": {properties: selected, title: "No violation was found"},
		"blind":    {blind: true, title: "No violation was found"},
		"a goal":   {q: asking.Question{Reach: []string{"tmState = committed"}}, title: reaches},
		"bounds":   {q: asking.Question{Reach: never}, title: "No run was found"},
		"further":  {q: asking.Question{Reach: never}, further: "proof_needs_repair", title: "with the reservations below"},
	} {
		t.Run(name, func(t *testing.T) {
			c.q.Partition, c.q.Method = cut, asking.Latest
			at := map[string]int{"rms": 2, "coordinator-crashes": 0, "participant-crashes": 0}
			s := report.Subject{Entry: must(question.Ask(&twopc.Protocol, c.q)), Blind: c.blind, Short: true, Version: "v1"}
			s.Constants, s.Options.Properties = must(s.Entry.Constants(at, "")), c.properties
			if c.q.HasOneGoal() {
				s.Options.Show = asking.Goal
			}
			r := must(searching.Decide(t.Context(), s.Entry, s.Constants, searching.Request{Fixed: at, Options: s.Options}))
			if c.further != "" {
				r.Reserve(explorer.Reservation{Kind: c.further, Text: "a further search has shown something else"}, nil)
			}
			dir := t.TempDir()
			must(report.Save(t.Context(), dir, s, r.Result))
			title, _, _ := strings.Cut(string(must(os.ReadFile(filepath.Join(dir, "report.md")))), "\n")
			if !strings.Contains(title, c.title) || pdf.TitleLines(strings.TrimPrefix(title, "# ")) > 3 {
				t.Errorf("got the title %q; want at most three lines with %q", title, c.title)
			}
			evidence, v := must(os.ReadFile(filepath.Join(dir, report.EvidenceFile))), realVerifier()
			v.Check, v.Version = searching.Once, s.Version // the same build compares words too
			wantOutcome(t, v, evidence, report.Verified)

			forged := bytes.ReplaceAll(evidence, []byte("no false suspicions"), []byte("any false suspicions"))
			findings := must(v.Verify(t.Context(), forged))
			var wrong []string
			for _, f := range findings {
				wrong = append(wrong, f.Wrong...)
			}
			if len(wrong) != 1 || !strings.Contains(wrong[0], "any false") {
				t.Errorf("got %q; want one mismatch, which shows the changed words", wrong)
			}
		})
	}
}
