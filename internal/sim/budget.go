package sim

import (
	"sync"
	"time"
)

// maxExpected limits, in multiples of the patience, the time that slow tests get without the simulator.
const maxExpected = 5

// A forecast has the time that each ordinary test should take under go test, judging by a simulated run.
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

// longestRun limits the real time of a test's first simulations, which the time of the search does not cover.
func (p *Program) longestRun() time.Duration { return (1 + maxExpected) * p.Patience }

// plainLimit is for how long tests may run without the simulator.
func (p *Program) plainLimit(tests []string) time.Duration {
	return p.Patience + min(p.expected.total(tests...), maxExpected*p.Patience)
}
