package plan_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

func unless(ok bool) error {
	if !ok {
		return errors.New("false")
	}
	return nil
}

const places = 6

type walk struct{ At int }

// randomWalk draws a graph with one bad place. In most models, one piece of code breaks the contract at one place.
func randomWalk(r *rand.Rand) spec.Model[walk] {
	bad, at, to := 1+r.IntN(places-1), r.IntN(places), r.IntN(places)
	fault := []string{"none", "none", "disabled", "disabled", "invariant", "panic"}[r.IntN(6)]
	m := spec.Model[walk]{Name: "walk", Init: spec.Only(walk{}), AllowDeadlock: true}
	faulty := r.IntN(3)
	for a := range 3 {
		var moves [places]int
		for k := range moves {
			moves[k] = r.IntN(3*places) - 2*places
		}
		m.Actions = append(m.Actions, spec.Do(fmt.Sprint("Move", a), func(s *walk) bool {
			switch here := a == faulty && s.At == at; {
			case here && fault == "panic":
				panic("lost")
			case here && fault == "disabled":
				s.At = to
				return false
			case moves[s.At] < 0:
				return false
			}
			s.At = moves[s.At]
			return true
		}))
	}
	good := func(s *walk) error {
		if fault == "invariant" && s.At == at {
			s.At = to
		}
		return unless(s.At != bad)
	}
	m.Properties = []spec.Property[walk]{spec.Invariant("Good", good)}
	if r.IntN(2) == 0 {
		m.Induction = &spec.Induction[walk]{
			States: []spec.Variable[walk]{spec.Choose("at", spec.Range(0, places-1), func(s *walk, v int) { s.At = v })},
			Lemmas: []spec.Lemma[walk]{spec.NewLemma("Away", func(s *walk) error { return unless(s.At != bad) })},
		}
	}
	return m
}

// What induct, induct --find or prove --init proves for an instance, the search confirms there.
func TestTheSearchConfirmsWhatIsProved(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(150) {
		m := randomWalk(rand.New(rand.NewPCG(seed, 50)))
		e := catalog.Entry{Name: m.Name, New: func(catalog.Constants) (spec.Checkable, error) { return m, nil }}
		s, opts := subject(t, e, nil, ""), induct.Options{Workers: 1}
		searched, refusal := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
		judge := func(command string, proved bool, err error) {
			switch {
			case refusal != nil:
				counts[command+" refused"]++
				if err == nil || !strings.Contains(err.Error(), refusal.Error()) {
					t.Errorf("seed %d: the search says %q, and %s says %v", seed, refusal, command, err)
				}
			case proved:
				counts[command+" proved"]++
				if searched.Violation() != nil {
					t.Errorf("seed %d: %s proves an invariant that the search violates", seed, command)
				}
			}
		}
		checked, err := plan.Induct(t.Context(), s, opts)
		judge("induct", err == nil && checked.Verdict == induct.Proved, err)
		_, err = proof.Skeleton(t.Context(), &e, nil, proof.Options{Workers: 1})
		judge("prove", err == nil, err)
		if seed%5 == 0 {
			lemmas, err := plan.Find(t.Context(), s, plan.FindRequest{Options: opts})
			judge("find", err == nil && lemmas.Verdict == found.Proved, err)
		}
		if compiled, err := m.Untyped().CompileInduction(); err == nil { // package induct alone makes no search
			if r, err := induct.Check(t.Context(), compiled, opts); err == nil && r.Verdict == induct.Proved {
				judge("Check", true, nil)
			}
		}
	}
	for _, outcome := range []string{
		"induct proved", "induct refused", "prove proved", "prove refused", "find proved", "find refused", "Check proved",
	} {
		if counts[outcome] < 3 {
			t.Errorf("too few cases of %s: %v", outcome, counts)
		}
	}
}
