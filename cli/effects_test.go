package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// The model is in a program of its own, since the functions of mcheck's packages are not inspected.
func TestEveryCommandInspectsTheModel(t *testing.T) {
	slowtest.Skip(t)
	if _, err := os.ReadDir("testdata/lease"); err != nil { // Go's test cache then notices a change of the program
		t.Fatal(err)
	}
	dir := t.TempDir()
	program := filepath.Join(dir, "lease.exe")
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-w", "-o", program, "./testdata/lease")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	run := func(line string, status int, says string, env ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), program, strings.Fields(line)...)
		cmd.Dir, cmd.Stdin = dir, strings.NewReader("Finish(0)\n")
		cmd.Env = append(cmd.Environ(), env...)
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != status || !strings.Contains(string(out), says) {
			t.Errorf("%s: %v; want status %d and %q:\n%s", line, err, status, says, out)
		}
	}
	// Without the go command and the cache nothing is inspected, as in an earlier release.
	blind := []string{"PATH=", "XDG_CACHE_HOME=" + dir, "HOME=" + dir, "LocalAppData=" + dir}
	run("fairness", statusHolds, "not checked for time", blind...)
	run("report --short --liveness --out old", statusHolds, "HOLDS", blind...)
	run("prove --init --write-up old.md", statusHolds, "not checked for time", blind...)

	// Embedded sources show that the model may read the clock.
	const doubt = "main.go imports time, and mcheck could not check"
	embedded := append(slices.Clip(blind), "LEASE_SOURCES=1")
	run("lease", statusIncomplete, "INCOMPLETE: "+doubt, embedded...)
	run("fairness", statusFailed, doubt, embedded...)
	run("graph --dot -", statusHolds, doubt, embedded...)

	const cause = "time.Since"
	run("lease", statusFailed, cause, "LEASE_SOURCES=1")
	run("verify old", statusIncomplete, cause)
	run("graph --dot -", statusHolds, cause)
	run("replay lease -", statusHolds, cause)
	for _, line := range []string{"induct --find", "prove --init", "prove --all-sizes", "simulate --seeds 2"} {
		run(line, statusFailed, cause)
	}
	arguments := map[string]string{
		"sweep": "--n 1..2", "export": "--format itf", "follow": "-", "report": "--out new",
		"mirror": "--module Lease", "prove": "--write-up old.md",
	}
	for _, v := range verbs {
		if onlyShows := slices.Contains([]string{"graph", "replay", "explore"}, v.name); !onlyShows {
			run(v.name+" lease "+arguments[v.name], statusFailed, cause)
		}
	}
}
