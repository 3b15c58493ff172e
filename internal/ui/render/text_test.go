package render_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/render"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

func TestTextGolden(t *testing.T) {
	never := spec.Model[counter]{
		Name: "counter", Init: spec.Only(counter{}), Actions: counting(2).Actions, AllowDeadlock: true,
		Properties: []spec.Property[counter]{spec.Reachable("Hundred", func(s *counter) bool { return s.N == 100 }).Needs("n >= 100", true)},
	}
	for _, test := range []struct {
		name string
		run  display.Run
	}{
		{"twopc-broken.txt", brokenRun(t)},
		{"election.txt", doubleVoteRun(t)},
		{"deadlock.txt", run(t, counting(3), explorer.Options{})},
		{"witness.txt", run(t, never, explorer.Options{})},
		{"refined.txt", run(t, pairing(4), explorer.Options{})},
		{"unrefined.txt", run(t, pairing(3), explorer.Options{})},
		{"holds.txt", run(t, twopc.Config{RMs: spec.NewDomain[twopc.RM](3)}.Model(), explorer.Options{})},
		{"cut.txt", run(t, twopc.Config{RMs: spec.NewDomain[twopc.RM](3)}.Model(), explorer.Options{MaxDepth: 4})},
		{"simulation.txt", run(t, counting(5), explorer.Options{Order: explorer.Simulate, Walks: 3, MaxDepth: 3})},
	} {
		t.Run(test.name, func(t *testing.T) {
			golden(t, test.name, text(t, func(b *strings.Builder) error { return display.Text(b, test.run) }))
		})
	}
}

// TestUnchecked: a property that was asked for, and that a search was too short for, is not said to wait for being asked for.
func TestUnchecked(t *testing.T) {
	r, err := explorer.Check(t.Context(), bulbs(false), explorer.CheckOptions{Liveness: true, Options: explorer.Options{MaxStates: 1}})
	if err != nil {
		t.Fatal(err)
	}
	said := text(t, func(b *strings.Builder) error { return display.Text(b, display.Run{Result: r}) })
	if !strings.Contains(said, "not checked    Settled: "+r.Reason+"\n") ||
		strings.Contains(said, "not requested") {
		t.Errorf("it says\n%s", said)
	}
}

func TestCost(t *testing.T) {
	r := &explorer.Result{Generated: 5_000_000, Elapsed: 2500 * time.Millisecond, PeakRSS: 1 << 30, Workers: 2}
	got := text(t, func(b *strings.Builder) error { return display.Ledger(b, display.Run{Result: r}) })
	want := "2.5s, 2,000,000 states generated per second, 1,024 MiB of memory, 2 workers"
	if !strings.Contains(got, want) {
		t.Errorf("the ledger is\n%s\nwant %q in it", got, want)
	}
}

type full struct{ room int }

var errFull = errors.New("full")

func (f *full) Write(p []byte) (int, error) {
	if f.room -= len(p); f.room < 0 {
		return 0, errFull
	}
	return len(p), nil
}

func TestWriteErrors(t *testing.T) {
	r := brokenRun(t)
	for room := 0; room < 6000; room += 100 {
		if err := display.Text(&full{room}, r); err != nil && !errors.Is(err, errFull) {
			t.Fatalf("room %d: %v", room, err)
		}
	}
	if err := display.Text(&full{0}, r); !errors.Is(err, errFull) {
		t.Errorf("got %v, want %v", err, errFull)
	}
}

// TestLabNotJudged: runs whose history was not judged are not among those that have passed.
func TestLabNotJudged(t *testing.T) {
	var out strings.Builder
	if err := render.LabTestsText(&out, render.LabTests{Results: []lab.TestResult{{Name: "TestBasic", Runs: 2, Open: 1}}}); err != nil {
		t.Fatal(err)
	}
	if text := out.String(); strings.Contains(text, "All runs passed") || !strings.Contains(text, "not checked") ||
		!strings.Contains(text, "TestBasic (1 run)") {
		t.Error(text)
	}
}
