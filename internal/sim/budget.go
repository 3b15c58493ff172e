package sim

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// maxExpected limits, in multiples of the patience, the time that slow tests get without the simulator.
const maxExpected = 5

// A forecast has the real time that each ordinary test should take, judging by a simulated run.
type forecast struct {
	mu    sync.Mutex
	takes map[string]time.Duration
}

func (f *forecast) set(test string, takes time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.takes == nil {
		f.takes = map[string]time.Duration{}
	}
	f.takes[test] = takes
}

func (f *forecast) total(tests ...string) (sum time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, test := range tests {
		sum += f.takes[test]
	}
	return sum
}

// tooSlow reports whether a test would not finish without the simulator, so that it would only hold up the others.
func (p *Program) tooSlow(test string) bool { return p.expected.total(test) > maxExpected*p.Patience }

// SlowNote names the tests that will take most of the time of a search, or returns "".
func (s Suite) SlowNote(tests []Test) string {
	const slow = 2 * time.Second
	var names []string
	var theirs, others time.Duration
	for _, t := range active(tests) {
		switch cost := s.Program(t.Package).costs.total(t.Name); {
		case t.Together():
		case cost < slow:
			others += cost
		default:
			theirs += cost
			names = append(names, exactly(t.Name))
		}
	}
	if others == 0 || theirs < others {
		return ""
	}
	return fmt.Sprintf("slow tests take %v of each seed; to give the others more seeds, add -- -skip='%s'",
		theirs.Round(time.Second), strings.Join(names, "|"))
}

// An excess says which limit a run has exceeded.
type excess string

func (e excess) Error() string { return string(e) }

// runLimited is run for a test's first simulations, which the time of the search does not cover. A test that takes too
// long gives an excess, so that the others still get their verdicts.
func (p *Program) runLimited(ctx context.Context, task simnet.Task) (*Run, error) {
	longest := (1 + maxExpected) * p.Patience
	limited, cancel := context.WithTimeout(ctx, longest)
	defer cancel()
	r, err := p.run(limited, task)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		err = excess(fmt.Sprintf("one run takes more than %v; see --patience", longest))
	}
	return r, err
}

// plainLimit is for how long tests may run without the simulator.
func (p *Program) plainLimit(tests []string) time.Duration {
	return p.Patience + min(p.expected.total(tests...)*3/2, maxExpected*p.Patience)
}
