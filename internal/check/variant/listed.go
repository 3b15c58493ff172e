package variant

// This file derives the sizes at which every edit of a model is searched. They depend only on what the model declares,
// so no edit can steer the search away from them.

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
)

// listedSteps is how far a listed size may be from a seed.
const listedSteps = 2

// Listed returns the seeds and all sizes within two steps of them, the nearest and then the smallest first. The model
// may reject some of them.
func Listed(e *catalog.Entry) (all []catalog.Constants) {
	seen, ring := map[string]bool{}, seeds(e)
	for steps := 0; ; steps++ {
		first := len(all)
		for _, c := range ring {
			if key := fmt.Sprint(c.Values); !seen[key] { // fmt sorts the keys of a map
				seen[key], all = true, append(all, c)
			}
		}
		added := all[first:]
		sorting.StableFunc(added, func(a, b catalog.Constants) int { return cmp.Compare(sum(e, a), sum(e, b)) })
		if steps == listedSteps {
			return all
		}
		ring = nil
		for _, c := range added {
			ring = append(ring, neighbours(e, c)...)
		}
	}
}

// seeds returns the default size, the same with lower bounds, the sizes of the known bugs of safety, and each switch
// with its own defaults.
func seeds(e *catalog.Entry) []catalog.Constants {
	base := Defaults(e)
	lowered := base
	var all []catalog.Constants
	for _, p := range e.Params {
		if v := base.Int(p.Name); p.Bound && v > max(1, p.Min) {
			lowered = lowered.With(p.Name, v-1)
		}
		if c, err := e.Stable().Current().Constants(map[string]int{p.Name: 1}, ""); p.Defaults != nil && err == nil {
			all = append(all, c)
		}
	}
	for _, x := range OfBugs(e, base) {
		if !x.Temporal {
			all = append(all, x.Constants)
		}
	}
	return append(all, base, lowered)
}

// neighbours returns the sizes that are one step from c. A step raises a bound or the number of nodes by one, or gives
// any other constant, such as the length of a lease, any value. It never selects a form for progress.
func neighbours(e *catalog.Entry, c catalog.Constants) (all []catalog.Constants) {
	const mostValues = 8 // of a constant with a large range, such as a time
	for _, p := range e.Params {
		low, high := p.Range()
		switch v := c.Int(p.Name); {
		case isOfProgress(e, p):
			continue
		case p.Bound || p.Name == Nodes(e):
			low, high = v+1, min(high, v+1)
		case p.Choices == nil:
			low, high = max(low, v-mostValues/2), min(high, v+mostValues/2)
		}
		for v := low; v <= high; v++ {
			all = append(all, c.With(p.Name, v))
		}
	}
	return all
}

func isOfProgress(e *catalog.Entry, p catalog.Param) bool {
	return e.Liveness != nil && (p.Name == e.Liveness.Down || slices.Contains(e.Liveness.Form, p.Name))
}

// sum adds up the numbers of a size.
func sum(e *catalog.Entry, c catalog.Constants) (n int) {
	for _, p := range e.Params {
		if !p.Switch && p.Choices == nil {
			n += c.Int(p.Name)
		}
	}
	return n
}

// Walked returns the large sizes of the random walks. They have the settings of each seed in turn, up to two more
// nodes, and bounds above those of the seed and the default ones. The model may reject some of them.
func Walked(e *catalog.Entry) (all []catalog.Constants) {
	const sizes, mostFailures = 9, 2
	base, known := Defaults(e), seeds(e)
	for k := range sizes {
		moreNodes, round := k%3/max(1, e.Nodes.Times), k/3 // a whole group of nodes would make each step slow
		at := base
		if round > 0 {
			at = known[k*len(known)/sizes]
		}
		for n, p := range e.Params {
			_, high := p.Range()
			switch v := max(at.Int(p.Name), base.Int(p.Name)); {
			case isOfProgress(e, p):
			case p.Name == Nodes(e):
				at = at.With(p.Name, min(high, max(v, base.Int(p.Name)+moreNodes)))
			case p.Bound && v == 0: // a failure that is off by default may be one that the original does not survive
				at = at.With(p.Name, min(high, mostFailures*((k+n)%2)*min(round, 1)))
			case p.Bound:
				at = at.With(p.Name, min(high, v+1+round%2))
			}
		}
		all = append(all, at)
	}
	return all
}
