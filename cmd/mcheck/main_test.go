package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){
		"mcheck": main,
		// The same command line over models that fail in every way there is.
		"zoo":    programs["zoo"].Main,
		"single": func() { cli.Main(catalog.Single(counter("counter", 3))) },
		"twins":  func() { cli.Main(catalog.Single(twins())) },
		"clash":  func() { cli.Main(catalog.Single(counter("list", 3))) },
		"exits":  func() { os.Exit(exits()) },
	})
}

func TestScripts(t *testing.T) {
	if !testing.Short() {
		debug.SetGCPercent(100) // with the Makefile's GOGC, all scripts together take over 10 GB
	}
	caches, err := os.UserCacheDir()
	if err != nil {
		caches = t.TempDir()
	}
	scripts, err := filepath.Abs("testdata") // run changes the working directory
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		// Scripts have no home, and Graphviz would be compiled each time that a program draws.
		Setup: func(env *testscript.Env) error {
			env.Setenv("XDG_CACHE_HOME", caches)
			env.Setenv("MCHECK_SOURCE", filepath.Join(scripts, "..", "..", ".."))
			return nil
		},
		Dir:                 scripts,
		UpdateScripts:       golden.Recording(),
		RequireExplicitExec: true,
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"run":     run,
			"status":  status,
			"sim":     simulate,
			"waitfor": waitFor,
			"oneline": oneLine,
			"jsonis":  jsonIs,
			"blank":   blank,
			"begins":  begins,
		},
	})
}

// programs are those that run knows.
var programs = map[string]*cli.Program{"mcheck": &program, "zoo": {Models: zoo}}

// directory guards the working directory of this process.
var directory sync.Mutex

// run is status without a new process, whose start takes longer than most commands. The command has the script's
// working directory, but neither its environment nor its standard input.
func run(ts *testscript.TestScript, _ bool, args []string) {
	directory.Lock()
	defer directory.Unlock()
	back, err := os.Getwd()
	ts.Check(err)
	ts.Check(os.Chdir(ts.MkAbs(".")))
	defer func() { ts.Check(os.Chdir(back)) }()
	if got := programs[args[1]].Run(context.Background(), args[1:], strings.NewReader(""), ts.Stdout(), ts.Stderr()); fmt.Sprint(got) != args[0] {
		ts.Fatalf("%s ended with status %d, want %s", strings.Join(args[1:], " "), got, args[0])
	}
}

// status starts the program args[1:], whose exit status has to be args[0].
func status(ts *testscript.TestScript, _ bool, args []string) {
	got, err := 0, ts.Exec(args[1], args[2:]...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		got, err = exit.ExitCode(), nil
	}
	if ts.Check(err); fmt.Sprint(got) != args[0] {
		ts.Fatalf("%s exited with %d, want %s", strings.Join(args[1:], " "), got, args[0])
	}
}

// exits is status for what runs in the background, where only a program can. It passes on interrupts,
// as SIGTERM if FORWARD is TERM, which a script cannot send, and again and again if it is REPEATEDLY, as
// an impatient user does.
func exits() int {
	want, err := strconv.Atoi(os.Args[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "exits:", err)
		return 1
	}
	cmd := exec.Command(os.Args[2], os.Args[3:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt)
	if err := cmd.Start(); err != nil {
		fmt.Fprintln(os.Stderr, "exits:", err)
		return 1
	}
	go func() {
		for s := range signals {
			if os.Getenv("FORWARD") == "TERM" {
				s = syscall.SIGTERM
			}
			for cmd.Process.Signal(s) == nil && os.Getenv("FORWARD") == "REPEATEDLY" {
				time.Sleep(50 * time.Millisecond)
			}
		}
	}()
	got := 0
	if err := cmd.Wait(); err != nil {
		got = -1
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			got = exit.ExitCode()
		}
	}
	if got != want {
		fmt.Fprintf(os.Stderr, "exits: %s exited with %d, want %d\n", strings.Join(os.Args[2:], " "), got, want)
		return 1
	}
	return 0
}

// waitFor waits until a file exists.
func waitFor(ts *testscript.TestScript, _ bool, args []string) {
	for began := time.Now(); time.Since(began) < 20*time.Second; time.Sleep(10 * time.Millisecond) {
		if _, err := os.Stat(ts.MkAbs(args[0])); err == nil {
			return
		}
	}
	ts.Fatalf("%s did not appear", args[0])
}

// oneLine demands that standard error of the last command is one line that
// contains the given text.
func oneLine(ts *testscript.TestScript, _ bool, args []string) {
	text := ts.ReadFile("stderr")
	if strings.Count(text, "\n") != 1 || !strings.Contains(text, args[0]) {
		ts.Fatalf("standard error is\n%s\nwant one line with %q", text, args[0])
	}
}

// jsonIs demands that the field at a path (a.b.0.c) of a JSON file has the given
// value, or with one argument less that it exists.
func jsonIs(ts *testscript.TestScript, neg bool, args []string) {
	var at any
	if err := json.Unmarshal([]byte(ts.ReadFile(args[0])), &at); err != nil {
		ts.Fatalf("%s is no JSON: %v", args[0], err)
	}
	for _, word := range strings.Split(args[1], ".") {
		next := field(at, word)
		if next == nil {
			if neg {
				return
			}
			ts.Fatalf("%s: no %s in %v", args[0], args[1], at)
		}
		at = *next
	}
	if neg {
		ts.Fatalf("%s: %s is %v", args[0], args[1], at)
	}
	if len(args) < 3 {
		return
	}
	var want any
	if json.Unmarshal([]byte(args[2]), &want) != nil {
		want = args[2]
	}
	if !reflect.DeepEqual(at, want) {
		ts.Fatalf("%s: %s is %v, want %v", args[0], args[1], at, want)
	}
}

func field(of any, word string) *any {
	switch v := of.(type) {
	case map[string]any:
		if x, ok := v[word]; ok {
			return &x
		}
	case []any:
		if k, err := strconv.Atoi(word); err == nil && k < len(v) {
			return &v[k]
		}
	}
	return nil
}

// blank replaces what matches a pattern in a file: blank FILE PATTERN TEXT. It deletes the PDF beside edited evidence,
// since verify would otherwise fail on that, whatever it makes of the edit.
func blank(ts *testscript.TestScript, _ bool, args []string) {
	text := regexp.MustCompile(args[1]).ReplaceAllString(ts.ReadFile(args[0]), args[2])
	ts.Check(os.WriteFile(filepath.Join(ts.Getenv("WORK"), args[0]), []byte(text), 0o666))
	if dir, name := filepath.Split(args[0]); name == "evidence.json" {
		ts.Check(os.RemoveAll(filepath.Join(ts.Getenv("WORK"), dir, "report.pdf")))
	}
}

// begins demands that the first eight bytes of a file contain the given text.
func begins(ts *testscript.TestScript, _ bool, args []string) {
	if text := ts.ReadFile(args[0]); !strings.Contains(text[:min(8, len(text))], args[1]) {
		ts.Fatalf("%s begins with %.20q, want %q", args[0], text, args[1])
	}
}

var proposal = regexp.MustCompile(`(?m)^  (?:next|    )  +mcheck (.*?)(?:  .*)?$`)

// TestProposals: what an answer proposes to type next is another command, which works.
func TestProposals(t *testing.T) {
	slowtest.Skip(t)
	run := func(line string) (status int, out string) {
		var b, complaint strings.Builder
		status = program.Run(t.Context(), append([]string{"mcheck"}, strings.Fields(line)...), strings.NewReader(""), &b, &complaint)
		return status, b.String() + complaint.String()
	}
	for _, line := range []string{
		"twopc", "twopc --liveness", "twopc --property AllCommit", "twopc --ledger", "twopc --max-states 10", "twopc --simulate",
		"twopc --show AllCommit", "crdt --bug unfair-gossip", "crdt --bug tick-on-merge --simulate",
	} {
		_, out := run(line + " --quiet")
		all := proposal.FindAllStringSubmatch(out, -1)
		if len(all) == 0 {
			t.Errorf("%s proposes nothing:\n%s", line, out)
		}
		for _, next := range all {
			if next[1] == line {
				t.Errorf("%s proposes itself", line)
			}
			if strings.HasPrefix(next[1], "explore ") { // wants a terminal
				continue
			}
			concrete := strings.NewReplacer("DIR", t.TempDir(), "--thorough", "--thorough=1s")
			if status, out := run(concrete.Replace(next[1])); status == 1 || status == 2 {
				t.Errorf("%s proposes %s, which ends with status %d: %s", line, next[1], status, out)
			}
		}
	}
}
