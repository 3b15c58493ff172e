package cli_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestLabFormats reads the results of a submission that votes twice, and of one that does not compile, as JSON, CSV
// and JUnit XML.
func TestLabFormats(t *testing.T) {
	slowtest.Skip(t)
	example, err := filepath.Abs("../examples/lab")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, name := range []string{"votes", "=broken"} {
		if err := os.CopyFS(name, os.DirFS(filepath.Join(example, "src"))); err != nil {
			t.Fatal(err)
		}
	}
	git := exec.CommandContext(t.Context(), "git", "apply", filepath.Join(example, "mistakes", "double-vote.diff"))
	git.Dir = "votes"
	if out, err := git.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if err := os.WriteFile("=broken/raft1/x.go", []byte("package raft\n\nvar _ = missing\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	t.Run("page", testLabPage) // here, because Go compiles the simulator again for each checkout
	run := func(args ...string) []byte {
		var out, errs bytes.Buffer
		program := cli.Program{Commands: []cli.Command{cli.Lab}}
		args = append([]string{"mcheck", "lab", "--quiet", "--workers", "1"}, args...)
		if status := program.Run(t.Context(), args, nil, &out, &errs); status != 12 {
			t.Fatalf("%q: status %d, expected 12\n%s%s", args, status, &out, &errs)
		}
		return out.Bytes()
	}

	var one map[string]any
	if err := json.Unmarshal(run("--json", "votes"), &one); err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]any{
		"submission": "votes", "verdict": "VIOLATED", "status": 12.0, "property": "Election Safety",
	} {
		if one[key] != want {
			t.Errorf("JSON: %s is %v, expected %v", key, one[key], want)
		}
	}
	seed, _ := one["seed"].(float64)
	if text, _ := one["text"].(string); seed < 1 || !strings.Contains(text, "VIOLATED: Election Safety") {
		t.Fatalf("JSON lacks the seed or the text: %v", one)
	}

	first := strconv.Itoa(int(seed))
	rows, err := csv.NewReader(bytes.NewReader(run("--seed", first, "--junit", "out.xml", "=broken", "votes"))).ReadAll()
	if err != nil || len(rows) != 3 {
		t.Fatalf("CSV: %q, %v", rows, err)
	}
	for i, want := range [][]string{
		{"submission", "verdict", "status", "property", "seed"},
		{"'=broken", "FAILED", "1", "", ""},
		{"votes", "VIOLATED", "12", "Election Safety", first},
	} {
		if !slices.Equal(rows[i][:len(want)], want) {
			t.Errorf("CSV: row %d is %q, expected it to begin with %q", i, rows[i], want)
		}
	}

	var report struct {
		Suites []struct {
			Name     string `xml:"name,attr"`
			Failures []struct {
				Message string `xml:"message,attr"`
			} `xml:"testcase>failure"`
		} `xml:"testsuite"`
	}
	text, err := os.ReadFile("out.xml")
	if err != nil {
		t.Fatal(err)
	}
	if err := xml.Unmarshal(text, &report); err != nil || len(report.Suites) != 2 {
		t.Fatalf("JUnit: %v\n%s", err, text)
	}
	for i, want := range [][2]string{{"=broken", "undefined: missing"}, {"votes", "both lead term"}} {
		s := report.Suites[i]
		if s.Name != want[0] || len(s.Failures) != 1 || !strings.Contains(s.Failures[0].Message, want[1]) {
			t.Errorf("JUnit: suite %d is %+v, expected %q", i, s, want)
		}
	}
}
