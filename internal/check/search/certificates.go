package search

// This file keeps the user from waiting for certificates. Only a verdict without a run depends on one, and a bug can
// make it cost a hundred times as much as the search that finds the bug. All limits count states at the ends of levels,
// so a result depends on neither the clock nor the workers.

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"sync"
	"weak"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
)

// Only tests change these.
var (
	// costlyCertificate is more than the states that a certificate needs for a correct built-in model, or for one of its
	// bugs at that bug's own constants. So these checks keep their shortest runs.
	costlyCertificate uint64 = 30_000
	// uncertifiedStates limits the search that precedes a costly certificate.
	uncertifiedStates uint64 = 20_000
)

// certificates maps each smallSize to its *explorer.Certificates, for as long as its entry is in use. A server makes
// an entry for each question, which this map must not keep alive.
var certificates sync.Map

// smallSize identifies a model whose reductions are certified.
type smallSize struct {
	entry          weak.Pointer[catalog.Entry]
	constants, bug string
}

// certificatesOf returns the certificates that the process has made of an entry at the given constants.
func certificatesOf(e *catalog.Entry, small catalog.Constants) *explorer.Certificates {
	key := smallSize{weak.Make(e), fmt.Sprint(small.Values), small.Bug}
	known, existed := certificates.LoadOrStore(key, new(explorer.Certificates))
	if !existed {
		runtime.AddCleanup(e, func(key smallSize) { certificates.Delete(key) }, key)
	}
	return known.(*explorer.Certificates)
}

// mayPrecedeCertificate reports whether a run that is found without a certificate answers the request. It may not be a
// shortest one. The check of an edit has its own way to avoid a costly certificate: see certifiesAtOnce.
func (req *Request) mayPrecedeCertificate(e *catalog.Entry, r *Result) bool {
	o := &r.Options
	hasLevels := cmp.Or(o.Order, explorer.BFS) == explorer.BFS
	canCertifyItself := o.Checkpoints == nil && o.Cluster == nil && o.Bitstate == 0
	return o.Small != nil && !o.Certify && hasLevels && canCertifyItself &&
		!o.Continue && !req.Shortest && !isEdit(e, r.Constants)
}

// checkSoon runs check for the constants and options of r, and stores its result in r. If the certificate proves
// costly, it pauses that for a short search with uncertified reductions. A run from that search is the result, since
// every run is replayed without reductions. Otherwise the certificate goes on, and the short search leaves no trace.
func (req *Request) checkSoon(ctx context.Context, e *catalog.Entry, r *Result) (err error) {
	if !req.mayPrecedeCertificate(e, r) {
		r.Result, err = check(ctx, e, r.Constants, req.Model, &r.Options)
		return err
	}
	asked := *req
	asked.Options = r.Options
	rivals := []rival{req.uncertifiedRun(e, r)}
	first, _, err := asked.race(ctx, rivals, func(ctx context.Context, req Request) (_ *Result, err error) {
		searched := &Result{Options: req.Options}
		searched.Result, err = check(ctx, e, r.Constants, req.Model, &searched.Options)
		return searched, err
	})
	r.Result, r.Options = first.Result, first.Options
	return err
}

// uncertifiedRun is the rival that tries a short search like that of r, once the certificate has proved costly.
func (req *Request) uncertifiedRun(e *catalog.Entry, r *Result) rival {
	var early *Result
	tried := false
	return rival{
		when: duringCertificate,
		wins: func(ctx context.Context, now event) bool {
			if now.certificate > costlyCertificate && !tried {
				early, tried = req.searchUncertified(ctx, e, r), true
			}
			return early != nil
		},
		answer: func(context.Context, *Result) *Result { return early },
	}
}

// searchUncertified returns the result of a short search like that of r, but with Certify, so that no certificate
// precedes it. It returns nil unless the search has found a run, or ctx has ended it.
func (req *Request) searchUncertified(ctx context.Context, e *catalog.Entry, r *Result) *Result {
	short, stop := context.WithCancel(ctx)
	defer stop()
	var states uint64
	found := false
	o := r.Options
	o.Certify = true
	o.Level = func(l explorer.Level) {
		if r.Options.Level != nil {
			r.Options.Level(l)
		}
		states, found = states+l.States, found || l.Shortening
		if states <= uncertifiedStates || found {
			return
		}
		if req.beforeCertificate != nil {
			req.beforeCertificate()
		}
		stop()
	}
	result, err := check(withPurpose(short, forEarlyRun), e, r.Constants, req.Model, &o)
	if err != nil { // the usual search reports it, unless an unsound reduction was the cause
		return nil
	}
	givenUp := short.Err() != nil
	if answers := (hasRun(result) || result.Witness != nil) && !givenUp; !answers && ctx.Err() == nil {
		return nil
	}
	o.Level = r.Options.Level
	return &Result{Result: result, Options: o}
}

// FindRun is Once for a caller that needs only a run, and not a shortest one. The options of the result repeat it.
func FindRun(ctx context.Context, e *catalog.Entry, at catalog.Constants, o explorer.CheckOptions) (*Result, error) {
	return runOnce(ctx, e, at, Request{Options: o})
}
