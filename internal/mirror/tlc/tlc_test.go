package tlc

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
)

const sample = `\* prose
SPECIFICATION Spec

CONSTANTS
  Server  = {s1, s2}
  Kind    = "none"
  Fast    = FALSE
  Bug     = "none"
  MaxTerm = 2
  Timeout <- MCTimeout

INVARIANTS
  TypeOK
  Safe

PROPERTY
  GrowsProp

CONSTRAINT Bounds
CHECK_DEADLOCK FALSE
`

func sampled(config string) *catalog.Entry {
	return &catalog.Entry{
		Name: "sampled",
		Params: []catalog.Param{
			{Name: "nodes", Max: 9}, {Name: "terms", Max: 9}, {Name: "kind", Choices: []string{"set", "bag"}}, {Name: "fast", Switch: true},
		},
		TLA: &catalog.TLAModule{
			Files: fstest.MapFS{"Sample.cfg": {Data: []byte(config)}}, Module: "Sample", Bug: "Bug",
			Constants: map[string]catalog.TLAConstant{
				"nodes": catalog.AsSet("Server", "s"), "terms": catalog.AsValue("MaxTerm"), "kind": catalog.AsValue("Kind"), "fast": catalog.AsValue("Fast"),
			},
		},
	}
}

func jobOf(config string, properties []string) *Job {
	return &Job{
		Entry: sampled(config), Properties: properties,
		Constants: catalog.Constants{Values: map[string]int{"nodes": 3, "terms": 4, "kind": 1, "fast": 1}, Bug: "odd"},
	}
}

const constants = `SPECIFICATION Spec
CONSTANT Server = {s1, s2, s3}
CONSTANT Kind = "bag"
CONSTANT Fast = TRUE
CONSTANT Bug = "odd"
CONSTANT MaxTerm = 4
CONSTANT Timeout <- MCTimeout
`

func TestConfig(t *testing.T) {
	for _, row := range []struct {
		properties []string
		want       string
	}{
		{nil, "INVARIANT TypeOK\nINVARIANT Safe\nPROPERTY GrowsProp\n"},
		{[]string{}, ""},
		{[]string{"Safe"}, "INVARIANT Safe\n"},
		{[]string{"Grows", "TypeOK"}, "INVARIANT TypeOK\nPROPERTY GrowsProp\n"},
	} {
		got, err := jobOf(sample, row.properties).Config()
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(constants+row.want+"CONSTRAINT Bounds\nCHECK_DEADLOCK FALSE\n", got); diff != "" {
			t.Errorf("%q (-want +got)\n%s", row.properties, diff)
		}
	}
}

func TestConfigInAnyLayout(t *testing.T) {
	want, err := jobOf(sample, []string{"Safe"}).Config()
	if err != nil {
		t.Fatal(err)
	}
	oneLine := "(* prose *) " + strings.Join(strings.Fields(strings.TrimPrefix(sample, `\* prose`)), " ")
	if got, err := jobOf(oneLine, []string{"Safe"}).Config(); got != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestConfigRefuses(t *testing.T) {
	without := strings.Replace(sample, "  MaxTerm = 2\n", "", 1)
	unknown := jobOf(sample, nil)
	unknown.Entry.Params = append(unknown.Entry.Params, catalog.Param{Name: "colors"})
	moduleless := jobOf(sample, nil)
	moduleless.Entry.TLA = nil
	bugless := jobOf(sample, nil)
	bugless.Entry.TLA.Bug = ""
	for says, job := range map[string]*Job{
		"no property Unsafe":                       jobOf(sample, []string{"Unsafe"}),
		"no line for the constants map[MaxTerm:4]": jobOf(without, nil),
		"expected a keyword":                       jobOf("Server = {s1}\n", nil),
		"has no CONSTANT for parameter colors":     unknown,
		"model sampled has no TLA+ module":         moduleless,
		"Sample does not support injected bugs":    bugless,
	} {
		if _, err := job.Config(); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("error %v, want %q in it", err, says)
		}
	}
}

// lively is a model with a module for what happens eventually; if it is slow, that is all
// there is.
func lively(properties []string, fast int, symmetry bool) *Job {
	j := jobOf(sample, properties)
	j.Constants.Values["fast"], j.Symmetry = fast, symmetry
	j.Entry.TLA.Files = fstest.MapFS{
		"Sample.cfg":     {Data: []byte(sample)},
		"SampleLive.cfg": {Data: []byte("SPECIFICATION LiveSpec\nCONSTANTS\nServer = {s1}\nBug = \"none\"\nINVARIANT\nSafe\nPROPERTY\nDone\n")},
	}
	j.Entry.TLA.Live = &catalog.LiveModule{
		Module: "SampleLive", Temporal: []string{"Done"}, Alone: func(c catalog.Constants) bool { return !c.Bool("fast") },
		Constants: map[string]catalog.TLAConstant{
			"nodes": catalog.AsSet("Server", "s"), "terms": catalog.Unread(), "kind": catalog.Unread(), "fast": catalog.Unread(),
		},
	}
	return j
}

func TestLive(t *testing.T) {
	const header = "SPECIFICATION LiveSpec\nCONSTANT Server = {s1, s2, s3}\nCONSTANT Bug = \"odd\"\n"
	const safe, done = "INVARIANT Safe\n", "PROPERTY Done\n"
	for _, row := range []struct {
		job    *Job
		module string
		want   string
	}{
		{lively([]string{"Done"}, 1, false), "SampleLive", header + done},
		{lively([]string{"Done", "Safe"}, 0, false), "SampleLive", header + safe + done},
		{lively(nil, 0, true), "SampleLive", header + safe},
		{lively([]string{}, 1, false), "Sample", constants},
	} {
		got, err := row.job.Config()
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(row.want, got); !strings.HasPrefix(got, row.want) || row.job.Module() != row.module {
			t.Errorf("%q on %s (-want +got):\n%s", row.job.Properties, row.job.Module(), diff)
		}
	}
	_, err := lively([]string{"Done"}, 1, true).Config()
	if err == nil || !strings.Contains(err.Error(), "symmetry to check a temporal property (Done)") {
		t.Errorf("error %v, want none of symmetry with a temporal property", err)
	}
}

func TestRead(t *testing.T) {
	for text, want := range map[string]Outcome{
		"No error has been found.\n" +
			"7 states generated, 5 distinct states found, 0 states left on queue.\n" +
			"The depth of the complete state graph search is 3.\n": {Distinct: 5, Generated: 7, Depth: 3},
		"Error: Invariant Safe is violated.\nState 1: x\nState 2: y\n":                   {Violated: "Safe", Depth: 2},
		"Error: Invariant Safe is violated by the initial state:\nx = 1\n":               {Violated: "Safe", Depth: 1},
		"Error: Action property GrowsProp is violated.\nState 1: x\nState 2: y\n":        {Violated: "Grows", Depth: 2},
		"Error: Temporal property Done was violated.\nState 1: x\nState 2: Stuttering\n": {Violated: "Done"},
		"Error: Deadlock reached.\nError: The behavior is:\nState 1: x\n":                {Violated: Deadlock, Depth: 1},
		"7 states generated, 5 distinct states found, 2 states left on queue.\n":         {},
		"Error: Could not find the module.\n":                                            {},
		"7 states generated, 5 distinct states found, 0 states left on queue.\nx\n":      {},
	} {
		if got, ok := read(text); got != want || ok != (want != Outcome{}) {
			t.Errorf("%q: %v, want %v", text, got, want)
		}
	}
}

// TestFailure: an incomplete tla2tools.jar makes Java complain, and not TLC.
func TestFailure(t *testing.T) {
	for text, want := range map[string]string{
		"TLC2\nError: Could not find the module.\nError: more\n":                        "Could not find the module.",
		"Exception in thread \"main\" java.lang.NoClassDefFoundError: x/Y\n\tat tlc2\n": "java.lang.NoClassDefFoundError: x/Y",
	} {
		if got := failure(text).What; got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestVersionOf(t *testing.T) {
	for text, want := range map[string]string{
		"TLC2 Version 2.19 of 08 August 2024 (rev: 5a47802)\nRunning\n": "TLC2 Version 2.19 of 08 August 2024 (rev: 5a47802)",
		"TLC2 Version 2026.11.22.215200\nRunning\n":                     "TLC2, built without a version",
		"Running\n": "TLC2, built without a version",
	} {
		if got := versionOf(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

// Java runs in a temporary directory.
func TestClassPathIsAbsolute(t *testing.T) {
	t.Chdir(t.TempDir())
	here, _ := os.Getwd()
	file := &fstest.MapFile{Mode: 0o777}
	files := fstest.MapFS{"bin/java": file, "bin/java.exe": file, "lib/tla2tools.jar": file}
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
	t.Setenv("JAVA_HOME", here)
	for path, exists := range map[string]bool{"lib/tla2tools.jar": true, "lib/*": true, "none/*": false} {
		t.Setenv("TLA2TOOLS", path)
		if found, err := Find(); (err == nil) != exists || exists && found.classPath != filepath.Join(here, path) {
			t.Errorf("%s: got %+v, %v", path, found, err)
		}
	}
}
