package report

// This file applies the classes of reservations to the verdict of a report, when it is written and when it is verified.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/show/display"
)

// stated returns a run with the verdict that its evidence states. The failure of an edited copy whose search holds has
// other constants, so the evidence has it as the drawn run, and not as a violation.
func stated(run display.Run) display.Run {
	judged := display.Judged(run)
	failsElsewhere := func(x explorer.Reservation) bool {
		return x.Kind == reservation.EditBlocks || x.Kind == reservation.EditFailsElsewhere
	}
	if r := judged.Result; r.SearchVerdict == explorer.Holds && slices.ContainsFunc(r.Reservations, failsElsewhere) {
		r.Verdict, r.Reason, r.Violations = explorer.Violated, "", nil
	}
	return judged
}

// asSearched gives a stored result the verdict of its search, which is what a repeated search can confirm. It returns
// the verdict that the result has stated. A violation with a trace stays, since the repeated search has that too.
func asSearched(result fields) explorer.Verdict {
	verdict := explorer.Verdict(textAt(result, "verdict"))
	if searched := textAt(result, "search_verdict"); searched != "" && result["violation"] == nil {
		result["verdict"] = searched
		delete(result, "reason")
	}
	return verdict
}

// withoutHang returns a result with the verdict of its search in place of a hang that is no deadlock.
func withoutHang(result any) any {
	object, _ := result.(fields)
	if at(object, "violation", "hang") == nil || object["search_verdict"] == nil {
		return result
	}
	object = maps.Clone(object)
	delete(object, "violation")
	delete(object, "violations")
	asSearched(object)
	return object
}

// comparable returns the stored and the repeated result, as far as they must be equal. An earlier release had another
// rule for hangs, so it may have found none, or another run.
func (c *claim) comparable(r *rerun) (claimed, found any) {
	if !c.predates(hangFormat) {
		return c.result, r.tree
	}
	if hang := textAt(c.result, "violation", "hang"); hang != "" && !r.Reservations.Has(reservation.Kind(hang)) {
		c.today, c.runInDoubt = "today's check does not confirm that the model hangs", true
	}
	return withoutHang(c.result), withoutHang(r.tree)
}

// judged returns the verdict that a check gives today if the search is confirmed, and the reservations that decide it.
func (c *claim) judged() (explorer.Verdict, reservation.List) {
	all, searched := c.reservations(), c.verdict()
	if c.predates(classedVerdictFormat) && at(c.proved, allSizesField) != nil { // a later report omits the others
		all = all.AfterProof()
	}
	if c.storedReservations().Of(reservation.Doubt).Has(reservation.BugNotExposed) {
		all = all.With(reservation.Reservation{Kind: reservation.BugNotExposed, Text: "the bug was not exposed"})
	}
	switch failures, doubts := all.Of(reservation.Failure), all.Of(reservation.Doubt); {
	case searched == explorer.Violated || searched == explorer.Incomplete:
	case failures != nil || c.claimsDrawnRun():
		return explorer.Violated, failures
	case doubts != nil:
		return explorer.Incomplete, doubts
	}
	return searched, nil
}

// correction returns a finding if today's verdict is not the stated one. That is no fault of an earlier release's
// report. It returns nil if they are the same.
func (c *claim) correction() []Finding {
	verdict, why := c.judged()
	f, says := Finding{What: "today's verdict"}, "the report says "+wordOf(c.stated)
	switch hasRun := c.stated == explorer.Violated || c.stated == explorer.Shown; {
	case c.today != "" && c.stated != explorer.Incomplete && (!hasRun || c.runInDoubt):
		f.Note, f.Corrected = says+", but "+c.today, true
	case verdict == c.stated:
		return nil
	case !c.predates(hangFormat):
		f = f.wrong(c, fmt.Sprintf("result.verdict: the report has %s, expected %s (%s)",
			brief(c.stated), brief(verdict), why.Clauses()))
	case c.claimsDrawnRun(): // its title has always stated the failure
		f.Note = "the verdict has been corrected to VIOLATED, since the drawn run fails; the title says so already"
	default:
		f.Note, f.Corrected = fmt.Sprintf("%s, but today it is %s: %s", says, wordOf(verdict), why.Clauses()), true
	}
	return []Finding{f}
}

func wordOf(v explorer.Verdict) string {
	if v == explorer.NotShown {
		return "NOT REACHABLE"
	}
	return strings.ToUpper(string(v))
}
