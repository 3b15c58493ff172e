package cli_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/tla"
)

func runOn(t *testing.T, e catalog.Entry, args ...string) (status int, stdout, stderr string) {
	t.Helper()
	var out, errs strings.Builder
	p := &cli.Program{Models: []catalog.Entry{e}, TLA: tla.Load}
	return p.Run(t.Context(), append([]string{"m"}, args...), nil, &out, &errs), out.String(), errs.String()
}

// inEachFormat runs a command as text with JUnit, and as JSON. It returns the text.
func inEachFormat(t *testing.T, e catalog.Entry, line string, status int, verdict string) string {
	t.Helper()
	// The limit applies to the whole test process, which holds several GiB under the race detector.
	args, junit := strings.Fields(line+" --timeout 5m --mem 64GiB"), filepath.Join(t.TempDir(), "junit.xml")
	got, text, errs := runOn(t, e, append(args, "--junit", junit)...)
	xml, err := os.ReadFile(junit)
	passed := !strings.Contains(string(xml), "<failure") && !strings.Contains(string(xml), "<error")
	if got != status || err != nil || passed != (status == 0) {
		t.Errorf("%s: status %d, want %d; %v\n%s%s%s", line, got, status, err, text, errs, xml)
	}
	got, out, errs := runOn(t, e, append(args, "--json")...)
	var object struct{ Verdict string }
	if err := json.Unmarshal([]byte(out), &object); got != status || err != nil || object.Verdict != verdict {
		t.Errorf("%s --json: status %d, want %d and %q; %v\n%s%s", line, got, status, verdict, err, out, errs)
	}
	return text
}

func TestAllSizesWithAStaleWriteUp(t *testing.T) {
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }
	module := &catalog.TLAModule{Files: fstest.MapFS{
		"UpProof.tla": file("---- MODULE UpProof ----\nEXTENDS Naturals\nCONSTANT N\nASSUME N \\in Nat\n" +
			"VARIABLE x\nInit == x = N\n" +
			"Next == x' = x + 1\nTypeOK == x \\in Nat\nSafe == x >= 0\nInv == TypeOK /\\ Safe\n====\n"),
		"UpProof.cfg": file("CONSTANT N = 1 INIT Init NEXT Next INVARIANT Safe\n"),
	}}
	for cited, status := range map[string]int{"Safe": 0, "Unproved": 15} {
		e := twopc.Protocol
		e.TLA = module
		e.Proof = &catalog.Proof{File: "up.md", Files: fstest.MapFS{"up.md": file(
			"# Up\n\n### Lemma 1 (Safe)\n\nIt is safe.\n\nALL SIZES: `UpProof!" + cited + "`.\n\nPROOF: By induction.\n")}}
		text := inEachFormat(t, builtin.Mark(e), "prove twopc --all-sizes", status, "proved")
		if strings.Contains(text, "\nSTALE: ") != (status != 0) {
			t.Errorf("the write-up cites %s:\n%s", cited, text)
		}
	}
}

func TestProofCommandsInEachFormat(t *testing.T) {
	t.Chdir(t.TempDir())
	e := twopc.Protocol
	inEachFormat(t, e, "induct twopc --rms 2", 0, "proved")
	inEachFormat(t, e, "induct twopc --rms 2 --sample 5", 3, "incomplete")
	inEachFormat(t, e, "induct twopc --find --bug "+twopc.NoFencing, 12, "violated")
	inEachFormat(t, e, "report twopc --rms 1 --short --proof none --out r", 0, "holds")
	inEachFormat(t, e, "verify r", 0, "verified")
	if err := os.WriteFile(filepath.Join("r", "evidence.json"), []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	inEachFormat(t, e, "verify r", 16, "mismatch")

	status, out, _ := runOn(t, e, "prove", "twopc", "--init", "--rms", "2", "--json")
	if status != 0 || !json.Valid([]byte(out)) || !strings.Contains(out, `"write_up": "proof.md"`) {
		t.Errorf("prove --init --json: status %d\n%s", status, out)
	}
	inEachFormat(t, e, "prove twopc --update", 3, "incomplete") // no argument is written yet
}

func TestBlindReportKeepsTheBugOutOfJSON(t *testing.T) {
	status, out, _ := runOn(t, twopc.Protocol,
		"report", "twopc", "--bug", twopc.NoFencing, "--blind", "--short", "--json", "--out", t.TempDir())
	if status != 12 || !json.Valid([]byte(out)) || strings.Contains(out, twopc.NoFencing) {
		t.Errorf("status %d\n%s", status, out)
	}
}

func TestReportWarnsOfWhatLaTeXLacks(t *testing.T) {
	for title, want := range map[string]string{
		"Привет": `LaTeX cannot print "Привет"`, "王王": `LaTeX cannot print "王"`, "Zoë": "",
	} {
		status, _, errs := runOn(t, twopc.Protocol,
			"report", "twopc", "--rms", "1", "--short", "--proof", "none", "--title", title, "--out", t.TempDir())
		if status != 0 || !strings.Contains(errs, want) || want == "" && errs != "" {
			t.Errorf("--title %s: status %d; expected %q in %q", title, status, want, errs)
		}
	}
}
