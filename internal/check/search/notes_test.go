package search

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

func TestOnlyAModelWithoutFairnessIsToldSo(t *testing.T) {
	for _, fairWithoutBug := range []bool{true, false} {
		e := ladder{}.entry()
		e.New = func(c catalog.Constants) (spec.Checkable, error) {
			m := ladder{}.model(2, true)
			if c.Bug != "" || !fairWithoutBug {
				m.Fairness = nil
			}
			return m, nil
		}
		req := Request{Liveness: true, Options: explorer.CheckOptions{Liveness: true}}
		r, err := Run(t.Context(), e, withTop(2).WithBug("vague"), req)
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Violated || slices.Contains(r.Ledger.Notes.Texts(), explorer.NoFairness) == fairWithoutBug {
			t.Errorf("fair without the bug: %t; %s, with the notes %q", fairWithoutBug, r.Verdict, r.Ledger.Notes.Texts())
		}
	}
}
