package text

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

type terminal struct {
	strings.Builder
	columns int
}

func (t *terminal) Columns() int { return t.columns }

func TestEntriesFitTheTerminal(t *testing.T) {
	words := strings.Repeat("timers ", 40)
	for columns, want := range map[int]int{0: Width, 20: minWidth, 80: 80, 200: Width} {
		out := &terminal{columns: columns}
		p := &Printer{W: out}
		p.Entry("note", words)
		longest := 0
		for line := range strings.Lines(out.String()) {
			longest = max(longest, len(line)-1)
		}
		if longest > want || longest < want-len("timers ") || strings.Count(out.String(), "timers") != 40 {
			t.Errorf("%d columns: want whole words in lines of about %d:\n%s", columns, want, out)
		}
	}
}

func TestFit(t *testing.T) {
	const page = `Visits every reachable state of the model and checks its properties and reports a
counterexample.

  mcheck raft --bug double-vote --picture space-time --svg counterexample.svg
  --workers int   the number of threads that search at the same time`
	const want = `Visits every reachable state of the model and checks its
properties and reports a counterexample.

  mcheck raft --bug double-vote --picture space-time --svg counterexample.svg
  --workers int   the number of threads that search at the
                  same time`
	if diff := cmp.Diff(want, Fit(page, 60)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := Fit(page, Width); got != page {
		t.Errorf("the page changed at its own width:\n%s", got)
	}
}
