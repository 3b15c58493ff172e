package dropin_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/tla"
)

// inCopy makes a copy of testdata the working directory.
func inCopy(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	t.Setenv("CASE", "7")
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func module(definitions string) string {
	return "---- MODULE M ----\nEXTENDS Base\n" + definitions + "\n====\n"
}

func run(t *testing.T, args ...string) (status int, output string) {
	t.Helper()
	var out, errs strings.Builder
	program := &cli.Program{TLA: tla.Load}
	status = program.Run(t.Context(), append([]string{"mcheck"}, args...), strings.NewReader(""), &out, &errs)
	return status, out.String() + errs.String()
}

var counts = regexp.MustCompile(`(?ms)^(\d+) states generated, (\d+) distinct.*?graph search is (\d+)`)

// Each paragraph of testdata/tlc.txt has flags and a configuration, then definitions, and then TLC's answer.
// Where ours is known to differ, a line with it and the reason follows.
func TestAgreesWithTLC(t *testing.T) {
	data, err := os.ReadFile("testdata/tlc.txt")
	if err != nil {
		t.Fatal(err)
	}
	inCopy(t)
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n\n") {
		input, want, _ := strings.Cut(paragraph, "\t")
		if _, ours, differs := strings.Cut(want, "\n\tmcheck: "); differs {
			want, _, _ = strings.Cut(ours, ";")
		}
		head, definitions, _ := strings.Cut(input, "\n")
		flags, config, _ := strings.Cut(head, "|")
		write(t, "M.tla", module(definitions))
		write(t, "M.cfg", config)
		status, output := run(t, append(strings.Fields("-seed 0 "+flags), "-config", "M.cfg", "M")...)
		got := fmt.Sprint("status ", status)
		if m := counts.FindStringSubmatch(output); m != nil && status == 0 {
			got += fmt.Sprintf(", %s generated, %s distinct, depth %s", m[1], m[2], m[3])
		}
		if got != want {
			t.Errorf("%s\n\tgot %s\n%s", paragraph, got, output)
		}
	}
}

func TestCommandLines(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module("CONSTANT N\nSpec == Ring\nSmall == x < N"))
	write(t, "Ring.cfg", "SPECIFICATION Ring CONSTANT N = 3 INVARIANT Small")
	write(t, "E.tla", "---- MODULE E ----\nEXTENDS Base\n====\n---- CONFIG E ----\nSPECIFICATION Ring\n====\n")
	for _, c := range []struct {
		line   string
		status int
		want   string
	}{
		{"M.tla", 2, "these flags are missing: --const N=VALUE"},
		{"M.tla --const N=4 --invariant Small", 0, "8 distinct states"},
		{"M.tla --const N=3 --invariant Small", 12, "after 3 steps"},
		{"M.tla --const N=1..2 --invariant x+1\\notin(N)", 12, "in an initial state"},
		{"M.tla --const K=3 --const N=3", 2, "no constant K"},
		{"M.tla --const N=3 --reach x+y=4", 0, "SHOWN: yes"},
		{"M.tla --const N=3 --spec Line --no-deadlock --temporal <>(x=3)", 13, "_Property1"},
		{"M.tla --config Ring.cfg --const N=9", 0, "N = 9"},
		{"sweep M.tla --const N=3..4 --invariant Small", 12, "holds"},
		{"E.tla", 0, "8 distinct states"},
		{"-config E.tla E", 0, "17 states generated, 8 distinct states found, 0 states left on queue."},
		{"-tool -config Ring M", 12, "@!@!@STARTMSG 2217:4 @!@!@\n2: <Up line 7, col 7 to line 7, col 35 of module Base>\n"},
		{"-coverage 1 E", 0, "<Reset line 9, col 1 to line 9, col 5 of module Base>: 0:2"},
		{"-fpmem 0.5 -Xmx1g E", 0, "have no effect: -fpmem -Xmx1g"},
		{"-recover 3 E", 255, "does not support TLC's flag -recover"},
		{"-dfid 3 E", 255, "There is no verdict"},
		{"-invlevel x E", 255, "expected a positive integer"},
		{"-simulate -continue E", 255, "--continue and --simulate cannot be used together"},
		{"-dumpTrace json new/trace.json -config Ring M", 12, "Invariant Small is violated"},
		{"-dumpTrace json M.tla/trace.json -config Ring M", 255, "Cannot write the counterexample"},
		{"E -workers", 255, "-workers needs a value"},
		{"-deadlock --max-depth=2 E", 255, "There is no verdict"},
		{"-dump states E", 0, "No error"},
	} {
		status, output := run(t, strings.Fields(c.line)...)
		if status != c.status || !strings.Contains(strings.ToLower(output), strings.ToLower(c.want)) {
			t.Errorf("%s: got status %d, want %d and %q in:\n%s", c.line, status, c.status, c.want, output)
		}
	}
	if dump, err := os.ReadFile("states.dump"); err != nil || strings.Count(string(dump), "State ") != 8 {
		t.Errorf("the dump is %s, %v", dump, err)
	}
}

func TestEvidenceHoldsTheInputs(t *testing.T) {
	inCopy(t)
	t.Setenv("SECRET", "not for the grader")
	write(t, "M.tla", module(`I == x <= Len(Log) /\ x < atoi(IOEnv.CASE)
P == TLCGet("stats").diameter = 5`))
	write(t, "M.cfg", "SPECIFICATION Ring INVARIANT I POSTCONDITION P")
	if status, output := run(t, "report", "M.tla", "--out", "out"); status != 0 {
		t.Fatal(output)
	}
	if evidence, err := os.ReadFile("out/evidence.json"); err != nil || strings.Contains(string(evidence), "grader") {
		t.Errorf("the evidence has a variable that the module does not name, or: %v", err)
	}
	t.Setenv("CASE", "0")
	write(t, "log.ndjson", "")
	if status, output := run(t, "verify", "out"); status != 0 {
		t.Error(output)
	}
}

func TestTraceAsJSON(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module(`N == x' = 1 - x /\ UNCHANGED y
S == x = 0 /\ y = <<{"q"}, [a |-> <<>>], 0 :> TRUE>> /\ [][N]_vars /\ WF_vars(N)
P == <>(x = 2)`))
	write(t, "M.cfg", "SPECIFICATION S PROPERTY P")
	if status, output := run(t, "-dumpTrace", "json", "trace.json", "M"); status != 13 {
		t.Fatal(output)
	}
	const (
		y        = `"y":[["q"],{"a":[]},{"0":true}]}]`
		one, two = `[1,{"x":0,` + y, `[2,{"x":1,` + y
		by       = `,{"location":{"beginLine":3,"beginColumn":6,"endLine":3,"endColumn":30,"module":"M"},"name":"N"},`
		want     = `{"counterexample":{"action":[[` + one + by + two + `],[` + two + by + one + `]],"state":[` +
			one + "," + two + `]},"vars":["x","y"]}` + "\n"
	)
	if got, err := os.ReadFile("trace.json"); string(got) != want {
		t.Errorf("got %s, %v\nwant %s", got, err, want)
	}
}

func TestJavaOverridesAreRefused(t *testing.T) {
	const get, other, ofM = "\x01\x00\x03Get", "\x01\x00\x05Other", "\x01\x00\x01M" // constants of a class file
	for _, c := range []struct {
		file, constants, config string
		status                  int
	}{
		{"M.class", get, "", 255},
		{"M.class", other, "", 10},
		{"M.class", get, "CONSTANT Get = TRUE", 0},
		{"tlc2/overrides/Impl.class", ofM + get, "", 255},
		{"tlc2/overrides/Impl.class", get, "", 10},
	} {
		t.Run(c.file, func(t *testing.T) {
			inCopy(t)
			if err := os.MkdirAll("tlc2/overrides", 0o777); err != nil {
				t.Fatal(err)
			}
			write(t, "M.tla", module("Get == FALSE\nOther == FALSE\nASSUME Get"))
			write(t, "M.cfg", "SPECIFICATION Ring "+c.config)
			write(t, c.file, "\xca\xfe\xba\xbe"+c.constants)
			status, output := run(t, "-modelcheck", "M")
			if status != c.status || strings.Contains(output, "Java override of Get") != (status == 255) {
				t.Errorf("%q: got status %d, want %d:\n%s", c.constants, status, c.status, output)
			}
		})
	}
}

func TestExitLeavesTheQueue(t *testing.T) {
	inCopy(t)
	write(t, "M.tla", module(`I == TLCSet("exit", x = 3)`))
	write(t, "M.cfg", "SPECIFICATION Endless INVARIANT I")
	if _, output := run(t, "-modelcheck", "M"); !strings.Contains(output, "7 distinct states found, 3 states left") {
		t.Error(output)
	}
}

func TestReportNeedsNoStepBeyondTheSearch(t *testing.T) {
	const exit = `I == TLCSet("exit", x = 3)`
	for _, c := range []struct {
		definitions, config string
		status              int
	}{
		{"N == x' = x + 1 /\\ y' = 6 \\div (2 - x)\nI == x < 2", "INIT Init NEXT N INVARIANT I", 12},
		{exit, "SPECIFICATION Endless INVARIANT I", 3},
		{exit + "\nP == <>(x = 9)", "SPECIFICATION Endless INVARIANT I PROPERTY P", 13},
		{exit + "\nP == TLCGet(\"distinct\") = 0", "SPECIFICATION Endless INVARIANT I POSTCONDITION P", 10},
	} {
		t.Run(c.config, func(t *testing.T) {
			inCopy(t)
			write(t, "M.tla", module(c.definitions))
			write(t, "M.cfg", c.config)
			status, output := run(t, "report", "M.tla", "--short", "--out", "out")
			if status != c.status {
				t.Errorf("got status %d, want %d:\n%s", status, c.status, output)
			}
			if status, output := run(t, "verify", "out"); status != 0 || !strings.Contains(output, "ok     verdict") {
				t.Error(output)
			}
		})
	}
}
