package main

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func repository(t *testing.T) *tree {
	t.Helper()
	tree, err := loadTree("../../..")
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func sorted(set map[string]bool) string { return strings.Join(slices.Sorted(maps.Keys(set)), " ") }

func TestSelection(t *testing.T) {
	const (
		all      = "browser commands core edits follow lab manual models modules mpi race release sim stored"
		everyRow = "all rows"
	)
	tree := repository(t)
	// Each row names some packages whose slow tests must run, some with only their quick tests, and some without any.
	for _, c := range []struct{ files, suites, models, slow, quick, none string }{
		{files: "README.md", suites: "manual", slow: "internal/dev/house", none: "explorer models/raft"},
		{files: "docs/reference/consistency.md", suites: "manual", quick: "history"},
		{files: "docs/img/new.svg internal/sim/README.md", suites: "manual", none: "internal/sim"},
		{files: "internal/conform/follow/README.md", suites: "follow manual"},
		{
			files: "models/saga/saga.go internal/report/reworded.txt", models: "saga",
			suites: "commands core edits manual models stored",
			slow:   "models/saga models cmd/mcheck internal/show/lesson", none: "models/raft internal/mirror/gate",
		},
		{
			files: "models/tcommit/TCommit.tla", models: "paxoscommit tcommit threepc twopc",
			suites: "commands core edits follow manual models stored", slow: "models/twopc",
		},
		{
			files: "history/new.go", suites: "commands core manual models modules",
			slow:  "history checktest cli cmd/mcheck models/percolator",
			quick: "internal/lab internal/dev/edits", none: "models/raft",
		},
		{files: "internal/ui/page/main.js", suites: "browser commands core manual", slow: "internal/report", none: "tla"},
		{
			files: "explorer/search.go", models: "shared",
			suites: "commands core edits follow manual models modules mpi race stored",
			slow:   "explorer models/saga internal/tla", quick: "internal/lab", none: "internal/base/safe",
		},
		{
			files: "cli/next.go", models: "shared", suites: "commands core edits manual modules race release stored",
			slow: "cmd/mcheck internal/dev/house", none: "explorer",
		},
		{files: "internal/tla/smt/new_test.go", suites: "core", slow: "internal/tla/smt", none: "internal/prove/allsizes"},
		{files: "internal/ui/render/testdata/election.dot", suites: "core manual modules", slow: "internal/show/draw"},
		{files: "internal/dev/edits/testdata/edits.json", suites: "edits", models: everyRow},
		{files: "cmd/mcheck/testdata/simverdicts/sim.txt", suites: "commands sim", slow: "simnet"},
		{files: "internal/lab/inside/new.go", suites: "lab modules", slow: "internal/lab internal/job/grade"},
		{files: "examples/kv/kv.go", suites: "manual modules sim"},
		{files: "mpi/go.mod", suites: "modules mpi"},
		{files: "go.mod", suites: all, models: everyRow, slow: "quorum simnet"},
		{files: "README.md unknown/file.txt", suites: all, models: everyRow},
	} {
		p := tree.planFor(strings.Fields(c.files))
		models := sorted(p.models)
		if p.everyRow {
			models = everyRow
		}
		if sorted(p.suites) != c.suites || models != c.models {
			t.Errorf("%s selects the suites %q and the models %q; want %q and %q",
				c.files, sorted(p.suites), models, c.suites, c.models)
		}
		for want, dirs := range map[tier]string{slow: c.slow, quick: c.quick, 0: c.none} {
			for _, dir := range strings.Fields(dirs) {
				if got := p.tiers[dir]; got != want || tree.packages[dir] == nil {
					t.Errorf("%s: %s is in tier %d; want %d", c.files, dir, got, want)
				}
			}
		}
	}
}

func TestEveryPackageIsTestedAfterItsOwnChangeAndInAWholeRun(t *testing.T) {
	tree := repository(t)
	whole := tree.wholePlan()
	for dir, p := range tree.packages {
		own := tree.planFor([]string{filepath.ToSlash(filepath.Join(dir, "new.go"))})
		if p.hasTests && (own.tiers[dir] != slow || whole.tiers[dir] != slow) || !own.changed[dir] {
			t.Errorf("%s is left out", dir)
		}
	}
}

// A path that was renamed would no longer select its suite.
func TestSuitePathsExist(t *testing.T) {
	tree := repository(t)
	for _, r := range tree.rules {
		for _, pattern := range r.paths {
			if found, _ := filepath.Glob(filepath.Join(tree.root, pattern)); found == nil {
				t.Errorf("no file matches %s", pattern)
			}
		}
	}
}

func TestChangedFiles(t *testing.T) {
	dir := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "bash", "-ec", `
		commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm change; }
		git init -q -b main && mkdir .ci && for file in same edited moved; do echo $file >$file; done && commit
		git tag base && mv moved 'new place' && touch committed .ci/base && commit
		echo more >>edited && touch untracked`)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	if err := cmd.Run(); err != nil {
		t.Fatal(err)
	}
	want := []string{"committed", "edited", "moved", "new place", "untracked"}
	if got, known := changedSince(dir, "base"); !known || !slices.Equal(got, want) {
		t.Errorf("got %q, %t; want %q", got, known, want)
	}
	for _, commit := range []string{"", "0123456789"} {
		if _, known := changedSince(dir, commit); known {
			t.Errorf("the commit %q is said to be known", commit)
		}
	}
}
