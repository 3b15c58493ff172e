package ffg

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestTable(t *testing.T) {
	modeltest.Table(t, Config{Faults: 1, Heights: 2}.Model(), "CasperFFG.tla")
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, Config{Faults: 1, Heights: 2}.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &Protocol, "CasperFFG.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &Protocol) }

// TestAnySourceAtDefaults searches depth-first, because breadth-first search takes over a million states.
func TestAnySourceAtDefaults(t *testing.T) {
	slowtest.Skip(t)
	c := modeltest.Constants(t, Protocol.Current(), nil, "").WithBug(AnySource)
	r := modeltest.Check(t, &Protocol, c, explorer.CheckOptions{Options: explorer.Options{Order: explorer.DFS}})
	if v := r.Violation(); v == nil || v.Property != "AccountableSafety" {
		t.Errorf("%s, expected a violation of AccountableSafety", modeltest.Found(r))
	}
}

// TestAdversary certifies that validators which break the rules need no steps: there may be one that votes for what it likes.
func TestAdversary(t *testing.T) {
	c := Config{Faults: 1, Heights: 2}
	if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), honest); err != nil {
		t.Error(err)
	}
}

// liar is the one of four validators that breaks the rules.
var liar = slices.Collect(spec.NewDomain[Validator](4).All())[3]

func (c Config) explicitModel() spec.Model[State] {
	c.explicit = 1
	m := c.Model()
	m.Domains, m.Symmetry = []spec.AnyDomain{c.voters()}, nil
	m.Actions = append(m.Actions, spec.ForAll("FaultyVote", slices.Values(c.links()), func(s *State, l Link) bool {
		*s.Votes.At(liar) |= l.bit()
		return true
	}))
	return m
}

// honest returns the state without the votes of the one that breaks the rules.
func honest(s *State) State {
	correct := *s
	correct.Votes.Set(liar, 0)
	return correct
}
