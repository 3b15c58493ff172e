package inherit

// This file keeps a judgment of the proof from saying more about safety than the searches have shown.

import (
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// seekHarm searches the guarantees of the protocol in each instance in which a check of the proof has failed. A lemma
// often fails because the edit is unsafe there, and the proof need not check the guarantees in that instance.
func (a *Assessment) seekHarm(ctx context.Context) error {
	if a.result == nil || a.Broken == nil || a.Broken.Unsafe {
		return nil
	}
	var sizes []catalog.Constants
	for _, row := range a.result.Rows {
		if row.Verdict == proof.Fails {
			sizes = append(sizes, a.result.Constants(row.Scope)) // SeekHarmAt searches no size twice
		}
	}
	harm, err := search.SeekHarmAt(ctx, a.entry, sizes)
	if harm != nil {
		a.addBreak(harm)
	}
	return err
}

// noteUncovered records the parts of the edit that a check, which may be nil, has not reached. The samples and the
// instances of the proof may have missed them too, so neither can vouch for the copy.
func (a *Assessment) noteUncovered(check *search.Result) {
	if check == nil {
		return
	}
	for _, x := range check.Reservations {
		switch x.Kind {
		case reservation.PartWithoutEffect, reservation.FurtherSearchUnfinished, reservation.FormLacksEdit:
			a.Uncovered = append(a.Uncovered, x.Text)
			a.Removed, a.extended = nil, nil
		}
	}
}
