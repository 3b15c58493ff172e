package cli_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// The submissions share a module, because Go compiles the simulator again for each one.
func TestLabTests(t *testing.T) {
	slowtest.Skip(t)
	kvLabs(t, "none", "caches", "duplicates", "broken", "hoards", "spins")
	t.Run("keeps an earlier drawing", testLabKeepsAnEarlierDrawing)
	t.Run("stale read", testLabStaleRead)
	t.Run("as JSON", testLabTestsAsJSON)
	t.Run("of many", testLabTestsOfMany)
}

// kvLabs enters a new module with a submission for each bug of testdata/kvlab, in BUG/kv.
func kvLabs(t *testing.T, bugs ...string) {
	sums, err := os.ReadFile("../go.sum")
	own, err2 := os.ReadFile("../go.mod")
	if err := errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}
	module := fmt.Sprintf("module example.com/lab\n\ngo 1.25\n\nrequire %s\n",
		regexp.MustCompile(`github.com/anishathalye/porcupine \S+`).Find(own))
	root := t.TempDir()
	if err := errors.Join(
		os.CopyFS(filepath.Join(root, "labrpc"), os.DirFS("../examples/lab/src/labrpc")),
		os.WriteFile(filepath.Join(root, "go.mod"), []byte(module), 0o666),
		os.WriteFile(filepath.Join(root, "go.sum"), sums, 0o666),
	); err != nil {
		t.Fatal(err)
	}
	for _, bug := range bugs {
		dir, constant := filepath.Join(root, bug), fmt.Sprintf("package kv\n\nconst bug = %q\n", bug)
		if bug == "broken" {
			constant = "package kv\n"
		}
		if err := errors.Join(
			os.CopyFS(filepath.Join(dir, "kv"), os.DirFS("testdata/kvlab")),
			os.WriteFile(filepath.Join(dir, "kv", "bug.go"), []byte(constant), 0o666),
		); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(root)
}

func runLabTests(t *testing.T, status int, args ...string) string {
	t.Helper()
	var out, errs bytes.Buffer
	program := cli.Program{Commands: []cli.Command{cli.Lab}}
	args = append([]string{"mcheck", "lab", "--quiet", "--workers", "1", "--count", "2"}, args...)
	if got := program.Run(t.Context(), args, nil, &out, &errs); got != status {
		t.Fatalf("%q: status %d, expected %d\n%s%s", args, got, status, &out, &errs)
	}
	return out.String()
}

// junitCases returns each case of a JUnit file as "suite case result".
func junitCases(t *testing.T, name string) (cases []string) {
	var report struct {
		Suites []struct {
			Name  string `xml:"name,attr"`
			Cases []struct {
				Name   string                     `xml:"name,attr"`
				Result struct{ XMLName xml.Name } `xml:",any"`
			} `xml:"testcase"`
		} `xml:"testsuite"`
	}
	text, err := os.ReadFile(name)
	if err := errors.Join(err, xml.Unmarshal(text, &report)); err != nil {
		t.Fatal(err)
	}
	for _, s := range report.Suites {
		for _, c := range s.Cases {
			cases = append(cases, strings.TrimSpace(s.Name+" "+c.Name+" "+c.Result.XMLName.Local))
		}
	}
	return cases
}

func testLabKeepsAnEarlierDrawing(t *testing.T) {
	if err := os.WriteFile("mine.svg", []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	runLabTests(t, 0, "none/kv", "--tests", "TestReliable", "--count", "1", "--svg", "mine.svg")
	if text, err := os.ReadFile("mine.svg"); string(text) != "mine" {
		t.Errorf("the file has %q, %v", text, err)
	}
}

// A read that misses the client's own write is invoked at the simulated instant at which the write returns.
func testLabStaleRead(t *testing.T) {
	text := runLabTests(t, 12, "caches/kv", "--tests", "TestReliable", "--out", "page", "--dot", "history.dot")
	page, err := os.ReadFile("page/index.html")
	dot, err2 := os.ReadFile("history.dot")
	if err := errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Append('k', '<0>') -> OK", "Get('k') -> ''", "2 operations contradict each other"} {
		if !strings.Contains(text, want) {
			t.Errorf("the output lacks %q:\n%s", want, text)
		}
	}
	if !bytes.Contains(page, []byte("2 operations contradict")) || !bytes.Contains(page, []byte("data:image/svg")) {
		t.Errorf("the page lacks the conflict or its diagram:\n%.2000s", page)
	}
	if !bytes.Contains(dot, []byte("impossible")) {
		t.Errorf("the drawing marks no operation:\n%s", dot)
	}
}

func testLabTestsAsJSON(t *testing.T) {
	var got struct {
		Verdict, Property, Message, Text string
		Status, Runs, Seed               int
		Tests                            []struct {
			Name, Verdict      string
			Runs, Failed, Seed int
			Skipped            bool
		}
	}
	text := runLabTests(t, 12, "duplicates/kv", "--tests", "Test", "--json", "--junit", "out.xml")
	if err := json.Unmarshal([]byte(text), &got); err != nil {
		t.Fatal(err)
	}
	const want = "FAILED Linearizability 12 4 1 " +
		"[{TestReliable PASSED 2 0 0 false} {TestUnreliable FAILED 2 2 1 false} {TestSkips INCOMPLETE 0 0 0 true}]"
	if s := fmt.Sprintln(got.Verdict, got.Property, got.Status, got.Runs, got.Seed, got.Tests); s != want+"\n" {
		t.Errorf("got %sexpected %s", s, want)
	}
	appended := regexp.MustCompile(`Append\('k', '(<\d+>)'\)`).FindAllStringSubmatch(got.Text, -1)
	if len(appended) != 1 || !strings.Contains(got.Text, appended[0][1]+appended[0][1]+"'") {
		t.Errorf("expected one append and a read that has its value twice:\n%s", got.Text)
	}
	cases := []string{
		"duplicates/kv TestReliable", "duplicates/kv TestUnreliable failure", "duplicates/kv TestSkips skipped",
	}
	if got := junitCases(t, "out.xml"); !slices.Equal(got, cases) {
		t.Errorf("JUnit has %q, expected %q", got, cases)
	}
}

// A submission that does not compile, exhausts memory or never finishes costs only its own row.
func testLabTestsOfMany(t *testing.T) {
	text := runLabTests(t, 12, "--tests", "TestReliable", "--mem", "256MiB", "--junit", "out.xml",
		"broken/kv", "hoards/kv", "spins/kv", "absent", "none/kv")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(rows) != 6 {
		t.Fatalf("%v\n%s", err, text)
	}
	for i, want := range [][2]string{ // submission, verdict, status, tests passed, tests; and part of the message
		{"broken/kv FAILED 1 0 0", "undefined: bug"},
		{"hoards/kv INCOMPLETE 3 0 1", "memory limit"},
		{"spins/kv FAILED 12 0 1", "did not finish"},
		{"absent ERROR 1 0 0", "neither a directory"},
		{"none/kv PASSED 0 1 1", ""},
	} {
		row := rows[i+1]
		if strings.Join(slices.Concat(row[:3], row[6:8]), " ") != want[0] || !strings.Contains(row[10], want[1]) {
			t.Errorf("row %q, expected %q", row, want)
		}
	}
	cases := []string{
		"broken/kv simulated runs failure", "hoards/kv TestReliable error",
		"spins/kv TestReliable failure", "absent simulated runs error", "none/kv TestReliable",
	}
	if got := junitCases(t, "out.xml"); !slices.Equal(got, cases) {
		t.Errorf("JUnit has %q, expected %q", got, cases)
	}
}
