package report_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/twopc"
)

// TestLaTeX: a stock LaTeX compiles a report with everything that there can be in one.
func TestLaTeX(t *testing.T) {
	slowtest.Skip(t)
	latex, err := exec.LookPath("pdflatex")
	if err != nil {
		t.Skip("pdflatex is not installed")
	}
	constants, err := twopc.Protocol.Constants(nil, twopc.NoFencing)
	if err != nil {
		t.Fatal(err)
	}
	model, err := twopc.Protocol.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	proved, err := proof.Check(t.Context(), &twopc.Protocol, proof.Options{Quick: true})
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	subject := report.Subject{Entry: &twopc.Protocol, Constants: constants, Proof: &report.Proved{Quick: true, Result: proved}}
	if err := report.Write(t.Context(), dir, subject, result); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), latex, "-interaction=nonstopmode", "-halt-on-error", "report.tex")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if _, err := os.Stat(filepath.Join(dir, "report.pdf")); err != nil {
		t.Error(err)
	}
}

// TestLaTeXExampleOfTheGuide follows the guide: it copies a proof from report.tex, and compiles the example.
func TestLaTeXExampleOfTheGuide(t *testing.T) {
	latex, err := exec.LookPath("pdflatex")
	if err != nil {
		t.Skip("pdflatex is not installed")
	}
	_, example, _ := strings.Cut(string(must(os.ReadFile("../../docs/guides/reports.md"))), "```latex\n")
	example, _, _ = strings.Cut(example, "```")
	dir := t.TempDir()
	s := report.Subject{Entry: &twopc.Protocol, Options: explorer.CheckOptions{Properties: []string{"TCConsistent"}}}
	s.Constants = must(s.Entry.Constants(map[string]int{"rms": 2}, ""))
	result := must(search(t.Context(), s.Entry, s.Constants, s.Options))
	must(0, report.Write(t.Context(), filepath.Join(dir, "proof"), s, result))
	whole := must(os.ReadFile(filepath.Join(dir, "proof", "report.tex")))
	theorem := regexp.MustCompile(`(?s)(\\subsection\*\{Proof sketch.*\{Lemma 1 .*\{Theorem 2 .*?)\\subsection\*`).
		FindSubmatch(whole)
	if theorem == nil {
		t.Fatalf("no sketch, Lemma 1 and Theorem 2 in\n%s", whole)
	}
	put(dir, "theorem.tex", theorem[1])
	put(dir, "mine.tex", []byte(example))
	cmd := exec.CommandContext(t.Context(), latex, "-interaction=nonstopmode", "-halt-on-error", "mine.tex")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "Output written on mine.pdf") {
		t.Fatalf("%v\n%s", err, out)
	}
}
