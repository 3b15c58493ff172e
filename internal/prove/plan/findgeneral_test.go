package plan_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/spec"
)

// The set x stays empty unless the guard holds, and Inv fails one step after it is not.
const guarded = `---- MODULE Guarded ----
EXTENDS Integers, FiniteSets
CONSTANTS S, N
VARIABLES x, bad
TypeOK == x \subseteq S /\ bad \in BOOLEAN
Init == x = {} /\ bad = FALSE
Next == \/ \E s \in S : %s /\ x' = x \cup {s} /\ bad' = bad
        \/ x # {} /\ bad' = TRUE /\ x' = x
Inv == ~bad
====`

func TestFindMarksLemmasThatFailAtAnUnsafeSize(t *testing.T) {
	for guard, want := range map[string]string{
		"Cardinality(S) > 3": "S = {a, b, a3, a4}", "N = 3": "N = 3", `N = 1 /\ Cardinality(S) = 3`: "S = {a, b, a3}",
		"FALSE": "",
	} {
		t.Run(guard, func(t *testing.T) {
			m, err := tla.Read(&source.File{Name: "Guarded.tla", Text: fmt.Sprintf(guarded, guard)},
				&source.File{Name: "Guarded.cfg", Text: "INIT Init NEXT Next INVARIANT Inv CONSTANTS S = {a, b} N = 1"},
				func(string) (*source.File, error) { return nil, nil }, tla.Options{})
			if err != nil {
				t.Fatal(err)
			}
			e := &catalog.Entry{Name: "Guarded.tla", New: func(catalog.Constants) (spec.Checkable, error) { return m, nil }}
			r, err := plan.Find(t.Context(), plan.Subject{Entry: e, Model: m.Untyped()},
				plan.FindRequest{Module: m, Options: induct.Options{Workers: 1}})
			if err != nil {
				t.Fatal(err)
			}
			if r.Verdict != found.Proved || len(r.Lemmas) != 1 || r.Lemmas[0].FalseWith != want {
				t.Errorf("got %s with %+v; expected one lemma that is false with %q", r.Verdict, r.Lemmas, want)
			}
			if marked := strings.Contains(r.TLA, "only at this size"); marked != (want != "") {
				t.Errorf("unexpected definitions:\n%s", r.TLA)
			}
		})
	}
}
