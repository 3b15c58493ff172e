package proof_test

import (
	"context"
	"runtime"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

// The stored texts are those that d95bc500 generated.
func TestReleasedWriteUpsAreNotStale(t *testing.T) {
	witness, bug := catalog.Holds("Three", catalog.Scope{}), catalog.Violated("Below", catalog.Scope{Bug: "far"})
	from := catalog.Holds("Three", catalog.Scope{From: []string{"Step"}})
	for _, c := range []struct {
		o      catalog.Obligation
		stored string
		stale  int
	}{
		{witness, ": reached in `counter`, in state 4 of a shortest behaviour.", 0},
		{witness, ": reached in `counter`, in state 3 of a shortest behaviour.", 1},
		{from, ": reached in `counter`, in state 4 of a behaviour.", 0},
		{bug, ": a shortest counterexample in `counter --bug far` has 7 states and ends with `Step`.", 0},
		{bug, ": a shortest counterexample in `counter --bug far` has 6 states and ends with `Step`.", 1},
	} {
		name := "`" + c.o.Name() + "`"
		r := run(t, entry(strings.Replace(cites(c.o), name, name+c.stored, 1), c.o), proof.Options{})
		if len(r.Stale) != c.stale || r.Rows[0].Verdict != proof.Holds {
			t.Errorf("%s: stale %+v, rows %+v; want %d stale", c.stored, r.Stale, r.Rows, c.stale)
		}
	}
}

func TestNothingCheckedDoesNotHold(t *testing.T) {
	slow := catalog.Holds("Below", catalog.Scope{Full: true})
	e := entry(cites(slow), slow)
	e.Bugs = nil
	if r := run(t, e, proof.Options{Quick: true}); r.Verdict != proof.Incomplete {
		t.Errorf("verdict %s, want incomplete", r.Verdict)
	}
}

func TestGoexitIsAnError(t *testing.T) {
	inAction := func(c catalog.Constants) (spec.Checkable, error) {
		m := counter(c)
		m.Actions[1] = spec.Do("Never", func(*state) bool { runtime.Goexit(); return false })
		return m, nil
	}
	inConstructor := func(catalog.Constants) (spec.Checkable, error) { runtime.Goexit(); return nil, nil }
	for _, build := range []func(catalog.Constants) (spec.Checkable, error){inAction, inConstructor} {
		for _, o := range []catalog.Obligation{
			catalog.Holds("Below", catalog.Scope{}), catalog.ByInduction("Small", catalog.Scope{}),
		} {
			e := entry(cites(o), o)
			e.New = build
			if r, err := proof.Check(t.Context(), e, proof.Options{}); err == nil || !strings.Contains(err.Error(), "Goexit") {
				t.Errorf("%s: result %+v, error %v; want an error about Goexit", o.Name(), r, err)
			}
		}
	}
}

// The run refutes Even and is then interrupted. That neither proves Small nor shows that Never is never taken.
func TestInterruptedInductionDecidesNothingElse(t *testing.T) {
	small := catalog.ByInduction("Small", catalog.Scope{})
	for _, o := range []catalog.Obligation{small, small.Case("Never")} {
		ctx, cancel := context.WithCancel(t.Context())
		e := entry(cites(o), o)
		e.New = func(c catalog.Constants) (spec.Checkable, error) {
			m := counter(c)
			m.Actions[1] = spec.Do("Never", func(s *state) bool {
				if s.X == 2 {
					cancel()
				}
				return false
			})
			return m, nil
		}
		r, err := proof.Check(ctx, e, proof.Options{Workers: 1})
		cancel()
		if err != nil || r.Rows[0].Verdict != proof.Incomplete || r.Rows[0].Reason != "interrupted" {
			t.Errorf("%s: result %+v, error %v; want an interrupted check", o.Name(), r, err)
		}
	}
}

func TestNoModelIsBuiltAfterAnInterrupt(t *testing.T) {
	o := catalog.Holds("Below", catalog.Scope{}, catalog.Scope{Values: map[string]int{"n": 3}})
	e := entry(cites(o), o)
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("n") == 3 {
			t.Error("the model of the second scope was built")
		}
		return counter(c), nil
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := proof.Check(ctx, e, proof.Options{Progress: func(p proof.Progress) {
		if p.Done == 1 && p.Total == 2 {
			cancel()
		}
	}})
	if err != nil || r.Rows[0].Verdict != proof.Holds || r.Rows[1].Verdict != proof.Incomplete {
		t.Errorf("result %+v, error %v; want one check that holds and one that is incomplete", r, err)
	}
}
