package report

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/question"
)

// reservations returns what a grader must not conclude from a confirmed verdict. Those of the repeated search come from
// that search, so an earlier or an edited report gets them too. Those that rest on further searches are the report's
// own words: they only weaken its claim, so they need no check.
func (c *claim) reservations() (all reservation.List) {
	if c.repeated != nil {
		r := search.Result{Result: new(*c.repeated), Constants: c.constants, Options: c.Options.check()}
		r.ReserveScope(c.entry, c.Options.Properties != nil)
		all = r.Reservations
	}
	for _, x := range c.storedReservations() {
		// Earlier releases did not count the assertions of a TLA+ module as a property.
		refuted := x.Kind == reservation.NoProperty && c.repeated != nil
		if !all.Has(x.Kind) && !refuted {
			all = all.With(reservation.Reservation{Kind: x.Kind, Text: safe.Line(x.Text)})
		}
	}
	if c.basis.Depends() && !all.Has(reservation.DependsOnPast) {
		all = all.With(question.PastMatters)
	}
	all = append(all, question.UnsafeBefore(c.laterRun)...)
	// The verdict has its own words for the bug, and lists the properties. The answer has those of a partition.
	return all.Without(reservation.BugNotExposed, reservation.Selected,
		reservation.PartitionBeginsLater, reservation.PartitionOnlyFromStart)
}

// storedReservations returns those of the report, whose texts are not safe to print.
func (c *claim) storedReservations() (all reservation.List) {
	for _, x := range listAt(c.result, "reservations") {
		stored := reservation.Reservation{Kind: reservation.Kind(textAt(x, "kind")), Text: textAt(x, "text")}
		// Only the request tells whether the bug was to be found.
		stored.Waived = stored.Kind == reservation.BugNotExposed && textAt(x, "class") != reservation.Doubt.String()
		all = append(all, stored)
	}
	return all
}

// subject returns the subject whose evidence is to be compared with the report's.
func (c *claim) subject(e *catalog.Entry) *Subject {
	return &Subject{Entry: e, Constants: c.constants, asSearched: c.predates(classedVerdictFormat)}
}

// withStoredDoubts returns a repeated result with the doubts of the report, on which the words of an answer depend.
func (c *claim) withStoredDoubts(r *explorer.Result) *explorer.Result {
	doubted := *r
	for _, x := range c.storedReservations().Of(reservation.Doubt) {
		if !doubted.Reservations.Has(x.Kind) {
			doubted.Reserve(x, nil)
		}
	}
	return &doubted
}
