package report_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// saved checks a model, writes its report, and returns the files that Save lists, by name.
func saved(t *testing.T, s report.Subject, values map[string]int, bug string) map[string][]byte {
	t.Helper()
	s.Constants = must(s.Entry.Constants(values, bug))
	return savedRun(t, s)
}

// savedRun is like saved, with the constants and options of the subject.
func savedRun(t *testing.T, s report.Subject) map[string][]byte {
	t.Helper()
	result := must(search(t.Context(), s.Entry, s.Constants, s.Options))
	files := map[string][]byte{}
	for _, path := range must(report.Save(t.Context(), t.TempDir(), s, result)) {
		files[filepath.Base(path)] = must(os.ReadFile(path))
	}
	return files
}

func pageCount(pdf []byte) int { return bytes.Count(pdf, []byte("<</Type /Page\n")) }

// wantInTextFormats checks that HTML, Markdown and LaTeX all contain the texts, or that none does.
func wantInTextFormats(t *testing.T, files map[string][]byte, present bool, texts ...string) {
	t.Helper()
	for _, name := range []string{"index.html", "report.md", "report.tex"} {
		for _, text := range texts {
			if bytes.Contains(files[name], []byte(text)) != present {
				t.Errorf("%s contains %q: %v; want %v", name, text, !present, present)
			}
		}
	}
}

func TestViolationReport(t *testing.T) {
	slowtest.Skip(t)
	s := report.Subject{Entry: &raft.Protocol, Title: "Homework 3", Author: "A. Student"}
	files := saved(t, s, nil, raft.DoubleVote)
	if n := pageCount(files["report.pdf"]); n < 1 || n > 2 {
		t.Errorf("the PDF has %d pages; want 1 or 2", n)
	}
	revealing := []string{"double-vote", "Step 9 is the faulty step", "Lemma 2 (Votes)", "votedFor is null or candidateId"}
	wantInTextFormats(t, files, true, append(revealing, "Homework 3", "A. Student")...)
	if again := saved(t, s, nil, raft.DoubleVote); !bytes.Equal(files["report.pdf"], again["report.pdf"]) {
		t.Error("the same run gives two different PDFs")
	}
	s.Blind = true
	wantInTextFormats(t, saved(t, s, nil, raft.DoubleVote), false, append(revealing, "Why the rule exists")...)
}

// A smaller quorum changes no single step of this counterexample, but the report still explains the bug.
func TestBugWithoutFaultyStep(t *testing.T) {
	slowtest.Skip(t)
	files := saved(t, report.Subject{Entry: &pbft.Protocol}, nil, "small-quorum")
	wantInTextFormats(t, files, true, "breaks the rule", "Why the rule exists", "which this bug breaks")
}

func TestReportOfProof(t *testing.T) {
	slowtest.Skip(t)
	small := map[string]int{"rms": 1}
	files := saved(t, report.Subject{Entry: &twopc.Protocol}, small, "")
	wantInTextFormats(t, files, true, "A typical run", "Proof sketch", "Theorem 2", "[argued only]", "were not run")
	if !bytes.Contains(files["index.html"], []byte("no instances or results to list")) {
		t.Error("the page does not say why it lists no checks")
	}
	wantInTextFormats(t, files, false, "CHECKED:", "checked on I", "checked by induction") // this report ran no check

	files = saved(t, report.Subject{Entry: &twopc.Protocol, Short: true}, small, "")
	wantInTextFormats(t, files, true, "HOLDS", "Proof sketch")
	if n := pageCount(files["report.pdf"]); n != 1 {
		t.Errorf("the short PDF has %d pages; want 1", n)
	}

	unproved := twopc.Protocol
	unproved.Proof = nil
	wantInTextFormats(t, saved(t, report.Subject{Entry: &unproved}, small, ""), true, "has no written proof")
}

// An earlier report does not make every file beside it ours, but its PDF may have been compiled from report.tex.
func TestForeignFileBesideReport(t *testing.T) {
	for name, protected := range map[string]bool{"report.pdf": false, "figures/states.svg": true} {
		dir := t.TempDir()
		must(0, writeReport(t, dir))
		const mine = "%PDF-1.5 mine\n%%EOF"
		path := put(dir, name, []byte(mine))
		if err := writeReport(t, dir); (err != nil) != protected || protected && !strings.Contains(err.Error(), path) {
			t.Errorf("%s: error %v; want one that names the file: %v", name, err, protected)
		}
		if kept := string(must(os.ReadFile(path))) == mine; kept != protected {
			t.Errorf("%s was kept: %v; want %v", name, kept, protected)
		}
	}
}
