package search

// This file keeps a panic of an edited copy from getting lost. The caller of a further search goes on after an error,
// because the user has not asked for that size, and a later search may still find a violation.

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
)

var otherSearchFailed = explorer.Reservation{
	Kind: reservation.OtherSearchFailed, Text: "a search at other constants has given no clear answer",
}

// panics has the first panic in the searches of one command for safety, and the first in those for progress. Each names
// the flags that reach it.
type panics struct {
	ofSafety, ofProgress error
}

// note records the error of a search if it is a panic of an edited copy. The receiver may be nil.
func (p *panics) note(e *catalog.Entry, r *Result, err error) {
	if _, panicked := errors.AsType[*explorer.ModelError](err); p == nil || !panicked || !isEdit(e, r.Constants) {
		return
	}
	if r.Options.SparseLiveness || InProgressForm(e, r.Constants) {
		p.ofProgress = cmp.Or(p.ofProgress, withFlags(e, r.Constants, err))
	} else {
		p.ofSafetyAt(e, r.Constants, err)
	}
}

// ofSafetyAt records any error of a search for safety that the verdict depends on. The receiver may be nil.
func (p *panics) ofSafetyAt(e *catalog.Entry, at catalog.Constants, err error) {
	if p != nil {
		p.ofSafety = cmp.Or(p.ofSafety, withFlags(e, at, err))
	}
}

func withFlags(e *catalog.Entry, at catalog.Constants, err error) error {
	return fmt.Errorf("with %s: %w", exposure(e, variant.Given(e, at)), err)
}

// report returns the panic that has kept a search from deciding the safety of a copy which would otherwise hold. Any
// other panic must not hide the verdict, so it becomes a doubt.
func (p *panics) report(r *Result) error {
	if p.ofSafety != nil && r.Verdict == explorer.Holds {
		return p.ofSafety
	}
	for _, failure := range []error{p.ofSafety, p.ofProgress} {
		if failure != nil {
			r.Warn(otherSearchFailed, "another search has failed "+failure.Error())
		}
	}
	return nil
}
