package gostate

import (
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// shrink removes from the counterexample of each lemma the messages that play no part in it.
func (g *Model) shrink(r *infer.Result) {
	net := g.model.Network
	if net == nil || net.Kind != steps.GrowingSet || !net.Inside {
		return
	}
	for k, x := range r.Removes {
		if x == nil || x.Property == found.Surplus {
			continue
		}
		for i := net.Sent(x.From.(*state).at).Len() - 1; i >= 0; i-- {
			from := *x.From.(*state)
			from.at = g.in.Clone(from.at)
			net.Messages.Delete(net.Sent(from.at), i)
			if !g.onlyViolates(&from, r.Lemmas, k) {
				continue
			}
			g.next(&from, func(label string, to infer.State) {
				if label == x.Label && g.violated(to) == x.Property &&
					(x.Property != "" || x.Lemma >= 0 && !r.Lemmas[x.Lemma].Holds(g.Problem, to)) {
					x.From, x.To = &from, to
				}
			})
		}
	}
}

// onlyViolates reports whether a state satisfies the properties and all lemmas but the k-th.
func (g *Model) onlyViolates(s *state, lemmas []infer.Lemma, k int) bool {
	for i, l := range lemmas {
		if l.Holds(g.Problem, s) == (i == k) {
			return false
		}
	}
	return g.violated(s) == ""
}
