package house

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

const firstProof = "first-proof.md"

var (
	tutorialBlock = regexp.MustCompile(
		"(?ms)^(?:<!-- (?:edit|create) (\\S+) -->\n)?```(console|diff|markdown|tla|text)\n(.*?)^```$")
	// argument matches the text after a PROOF label, up to the next empty line.
	argument = regexp.MustCompile(`(?m)PROOF: .*(\n +\S.*)*`)
)

// TestFirstProofGolden follows the tutorial in a new module. A console block is run, and a diff block is applied to the
// file that its comment names. A block of TLA+ or text becomes that file. A markdown block fills in the next empty
// PROOF paragraphs, and is then a part of proof.md.
func TestFirstProofGolden(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	t.Parallel()
	module := filepath.Join(t.TempDir(), "lock")
	run(t, root, filepath.Join(programs(t), "mcheck"), "new", module)
	run(t, module, "go", "mod", "tidy")
	replace := func(file, old, now string) {
		t.Helper()
		path := filepath.Join(module, file)
		text := read(t, path)
		if !strings.Contains(text, old) {
			t.Fatalf("%s does not have these lines:\n%s\nIt is:\n%s", file, old, text)
		}
		if err := os.WriteFile(path, []byte(strings.Replace(text, old, now, 1)), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	page := filepath.Join(root, "docs", "tutorials", firstProof)
	printed := ""
	for _, m := range tutorialBlock.FindAllStringSubmatch(read(t, page), -1) {
		switch block := m[3]; m[2] {
		case "console":
			printed += followSession(t, page, module, block)
		case "diff":
			replace(m[1], diffSide(block, "+"), diffSide(block, "-"))
		case "tla", "text":
			if err := os.WriteFile(filepath.Join(module, m[1]), []byte(block), 0o666); err != nil {
				t.Fatal(err)
			}
		case "markdown":
			for _, paragraph := range argument.FindAllString(block, -1) {
				replace("proof.md", "PROOF:\n", paragraph+"\n")
			}
			checkQuotation(t, page, "```markdown\n", block, read(t, filepath.Join(module, "proof.md")))
		}
	}
	if pdf := read(t, filepath.Join(module, "report", "report.pdf")); !strings.HasPrefix(pdf, "%PDF") {
		t.Error("report/report.pdf is not a PDF")
	}
	if !strings.Contains(printed, "reused earlier results (comparisons: 1") {
		t.Errorf("the report does not reuse the comparison of prove --all-sizes:\n%s", printed)
	}
	if !strings.Contains(printed, "Induction: lemmas(clients),") {
		t.Errorf("induct --find does not say how to add the lemmas:\n%s", printed)
	}
	if out := run(t, module, "go", "run", ".", "induct", "--clients", "4"); !strings.Contains(out, "\nPROVED: ") {
		t.Errorf("the lemmas do not prove another size:\n%s", out)
	}
}

// diffSide returns the text of a diff without the lines that begin with the marker.
func diffSide(diff, without string) (text string) {
	for line := range strings.Lines(diff) {
		if !strings.HasPrefix(line, without) {
			text += line[1:]
		}
	}
	return text
}

// followSession runs the commands of a console block in a directory, and compares what they print.
func followSession(t *testing.T, page, dir, block string) (printed string) {
	t.Helper()
	outputs := command.Split(block, -1)[1:]
	for k, m := range command.FindAllStringSubmatch(block, -1) {
		cmd := exec.CommandContext(t.Context(), "sh", "-c", m[1])
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOFLAGS=-mod=mod", "MCHECK_REUSE=")
		out, err := cmd.CombinedOutput()
		if checkQuotation(t, page, m[0], outputs[k], string(out)); t.Failed() {
			t.Fatalf("%s (%v) prints:\n%s", m[1], err, out)
		}
		printed += string(out)
	}
	return printed
}
