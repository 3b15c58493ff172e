package search

// This file lets tests and benchmarks see every search that a command runs.

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// purpose says why a size is searched.
type purpose string

// The purposes of the searches that the user has not asked for.
const (
	forPlain      purpose = "the plain check"
	forGlance     purpose = "a glance before progress"
	forReductions purpose = "the reductions"
	forEarlyRun   purpose = "before a costly certificate"
	forReplay     purpose = "a replay"
	forListed     purpose = "listed"
	forRepeat     purpose = "a listed size fails"
	forEffect     purpose = "the edit takes effect"
	forPiece      purpose = "a part of the edit needs it"
	forLemma      purpose = "a lemma is false"
	forNewSteps   purpose = "the edit adds steps"
	forCluster    purpose = "a larger cluster"
	forSmaller    purpose = "a smaller cluster"
	forLikeliest  purpose = "the likeliest size"
	forMajority   purpose = "a larger majority"
	forPromises   purpose = "past a run that blocks"
	forDeadlock   purpose = "past a deadlock"
	forProgress   purpose = "progress"
)

type (
	journalKey struct{}
	purposeKey struct{}
)

// WithJournal returns a context in which each search of a model is reported to record, in one line. The line has the
// purpose, size, limit and result of the search, and nothing that depends on the machine.
func WithJournal(ctx context.Context, record func(line string)) context.Context {
	return context.WithValue(ctx, journalKey{}, record)
}

// withPurpose returns a context whose searches are recorded with the purpose.
func withPurpose(ctx context.Context, why purpose) context.Context {
	return context.WithValue(ctx, purposeKey{}, why)
}

// record adds a search to the journal of the context, if that has one. The result is nil after an error.
func record(ctx context.Context, e *catalog.Entry, at catalog.Constants, o *explorer.CheckOptions, r *explorer.Result) {
	write, ok := ctx.Value(journalKey{}).(func(string))
	if !ok {
		return
	}
	why, _ := ctx.Value(purposeKey{}).(purpose)
	line := cmp.Or(string(why), "for the command") + ": " + exposure(e, variant.Given(e, at))
	const mostNames = 3
	if n := len(o.Properties); n > mostNames || n == 0 && o.Properties != nil {
		line += fmt.Sprintf(", %d properties", n)
	} else if n > 0 {
		line += ", only " + strings.Join(o.Properties, " ")
	}
	if o.Certify {
		line += ", certified"
	}
	if o.MaxStates > 0 {
		line += fmt.Sprintf(", at most %d states", o.MaxStates)
	}
	switch {
	case r == nil:
		line += " -> error"
	case r.Violation() != nil:
		line += " -> violates " + cmp.Or(r.Violation().Property, "deadlock")
	case r.Verdict == explorer.Holds:
		line += fmt.Sprintf(" -> holds in %d states", r.Distinct)
	default:
		line += " -> " + string(r.Verdict)
	}
	write(line)
}
