package simnet

import (
	"math/rand/v2"
	"slices"
	"time"
)

// varyTempo gives some later seeds what the even pace of Draw lacks: an outage that outlasts leases and retries, or a
// rush of faults and requests. The last quarter stays calm.
func (p *Plan) varyTempo() {
	d := dice{rand.New(rand.NewPCG(p.Seed, keyTempo))}
	switch storm, mode := p.Length*3/4, d.IntN(10); {
	case p.Seed <= 200:
	case mode <= 1:
		p.prolong(storm, d)
	case mode == 2:
		p.rush(storm, d)
	}
}

// prolong lets one crash or partition last up to the end of the storm.
func (p *Plan) prolong(storm time.Duration, d dice) {
	faults := slices.DeleteFunc(slices.Clone(p.Steps), func(s Step) bool { return s.Do != Crash && s.Do != Partition })
	if len(faults) == 0 {
		return
	}
	from := faults[d.IntN(1+d.IntN(len(faults)))].At // early ones leave more time
	until := d.between(from, storm)
	var steps, restarts []Step
	for _, s := range p.Steps {
		switch {
		case s.At >= until:
			steps = append(append(steps, restarts...), s)
			restarts = nil
		case s.At <= from || s.Do == Request:
			steps = append(steps, s)
		case s.Do == Restart:
			s.At = until
			restarts = append(restarts, s)
		}
	}
	p.Steps = steps
}

// rush makes the steps of some period follow each other much faster. Half of the periods begin with the run.
func (p *Plan) rush(storm time.Duration, d dice) {
	from := max(0, d.between(-storm, storm))
	until, factor := d.between(from, storm), time.Duration(logUniform(10, 1000, d.Float64()))
	for i, s := range p.Steps {
		if s.At > from && s.At < until {
			p.Steps[i].At = from + (s.At-from)/factor
		}
	}
}
