package live

// This file decides whether a bound may hide an endless run that violates a formula.

import "slices"

// demand is what a loop must show of an event. Each is expressed as weak fairness, so that the usual search finds it.
type demand uint8

const (
	happens  demand = iota + 1 // a step of the event is on the loop
	isCutOff                   // a step of the event is cut off in a state of the loop
)

// CutsLoop reports whether the graph may lack a violation only because steps of an event were cut off. It ignores the
// query's fairness and assumptions.
//
// That needs a step which is cut off while the goal is still owed, so that a run which stops there violates the
// formula. And the event must be unable to repeat within the graph while the goal is owed. If it can, as sending can
// with a bounded queue, the graph has its loops, and they have been judged. If it cannot, as with growing ballots,
// the bound ends each of them.
func (q *Query) CutsLoop(event uint32) (bool, error) {
	isCutIn := func(k Kind) bool { return slices.Contains(q.Graph.classes[k.Cut].Events, event) }
	if !slices.ContainsFunc(q.Graph.kinds, isCutIn) {
		return false, nil
	}
	isViolable := func(d demand) (bool, error) {
		own := Query{
			Graph: q.Graph, Formula: q.Formula, Split: q.Split, Stop: q.Stop, Any: true,
			Fair: []Condition{{Event: event, demand: d}},
		}
		lasso, err := own.Find()
		return lasso != nil, err
	}
	if isOwed, err := isViolable(isCutOff); !isOwed {
		return false, err
	}
	repeats, err := isViolable(happens)
	return !repeats, err
}

// Interferes reports whether a step of an event meets one of the query's fairness conditions, or disables one.
// Otherwise the event only adds work, as the request of a client does.
func (q *Query) Interferes(event uint32) bool {
	g, f := q.Graph, q.newFairness(0)
	before, after := f.newSet(), f.newSet()
	for s := range uint32(g.n) {
		steps := g.out(s)
		for k := range len(steps) / stepSize {
			to, class := stepAt(steps, k)
			if !slices.Contains(g.classes[class].Events, event) {
				continue
			}
			f.enabledIn(s, before)
			f.enabledIn(to, after)
			if before.remove(after); f.live[class] || !before.empty() {
				return true
			}
		}
	}
	return false
}
