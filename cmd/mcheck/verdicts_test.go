package main

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// A verdictCase is a command line and its exit status.
type verdictCase struct {
	status int
	line   string
}

// verdictGroups has a passing and a failing input for each command with a verdict. The cases of a group share a
// directory, which has the files of the script with the group's name.
var verdictGroups = []struct {
	script  string
	needs   string // a program; such a group is slow
	prepare func(t *testing.T, root string)
	cases   []verdictCase
}{
	{script: "status", cases: []verdictCase{
		{0, "zoo check holds"}, {1, "zoo check panics"}, {3, "zoo check holds --max-states 2"},
		{10, "zoo check assumes --n 4"}, {11, "zoo check deadlock"}, {12, "zoo check both --continue"},
		{13, "zoo check stalls --liveness"}, {14, "zoo check unreachable"},
		{0, "mcheck simulate twopc --show AllCommit"}, {3, "zoo simulate holds --walks 5 --seeds 2"},
		{12, "zoo simulate unsafe --seeds 2"},
		{0, "mcheck sweep twopc --rms 1..2"}, {10, "zoo sweep assumes --n 3..4"},
		{12, "mcheck sweep twopc --rms 2..3 --bug lost-vote"},
		{0, "zoo estimate holds"}, {3, "mcheck estimate twopc --rms 16 --timeout 1ms"},
		{0, "mcheck fairness twopc --property Termination --rms 1"}, {13, "zoo fairness circles --property Settles"},
		{0, "zoo explain unsafe"}, {1, "zoo explain holds"},
		{0, "mcheck induct twopc --rms 2"}, {12, "mcheck induct twopc --rms 2 --without PreparedLeftWorking"},
		{0, "mcheck prove twopc --obligation AllCommit"}, {12, "zoo prove argued"}, {15, "zoo prove stale"},
	}},
	{script: "replay", prepare: func(t *testing.T, _ string) {
		runCase(t, verdictCase{0, "mcheck sweep twopc --rms 1..2 --shard 1/1 --shard-dir whole"})
		runCase(t, verdictCase{0, "mcheck sweep twopc --rms 1..2 --shard 1/2 --shard-dir half"})
		runCase(t, verdictCase{0, "zoo simulate unsafe --seeds 2 --shard 1/1 --shard-dir found"})
		writeFile(t, "unsafe.json", runCase(t, verdictCase{12, "zoo check unsafe --json"}))
		writeFile(t, "astray.txt", "NoSuchStep\n")
	}, cases: []verdictCase{
		{0, "zoo resume holds"}, {12, "zoo resume unsafe"},
		{0, "mcheck merge whole"}, {3, "mcheck merge half"}, {12, "zoo merge found"},
		{0, "zoo replay unsafe unsafe.json"}, {2, "zoo replay unsafe astray.txt"},
	}},
	{script: "mirror", prepare: func(t *testing.T, _ string) {
		for name, assumption := range map[string]string{"Right": "1 < 2", "Wrong": "2 < 1", "Broken": "1 <"} {
			writeFile(t, name+".tla", "---- MODULE "+name+" ----\nEXTENDS Naturals\nASSUME "+assumption+"\n====\n")
			writeFile(t, name+".cfg", "")
		}
	}, cases: []verdictCase{
		{0, "mcheck check Right.tla"}, {10, "mcheck check Wrong.tla"}, {2, "mcheck check Broken.tla"},
		{0, "mcheck mirror consensus --values 2 --module Pick.tla --action Choose=Pick"},
		{15, "mcheck mirror consensus --values 2 --module Pick --config Three.cfg --action Choose=Pick"},
		{3, "mcheck mirror twopc --max-states 5"},
	}},
	{script: "follow", cases: []verdictCase{
		{0, "mcheck follow raft votes.log --bug stale-response"}, {12, "mcheck follow raft votes.log"},
	}},
	{script: "history", cases: []verdictCase{
		{0, "mcheck history register.edn --spec register"}, {12, "mcheck history stale.edn --spec register"},
		{3, "mcheck history stale.edn --spec register --timeout 1ns"},
	}},
	{script: "report", needs: "go", prepare: func(t *testing.T, _ string) {
		runCase(t, verdictCase{0, "zoo report holds --short --out honest"})
		evidence, err := os.ReadFile("honest/evidence.json")
		check(t, err)
		writeFile(t, "forged/evidence.json", strings.Replace(string(evidence), `"distinct": `, `"distinct": 1`, 1))
	}, cases: []verdictCase{
		{0, "zoo report holds --short --out passed"}, {12, "zoo report unsafe --short --out failed"},
		{0, "zoo verify honest"}, {16, "zoo verify forged"},
	}},
	{script: "allsizes", needs: "z3", cases: []verdictCase{
		{0, "mcheck prove Lock.tla --all-sizes --lemma Inv"}, {12, "mcheck prove Lock.tla --all-sizes"},
	}},
	{script: "tlc", needs: "sh", prepare: func(t *testing.T, _ string) {
		dir, err := os.Getwd()
		check(t, errors.Join(err, os.Chmod("bin/java", 0o755))) // it writes what TLC would for three participants
		t.Setenv("JAVA_HOME", dir)
		t.Setenv("WORK", dir)
		t.Setenv("TLA2TOOLS", "tla2tools.jar")
	}, cases: []verdictCase{{0, "mcheck tlc twopc --rms 3"}, {15, "mcheck tlc twopc --rms 2"}}},
	{script: "sim", needs: "go", prepare: func(t *testing.T, root string) {
		check(t, exec.CommandContext(t.Context(), "go", "mod", "edit", "-replace", "github.com/mcheck/mcheck="+root).Run())
	}, cases: []verdictCase{
		{0, "mcheck sim ./leak --run Prompt --seeds 1"}, {11, "mcheck sim ./leak --run Janitor --seeds 1"},
	}},
	{script: "submission", needs: "go", prepare: func(t *testing.T, root string) {
		check(t, os.CopyFS("good", os.DirFS(filepath.Join(root, "examples/lab/src"))))
		check(t, os.CopyFS("store/labrpc", os.DirFS("good/labrpc")))
		check(t, os.CopyFS("store/kv", os.DirFS(filepath.Join(root, "cli/testdata/kvlab"))))
		writeFile(t, "store/kv/bug.go", "package kv\n\nconst bug = \"\"\n")
		sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
		check(t, err)
		writeFile(t, "store/go.sum", string(sums))
		checker := regexp.MustCompile(`github.com/anishathalye/porcupine [^\s/]+`).Find(sums)
		writeFile(t, "store/go.mod", "module example.com/lab\n\ngo 1.25\n\nrequire "+string(checker)+"\n")
	}, cases: []verdictCase{
		{0, "mcheck lab store/kv --tests TestReliable --count 1"},
		{3, "mcheck lab good --seeds 1"}, {1, "mcheck lab absent"},
	}},
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(name), 0o777))
	check(t, os.WriteFile(name, []byte(text), 0o666))
}

// runCase checks the status of a command line with more flags, and returns its standard output.
func runCase(t *testing.T, c verdictCase, flags ...string) string {
	t.Helper()
	var out, errs strings.Builder
	args := append(strings.Fields(c.line), flags...)
	if args[1] == "resume" { // which uses up its checkpoint; the directory has the name of the model
		check(t, os.RemoveAll(args[2]))
		runCase(t, verdictCase{3, "zoo check " + args[2] + " --max-states 1 --checkpoint " + args[2]})
	}
	if got := programs[args[0]].Run(t.Context(), args, strings.NewReader(""), &out, &errs); got != c.status {
		t.Errorf("%s: status %d, want %d\n%s%s", strings.Join(args, " "), got, c.status, &out, &errs)
	}
	return out.String()
}

// checkFormats runs a case as text, as JSON and with JUnit.
func checkFormats(t *testing.T, c verdictCase) {
	t.Helper()
	isError := slices.Contains([]int{1, 2, 10}, c.status) // which may be only a line on standard error
	if text := runCase(t, c); !isError && (text == "" || json.Valid([]byte(text))) {
		t.Errorf("%s: expected text, got %q", c.line, text)
	}
	flags := []string{"--json", "--mem", "8GiB"}
	if strings.Contains(c.line, " merge ") { // the limits are those of the shards
		flags = flags[:1]
	}
	out := runCase(t, c, flags...)
	if !json.Valid([]byte(out)) && (out != "" || !isError) {
		t.Errorf("%s --json: expected JSON, got %q", c.line, out)
	}
	file := filepath.Join(t.TempDir(), "junit.xml")
	runCase(t, c, "--junit", file)
	data, err := os.ReadFile(file)
	check(t, err)
	var junit struct {
		Cases []struct {
			Failure *string `xml:"failure"`
			Error   *string `xml:"error"`
		} `xml:"testsuite>testcase"`
	}
	check(t, xml.Unmarshal(data, &junit))
	passed := true
	for _, test := range junit.Cases {
		passed = passed && test.Failure == nil && test.Error == nil
	}
	// The documented exception: random runs of a lab that find nothing are UNDECIDED, with status 3, and pass.
	want := c.status == 0 || strings.Contains(out, `"verdict": "UNDECIDED"`)
	if len(junit.Cases) == 0 || passed != want || strings.Contains(string(data), "the run did not finish") {
		t.Errorf("%s: the JUnit file does not agree with status %d:\n%s", c.line, c.status, data)
	}
}

func TestEveryFormatHasOneStatus(t *testing.T) {
	root, err := filepath.Abs("../..")
	check(t, err)
	for _, g := range verdictGroups {
		t.Run(g.script, func(t *testing.T) {
			if g.needs != "" {
				slowtest.Skip(t)
				if _, err := exec.LookPath(g.needs); err != nil {
					t.Skip(err)
				}
			}
			archive, err := txtar.ParseFile("testdata/" + g.script + ".txtar")
			check(t, err)
			t.Chdir(t.TempDir())
			for _, f := range archive.Files {
				writeFile(t, f.Name, string(f.Data))
			}
			if g.prepare != nil {
				g.prepare(t, root)
			}
			for _, c := range g.cases {
				checkFormats(t, c)
			}
		})
	}
}

// A new command must be added to verdictGroups, or be named here as one without a verdict.
func TestEveryVerdictCommandHasCases(t *testing.T) {
	without := []string{"completion", "explore", "export", "graph", "help", "list", "mcp", "new", "version"}
	passes, fails := map[string]bool{}, map[string]bool{}
	for _, g := range verdictGroups {
		for _, c := range g.cases {
			name := strings.Fields(c.line)[1]
			passes[name], fails[name] = passes[name] || c.status == 0, fails[name] || c.status != 0
		}
	}
	for _, c := range listedCommands(t) {
		if !slices.Contains(without, c.name) && (!passes[c.name] || !fails[c.name]) {
			t.Errorf("%s needs a passing and a failing case", c.name)
		}
	}
}
