package report

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// answersOnFirstPage returns the first section of the report on an edit that only removes steps, as Markdown. The
// function amend may change the result of the search.
func answersOnFirstPage(t *testing.T, amend func(*explorer.Result)) string {
	t.Helper()
	e := motion.Copy(motion.Edit{Passes: motion.Patient})
	at := variant.Defaults(e)
	model, err := e.New(at)
	if err != nil {
		t.Fatal(err)
	}
	result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	amend(result)
	d, err := newDocument(t.Context(), Subject{Entry: e, Constants: at}, result)
	if err != nil {
		t.Fatal(err)
	}
	if !d.Sections[1].Overleaf {
		t.Errorf("the section %q may share the page with the answers", d.Sections[1].Title)
	}
	first := doc.Document{Sections: d.Sections[:1]}
	return strings.NewReplacer("*", "", `\`, "").Replace(string(first.Markdown()))
}

func TestFirstPageGivesEachAnswerOnce(t *testing.T) {
	page := answersOnFirstPage(t, func(*explorer.Result) {})
	for _, text := range []string{
		"What is new.", isItSafe + " No violation was found", doesItProgress, doesProofApply, "only removes steps",
		"distinct states",
		"OneOutcome",
	} {
		if n := strings.Count(page, text); n != 1 {
			t.Errorf("%q occurs %d times; want once in:\n%s", text, n, page)
		}
	}
}

func TestFirstPageHasEveryReservationAndWarning(t *testing.T) {
	for _, kind := range []reservation.Kind{
		reservation.PartWithoutEffect, reservation.FurtherSearchUnfinished, reservation.ActionDisabled, "of_the_future",
	} {
		page := answersOnFirstPage(t, func(r *explorer.Result) {
			r.Reserve(explorer.Reservation{Kind: kind, Text: "something was left out"}, nil)
			r.Warnings = append(r.Warnings, "something is odd")
		})
		shown := strings.Count(page, "but something was left out") == 1 && strings.Count(page, "something is odd") == 1
		if !shown || strings.Contains(page, isItSafe+" Yes") {
			t.Errorf("%s: want the reservation and the warning once, and no plain yes, in:\n%s", kind, page)
		}
	}
}
