package search

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

func decideEdit(t *testing.T, e *catalog.Entry, req Request) *Result {
	t.Helper()
	r, err := Decide(t.Context(), e, variant.Defaults(e), req)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// violatedAt sums up a result, as in "OneOutcome at 4".
func violatedAt(r *Result) string {
	if v := r.Violation(); v != nil {
		return fmt.Sprint(v.Property, " at ", r.Constants.Int("nodes"))
	}
	return string(r.Verdict)
}

func TestHarmIsSoughtAfterASupportingProperty(t *testing.T) {
	anyVote := func(s *motion.State, _ int8) bool { return s.For > 0 }
	for name, test := range map[string]struct {
		passes  func(*motion.State, int8) bool
		req     Request
		want    string
		harmful bool
		note    string
	}{
		"harmless": {motion.Forgets, Request{}, "incomplete", false, "no violation"},
		"later":    {anyVote, Request{}, "OneOutcome at 3", true, "Backed fails too"},
		"larger":   {motion.Shreds, Request{}, "OneOutcome at 4", true, "Backed fails too"},
		"fixed nodes": {
			motion.Shreds, Request{Fixed: map[string]int{"nodes": 3}}, "OneOutcome at 4", true, "Backed fails too",
		},
		"selected": {
			anyVote, Request{Options: explorer.CheckOptions{Properties: []string{"Backed"}}},
			"Backed at 3", false, "only supports",
		},
	} {
		e := motion.Copy(motion.Edit{Passes: test.passes, Laws: true})
		r := decideEdit(t, e, test.req)
		notes := strings.Join(r.Ledger.Notes.Texts(), "; ")
		if r.Answers != nil {
			notes += r.Answers.Safety.Claim
		}
		if violatedAt(r) != test.want || r.Harmful(e) != test.harmful || !strings.Contains(notes, test.note) {
			t.Errorf("%s: got %s with the notes %q; want %s and %q", name, violatedAt(r), notes, test.want, test.note)
		}
	}
}

// Three members have 10 undecided tallies and 3 rejected ones. The motion passes at 2:0, 2:1 and 3:0, and only the
// first leaves room for the chair's vote.
func TestEditIsCutWhereItOutgrowsABound(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Casts, Laws: true})
	for _, properties := range [][]string{nil, {"OneOutcome"}} {
		r := decideEdit(t, e, Request{Options: explorer.CheckOptions{Properties: properties}})
		cuts := r.Ledger.Constraints
		if r.Verdict != explorer.Holds || r.Distinct != 10+3+1 || len(cuts) != 1 || cuts[0].Steps != 2 {
			t.Errorf("%v: got %s in %d states, cut by %+v", properties, violatedAt(r), r.Distinct, cuts)
		}
	}
	within := decideEdit(t, motion.Copy(motion.Edit{Passes: motion.Acclaims, Laws: true}), Request{})
	if cuts := within.Ledger.Constraints; within.Verdict != explorer.Holds || len(cuts) > 0 {
		t.Errorf("an edit within the bounds: got %s, cut by %+v", violatedAt(within), cuts)
	}
}

// With four members, half of the votes allow both outcomes. That is the edit's fault only if the original needs more.
func TestEditIsNotBlamedForItsOriginal(t *testing.T) {
	acclaimsHalf := motion.Edit{Passes: func(s *motion.State, n int8) bool {
		if !motion.Half(s, n) {
			return false
		}
		s.For = n - s.Against
		return true
	}}
	e := motion.Copy(acclaimsHalf)
	if got := violatedAt(decideEdit(t, e, Request{})); got != "OneOutcome at 4" {
		t.Errorf("the original needs a majority: got %s", got)
	}
	e.Original.New = motion.Copy(motion.Edit{Passes: motion.Half}).New
	if r := decideEdit(t, e, Request{}); r.Verdict != explorer.Holds {
		t.Errorf("the original needs half: got %s", violatedAt(r))
	}
}

func TestVerdictNamesTheShortcutOfAnEarlierCopy(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Patient})
	e.Original.Shortcut = func(c catalog.Constants) string {
		if c.Edited() {
			return ""
		}
		return "earlier motions"
	}
	notes := fmt.Sprint(decideEdit(t, e, Request{}).Ledger.Notes.Texts())
	if !strings.Contains(notes, "not check earlier motions") {
		t.Errorf("got the notes %s", notes)
	}
	e.Shortcut, variant.Of(e).NoShortcuts = e.Original.Shortcut, true
	if notes := decideEdit(t, e, Request{}).Ledger.Notes.Texts(); len(notes) > 0 {
		t.Errorf("a new copy has the notes %s", notes)
	}
}

// With three members the motion never passes. With four, half of them pass it while the others reject it.
func TestHarmIsPreferredToAStall(t *testing.T) {
	passes := func(s *motion.State, n int8) bool { return n > 3 && motion.Half(s, n) }
	e := motion.Copy(motion.Edit{Passes: passes})
	if got := violatedAt(decideEdit(t, e, Request{})); got != "OneOutcome at 4" {
		t.Errorf("got %s, want OneOutcome at 4", got)
	}
}

func TestRedefinedPropertyIsNoted(t *testing.T) {
	for _, redefines := range []bool{false, true} {
		r := decideEdit(t, motion.Copy(motion.Edit{Passes: motion.Half, Redefines: redefines}), Request{})
		if noted := strings.Contains(fmt.Sprint(r.Ledger.Notes.Texts()), "changes the meaning of Close"); noted != redefines {
			t.Errorf("with Redefines %t, %s has the notes %q", redefines, violatedAt(r), r.Ledger.Notes.Texts())
		}
	}
}

// A proof skips the searches that a check has made, so only a whole check that holds may count.
func TestOnlyAWholeCheckClearsACopy(t *testing.T) {
	unanimous := func(s *motion.State, n int8) bool { return s.For == n }
	for name, test := range map[string]struct {
		passes func(*motion.State, int8) bool
		req    Request
		want   bool
	}{
		"safe":     {unanimous, Request{}, true},
		"unsafe":   {motion.Shreds, Request{}, false},
		"typed":    {unanimous, Request{Fixed: map[string]int{"nodes": 3}}, false},
		"selected": {unanimous, Request{Options: explorer.CheckOptions{Properties: []string{"OneOutcome"}}}, false},
	} {
		e := motion.Copy(motion.Edit{Passes: test.passes})
		r, err := Decide(t.Context(), e, variant.Defaults(e), test.req)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Cleared != nil; got != test.want {
			t.Errorf("%s: cleared = %t, want %t", name, got, test.want)
		}
	}
}
