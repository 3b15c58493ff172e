package inherit

import (
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

func recordedIn(scope string, verdict proof.Verdict) []proof.Row {
	return []proof.Row{{Obligation: "Backed", Outcome: proof.Outcome{Scope: scope, Verdict: verdict}}}
}

func TestInstanceOfARareEdit(t *testing.T) {
	otherKind := func(s *motion.State, n int8) bool { // removes steps with three members, and adds some with more
		return n == 3 && motion.Patient(s, n) || n > 3 && motion.Acclaims(s, n)
	}
	for name, test := range map[string]struct {
		passes   func(*motion.State, int8) bool
		recorded []proof.Row
		want     string
	}{
		"seen in a long sample":  {motion.Acclaims, nil, "mine"},
		"a new report":           {motion.Acclaims, recordedIn("mine", proof.Holds), "mine"},
		"a released report":      {motion.Acclaims, recordedIn("mine --nodes 4", proof.Holds), "mine --nodes 4"},
		"another kind of effect": {otherKind, nil, "mine --nodes 4"},
		"a forged report":        {motion.Half, recordedIn("mine", proof.Holds), "mine --nodes 4"},
	} {
		// The short samples at the defaults are taken before the edit, so that they miss it.
		ctx, e := variant.WithComparer(t.Context()), motion.Copy(motion.Edit{Passes: motion.Majority})
		variant.Look(ctx, e, variant.Defaults(e))
		e.New = motion.Copy(motion.Edit{Passes: test.passes}).New
		r, err := Check(Repeating(ctx, test.recorded), e, proof.Options{})
		if err != nil || len(r.Rows) != 2 || r.Rows[0].Scope != test.want {
			t.Errorf("%s: got %+v, %v; want two checks in %s", name, r, err, test.want)
		}
	}
}

func TestQuickCheckHasALimit(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Acclaims})
	for name, test := range map[string]struct {
		quick    bool
		recorded []proof.Row
		want     uint64
	}{
		"quick":             {true, nil, quickStates},
		"whole":             {false, nil, 0},
		"a finished report": {true, recordedIn("mine", proof.Holds), 0},
		"a stopped report":  {true, recordedIn("mine", proof.Incomplete), quickStates},
	} {
		p, err := choosePlan(Repeating(t.Context(), test.recorded), e, proof.Options{Quick: test.quick})
		if err != nil || p.opts.MaxStates != test.want {
			t.Errorf("%s: got %+v, %v; want a limit of %d", name, p, err, test.want)
		}
	}
	if r, err := Check(t.Context(), e, proof.Options{MaxStates: 2}); err != nil || r.Verdict != proof.Incomplete {
		t.Errorf("beyond the limit: got %+v, %v", r, err)
	}
}
