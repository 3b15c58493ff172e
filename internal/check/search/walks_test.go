package search

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

// hiker takes steps up. Its noise gives it too many states for a breadth-first search to get far.
type hiker struct {
	Height int8
	Noise  int64
	Fallen bool
}

// climb describes a model that can climb 10 steps for each unit of its bound. It has noise only above the default one.
type climb struct {
	fallsAt int8 // 0 for never
	stride  int8
}

func (x climb) model(c catalog.Constants) spec.Model[hiker] {
	bound := c.Int("bound")
	up := spec.ForAll("Up", spec.Range(0, 7), func(s *hiker, noise int) bool {
		if int(s.Height) >= 10*bound {
			return false
		}
		if s.Height += x.stride; bound > 1 {
			s.Noise = 8*s.Noise + int64(noise)
		}
		s.Fallen = s.Height == x.fallsAt
		return true
	})
	return spec.Model[hiker]{
		Name: "hiker", Init: spec.Only(hiker{}), AllowDeadlock: true, Actions: []spec.Action[hiker]{up},
		Properties: []spec.Property[hiker]{spec.Invariant("Stands", func(s *hiker) error {
			if s.Fallen {
				return errors.New("it has fallen")
			}
			return nil
		})},
	}
}

// climbing returns a copy for which the list is turned off.
func climbing(t *testing.T, edited, original climb) *catalog.Entry {
	t.Helper()
	withoutList(t)
	WalkedInCheck = 3_000
	e := motion.Copy(motion.Edit{})
	e.Params = []catalog.Param{{Name: "bound", Min: 1, Max: 4, Default: 1, Bound: true}}
	e.Original.Params, e.Original.Work = e.Params, nil
	e.New = func(c catalog.Constants) (spec.Checkable, error) { return edited.model(c), nil }
	e.Original.New = func(c catalog.Constants) (spec.Checkable, error) { return original.model(c), nil }
	return e
}

// walked returns what the walks alone find.
func walked(t *testing.T, e *catalog.Entry) (harm, lemma *Result) {
	t.Helper()
	req := Request{inquiry: &inquiry{passesLemmas: true}, stops: &stops{}}
	first := &Result{Result: &explorer.Result{}, Constants: variant.Defaults(e)}
	return req.searchByWalks(variant.WithComparer(t.Context()), e, first), req.inquiry.falseLemma
}

func TestAWalkFindsWhatIsTooDeepForASearch(t *testing.T) {
	e := climbing(t, climb{fallsAt: 18, stride: 2}, climb{stride: 1})
	r := decideEdit(t, e, Request{})
	if v := r.Violation(); v == nil || len(v.Trace)-1 != 18/2 || r.Constants.Int("bound") != 2 {
		t.Fatalf("got %s with %v; want nine steps, with the lowest bound that allows them", summedUp(r), r.Constants.Values)
	}
	again, err := Once(t.Context(), e, r.Constants, r.Options)
	if err != nil || again.Violation() == nil || !strings.Contains(fmt.Sprint(r.Ledger.Notes.Texts()), "random walk") {
		t.Errorf("the run cannot be repeated, or was not found by a walk: %v, %v", err, r.Ledger.Notes.Texts())
	}
}

func TestAWalkBlamesNoFaultOfTheOriginal(t *testing.T) {
	for name, original := range map[string]climb{
		"the same run": {fallsAt: 18, stride: 2}, "another run": {fallsAt: 17, stride: 1},
	} {
		if harm, _ := walked(t, climbing(t, climb{fallsAt: 18, stride: 2}, original)); harm != nil {
			t.Errorf("the original fails in %s, but the edit is blamed with %v", name, harm.Constants.Values)
		}
	}
}

// proving gives a copy and its original a written proof with the lemma that the hiker never is at a height.
func proving(e *catalog.Entry, height int8, edited, original climb) {
	for entry, x := range map[*catalog.Entry]climb{e: edited, e.Original: original} {
		entry.Proof = &catalog.Proof{
			Obligations: []catalog.Obligation{catalog.Holds("Skips", catalog.Scope{})},
			New: func(c catalog.Constants) (spec.Checkable, error) {
				m := x.model(c)
				m.Properties = append(m.Properties, spec.Invariant("Skips", func(s *hiker) error {
					if s.Height == height {
						return errors.New("it is there")
					}
					return nil
				}))
				return m, nil
			},
		}
	}
}

func TestAWalkTestsTheLemmasOfTheProof(t *testing.T) {
	edited, original := climb{stride: 1}, climb{stride: 2}
	e := climbing(t, edited, original)
	proving(e, 15, edited, original)
	r := decideEdit(t, e, Request{})
	if !r.Reservations.Has(reservation.ProofNeedsRepair) || !strings.Contains(r.Reservations.Clauses(), "Skips is false") {
		t.Errorf("got %s; want a reservation that names the lemma", summedUp(r))
	}
	if r.Violation() != nil || r.FalseLemma == nil || r.FalseLemma.Harmful(e) {
		t.Errorf("got %s; want a false lemma that does not count as harm", summedUp(r))
	}

	edited.fallsAt = 19
	e = climbing(t, edited, original)
	proving(e, 15, edited, original)
	if harm, _ := walked(t, e); harm == nil || harm.Violation().Property != "Stands" {
		t.Error("no walk has gone on from the false lemma to the fall")
	}

	edited.fallsAt = 0
	e = climbing(t, edited, original)
	proving(e, 16, edited, original)
	if _, lemma := walked(t, e); lemma != nil {
		t.Error("the edit is blamed for a lemma that is false in the original")
	}
}
