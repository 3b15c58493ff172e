package tendermint

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// voters returns the domain of processes whose votes are in the state: the correct ones, and then the suspects.
func (c Config) voters() spec.Domain[Process] {
	return spec.NewDomain[Process](c.processes().Len() + c.Suspects)
}

func (c Config) suspects() []Process { return slices.Collect(c.voters().All())[c.processes().Len():] }

// addSuspects lets suspects vote. If they are more than Tendermint withstands, it claims that they can be found out, and no more.
func (c Config) addSuspects(m *spec.Model[State]) {
	steps := spec.Product(slices.Values(c.suspects()), spec.Range(1, c.Rounds))
	m.Domains, m.Symmetry = []spec.AnyDomain{c.voters(), c.Values}, []spec.AnyDomain{c.Values}
	m.Actions = append(m.Actions,
		spec.ForAll3("FaultyPrevote", steps, c.Values.All(), c.faultyPrevote).Cites("a suspect prevotes any value"),
		spec.ForAll3("FaultyPrecommit", steps, c.Values.All(), c.faultyPrecommit).Cites("a suspect precommits any value"),
	)
	m.Environment = spec.Environment{"FaultyPrevote": spec.Fault, "FaultyPrecommit": spec.Fault}
	if c.Suspects > c.explicit {
		m.Properties = []spec.Property[State]{
			spec.Invariant("Accountability", c.accountability).
				Doc("if two values are decided, there is evidence against a suspect"),
			spec.Invariant("Innocence", c.innocence).Doc("there is no evidence against a correct process"),
			spec.Reachable("Fork", func(s *State) bool { return c.agreement(s) != nil }).Doc("two values are decided").
				Needs("values >= 2", c.Values.Len() >= 2),
		}
	}
}

func (c Config) faultyPrevote(s *State, p Process, r int, x Value) bool {
	return add(s.Prevotes.At(r).At(x), p)
}

func (c Config) faultyPrecommit(s *State, p Process, r int, x Value) bool {
	return add(s.Precommits.At(r).At(x), p)
}

// add reports whether p was not there before.
func add(votes *spec.Subset[Process], p Process) bool {
	had := votes.Has(p)
	votes.Add(p)
	return !had
}

// votesTwice reports whether p has voted for both values in a round.
func (c Config) votesTwice(s *State, p Process, x, y Value) bool {
	for r := range spec.Range(1, c.Rounds) {
		for _, votes := range []*Votes{&s.Prevotes, &s.Precommits} {
			if votes.At(r).At(x).Has(p) && votes.At(r).At(y).Has(p) {
				return true
			}
		}
	}
	return false
}

// forgetsLock reports whether p has precommitted x, and then prevoted y, though there cannot have been 2f + 1 prevotes for y since.
func (c Config) forgetsLock(s *State, p Process, x, y Value) bool {
	locked := false
	for r := range spec.Range(1, c.Rounds) {
		if locked && s.Prevotes.At(r).At(y).Has(p) {
			return true
		}
		locked = locked || s.Precommits.At(r).At(x).Has(p)
		if c.enough(&s.Prevotes, r, y) && c.Bug != AccuseUnlocked {
			locked = false
		}
	}
	return false
}

// accused reports whether the votes of p are evidence against it.
func (c Config) accused(s *State, p Process) bool {
	for x, y := range c.Values.Pairs() {
		if c.votesTwice(s, p, x, y) || c.Bug != DoubleVotesOnly && c.forgetsLock(s, p, x, y) {
			return true
		}
	}
	return false
}

func (c Config) accountability(s *State) error {
	fork := c.agreement(s)
	if fork == nil || slices.ContainsFunc(c.suspects(), func(p Process) bool { return c.accused(s, p) }) {
		return nil
	}
	return fmt.Errorf("%w, and there is no evidence against %v", fork, spec.SubsetOf(c.suspects()...))
}

func (c Config) innocence(s *State) error {
	for p := range c.processes().All() {
		if c.accused(s, p) {
			return fmt.Errorf("there is evidence against %v, which is correct", p)
		}
	}
	return nil
}
