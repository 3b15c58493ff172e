package search

// This file keeps the check of an edit short, and tells the user why it takes long.

import (
	"context"
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// Waiting has the functions that are called before or during long searches. Each may be nil.
type Waiting struct {
	// Unconfirmed is called if the first search holds, before the second certifies its reductions.
	Unconfirmed func(held *Result)
	// Unreduced is called before the first search if the edit has made some of the original's reductions unsound. It
	// gets their number, and the result of a smaller size, whose search is short even without them.
	Unreduced func(dropped int, smaller *Result)
	// FalseLemma is called if a search has violated only a supporting property, before it is repeated without it.
	FalseLemma func(violated *Result)
	// AfterStory is called once the search after a story is long. Neither a smaller cluster nor a proof can end it.
	AfterStory func()
}

// certifiesAtOnce reports whether the first search of an edit should certify its own reductions. To find out, it
// searches the small size at which they are usually certified.
//
// That is so in two cases. An unsafe edit may have very many states at the small size. The usual certificate would
// then be slow, because its search checks no property, and so does not stop at the violation. And if the edit makes a
// reduction unsound, the first search is long, and should not have to be repeated for a certificate.
func (req *Request) certifiesAtOnce(ctx context.Context, e *catalog.Entry, at catalog.Constants) bool {
	o := &req.Options
	samples := o.Order == explorer.Simulate || o.Bitstate > 0
	cannotCertify := samples || o.Liveness || o.Checkpoints != nil // a checkpoint cannot store a certificate
	if !isEdit(e, at) || o.Small == nil || o.Certify || cannotCertify || maps.Equal(e.Small(at).Values, at.Values) {
		return false
	}
	var probe Request
	probe.Options.Workers, probe.Options.Certify = o.Workers, true
	r, err := runOnce(withPurpose(ctx, forReductions), e, e.Small(at), probe.within(likeliestStates))
	if err != nil { // the search that follows soon ends in the same way
		return false
	}
	if r.violatesSafety() {
		probe.Options.Properties = []string{}
		whole, err := runOnce(withPurpose(ctx, forReductions), e, e.Small(at), probe.within(minBudget))
		return err == nil && whole.Verdict == explorer.Incomplete && !req.Shortest
	}
	dropped := 0
	for _, s := range r.Ledger.Reductions {
		if !s.Used && s.Name != reduction.ConfluentSends {
			dropped++
		}
	}
	if announce := req.Waiting.Unreduced; dropped > 0 && announce != nil {
		announce(dropped, r)
	}
	return dropped > 0
}
