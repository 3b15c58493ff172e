package simnet

import (
	"cmp"
	"slices"
	"testing"
	"time"
)

func TestTempo(t *testing.T) {
	const length = 10 * time.Second
	calm := func(p Plan) []Step {
		return slices.DeleteFunc(slices.Clone(p.Steps), func(s Step) bool { return s.At < length*3/4 })
	}
	longest, earliest := time.Duration(0), length
	for seed := range uint64(1000) {
		p := Draw(seed, Limits{Nodes: []int{1}, Length: length, Crashes: true})
		want := len(calm(p))
		p.varyTempo()
		if !slices.IsSortedFunc(p.Steps, func(a, b Step) int { return cmp.Compare(a.At, b.At) }) || len(calm(p)) != want {
			t.Fatalf("seed %d has the steps %v", seed, p.Steps)
		}
		for i, s := range p.Steps {
			if s.Do == Crash {
				restart := p.Steps[i+slices.IndexFunc(p.Steps[i:], func(s Step) bool { return s.Do == Restart })]
				longest, earliest = max(longest, restart.At-s.At), min(earliest, s.At)
			}
		}
	}
	if longest < 5*time.Second || earliest > time.Millisecond {
		t.Errorf("the longest outage takes %v, and the earliest crash is at %v", longest, earliest)
	}
}
