package cli

import (
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/spec"
)

// ran is what a command line did.
type ran struct {
	status         int
	stdout, stderr string
}

func runLine(ctx context.Context, p *Program, stdin io.Reader, args ...string) ran {
	var stdout, stderr strings.Builder
	status := p.Run(ctx, append([]string{"prog"}, args...), stdin, &stdout, &stderr)
	return ran{status, stdout.String(), stderr.String()}
}

// builtBy returns a program with one model, whose constructor first calls build.
func builtBy(build func(n int)) *Program {
	return &Program{Models: []catalog.Entry{{
		Name: "light", Params: []catalog.Param{{Name: "n", Min: 1, Max: 3, Default: 2}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			build(c.Int("n"))
			return light(""), nil
		},
	}}}
}

// stuck returns a program whose model is not built before the test ends, unless n is 1.
func stuck(t *testing.T) *Program {
	return builtBy(func(n int) {
		if n > 1 {
			<-t.Context().Done()
			runtime.Goexit()
		}
	})
}

func TestTimeoutEndsAConstructor(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"check", "simulate", "explain", "export --format itf", "graph --dot -", "tlc", "fairness", "induct", "estimate",
	} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			got := runLine(t.Context(), stuck(t), nil, strings.Fields(line+" --time 10ms")...)
			if want := (ran{statusIncomplete, "INCOMPLETE: the time limit of 10ms was reached\n", ""}); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		})
	}
}

func TestAbandonedRunWritesValidDocuments(t *testing.T) {
	t.Parallel()
	junit := filepath.Join(t.TempDir(), "result.xml")
	got := runLine(t.Context(), stuck(t), nil, "--n", "3", "--timeout", "10ms", "--json", "--junit", junit)
	var doc struct {
		Model, Verdict, Reason string
		Params                 struct{ N int }
		Ledger                 struct{ Exhausted *bool }
	}
	if err := json.Unmarshal([]byte(got.stdout), &doc); err != nil || got.status != statusIncomplete {
		t.Fatalf("got %+v: %v", got, err)
	}
	if doc.Model != "light" || doc.Params.N != 3 || doc.Verdict != "incomplete" || !strings.Contains(doc.Reason, "10ms") {
		t.Errorf("wrong document:\n%s", got.stdout)
	}
	if doc.Ledger.Exhausted == nil || *doc.Ledger.Exhausted {
		t.Errorf("the ledger does not have exhausted = false:\n%s", got.stdout)
	}
	text, err := os.ReadFile(junit)
	var suites struct {
		Errors []struct {
			Message string `xml:"message,attr"`
		} `xml:"testsuite>testcase>error"`
	}
	if err := errors.Join(err, xml.Unmarshal(text, &suites)); err != nil {
		t.Fatal(err)
	}
	if len(suites.Errors) != 1 || !strings.Contains(suites.Errors[0].Message, "time limit") {
		t.Errorf("JUnit has no error about the time limit:\n%s", text)
	}
}

func TestSweepKeepsTheRunsBeforeAnAbandonedOne(t *testing.T) {
	t.Parallel()
	got := runLine(t.Context(), stuck(t), nil, "sweep", "--n", "1..3", "--timeout", "2s", "--json")
	var doc struct {
		Runs    []struct{ Verdict string }
		NotMade int `json:"not_made"`
	}
	if err := json.Unmarshal([]byte(got.stdout), &doc); err != nil || got.status != statusIncomplete {
		t.Fatalf("got %+v: %v", got, err)
	}
	if len(doc.Runs) != 2 || doc.Runs[0].Verdict != "holds" || doc.Runs[1].Verdict != "incomplete" || doc.NotMade != 1 {
		t.Errorf("got %+v, want one run that holds, one incomplete and one not made", doc)
	}
}

func TestInterruptEndsReadingAndBuilding(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"check", "--from -", "replay -", "list light"} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			silent, w := io.Pipe()
			defer func() { _ = w.Close() }()
			ctx, cancel := context.WithCancel(t.Context())
			cancel()
			got := runLine(ctx, stuck(t), silent, strings.Fields(line)...)
			if want := (ran{statusIncomplete, "INCOMPLETE: interrupted\n", ""}); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		})
	}
}

func TestMemoryLimitEndsAConstructor(t *testing.T) {
	const mostMiB = 1024
	var stop, finished atomic.Bool
	defer stop.Store(true)
	greedy := builtBy(func(int) {
		var held [][]byte
		for ; len(held) < mostMiB && !stop.Load(); time.Sleep(time.Millisecond) {
			block := make([]byte, 1<<20)
			for k := 0; k < len(block); k += 1 << 10 {
				block[k] = 1
			}
			held = append(held, block)
		}
		finished.Store(true)
	})
	got := runLine(t.Context(), greedy, nil, "--mem", "64MiB")
	if want := (ran{statusIncomplete, "INCOMPLETE: the memory limit of 64 MiB was reached\n", ""}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if finished.Load() {
		t.Errorf("the constructor allocated all of its %d MiB", mostMiB)
	}
}

// A search that needs longer than the guard's default grace period to reach a checkpoint is not abandoned.
func TestGuardWaitsForACheckpoint(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	slow := catalog.Single(spec.Model[int32]{
		Name: "slow", Init: spec.Only(int32(0)),
		Actions: []spec.Action[int32]{spec.Do("Tick", func(n *int32) bool {
			if *n == 500 && ctx.Err() == nil {
				cancel()
				time.Sleep(limit.WhileWorking + time.Second/2)
			}
			*n++
			return true
		})},
	})
	dir := t.TempDir()
	got := runLine(ctx, &Program{Models: []catalog.Entry{slow}}, nil, "--checkpoint", dir, "--max-states", "100,000")
	saved, err := explorer.ReadCheckpoint(dir)
	if err != nil || got.status != statusIncomplete {
		t.Fatalf("got %+v, and no checkpoint: %v", got, err)
	}
	if saved.Distinct <= 500 {
		t.Errorf("the checkpoint has %d states, want more than 500", saved.Distinct)
	}
}

func TestGuardPassesOnAbnormalEnds(t *testing.T) {
	got := runLine(t.Context(), builtBy(func(int) { runtime.Goexit() }), nil)
	if got.status != statusFailed || got.stdout != "" || !strings.Contains(got.stderr, "runtime.Goexit") {
		t.Errorf("got %+v, want an error that names runtime.Goexit", got)
	}
	defer func() {
		if cause, _ := recover().(string); !strings.HasPrefix(cause, "broken") {
			t.Errorf("recovered %q, want the panic of the work", cause)
		}
	}()
	_ = (&limit.Guard{}).Run(t.Context(), func(context.Context) error { panic("broken") })
}

func TestBitArrayThatCannotBeAllocated(t *testing.T) {
	got := runLine(t.Context(), builtBy(func(int) {}), nil, "--bitstate", "--mem", "2EiB")
	want := "prog: --bitstate: cannot allocate a bit array of 1.0 EiB (half of --mem); use a smaller --mem\n"
	if got != (ran{statusUsage, "", want}) {
		t.Errorf("got %+v, want %q", got, want)
	}
}

// The model without its bug is built again after the search, to find the faulty step.
func TestVerdictOutlivesAbandonedWork(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var violated atomic.Bool
	p := &Program{Models: []catalog.Entry{{
		Name: "count", Bugs: []catalog.Bug{{Name: "skip", Violates: "Small"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			if c.Bug == "" && violated.Load() {
				cancel()
				<-t.Context().Done()
				runtime.Goexit()
			}
			return spec.Model[int32]{
				Name: "count", Init: spec.Only(int32(0)),
				Actions: []spec.Action[int32]{spec.Do("Tick", func(n *int32) bool { *n = 1; return true })},
				Properties: []spec.Property[int32]{spec.Invariant("Small", func(n *int32) error {
					if *n == 0 {
						return nil
					}
					violated.Store(true)
					return errors.New("too large")
				})},
			}, nil
		},
	}}}
	got := runLine(ctx, p, nil, "--bug", "skip")
	if got.status != statusSafety || !strings.Contains(got.stdout, "VIOLATED: Small") ||
		!strings.Contains(got.stderr, "interrupted after the verdict") {
		t.Errorf("got %+v, want the violation and its status", got)
	}
}

func TestMaxStatesEndsAnEndlessInit(t *testing.T) {
	t.Parallel()
	p := &Program{Models: []catalog.Entry{catalog.Single(spec.Model[int64]{
		Name: "endless", Actions: []spec.Action[int64]{spec.Do("Stay", func(*int64) bool { return true })},
		Init: func(yield func(int64) bool) {
			for n := int64(0); ; n++ {
				yield(n)
			}
		},
	})}}
	if got := runLine(t.Context(), p, nil, "--max-states", "10"); !strings.Contains(got.stdout, " 11 distinct") {
		t.Errorf("got %+v, want 11 states", got)
	}
	dir := t.TempDir()
	got := runLine(t.Context(), p, nil, "--max-states", "10", "--checkpoint", dir)
	if _, err := explorer.ReadCheckpoint(dir); err == nil || got.status != statusIncomplete {
		t.Errorf("got %+v and %v, want no checkpoint that lacks initial states", got, err)
	}
}
