package edits

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// workspace is a copy of twopc in a module of its own, as mcheck new writes it, with an empty cache.
type workspace struct {
	t             *testing.T
	dir, program  string
	env           []string
	argumentsMade int
}

func newWorkspace(t *testing.T) *workspace {
	w, home := &workspace{t: t, dir: t.TempDir(), program: filepath.Join(t.TempDir(), "mine.exe")}, t.TempDir()
	// Without a PATH the program finds no solver, whose answers have a cache and tests of their own.
	w.env = []string{"MCHECK_REUSE=", "PATH=", "XDG_CACHE_HOME=" + home, "HOME=" + home, "LocalAppData=" + home}
	for name, text := range edited(t, edit{Model: "twopc"}) {
		write(t, filepath.Join(w.dir, name), text)
	}
	root, err := filepath.Abs("../../..")
	must(t, err)
	write(t, filepath.Join(w.dir, "go.sum"), string(read(t, filepath.Join(root, "go.sum"))))
	write(t, filepath.Join(w.dir, "go.mod"), fmt.Sprintf(
		"module mine\ngo 1.26.0\nrequire %s v0.0.0\nreplace %[1]s => %q\n", "github.com/mcheck/mcheck", root))
	return w
}

func (w *workspace) replace(name, from, to string) {
	w.t.Helper()
	text := string(read(w.t, filepath.Join(w.dir, name)))
	if !strings.Contains(text, from) {
		w.t.Fatalf("%s lacks %q", name, from)
	}
	write(w.t, filepath.Join(w.dir, name), strings.Replace(text, from, to, 1))
}

// build returns the contents of the executable.
func (w *workspace) build() []byte {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), "go", "build", "-mod=mod", "-ldflags=-s -w", "-o", w.program, ".")
	cmd.Dir = w.dir
	if out, err := cmd.CombinedOutput(); err != nil {
		w.t.Fatalf("%v\n%s", err, out)
	}
	return read(w.t, w.program)
}

// argue writes a new argument, and returns it.
func (w *workspace) argue() string {
	w.argumentsMade++
	text := fmt.Sprintf("This is argument %d of mine.", w.argumentsMade)
	write(w.t, filepath.Join(w.dir, variant.ArgumentFile), text)
	return text
}

// handedIn is the outcome of a command.
type handedIn struct {
	Verdict string
	Reused  map[string]int `json:"reused_results"`

	stderr, dir, evidence, text string
}

func (w *workspace) run(in string, args ...string) (h handedIn) {
	w.t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(w.t.Context(), w.program, append(args, "--json")...)
	cmd.Dir, cmd.Env, cmd.Stderr = in, append(os.Environ(), w.env...), &stderr
	out, err := cmd.Output()
	h.stderr = stderr.String()
	if json.Unmarshal(out, &h) != nil || strings.Contains(h.stderr, "reused earlier results") != (h.Reused != nil) {
		w.t.Fatalf("%q: %v\n%s%s", args, err, out, h.stderr)
	}
	return h
}

func (w *workspace) report(in, flags string) handedIn {
	w.t.Helper()
	dir := w.t.TempDir()
	h := w.run(in, append([]string{"report", "--out", dir}, strings.Fields(flags)...)...)
	h.dir = dir
	h.evidence = string(read(w.t, filepath.Join(dir, "evidence.json")))
	h.text = string(read(w.t, filepath.Join(dir, "report.md")))
	return h
}

// compare writes a new argument, and returns a report that must equal one without the cache.
func (w *workspace) compare(flags string) handedIn {
	w.t.Helper()
	argument := w.argue()
	got, want := w.report(w.dir, flags), w.report(w.dir, flags+" --no-cache")
	if got.Verdict != want.Verdict || got.evidence != want.evidence || got.text != want.text {
		w.t.Fatalf("%q: with the cache:\n%s%s\nwithout:\n%s%s", flags, got.text, got.evidence, want.text, want.evidence)
	}
	if want.Reused != nil || !strings.Contains(got.text, argument) {
		w.t.Fatalf("%q: --no-cache reused %v; expected %q in:\n%s", flags, want.Reused, argument, got.text)
	}
	return got
}

func TestReuseNeverChangesTheEvidence(t *testing.T) {
	slowtest.Skip(t)
	if !slowtest.Affected("twopc") {
		t.Skip("twopc has not changed")
	}
	const guard = "tmAbort(s *State) bool {\n\tif s.TMState != TMInit"
	w, random := newWorkspace(t), rand.New(rand.NewPCG(1, 2))
	flags := []string{"--rms 2", "--rms 4", "--property TypeOK", "--proof none", "--short"}
	var last handedIn
	var program []byte
	for _, x := range [][3]string{ // the TM does not abort once all have prepared
		{"actions.go", guard, guard + " || s.TMPrepared.Len() == c.RMs.Len()"},
		{"tla/TwoPhase.tla", "\nTMAbort ==\n", "\nTMAbort ==\n  /\\ tmPrepared # RM\n"},
	} {
		w.replace(x[0], x[1], x[2])
		program = w.build()
		if h := w.report(w.dir, ""); h.Reused != nil {
			t.Errorf("after an edit of %s: reused %v", x[0], h.Reused)
		}
		for _, k := range random.Perm(len(flags))[:2] {
			w.compare(flags[k])
		}
		if last = w.compare(""); len(last.Reused) != 3 {
			t.Errorf("after an edit of the argument: reused only %v", last.Reused)
		}
	}
	if !strings.Contains(last.text, "no SMT solver is installed") {
		t.Errorf("the model and its module were not found to agree:\n%s", last.text)
	}
	if !bytes.Equal(w.build(), program) {
		t.Error("the argument has changed the executable")
	}
	for _, args := range [][]string{{"check"}, {"verify", last.dir}, {"prove", "--timeout", "1h"}} {
		if h := w.run(w.dir, args...); h.Reused != nil || args[0] == "verify" && h.Verdict != "verified" {
			t.Errorf("%q: %s, and reused %v", args, h.Verdict, h.Reused)
		}
	}

	// In another copy's directory, the program finds its own argument, or says that it has not.
	other, argument := newWorkspace(t), w.argue()
	other.argue()
	if h := w.report(other.dir, ""); !strings.Contains(h.text, argument) {
		t.Errorf("elsewhere, the report lacks the argument:\n%s", h.text)
	}
	w.replace("actions.go", guard, guard+" && !late")
	h := w.report(other.dir, "")
	if !strings.Contains(h.stderr, "lacks your argument") || strings.Contains(h.text, "This is argument") {
		t.Errorf("without its sources:\n%s%s", h.stderr, h.text)
	}

	// The same executable is now unchanged or unsafe, depending on the environment.
	w.replace("actions.go", " || s.TMPrepared.Len() == c.RMs.Len()", "")
	write(t, filepath.Join(w.dir, "late.go"), `package main; import "os"; var late = os.Getenv("LATE") != ""`)
	w.build()
	before := w.run(w.dir, "check")
	w.env = append(w.env, "LATE=1")
	if h := w.report(w.dir, ""); before.Verdict != "incomplete" || h.Verdict != "violated" || h.Reused != nil {
		t.Errorf("got %s and then %s, and reused %v", before.Verdict, h.Verdict, h.Reused)
	}
}
