package search

// This file gives up a long search if a cheaper way has answered its request. Every pause at which that is decided
// counts states, so a result depends on neither the clock nor the workers.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
)

// runWithRivals is run, but it lets cheaper answers end a long search. It lists them in order of precedence.
//
// One more rival serves every search, and not only this one: see [Request.checkSoon]. If that has found nothing, the
// size of the bug has its turn.
func (req Request) runWithRivals(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, elsewhere bool,
) (*Result, error) {
	var rivals []rival
	if req.MayProve(e, at) {
		rivals = append(rivals, req.proofForAllSizes(e, at))
	}
	if req.mayScout(e, at) {
		var pace pacer
		defer pace.stop()
		rivals = append(rivals, req.runOfSmallerCluster(e, at, &pace), req.unshortenedRun(e, at, &pace))
	}
	if sizes := sizesOfBug(e, at); sizes != nil && e.Small != nil && req.acceptsAnyRun(e, at) {
		rivals = append(rivals, req.runAtSizeOfBug(e, at, sizes))
	}
	if rivals == nil {
		return req.run(ctx, e, at, elsewhere)
	}

	stops := req.stops
	req.stops = nil // a search that is given up for a rival was not stopped by the user's limits
	r, won, err := req.race(ctx, rivals, func(ctx context.Context, req Request) (*Result, error) {
		return req.run(ctx, e, at, elsewhere)
	})
	switch {
	case won && r == nil && err == nil: // only the whole search confirms what was found, as for a deadlock
		req.stops = stops
		return req.run(ctx, e, at, elsewhere)
	case !won && err == nil:
		stops.note(r)
	}
	return r, err
}

// A rival may answer a request sooner than its search does.
type rival struct {
	// when is the kind of pause in which the rival is asked.
	when pause
	// wins does the rival's work, if any is due, and reports whether the search is to be given up.
	wins func(context.Context, event) bool
	// answer returns the result of a rival that has won, or nil if the search must be repeated after all. It gets the
	// result of the search that was given up. That is nil after an error, which stands unless there is an answer.
	answer func(ctx context.Context, givenUp *Result) *Result
}

// A pause is a point at which a search waits for its rivals.
type pause int

const (
	afterLevel        pause = iota // a level of the search has ended
	duringCertificate              // the certificate that precedes the search has grown
	beforeCertificate              // the short search that precedes a costly certificate has found nothing
)

// An event says how far a search has come at a pause.
type event struct {
	level       explorer.Level // for afterLevel
	certificate uint64         // its states so far, for duringCertificate
}

// race calls search with a request whose callbacks ask the rivals, and cancels it as soon as one of them wins. It
// returns the answer of the first rival that has won, or else the outcome of the search.
func (req Request) race(
	ctx context.Context, rivals []rival, search func(context.Context, Request) (*Result, error),
) (_ *Result, won bool, _ error) {
	racing, giveUp := context.WithCancel(ctx)
	defer giveUp()
	winner := len(rivals)
	ask := func(now pause, progress event) {
		for k, r := range rivals {
			if r.when == now && r.wins(racing, progress) {
				winner = min(winner, k)
				giveUp()
			}
		}
	}
	isAwaited := func(p pause) bool { return slices.ContainsFunc(rivals, func(r rival) bool { return r.when == p }) }

	watched := req
	if isAwaited(afterLevel) {
		watched.afterEachLevel(func(l explorer.Level) { ask(afterLevel, event{level: l}) })
	}
	if isAwaited(duringCertificate) {
		watched.Options.Certifying = func(states uint64) { ask(duringCertificate, event{certificate: states}) }
	}
	if isAwaited(beforeCertificate) {
		watched.beforeCertificate = func() { ask(beforeCertificate, event{}) }
	}
	r, err := search(racing, watched)
	if r != nil { // whoever repeats the search from these options must not ask the rivals
		r.Options.Level, r.Options.Certifying = req.Options.Level, req.Options.Certifying
	}
	if winner == len(rivals) {
		return r, false, err
	}
	if r = rivals[winner].answer(ctx, r); r == nil {
		return nil, true, err
	}
	return r, true, nil
}

// afterEachLevel makes the search of the request call do at the end of each level, after the callback that it has.
func (req *Request) afterEachLevel(do func(explorer.Level)) {
	earlier := req.Options.Level
	req.Options.Level = func(l explorer.Level) {
		if earlier != nil {
			earlier(l)
		}
		do(l)
	}
}
