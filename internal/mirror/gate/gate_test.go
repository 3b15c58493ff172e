package gate_test

import (
	"errors"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/ballot"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

func prove(t *testing.T, e catalog.Entry, cache string) *gate.Grant {
	t.Helper()
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	req := gate.Request{Request: allsizes.Request{Cache: cache}, Load: tla.Load, Proofs: allsizes.Declared(&e)}
	g, err := gate.Prove(t.Context(), &e, req)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// The answers of the gate.
const (
	proved   = "proved"
	onlySpec = "only the specification"
	refuted  = "refuted" // an earlier report is wrong
	withheld = "withheld"
)

func answer(g *gate.Grant) string {
	switch {
	case g.SpecificationOnly():
		return onlySpec
	case g.Solved() != nil:
		return string(g.Solved().Verdict)
	case g.Comparison().Undisputed:
		return withheld
	}
	return refuted
}

func TestOwnModels(t *testing.T) {
	slowtest.Skip(t)
	type edit = ballot.Edit
	roundsUp := func(k, n int) bool { return k >= (n+1)/2 }
	fewAtFive := func(k, n int) bool { return k > n/2 || n == 5 && k == 2 }
	// Accepting with half of the votes is safe, since rejecting takes more than half.
	acceptsHalf := func(m *spec.Model[ballot.State], n int) {
		m.Actions[2] = spec.Do("Accept", func(s *ballot.State) bool {
			enough := 2*s.Yes.Len() >= n
			s.Accepted = s.Accepted || enough
			return enough
		})
	}
	overrides := func(m *spec.Model[ballot.State], n int) {
		m.Actions = append(m.Actions, spec.Do("Waive", func(s *ballot.State) bool {
			tie := 2*s.Yes.Len() == n
			s.Accepted = s.Accepted || tie
			return tie
		}))
	}
	// The last of unanimous objections also rejects, which takes two steps in the module.
	hastens := func(m *spec.Model[ballot.State], n int) {
		nodes := spec.NewDomain[ballot.Node](n).All()
		m.Actions[1] = spec.ForAll("Object", nodes, func(s *ballot.State, by ballot.Node) bool {
			if s.Yes.Has(by) || s.No.Has(by) {
				return false
			}
			s.No.Add(by)
			s.Rejected = s.Rejected || s.No.Len() == n
			return true
		})
	}
	bounded := func(m *spec.Model[ballot.State], _ int) {
		accept := m.Actions[2].(*spec.Action0[ballot.State])
		m.Actions[2] = accept.Bound("objections", func(s *ballot.State) bool { return s.No.Len() == 0 })
	}
	violatesOther := func(m *spec.Model[ballot.State], _ int) {
		m.Properties = append(m.Properties, spec.Invariant("Silent", func(s *ballot.State) error {
			if s.Yes.Len() > 0 {
				return errors.New("a vote is cast")
			}
			return nil
		}))
	}
	deadlocks := func(m *spec.Model[ballot.State], _ int) { m.AllowDeadlock = false }
	renamed := []string{"Accept ==", "Carry ==", "Next == Accept", "Next == Carry"}
	encoded := []string{"accepted", "carried"}
	converted := []string{"accepted", "carried", "OneOutcome ==", "GoAccepted == carried\nOneOutcome =="}
	// Rounding up gives a majority of three.
	assumes := []string{"Inv ==", "ASSUME Cardinality(Node) = 3\nInv =="}
	cache := t.TempDir()
	for _, test := range []struct {
		name       string
		edit       edit
		want, says string
	}{
		{"same", edit{}, proved, "vote --members 6"},
		{"unsafe", edit{Enough: func(k, n int) bool { return k >= n/2 }}, refuted, "violates OneOutcome in `vote`"},
		{"unsafe if even", edit{Enough: roundsUp}, refuted, "violates OneOutcome in `vote --members 4`"},
		{"unsafe if odd", edit{Enough: fewAtFive}, refuted, "violates OneOutcome in `vote --members 5`"},
		{"safe slip", edit{Model: acceptsHalf}, refuted, "the model has the step Accept"},
		{"stricter", edit{Enough: func(k, n int) bool { return k == n }}, withheld, "the module has the step"},
		{"further action", edit{Model: overrides}, refuted, "Waive"},
		{"other names", edit{Module: renamed}, proved, "random steps"},
		{"other names, slip", edit{Module: renamed, Model: acceptsHalf}, refuted, "cannot take the last step"},
		{"other names, other result", edit{Model: hastens}, withheld, "cannot take the last step"},
		{"other encoding", edit{Module: encoded}, onlySpec, "no value for the field `accepted`"},
		{"other encoding, slip", edit{Module: encoded, Model: acceptsHalf}, refuted, "the model has the step Accept"},
		{"converted", edit{Module: converted}, proved, ""},
		{"all differs, unsafe", edit{Module: append([]string{"OneOutcome", "Safe"}, append(encoded, renamed...)...),
			Enough: roundsUp}, withheld, "violates OneOutcome"},
		{"bound only in Go", edit{Model: bounded}, proved, ""},
		{"unproved property", edit{Model: violatesOther}, proved, ""},
		{"unproved property, unsafe", edit{Model: violatesOther, Enough: roundsUp}, refuted, "violates OneOutcome"},
		{"deadlock", edit{Model: deadlocks}, proved, ""},
		{"assumption", edit{Module: assumes, Enough: roundsUp}, proved, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			g := prove(t, ballot.Entry(test.edit), cache)
			if g.Comparison() == nil {
				t.Fatalf("the model was not compared; the solver's verdict is %s", g.Solved().Verdict)
			}
			tied := g.Comparison()
			said := tied.Reason + "\n" + tied.Detail + strings.Join(tied.Compared, "\n")
			if got := answer(g); got != test.want || !strings.Contains(said, test.says) {
				t.Errorf("got %s, want %s with %q:\n%s", got, test.want, test.says, said)
			}
		})
	}
}

func TestProofOfAnotherModule(t *testing.T) {
	e := ballot.Entry(ballot.Edit{})
	files := e.TLA.Files.(fstest.MapFS)
	files["Twin.tla"] = &fstest.MapFile{Data: []byte(strings.Replace(string(files["Vote.tla"].Data), "Vote ", "Twin ", 1))}
	files["Twin.cfg"], e.TLA.Module = files["Vote.cfg"], "Twin"
	if g := prove(t, e, ""); answer(g) != onlySpec || !strings.Contains(g.Comparison().Reason, "does not extend") {
		t.Errorf("got %s: %s", answer(g), g.Comparison().Reason)
	}
}

func TestOnlyBuiltInModelsAreExempt(t *testing.T) {
	cache := t.TempDir()
	e := builtin.Mark(ballot.Entry(ballot.Edit{}))
	if g := prove(t, e, cache); answer(g) != proved || g.Comparison() != nil {
		t.Errorf("got %s after the comparison %+v", answer(g), g.Comparison())
	}
	unsafe := ballot.Entry(ballot.Edit{Enough: func(int, int) bool { return true }})
	e.New = func(c catalog.Constants) (spec.Checkable, error) { return unsafe.New(c) }
	if got := answer(prove(t, e, cache)); got != refuted {
		t.Errorf("with another constructor: got %s", got)
	}
}

func TestZeroGrantProvesNothing(t *testing.T) {
	for _, g := range []*gate.Grant{nil, {}} {
		if g.Solved().Proves() != nil || g.SpecificationOnly() {
			t.Errorf("%v proves something", g)
		}
	}
}
