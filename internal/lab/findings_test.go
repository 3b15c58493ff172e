package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// findIn injects the bug of a diff into the example and searches for at most the given time.
func findIn(t *testing.T, file string, limit time.Duration) (*Program, *Result, []byte) {
	diff, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	p := build(t, patch(t, diff))
	found, err := p.Explore(t.Context(), Options{Workers: 1, Time: limit, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p, found, diff
}

// Each bug that stops progress gets the finding that its diff names.
func TestStalls(t *testing.T) {
	slowtest.Skip(t)
	files, err := filepath.Glob(filepath.Join(example, "stalls", "*.diff"))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if os.Getenv("MCHECK_FULL") == "" && filepath.Base(file) != "never-commits.diff" {
				t.Skip("takes some seconds; MCHECK_FULL=1 runs it")
			}
			_, found, diff := findIn(t, file, 20*time.Second)
			var got string
			switch f := found.Failure; {
			case found.TroubleRun != nil && len(found.TroubleRun.Quotes) > 0:
				got = "panic"
			case f != nil && len(f.Deadlocks) > 0:
				got = "deadlock"
			case f != nil && f.Verdict.Stall != nil:
				got = f.Verdict.Stall.Name
			case len(found.Departures) > 0:
				got = found.Departures[0].Name
			}
			if want := string(regexp.MustCompile(`(?m)^Finding: (.*)$`).FindSubmatch(diff)[1]); got != want {
				t.Errorf("got %q, expected %q", got, want)
			}
		})
	}
}

// The conclusion quotes the assignment that clears votedFor, not the handler that then grants a second vote.
func TestQuote(t *testing.T) {
	slowtest.Skip(t)
	p, found, diff := findIn(t, filepath.Join(example, "mistakes", "leader-forgets-vote.diff"), time.Minute)
	if found.Failure == nil {
		t.Fatal("no failure")
	}
	f, err := p.Repeat(t.Context(), *found.Failure, Options{Workers: 1})
	if err != nil || f == nil || len(f.Quotes) != 1 {
		t.Fatal("expected a failure with one quote: ", err)
	}
	q := f.Quotes[0]
	if line := strings.TrimSpace(q.Lines[q.Line-q.First]); !strings.Contains(string(diff), "\n+\t"+line+"\n") {
		t.Errorf("%s: %q is not the injected line", q.Place, line)
	}
}
