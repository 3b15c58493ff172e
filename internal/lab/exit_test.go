package lab

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// Code that ends the process gets a trace and a quote like a panic, wherever its log goes.
func TestExitIsExplained(t *testing.T) {
	slowtest.Skip(t)
	const exits = `package raft

import (
	"io"
	"log"
	"os"
)

func stop() {
	switch os.Getenv("HOW") {
	case "fatal":
		log.Fatalf("bad\nterm %d", 7)
	case "discarded":
		log.New(io.Discard, "", 0).Fatal("unseen")
	case "logger":
		log.New(os.Stderr, "", 0).Fatal("own logger")
	}
	os.Exit(2)
}
`
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "election.go"), "",
			"package raft\n", exits, "	rf.role = leader\n", "	rf.role = leader\n	stop()\n")
	})
	for how, want := range map[string]struct{ text, line string }{
		"fatal":     {"log.Fatal: bad term 7", "log.Fatalf("},
		"discarded": {"log.Fatal was called", "unseen"},
		"logger":    {`log.Fatal was called after printing "own logger"`, "own logger"},
		"exit":      {"os.Exit was called", "os.Exit(2)"},
	} {
		t.Setenv("HOW", how)
		found, err := p.Explore(t.Context(), Options{Workers: 1, Time: time.Minute, Seed: 1})
		if err != nil || found.TroubleRun == nil || len(found.TroubleRun.Quotes) != 1 {
			t.Fatalf("%s: expected a trace with one quote: %v, %+v", how, err, found)
		}
		q := found.TroubleRun.Quotes[0]
		if line := q.Lines[q.Line-q.First]; found.Trouble.Text != want.text || !strings.Contains(line, want.line) {
			t.Errorf("%s: %q at %q, expected %+v", how, found.Trouble.Text, line, want)
		}
	}
}
