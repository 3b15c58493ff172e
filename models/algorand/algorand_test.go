package algorand

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(blocks int) Config { return Config{Faults: 1, Blocks: blocks} }

func TestTable(t *testing.T) { modeltest.Table(t, config(1).Model(), "Algorand.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(1).Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &Protocol, "Algorand.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &Protocol) }

// TestConsensus: of two blocks none is final, or one of them.
func TestConsensus(t *testing.T) { modeltest.Implements(t, config(2).Model(), "Consensus", 3) }

// TestAdversary certifies that faulty users need no steps: there may be one that votes for what it likes.
func TestAdversary(t *testing.T) {
	c := config(2)
	if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), honest); err != nil {
		t.Error(err)
	}
}

// liar is the faulty one of four users.
var liar = slices.Collect(spec.NewDomain[User](4).All())[3]

// explicitModel returns the model in which the faulty user votes. It can change its vote at any time, which is as good as to show
// different votes to others.
func (c Config) explicitModel() spec.Model[State] {
	c.explicit = 1
	m := c.Model()
	m.Domains, m.Symmetry = []spec.AnyDomain{c.voters()}, nil
	m.Actions = append(m.Actions,
		spec.ForAll("FaultyVote", c.blocks(), func(s *State, x Block) bool {
			s.Vote.Set(liar, x)
			return true
		}),
		spec.Do("FaultyFinal", func(s *State) bool {
			s.Final.Add(liar)
			return true
		}))
	return m
}

// honest returns the state without what the faulty user has done.
func honest(s *State) State {
	correct := *s
	correct.Vote.Set(liar, 0)
	correct.Block.Set(liar, 0)
	correct.Final.Remove(liar)
	return correct
}
