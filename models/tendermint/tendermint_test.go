package tendermint

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(values, rounds int) Config {
	return Config{Faults: 1, Values: spec.NewDomain[Value](values), Rounds: rounds}
}

func TestTable(t *testing.T) {
	modeltest.Table(t, Config{Faults: 1, Values: spec.NewDomain[Value](2), Rounds: 1, Suspects: 1}.Model(), "Tendermint.tla")
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 1).Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &Protocol, "Tendermint.tla", AnyProof) }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &Protocol) }

// TestAnyProof: line 28 wants the prevotes that come with a proposal to be of an earlier round. Agreement holds if
// they are not: of those that have locked a value one would have to be the first to prevote another one, and the
// prevotes that it needs are not there yet.
func TestAnyProof(t *testing.T) { modeltest.Harmless(t, &Protocol, nil, AnyProof) }

// TestAdversary certifies that faulty processes need no steps: there may be one that votes for what it likes.
func TestAdversary(t *testing.T) {
	for _, c := range []Config{config(2, 1), config(1, 2)} {
		if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), c.honest); err != nil {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// liar is the faulty one of four processes.
var liar = slices.Collect(spec.NewDomain[Process](4).All())[3]

func (c Config) explicitModel() spec.Model[State] {
	c.Suspects, c.explicit = 1, 1
	return c.Model()
}

// honest returns the state without the votes of the faulty process.
func (c Config) honest(s *State) State {
	correct := *s
	for r, x := range spec.Product(spec.Range(1, c.Rounds), c.Values.All()) {
		correct.Prevotes.At(r).At(x).Remove(liar)
		correct.Precommits.At(r).At(x).Remove(liar)
	}
	return correct
}
