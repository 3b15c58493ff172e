package inherit

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// Among seven members, one vote passes the motion. The check tries at most six, and the proof checks only its lemma
// with seven.
func TestSafetyIsSearchedWhereALemmaIsFalse(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool {
		return motion.Majority(s, n) || n == 7 && s.For > 0
	}})
	e.Proof.Obligations[0] = catalog.Holds("Backed", catalog.Scope{Values: map[string]int{"nodes": 7}})
	checked, err := Check(t.Context(), e, proof.Options{})
	if err != nil {
		t.Fatal(err)
	}
	a, err := Assess(t.Context(), e, Evidence{Proof: checked})
	if err != nil {
		t.Fatal(err)
	}
	if a.Answer != Unsafe || a.Broken.Property != "OneOutcome" || a.Broken.Constants.Int("nodes") != 7 {
		t.Errorf("got the answer %v with %+v; want a violation of OneOutcome with seven members", a.Answer, a.Broken)
	}
}

// Patient only removes steps, and keeps every lemma. That says nothing about another part of the edit.
func TestAnUncoveredPartLeavesTheProofUndecided(t *testing.T) {
	edit := motion.Edit{Passes: motion.Patient}
	check := Decide(t.Context(), motion.Copy(edit))
	const unseen = "the edit of restart was not seen to take effect"
	check.Reserve(explorer.Reservation{Kind: reservation.PartWithoutEffect, Text: unseen}, nil)
	a := assess(t, edit, true, Evidence{Decided: check})
	if a.Answer != Undecided || a.Removed != nil || !strings.Contains(a.Conclusion(), unseen) {
		t.Errorf("got the answer %v and %q; want no claim, and the reason", a.Answer, a.Conclusion())
	}
}

func TestAPanicOfTheCheckIsNotDiscarded(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool {
		if n == 4 {
			panic("even")
		}
		return motion.Majority(s, n)
	}})
	if _, err := Assess(t.Context(), e, Evidence{}); err == nil || !strings.Contains(err.Error(), "with --nodes 4") {
		t.Errorf("got the error %v; want the panic with its flags", err)
	}
}
