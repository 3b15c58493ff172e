package pluscal_test

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/tla"
)

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func contents(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// moduleWith returns a module whose algorithm begins in line 4.
func moduleWith(algorithm, definitions string) string {
	return "---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n(*\n" + algorithm + "\n*)\n" + definitions + "\n====\n"
}

func run(t *testing.T, line string) (status int, output string) {
	t.Helper()
	var out, errs strings.Builder
	program := &cli.Program{TLA: tla.Load}
	status = program.Run(t.Context(), strings.Fields("mcheck "+line), strings.NewReader(""), &out, &errs)
	return status, out.String() + errs.String()
}

func expect(t *testing.T, line string, status int, parts ...string) (output string) {
	t.Helper()
	got, output := run(t, line)
	for _, part := range append(parts, "") {
		if got != status || !strings.Contains(output, part) {
			t.Fatalf("%s: got status %d, want %d and %q in:\n%s", line, got, status, part, output)
		}
	}
	return output
}

var counts = regexp.MustCompile(`(?ms)^(\d+) states generated, (\d+) distinct.*?graph search is (\d+)`)

// Each paragraph of testdata/tlc.txt has a configuration and definitions, then an algorithm, and then the answer of
// pcal.trans and TLC. For an error, a line with the beginning of our message follows.
func TestAgreesWithTLC(t *testing.T) {
	data := strings.ReplaceAll(contents(t, "testdata/tlc.txt"), "\r", "")
	t.Chdir(t.TempDir())
	for paragraph := range strings.SplitSeq(strings.TrimSpace(data), "\n\n") {
		input, want, _ := strings.Cut(paragraph, "\n\t")
		want, message, _ := strings.Cut(want, "\n\t")
		head, algorithm, _ := strings.Cut(input, "\n")
		config, definitions, _ := strings.Cut(head, "|")
		write(t, "M.tla", moduleWith(algorithm, definitions))
		write(t, "M.cfg", "SPECIFICATION Spec "+config)
		agrees := func(message string) {
			status, output := run(t, "-workers 1 M")
			got := fmt.Sprint("status ", status)
			if m := counts.FindStringSubmatch(output); m != nil && status == 0 {
				got += fmt.Sprintf(", %s generated, %s distinct, depth %s", m[1], m[2], m[3])
			}
			if got != strings.Replace(want, "not translated", "status 150", 1) || !strings.Contains(output, message) {
				t.Errorf("%s\n\tgot %s\n%s", paragraph, got, output)
			}
		}
		agrees(message)
		if message == "" {
			expect(t, "M.tla --translate", 0)
			agrees("")
		}
	}
}

const counter = `--algorithm M { variable x = 0;
  fair process (Worker \in 1..2) variable t; {
    read: t := x; x := t + 1;
    check: assert x > 0 } }`

func TestEditingLoop(t *testing.T) {
	for _, newline := range []string{"\n", "\r\n"} {
		t.Chdir(t.TempDir())
		edit := func(old, edited string) {
			write(t, "M.tla", strings.Replace(contents(t, "M.tla"), old, strings.ReplaceAll(edited, "\n", newline), 1))
		}
		module := moduleWith(counter, `Sum == (\A p \in 1..2 : pc[p] = "Done") => x = 2`)
		write(t, "M.tla", strings.ReplaceAll(module, "\n", newline))
		const check = "M.tla --invariant Sum --temporal Termination"
		quiet := func(status int) {
			if output := expect(t, check, status); strings.Contains(output, "warning") {
				t.Error(output)
			}
		}
		quiet(0)
		expect(t, "M.tla --translate --json", 2, "no other flag")
		expect(t, "M.tla --translate", 0, "wrote")
		expect(t, "M.tla --translate", 0, "up to date")
		if text := contents(t, "M.tla"); strings.Count(text, newline) != strings.Count(text, "\n") {
			t.Errorf("mixed line endings in %q", text)
		}
		quiet(0)

		for _, added := range []string{"\\* my note\n", "(* my note *)\n", "CONSTANT Mine\n"} {
			translated := contents(t, "M.tla")
			edit("Init ==", added+"Init ==")
			expect(t, "M.tla --translate", 2, "edited by hand")
			edit("chksum(tla)", "unknown")
			expect(t, "M.tla --translate", 2, "edited by hand")
			write(t, "M.tla", translated)
		}

		edit("fair process", "process")
		expect(t, check, 2, "in its fairness, and only the algorithm violates Termination")
		expect(t, "M.tla --invariant Sum", 0)
		edit("  process", "  fair process")
		edit("x := t + 1", "\n write: x := t + 1")
		expect(t, check, 12, "not its outdated translation", "write(2)  (M.tla:7)")
		expect(t, check+" --json", 12, "write(2) in process Worker (M.tla:7)")
		expect(t, "M.tla --translate", 0, "wrote")
		quiet(12)

		edit("t[self] + 1", "x + 1")
		expect(t, check, 0, "it was edited")
		edit("x > 0", "x > 5")
		expect(t, check, 2, "only the algorithm violates Assert")
		before := contents(t, "M.tla")
		if expect(t, "M.tla --translate", 2, "edited by hand"); contents(t, "M.tla") != before {
			t.Error("an edited translation was replaced")
		}
	}
}

func TestPlaces(t *testing.T) {
	t.Chdir(t.TempDir())
	const algorithm = "--algorithm M { variable x = 0; { a: x := 1 } }"
	write(t, "M.cfg", "SPECIFICATION Spec INVARIANT Zero")
	write(t, "A.tla", "---- MODULE A ----\n(* "+algorithm+" *)\n====\n")
	for body, status := range map[string]int{
		"EXTENDS A":                                12,
		"VARIABLES x, pc\nINSTANCE A":              12,
		"(****\n" + algorithm + "\n****) One == 1": 12,
		"(* See the --algorithm below. *)\n(* (* *) " + algorithm + " *)":     12,
		"\\* BEGIN TRANSLATION\n\\* END TRANSLATION\n(* " + algorithm + " *)": 12,
		"(* " + algorithm + " *)\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 0]_x": 0,
	} {
		write(t, "M.tla", "---- MODULE M ----\n"+body+"\nZero == x = 0\n====\n")
		expect(t, "M.tla", status, "Zero")
		if translated, _ := run(t, "M.tla --translate"); (translated == 0) != (status != 0 && strings.Contains(body, "--")) {
			t.Errorf("--translate has status %d for %s", translated, body)
		}
		expect(t, "M.tla", status, "Zero")
	}
}

func TestEvidence(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "M.cfg", "SPECIFICATION Spec CONSTANT defaultInitValue = None")
	write(t, "M.tla", moduleWith(counter, ""))
	expect(t, "report M.tla --out new", 0)
	expect(t, "verify new", 0)

	// Earlier releases checked the translation, whatever had become of the algorithm.
	write(t, "M.tla", moduleWith(strings.Replace(counter, "assert", "await", 1), ""))
	expect(t, "M.tla --translate", 0)
	module := contents(t, "M.tla")
	earlier := &cli.Program{TLA: func(module string, opts tla.Options) (*catalog.Entry, error) {
		opts.Legacy = true
		return tla.Load(module, opts)
	}}
	for dir, edited := range map[string]string{"valid": "await FALSE /\\", "invalid": "await await"} {
		write(t, "M.tla", strings.Replace(module, "await", edited, 1))
		args := []string{"mcheck", "report", "M.tla", "--out", dir}
		if status := earlier.Run(t.Context(), args, strings.NewReader(""), t.Output(), t.Output()); status != 0 {
			t.Fatalf("status %d", status)
		}
		expect(t, "verify "+dir, 3, "earlier releases", "repeated with the same verdict", "CORRECTED")
	}
}

// reportAsEarlier writes a report as a release did that only warned of a verdict that may be wrong.
func reportAsEarlier(t *testing.T, dir string, status int) {
	t.Helper()
	earlier := &cli.Program{TLA: func(module string, opts tla.Options) (*catalog.Entry, error) {
		opts.AsTLC = true
		return tla.Load(module, opts)
	}}
	args := []string{"mcheck", "report", "M.tla", "--short", "--proof", "none", "--out", dir}
	if got := earlier.Run(t.Context(), args, strings.NewReader(""), t.Output(), t.Output()); got != status {
		t.Fatalf("status %d, want %d", got, status)
	}
}

// writeTwoTexts writes a module whose algorithm and translation have other statements. It has no checksums.
func writeTwoTexts(t *testing.T, algorithm, translation string) {
	t.Helper()
	write(t, "M.cfg", "SPECIFICATION Spec INVARIANT Small")
	write(t, "M.tla", moduleWith("--algorithm M { variable x = 0; { a: "+translation+" } }", "Small == x < 5"))
	expect(t, "M.tla --translate", 0)
	text := regexp.MustCompile(`\(chksum.*`).ReplaceAllString(contents(t, "M.tla"), "")
	write(t, "M.tla", strings.Replace(text, translation, algorithm, 1))
}

func TestBothTextsDecide(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, test := range []struct {
		algorithm, translation, flags string
		status, asTLC                 int
		says                          string
	}{
		{"x := 2", "x := 1", "", 0, 0, "a check searches both"},
		{"x := 6", "x := 7", "", 12, 12, "a check searches both"},
		{"x := 7", "x := 1", "", 2, 0, "only the algorithm violates Small"},
		{"x := 1", "x := 7", "", 2, 12, "only the translation violates Small"},
		{"await FALSE", "x := 1", "", 2, 0, "only the algorithm has a deadlock"},
		{"x := 2", "x := 1", "--reach x=2", 2, 0, "only the algorithm reaches the goal"},
		{"x := y", "x := 1", "", 2, 0, "cannot be checked"},
		{"while (TRUE) x := x - 1", "x := 1", "--max-states 20", 3, 0, "its search was not finished"},
	} {
		writeTwoTexts(t, test.algorithm, test.translation)
		expect(t, "M.tla "+test.flags, test.status, test.says)
		expect(t, "-workers 1 M", test.asTLC, "the translation in M.tla was checked")
	}
}

func TestOneTextProvesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	writeTwoTexts(t, "x := 2", "x := 1")
	const differs = "differs from its translation; delete"
	expect(t, "induct M.tla", 2, differs)
	if _, err := exec.LookPath("z3"); err == nil {
		expect(t, "report M.tla --short --out both", 0, "not proved for all sizes: the PlusCal algorithm")
		expect(t, "verify both", 0, "HOLDS confirmed")
	}
	module, err := tla.Model("M.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = mirror.Compare(t.Context(), module, module, mirror.Options{})
	if !strings.Contains(fmt.Sprint(err), differs) {
		t.Errorf("mirror: %v", err)
	}
}

func TestDoubtfulReportsAccuseNoOne(t *testing.T) {
	t.Chdir(t.TempDir())
	writeTwoTexts(t, "x := 7", "x := 1")
	reportAsEarlier(t, "old", 0)
	expect(t, "verify old", 3, "repeated with the same verdict", "CORRECTED", "only the algorithm")

	const captures = `--algorithm M { variable x = 0; macro Set(c) { with (c \in {1, 7}) x := c } { a: Set(1) } }`
	write(t, "M.tla", moduleWith(captures, "Small == x < 5"))
	reportAsEarlier(t, "captured", 0)
	expect(t, "verify captured", 3, "repeated with the same verdict", "CORRECTED", "rename one")
}

func TestRandomStepsDoNotHold(t *testing.T) {
	t.Chdir(t.TempDir())
	const rolls = "--algorithm M { variable x = 0; { a: x := RandomElement(1..1000) } }"
	write(t, "M.cfg", "SPECIFICATION Spec INVARIANT Lucky")
	write(t, "M.tla", moduleWith(rolls, "Lucky == x # 13"))
	expect(t, "M.tla", 2, "M.tla:4:", "only some outcomes")
	expect(t, "M.tla --reach x=13", 2, "only some outcomes")
	expect(t, "M.tla --invariant x=0", 12)
	expect(t, "-workers 1 M", 0, "random choices")

	// A random constant only chooses the instance.
	module := moduleWith(strings.Replace(rolls, "RandomElement(1..1000)", "N", 1), "Lucky == x # 13")
	write(t, "M.tla", strings.Replace(module, "(*", "N == RandomElement(1..6)\n(*", 1))
	expect(t, "M.tla", 0, "only those of seed 0")
}

func TestAssertIsAProperty(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "M.cfg", "SPECIFICATION Spec")
	write(t, "M.tla", moduleWith("--algorithm M { variable x = 2; { a: x := x - 1; assert x >= 0 } }", ""))
	expect(t, "M.tla --junit j.xml", 0, "HOLDS: no violation", "Assert, no deadlock")
	if junit := contents(t, "j.xml"); strings.Contains(junit, "<skipped") || !strings.Contains(junit, `name="Assert"`) {
		t.Error(junit)
	}

	// Earlier releases listed no property, and had a reservation.
	expect(t, "report M.tla --short --proof none --out r", 0)
	listed := regexp.MustCompile(`"properties": \[\s*"Assert"\s*\]`)
	evidence := contents(t, "r/evidence.json")
	if !listed.MatchString(evidence) {
		t.Fatal(evidence)
	}
	const reserved = `"reservations": [{"kind": "no_property", "text": "no property was checked"}], "ledger":`
	evidence = strings.Replace(listed.ReplaceAllString(evidence, `"properties": []`), `"ledger":`, reserved, 1)
	write(t, "evidence.json", evidence)
	expect(t, "verify .", 0, "HOLDS confirmed; properties: Assert")

	// No step evaluates these.
	const unused = "ASSUME Assert(TRUE, 1)\nUnused == Assert(x > 5, 2)"
	write(t, "M.tla", moduleWith("--algorithm M { variable x = 2; { a: x := x - 1 } }", unused))
	expect(t, "M.tla", 0, "no property was checked")
}
