package search

// This file ends a long search of a built-in model with its proof for all sizes. It counts states at the ends of
// levels, so the point at which it does so depends on neither the clock nor the workers.

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// The states after which a search that still grows is long. That of the usual cluster often ends soon after a proof
// would, and says more. Only tests change these.
var (
	LongInLargeCluster uint64 = 300_000
	LongInUsualCluster uint64 = 3_000_000
)

// Prover proves things of a model for all sizes. This package must not import the gate that grants such proofs. A
// method returns nil if it has no proof.
type Prover interface {
	// Properties proves at least the named properties.
	Properties(ctx context.Context, e *catalog.Entry, at catalog.Constants, names []string) *Theorem
	// Answer proves that no run refutes the answer to the question of an entry.
	Answer(ctx context.Context, e *catalog.Entry, at catalog.Constants) *answer.Proof
}

// Theorem is a proof of a model's own properties that has replaced a search.
type Theorem struct {
	Module string   // the TLA+ module that the proof is about
	Proved []string // properties of the model

	// Decide sets these.
	At        catalog.Constants // of the search
	Partition string            // of the search, which the proof ignores
	Unchecked []string          // the other safety properties that the search would have checked
}

// MayProve reports whether a proof for all sizes could decide everything that the request asks: that is, safety in all
// runs of the correct built-in model.
func (req *Request) MayProve(e *catalog.Entry, at catalog.Constants) bool {
	var q asking.Question
	if asked := catalog.AskedOf(e); asked != nil {
		q = asked.Question
	}
	correct := at.Bug == "" && e.Original == nil
	fromTheStart := !q.Moves() && q.Situation == ""
	if req.Prover == nil || !correct || !fromTheStart || InProgressForm(e, at) || req.asksForSearch(q) {
		return false
	}
	needsRun := func(p *machine.Property) bool {
		return req.selects(p) && !q.Adds(p.Name) && (p.Kind.Temporal() || p.Kind == machine.KindReachable)
	}
	return req.Options.Properties == nil || propertyAt(e, at, needsRun) == ""
}

// asksForSearch reports whether the request has an option that only a search can honour, such as a limit, an order or
// the temporal properties. It lists the options that are harmless, so that a new one rules out the proof by default.
func (req *Request) asksForSearch(q asking.Question) bool {
	o := req.Options
	harmless := explorer.CheckOptions{Properties: o.Properties, LiveSymmetry: o.LiveSymmetry}
	harmless.Workers, harmless.Interval = o.Workers, o.Interval
	if o.Order == explorer.BFS {
		harmless.Order = o.Order
	}
	if q.Adds(o.Show) {
		harmless.Show = o.Show
	}
	o.Progress, o.Level, o.Warn, o.Found = nil, nil, nil, nil // functions cannot be compared
	return !reflect.DeepEqual(o, harmless) || req.Thorough != nil || req.Seeds != nil
}

// proofForAllSizes is the rival that tries the proof once the search is long.
func (req Request) proofForAllSizes(e *catalog.Entry, at catalog.Constants) rival {
	var proved *Result
	becomesLong := watchLength(e, at)
	return rival{
		when: afterLevel,
		wins: func(ctx context.Context, now event) bool {
			if becomesLong(now.level) {
				proved = req.prove(ctx, e, at)
			}
			return proved != nil
		},
		answer: func(_ context.Context, givenUp *Result) *Result {
			if givenUp == nil || hasRun(givenUp.Result) { // a proof must hide neither an error nor a run
				return givenUp
			}
			return proved
		},
	}
}

// watchLength returns a function that is to be given each level of a search. It returns true once, if the search
// becomes long before it has found a violation.
func watchLength(e *catalog.Entry, at catalog.Constants) (becomesLong func(explorer.Level) bool) {
	long := LongInUsualCluster
	if at.Values[variant.Nodes(e)] > usualNodes(e, "") {
		long = LongInLargeCluster
	}
	var states, last uint64
	over := false
	return func(l explorer.Level) bool {
		if l.Depth == 1 { // a check may start its search again
			states = 0
		}
		states += l.States
		grows := l.States > last
		last, over = l.States, over || l.Shortening
		isLong := states >= long && grows && !over
		over = over || isLong
		return isLong
	}
}

// warnOfLongStory makes a long search after a story call Waiting.AfterStory.
func (req *Request) warnOfLongStory(e *catalog.Entry, at catalog.Constants) {
	asked, warn := catalog.AskedOf(e), req.Waiting.AfterStory
	if asked == nil || asked.Question.Story == "" || warn == nil {
		return
	}
	becomesLong := watchLength(e, at)
	req.afterEachLevel(func(l explorer.Level) {
		if becomesLong(l) {
			warn()
		}
	})
}

// prove returns a result that rests on a proof, or nil. It is that of a brief search, which a report can repeat.
func (req Request) prove(ctx context.Context, e *catalog.Entry, at catalog.Constants) *Result {
	r, err := runOnce(ctx, e, at, req.aside().within(min(overhead, LongInLargeCluster)))
	if err != nil || hasRun(r.Result) {
		return nil
	}
	base, q := e, asking.Question{}
	if asked := catalog.AskedOf(e); asked != nil {
		base, q = asked.Base, asked.Question
	}
	needed := Needed(base, at, q, req.Options.Properties)
	var theorem *Theorem
	if len(needed) > 0 {
		if theorem = req.Prover.Properties(ctx, base, at, needed); theorem == nil {
			return nil
		}
	}
	if len(q.Properties()) > 0 {
		if r.Basis.Proof = req.Prover.Answer(ctx, e, at); r.Basis.Proof == nil {
			return nil
		}
		if theorem != nil {
			r.Ledger.Notes.Add(reservation.Method, "the proof for all sizes also covers "+strings.Join(needed, ", "))
		}
		return r
	}
	if theorem == nil { // nothing was asked that a proof could decide
		return nil
	}
	isProved := func(name string) bool { return slices.Contains(theorem.Proved, name) }
	checked := r.Ledger.Properties
	r.Theorem = &Theorem{
		Module: theorem.Module, At: at, Partition: q.Partition,
		Proved:    slices.DeleteFunc(slices.Clone(checked), func(name string) bool { return !isProved(name) }),
		Unchecked: slices.DeleteFunc(slices.Clone(checked), isProved),
	}
	r.Verdict, r.Reason, r.Stopped = explorer.Holds, "", false
	r.Ledger.Properties, r.Ledger.Notes = r.Theorem.Proved, nil
	return r
}

// Needed names the model's own properties that a proof must establish before it may end a search. These are the
// selected ones or, if there is neither a selection nor a question, the safety properties that users rely on.
func Needed(base *catalog.Entry, at catalog.Constants, q asking.Question, selected []string) []string {
	if selected == nil && len(q.Properties()) == 0 {
		return promises(base, at)
	}
	return slices.DeleteFunc(slices.Clone(selected), q.Adds)
}

// RestsOnProof reports whether a proof for all sizes decides the result.
func (r *Result) RestsOnProof() bool {
	return r.Theorem != nil || r.Basis != nil && r.Basis.Proof != nil
}
