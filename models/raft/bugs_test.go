package raft_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

// TestBugs begins Figure 8 in its last steps; see TestFigure8IsShortest.
func TestBugs(t *testing.T) {
	slowtest.Skip(t)
	modeltest.Bugs(t, &raft.Protocol, map[string][]string{raft.CommitOldTerm: labels(t, "commit-old-term.trace")[:28]})
}

// TestFigure8IsShortest finds the counterexample from the initial state, after as many steps.
func TestFigure8IsShortest(t *testing.T) {
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("takes a third of a minute")
	}
	r := check(t, constants(t, nil, raft.CommitOldTerm), explorer.CheckOptions{})
	if v := r.Violation(); v == nil || len(v.Trace) != 1+len(labels(t, "commit-old-term.trace")) {
		t.Errorf("%s, want a violation after as many steps as commit-old-term.trace has", found(r))
	}
}

// TestMistakesOfLabs: a departure from Figure 2 in a lab's Raft is serious because the model
// that makes the same mistake violates a safety property.
func TestMistakesOfLabs(t *testing.T) {
	for _, m := range figure2.Mistakes {
		if m.Bug != "" && !slices.ContainsFunc(raft.Protocol.Bugs, func(b catalog.Bug) bool {
			return b.Name == m.Bug && !strings.HasPrefix(b.Violates, "Eventually")
		}) {
			t.Errorf("%s: no bug %s violates safety", m.Name, m.Bug)
		}
	}
}

// labels reads the steps of a trace in testdata.
func labels(t *testing.T, file string) []string {
	t.Helper()
	f, err := os.Open(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	saved, err := display.ReadTrace(f)
	if err != nil {
		t.Fatal(err)
	}
	return saved.Labels
}

// TestFigure8: from (c) on, the search finds (d), with and without reductions and
// equally soon. In the correct protocol the same prefix leads to no violation.
func TestFigure8(t *testing.T) {
	slowtest.Skip(t)
	c := constants(t, nil, raft.CommitOldTerm)
	opts := explorer.CheckOptions{Options: explorer.Options{From: labels(t, "figure8c.txt"), MaxStates: 500_000}}
	reduced := check(t, c, opts)
	opts.NoReduction = true
	unreduced := check(t, c, opts)
	if got, want := found(reduced), found(unreduced); got != want || reduced.Verdict != explorer.Violated {
		t.Errorf("reduced %s, unreduced %s, want the same violation", got, want)
	}
	c.Bug = ""
	opts = explorer.CheckOptions{
		Options:    explorer.Options{From: opts.From},
		Properties: []string{"ElectionSafety", "LogMatching", "LeaderCompleteness", "StateMachineSafety"},
	}
	if r := check(t, c, opts); r.Verdict != explorer.Incomplete ||
		!strings.HasPrefix(r.Reason, "only the states reachable after the 28 given steps") {
		t.Errorf("correct protocol: %s (%s), want that nothing is violated from here on", found(r), r.Reason)
	}
}

func found(r *explorer.Result) string { return modeltest.Found(r) }

func constants(t *testing.T, given map[string]int, bug string) catalog.Constants {
	t.Helper()
	return modeltest.Constants(t, &raft.Protocol, given, bug)
}

func model(t *testing.T, c catalog.Constants) spec.Checkable {
	t.Helper()
	return modeltest.Model(t, &raft.Protocol, c)
}

func check(t *testing.T, c catalog.Constants, opts explorer.CheckOptions) *explorer.Result {
	t.Helper()
	return modeltest.Check(t, &raft.Protocol, c, opts)
}
