package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
)

// The text of a PDF is also in the Markdown and in the page, where it can be searched.
func TestNoReportNamesTheHomeDirectory(t *testing.T) {
	slowtest.Skip(t)
	const user = "lovelace"
	home := filepath.Join(t.TempDir(), user)
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	check(t, os.CopyFS(home, os.DirFS("../../examples/runs")))
	t.Chdir(home)
	for name, text := range map[string]string{
		"Spec.tla": "---- MODULE Spec ----\nEXTENDS Base, TLC\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 3\n" +
			"Inv == x < 2\nFine == x < 3\nSure == Assert(x < 2, \"too large\")\n====\n",
		"lib/Base.tla": "---- MODULE Base ----\nEXTENDS Naturals\n====\n",
		"Spec.cfg":     "INIT Init NEXT Next INVARIANT Inv\n", "Fine.cfg": "INIT Init NEXT Next INVARIANT Fine\n",
		"Sure.cfg": "INIT Init NEXT Next INVARIANT Sure\n", "steps": "TMAbort\n", "mine.md": "My reasoning.\n",
		"typed.txt": "P1: W(x)1\nP2: R(x)1\n",
	} {
		writeFile(t, name, text)
	}
	expectNoName := func(what string) {
		check(t, filepath.WalkDir("out", func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() && strings.Contains(readFile(t, name), user) {
				t.Errorf("%s: %s names the home directory", what, name)
			}
			return err
		}))
		check(t, os.RemoveAll("out"))
	}
	for _, line := range []string{
		"report tcommit --rms 2 --write-up ~/mine.md",
		"report twopc --recovery --bug lost-vote --blind",
		"report twopc --from ~/steps --reach tmState=init",
		"report twopc --story ~/restart-twopc.txt",
		"report twopc --story ~/restart-twopc.txt --reach tmState=committed",
		"report twopc --story ../" + user + "/restart-twopc.txt",
		"report clocks --story ~/stamps.txt",
		"history ~/typed.txt",
		"report ~/Spec.tla --library ~/lib",
		"report ~/Spec.tla --library ~/lib --config ~/Fine.cfg --write-up ~/mine.md",
		"report ~/Spec.tla --library ~/lib --config ~/Sure.cfg",
		"report ~/Spec.tla --library ~/lib --reach x=1",
	} {
		status, _, stderr := mcheck(t, strings.ReplaceAll(line+" --out ~/out", "~", home))
		if status == 1 || status == 2 {
			t.Fatalf("%s: status %d\n%s", line, status, stderr)
		}
		if strings.Contains(line, "--story") {
			runCase(t, verdictCase{0, "mcheck verify out"})
		}
		expectNoName(line)
	}
	stack := "panic at " + filepath.Join(home, "raft.go") + ":7"
	story := &explorer.Behaviour{Message: stack, Trace: []explorer.Step{{}, {Node: "s0", Label: stack, Sentence: stack}}}
	_, err := report.SaveSim("out", report.Sim{
		Subtitle: stack, Failure: stack, Story: story, Text: stack, Output: stack, Log: stack,
	})
	check(t, err)
	expectNoName("sim")
}
