package explorer_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

type (
	hand  struct{ spec.Index }
	shift struct {
		Time         int
		Down, Chosen hand
		Done         bool
	}
)

// shifts returns a model in which, after a delay, one of four workers stops and another is chosen to finish the job.
// That fails for one pair of positions, so it is symmetric only if they are equal. It then has delay+4 representatives.
func shifts(delay, down, chosen int) spec.Model[shift] {
	d := spec.NewDomain[hand](4)
	all := slices.Collect(d.All())
	step := func(s *shift, p hand) bool {
		switch {
		case s.Time < delay:
			s.Time++
		case spec.None(s.Down):
			s.Down = p
		case spec.None(s.Chosen) && p != s.Down:
			s.Chosen = p
		case p == s.Chosen && (s.Down != all[down] || p != all[chosen]):
			s.Done = true
		default:
			return false
		}
		return true
	}
	return spec.Model[shift]{
		Name: "shifts", Domains: []spec.AnyDomain{d}, Symmetry: []spec.AnyDomain{d}, Init: spec.Only(shift{}),
		Actions: []spec.Action[shift]{spec.ForAll("Step", d.All(), step)}, Terminal: func(s *shift) bool { return s.Done },
	}
}

func TestRareAsymmetryOfASmallModel(t *testing.T) {
	for k := range 16 {
		m, symmetric := shifts(200, k/4, k%4), k/4 == k%4
		safe, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		m.AllowDeadlock, m.Terminal, m.Fairness = true, nil, []spec.Fairness{spec.WFEach("Step")}
		m.Properties = []spec.Property[shift]{spec.Eventually("Ends", func(s *shift) bool { return s.Done })}
		for _, r := range []*explorer.Result{safe, checkLive(t, m, 1, 1)} {
			complete := r.Verdict == explorer.Holds && r.Ledger.SymmetryTest == explorer.SymmetryComplete
			if symmetric && !complete || !symmetric && r.Verdict != explorer.Violated {
				t.Errorf("positions %d, %d: got %s, with the test %q", k/4, k%4, r.Verdict, r.Ledger.SymmetryTest)
			}
		}
	}
}

func TestCertifyFindsALateAsymmetry(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	for chosen := 1; chosen < 4; chosen++ {
		r, err := explorer.Check(t.Context(), shifts(200, 0, chosen), explorer.CheckOptions{Certify: true})
		if err != nil || r.Verdict != explorer.Violated {
			t.Errorf("position %d: got %+v, %v; want a deadlock", chosen, r, err)
		}
	}
}

type descended struct {
	model   spec.Checkable
	lineage machine.Lineage
}

func (o descended) Untyped() *machine.Model {
	m := o.model.Untyped()
	m.Lineage = o.lineage
	return m
}

func TestLedgerSaysHowSymmetryWasTested(t *testing.T) {
	for _, c := range []struct {
		states  int
		lineage machine.Lineage
		certify bool
		want    explorer.SymmetryTest
	}{
		{2048, machine.Lineage{}, false, explorer.SymmetryComplete},
		{2049, machine.Lineage{}, false, explorer.SymmetrySampled},
		{2049, machine.Lineage{}, true, explorer.SymmetryComplete},
		{2049, machine.Lineage{Question: true}, true, explorer.SymmetrySampled},
		{2048 / 24, machine.Lineage{Copy: true}, false, explorer.SymmetryComplete},
		{2048/24 + 1, machine.Lineage{Copy: true}, true, explorer.SymmetrySampled},
	} {
		m := descended{shifts(c.states-4, 0, 0), c.lineage}
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Certify: c.certify})
		if err != nil {
			t.Fatal(err)
		}
		if r.Distinct != uint64(c.states) || r.Ledger.SymmetryTest != c.want {
			t.Errorf("%+v: got %q with %d states", c, r.Ledger.SymmetryTest, r.Distinct)
		}
	}
}

// Any node can be the first to act, so the invariant is false for each.
func TestRareAsymmetryOnRows(t *testing.T) {
	rally := newRally(0, 4, "")
	for p := range rally.nodes.All() {
		m := rally.model()
		m.Actions = m.Actions[:2]
		m.Properties = []spec.Property[rallyState]{spec.Invariant("NotFirst", func(s *rallyState) error {
			if rally.phases(s) == 1 && s.Nodes.At(p).Phase == 1 {
				return errors.New("first")
			}
			return nil
		})}
		opts := explorer.CheckOptions{Options: explorer.Options{MaxDepth: 3}, Certify: true}
		if r, err := explorer.Check(t.Context(), m, opts); err != nil || r.Verdict != explorer.Violated {
			t.Errorf("%v: got %+v, %v; want a violation", p, r, err)
		}
	}
}
