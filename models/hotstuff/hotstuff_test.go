package hotstuff

import (
	"os"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(values, views int) Config {
	return Config{Faults: 1, Values: spec.NewDomain[Value](values), Views: views}
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2).Model(), "HotStuff.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 1).Model()) }

// TestBugs starts first-lock after two views, because a search from the initial state takes over a million states.
func TestBugs(t *testing.T) {
	modeltest.Bugs(t, &Protocol, map[string][]string{FirstLock: {
		"VotePrepare(r1, 1, x1)", "VotePrepare(r2, 1, x1)", "VotePreCommit(r1, 1, x1)", "VotePreCommit(r2, 1, x1)",
		"VoteCommit(r1, 1, x1)", "VotePrepare(r2, 2, x2)", "VotePrepare(r3, 2, x2)", "VotePreCommit(r2, 2, x2)",
		"VotePreCommit(r3, 2, x2)", "VoteCommit(r1, 2, x2)", "VoteCommit(r2, 2, x2)",
	}})
}

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &Protocol, "HotStuff.tla", UnlockEqual) }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &Protocol) }

// TestUnlockEqual: a certificate of the view in which a replica has locked a value is for the same value, since the
// certificates of a view are. So it does not matter whether it unlocks.
func TestUnlockEqual(t *testing.T) {
	modeltest.Harmless(t, &Protocol, nil, UnlockEqual)
}

// TestAdversary certifies that faulty replicas need no steps: there may be one that votes for what it likes.
func TestAdversary(t *testing.T) {
	twoPhases := config(2, 1)
	twoPhases.Bug = TwoPhases
	sizes := []Config{config(2, 1), twoPhases}
	if os.Getenv("MCHECK_FULL") != "" {
		sizes = append(sizes, config(1, 2))
	}
	for _, c := range sizes {
		if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), c.honest); err != nil {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// TestWrongAdversary: the comparison finds out if the votes of one faulty replica too few, or too many, are always to be had.
func TestWrongAdversary(t *testing.T) {
	c := config(2, 1)
	for _, wrong := range []int{1, -1} {
		free := c
		free.explicit = wrong
		if err := modeltest.Adversary(t, free.Model(), c.explicitModel(), c.honest); err == nil {
			t.Errorf("with %d faulty votes in place of 1 nothing differs", 1-wrong)
		}
	}
}

// liar is the faulty one of four replicas.
var liar = slices.Collect(spec.NewDomain[Replica](4).All())[3]

func (c Config) explicitModel() spec.Model[State] {
	c.explicit = 1
	m := c.Model()
	m.Domains, m.Symmetry = []spec.AnyDomain{spec.NewDomain[Replica](4), c.Values}, nil
	for name, phase := range phases {
		m.Actions = append(m.Actions, spec.ForAll2("Faulty"+name, spec.Product(spec.Range(1, c.Views), c.Values.All()), func(s *State, v int, x Value) bool {
			phase(s).At(v).At(x).Add(liar)
			return true
		}))
	}
	return m
}

var phases = map[string]func(*State) *Phase{
	"Prepare":   func(s *State) *Phase { return &s.Prepare },
	"PreCommit": func(s *State) *Phase { return &s.PreCommit },
	"Commit":    func(s *State) *Phase { return &s.Commit },
}

// honest returns the state without the votes of the faulty replica.
func (c Config) honest(s *State) State {
	correct := *s
	for _, phase := range phases {
		for v, x := range spec.Product(spec.Range(1, c.Views), c.Values.All()) {
			phase(&correct).At(v).At(x).Remove(liar)
		}
	}
	return correct
}
