package tie

// This file compares the invariants of a proof with those of a user's Go model.

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/claims"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
)

// invariants ends the check unless the proved invariants claim as much as those of the Go model.
func (o *own) invariants(ctx context.Context, sizes []catalog.Constants) error {
	var theorems []string
	if !o.OfEarlierRelease {
		theorems = o.Result.Properties
	}
	v := claims.WhereFalse(ctx, o.entry, o.Result.Invariants(), theorems, sizes, o.proofAt)
	if o.OfEarlierRelease {
		v.Weaker = nil
	}
	if v.Untested != nil {
		o.untested = "These invariants were compared with the module's only in states in which they are true: " +
			strings.Join(v.Untested, ", ") + "."
	}
	verdict, reason := v.Verdict()
	if verdict == mirror.Agree {
		return nil
	}
	o.result.Detail, o.result.Undisputed = v.Detail(), true // the searches have found no violation
	return o.end(verdict, "%s", reason)
}

// proofAt loads the module of the proof, which may define an invariant or the types. It prefers the configuration that
// is compared with the model, which does not suffice if the proof has further constants or variables.
func (o *own) proofAt(at catalog.Constants) (*lockstep.Module, error) {
	values, err := o.entry.Module().Values(o.entry, at)
	if err != nil || !About(o.entry, o.Declared, at) || !o.covers(at) {
		return nil, cmp.Or(err, errors.New("the proof does not cover this size"))
	}
	if module, err := lockstep.LoadExtending(o.load, o.entry, at, o.Declared.Module); err == nil {
		return module, nil
	}
	loaded, _, err := o.Declared.Load(mirror.WithConstants(o.load, values), at.Bug)
	if err != nil {
		return nil, err
	}
	return lockstep.Of(loaded, o.entry.Module().Actions)
}
