package report_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

func TestDrawnRunIsVerified(t *testing.T) {
	files := saved(t, report.Subject{Entry: &raft.Protocol, Short: true}, map[string]int{"terms": 2}, raft.DoubleVote)
	wantInTextFormats(t, files, true, "s3 is cut off") // the lesson, although the constants are the user's
	for _, once := range []string{"s1 and s3", "after voting for s1", "n the correct protocol"} {
		if n := strings.Count(string(files["index.html"]), once); n != 1 {
			t.Errorf("the text and the figures say %q %d times; want once", once, n)
		}
	}
	findings := wantOutcome(t, realVerifier(), files[report.EvidenceFile], report.Verified)
	drawn := func(f report.Finding) bool { return f.What == "drawn run" && strings.Contains(f.Note, "s1 and s3") }
	if !slices.ContainsFunc(findings, drawn) {
		t.Errorf("no finding is about the drawn leaders: %+v", findings)
	}
	for path, value := range (edits{
		"drawn.violation.trace.1.action": "Timeout(s2)",
		"drawn.violation.property":       "LogMatching",
		"drawn.violation":                nil,
		"drawn.params.nodes":             5,
		"drawn.params":                   nil,
	}) {
		var e map[string]any
		must(0, json.Unmarshal(files[report.EvidenceFile], &e))
		set(e, strings.Split(path, "."), value)
		wantOutcome(t, realVerifier(), must(json.Marshal(e)), report.Mismatch)
	}
}

func TestReorderedRunIsNotCalledUndrawn(t *testing.T) {
	files := saved(t, report.Subject{Entry: &raft.Protocol, Short: true}, nil, "blind-commit")
	findings := wantOutcome(t, realVerifier(), files[report.EvidenceFile], report.Verified)
	same := func(f report.Finding) bool { return strings.Contains(f.Note, "the steps of the drawn run") }
	if !slices.ContainsFunc(findings, same) {
		t.Errorf("no finding says that the trace has the drawn steps: %+v", findings)
	}
}

func TestBlindReportInterpretsNoStep(t *testing.T) {
	files := saved(t, report.Subject{Entry: &raft.Protocol, Blind: true, Short: true}, nil, raft.DoubleVote)
	for name, content := range files {
		if strings.Contains(string(content), "after voting") {
			t.Errorf("%s gives the bug away", name)
		}
	}
	wantOutcome(t, realVerifier(), files[report.EvidenceFile], report.Verified)
}

func TestCitedStepsAreQuoted(t *testing.T) {
	slowtest.Skip(t)
	// This step only says that a named formula holds.
	wantInTextFormats(t, saved(t, report.Subject{Entry: &twopc.Protocol}, nil, "lost-vote"), false, "⟨1⟩2", "⟨2⟩5")
	text := string(saved(t, report.Subject{Entry: &raft.Protocol}, nil, "no-log-check")["report.md"])
	cited := regexp.MustCompile(`⟨\d⟩\d+`).FindAllString(text, -1)
	slices.Sort(cited)
	if got := slices.Compact(cited); !slices.Equal(got, []string{"⟨1⟩1", "⟨2⟩5"}) {
		t.Errorf("the report cites %v; want only the broken step and its parent", got)
	}
}

// The proof names Theorem 4 ⟨1⟩3, which says only "Q.E.D.".
func TestBareStepIsNeitherQuotedNorCited(t *testing.T) {
	s := report.Subject{Entry: &raft.Protocol}
	s.Options.From = adequacy.Lesson(s.Entry, raft.ForgetLog).Steps // saves the search
	files := saved(t, s, nil, raft.ForgetLog)
	wantInTextFormats(t, files, true, "a step in the proof of Theorem 4, which", "Theorem 4 (")
	wantInTextFormats(t, files, false, "Q.E.D.", "⟨1⟩3")
}

func TestPaperIsNamedOnce(t *testing.T) {
	for blind, want := range map[bool]string{false: "What went wrong", true: "Result"} { // a blind report quotes no rule
		files := saved(t, report.Subject{Entry: &twopc.Protocol, Short: true, Blind: blind}, nil, "lost-vote")
		var got []string
		for section := range strings.SplitSeq(string(files["report.md"]), "\n## ") {
			if title, text, _ := strings.Cut(section, "\n"); strings.Contains(text, "The model describes") {
				got = append(got, title)
			}
		}
		if !slices.Equal(got, []string{want}) {
			t.Errorf("blind = %v: the paper is named under %q; want only %s", blind, got, want)
		}
	}
}

func TestProofOfOneProperty(t *testing.T) {
	s := report.Subject{Entry: &raft.Protocol, Options: explorer.CheckOptions{Properties: []string{"ElectionSafety"}}}
	files := saved(t, s, map[string]int{"terms": 1, "log": 0}, "")
	wantInTextFormats(t, files, true, "Lemma 1 (Majorities)", "Lemma 2 (Votes)", "Theorem 3 (Election Safety)")
	wantInTextFormats(t, files, false, "Theorem 4", "Theorem 6", "Theorem 12")
	if n := pageCount(files["report.pdf"]); n > 5 {
		t.Errorf("the PDF has %d pages; want at most 5", n)
	}
}

func TestProofOpensWithItsArgument(t *testing.T) {
	for _, c := range []struct {
		properties []string
		want       []string // in this order
	}{
		{nil, []string{
			"# Raft: no two servers commit different entries at an index\n\nThe proof comes with mcheck.", "nodes = 1",
			"## Proof sketch", "sketch.svg", "**Status.**",
			"## The proof", "## What was checked", "HOLDS",
		}},
		{[]string{"LeaderCompleteness"}, []string{
			"# Raft: every leader of a later term has every committed entry\n\nThe proof comes with mcheck.",
			"## Proof sketch", "sketch.svg",
			"of its own term", "**Status.**", "## The proof", "# Lemma 9", "## Result", "HOLDS",
		}},
		{[]string{"TypeOK"}, []string{"# Raft: all checked properties hold", "## Result", "## Proof sketch"}},
	} {
		s := report.Subject{Entry: &raft.Protocol, Options: explorer.CheckOptions{Properties: c.properties}}
		files := saved(t, s, map[string]int{"nodes": 1, "terms": 1, "log": 1}, "")
		rest, found := string(files["report.md"]), false
		for _, want := range c.want {
			if _, rest, found = strings.Cut(rest, want); !found {
				t.Fatalf("%v: %q is missing or out of order in\n%.4000s", c.properties, want, files["report.md"])
			}
		}
		for name, want := range map[string]bool{"index.html": true, "report.md": false, "report.tex": false} {
			if strings.Contains(string(files[name]), "New states at each depth") != want {
				t.Errorf("%v: %s has the details: want %v", c.properties, name, want)
			}
		}
		if !strings.Contains(string(files["report.tex"]), "{figures/sketch.pdf}") || pageCount(files["sketch.pdf"]) != 1 {
			t.Errorf("%v: the LaTeX has no vector figure", c.properties)
		}
	}
}

func TestMisplacedEntryIsExplained(t *testing.T) {
	files := saved(t, report.Subject{Entry: &raft.Protocol}, map[string]int{"terms": 2, "log": 2}, "no-prevlog-check")
	wantInTextFormats(t, files, true, "entry 2 at index 1", "as in step 18, delivered again")
	wantInTextFormats(t, files, false, "an earlier result", "CASE:")
}

func TestFairnessFollowsTheExplanation(t *testing.T) {
	s := report.Subject{Entry: &raft.Protocol, Short: true, Options: explorer.CheckOptions{Liveness: true}}
	files := saved(t, s, map[string]int{"nodes": 2, "log": 0, "timers": int(raft.SettlingTimers)}, raft.SameTimeout)
	wantInTextFormats(t, files, true, "their votes are split")
	story, result, _ := strings.Cut(string(files["report.md"]), "## Result")
	if strings.Contains(story, "postponed") || !strings.Contains(result, "postponed") {
		t.Errorf("want the fairness conditions only under Result:\n%s%s", story, result)
	}
}

func TestGivenRunWithArgument(t *testing.T) {
	s := report.Subject{Entry: &twopc.Protocol, Short: true, WriteUp: report.WriteUp{Markdown: `Take $\mathbb{N}$.`}}
	s.Options.From = []string{"RMPrepare(r1)"}
	s.Warn = func(warnings ...string) {
		if len(warnings) > 0 {
			t.Errorf("warnings: %q", warnings)
		}
	}
	files := saved(t, s, nil, "")
	wantInTextFormats(t, files, true, "a run of 1 step", "The given run", "has not checked this argument", "up FILE")
}

func TestOnlyABriefArgumentPrecedesTheRun(t *testing.T) {
	for sentences, want := range map[int]bool{2: true, 60: false} {
		s := report.Subject{Entry: &twopc.Protocol, Short: true}
		s.WriteUp.Markdown = strings.Repeat("Silence is not a vote. ", sentences)
		before, after, _ := strings.Cut(string(saved(t, s, nil, "lost-vote")["report.md"]), "## What went wrong")
		if strings.Contains(before, "Silence is not a vote") != want || strings.Contains(after, "is not a vote") == want {
			t.Errorf("%d sentences: want them before the run: %v\n%s%s", sentences, want, before, after)
		}
	}
}
