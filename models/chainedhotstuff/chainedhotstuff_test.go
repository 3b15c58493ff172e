package chainedhotstuff

import (
	"os"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestTable(t *testing.T) {
	modeltest.Table(t, Config{Faults: 1, Views: 2}.Model(), "ChainedHotStuff.tla")
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, Config{Faults: 1, Views: 3}.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &Protocol, "ChainedHotStuff.tla")
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &Protocol)
}

// TestAdversary certifies that faulty replicas need no steps: there may be one that votes for what it likes.
func TestAdversary(t *testing.T) {
	c := Config{Faults: 1, Views: 2}
	if os.Getenv("MCHECK_FULL") != "" {
		c.Views = 3
	}
	if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), honest); err != nil {
		t.Error(err)
	}
}

// liar is the faulty one of four replicas.
var liar = slices.Collect(spec.NewDomain[Replica](4).All())[3]

func (c Config) explicitModel() spec.Model[State] {
	c.explicit = 1
	m := c.Model()
	m.Domains, m.Symmetry = []spec.AnyDomain{c.voters()}, nil
	m.Actions = append(m.Actions, spec.ForAll("FaultyVote", c.nodes(), func(s *State, n Node) bool {
		*s.Votes.At(liar) |= 1 << n
		return true
	}))
	return m
}

// honest returns the state without the votes of the faulty replica.
func honest(s *State) State {
	correct := *s
	correct.Votes.Set(liar, 0)
	return correct
}
