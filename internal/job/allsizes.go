package job

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// AllSizesRequest asks for a proof for all sizes.
type AllSizesRequest struct {
	allsizes.Request
	Bug  string
	Load tlafiles.Loader // nil in a program that cannot read TLA+
	// Given holds the constants that the user has set. Only the proofs about them are run.
	Given map[string]int
}

// Unbounded is the result of AllSizes. It is also the JSON object.
type Unbounded struct {
	*allsizes.Summary
	// Stale describes the steps of the written proof that cite an invariant which is not proved.
	Stale []string `json:"stale,omitempty"`
	// Steps names the steps of the written proof whose invariants are proved.
	Steps []string `json:"-"`
	// Violates is the property that the injected bug violates, if the proof of other properties survives the bug.
	Violates string `json:"violates,omitempty"`
	// Mirror is what the searches of a Go model and its comparison with the module found, or nil.
	Mirror *tie.Result `json:"mirror,omitempty"`
	// SpecificationOnly reports that the proofs say nothing of the Go model, for the reason in Mirror.
	SpecificationOnly bool `json:"specification_only,omitempty"`
}

// Refused reports whether Mirror has withheld all proofs.
func (u *Unbounded) Refused() bool { return u.Mirror != nil && u.Mirror.Proofs == nil }

var solverClasses = map[allsizes.Status]outcome.Class{
	allsizes.Proved: outcome.Success, allsizes.Refuted: outcome.Safety, allsizes.Unknown: outcome.Incomplete,
}

// Outcome classifies the result. It has a test case for each obligation, and one for the whole.
func (u *Unbounded) Outcome() outcome.Outcome {
	class := solverClasses[u.Verdict]
	if u.SpecificationOnly && u.Mirror.ValuesDiffer && class == outcome.Incomplete {
		class = outcome.Differs
	}
	if class == outcome.Success && (len(u.Stale) > 0 || slices.ContainsFunc(u.Proofs, (*allsizes.Result).Differs)) {
		class = outcome.Differs
	}
	name := "the proof for all sizes"
	if k := slices.IndexFunc(u.Proofs, func(r *allsizes.Result) bool { return r.Sizes != allsizes.AllSizes }); k >= 0 {
		name = "the proof " + u.Proofs[k].Range()
	}
	reasons := slices.Clone(u.Stale)
	if u.SpecificationOnly {
		reasons = append(reasons, "only the specification is proved: "+u.Mirror.Reason)
	}
	for _, r := range u.Proofs {
		name += r.Caveat()
		if v := r.Violation; v != nil {
			reasons = append(reasons, v.Lemma+" is false in a reachable state")
		}
		if r.Stopped != "" {
			reasons = append(reasons, r.Stopped)
		}
		if r.History != nil && r.History.Fault != "" {
			reasons = append(reasons, r.History.Fault)
		}
		if r.Uncovered != nil {
			reasons = append(reasons, "the configured instance is not covered: "+strings.Join(r.Uncovered, "; "))
		}
	}
	whole, reason := outcome.Suite{Name: u.Model}, strings.Join(reasons, "; ")
	outcome.Add(&whole, name, class, reason, "")
	o := outcome.Outcome{Class: class, Reason: reason, Suites: []outcome.Suite{whole}}
	for _, r := range u.Proofs {
		s := outcome.Suite{Name: r.Module}
		for _, each := range r.Obligations {
			outcome.Add(&s, each.Statement(), solverClasses[each.Status], each.Reason, strings.Join(each.Model, "\n"))
		}
		if each := r.Undefined(); each != nil {
			outcome.Add(&s, each.Statement(), outcome.Incomplete, each.Operation, strings.Join(each.Model, "\n"))
		}
		o.Suites = append(o.Suites, s)
	}
	return o
}

// AllSizes proves the invariants of a module, or of the modules that a model declares, and compares them with those
// that the model's written proof cites. If only that proof cannot be read, it returns both a result and an error.
func AllSizes(ctx context.Context, e *catalog.Entry, req AllSizesRequest) (*Unbounded, error) {
	u, err := req.prove(ctx, e)
	if err != nil {
		return nil, err
	}
	if u.Verdict == allsizes.Proved && ctx.Err() != nil { // a search after the solver's proof may have been stopped
		return nil, limit.Cause(ctx)
	}
	for _, b := range e.Bugs {
		if b.Name == req.Bug && u.Verdict == allsizes.Proved {
			u.Violates = b.Violates
		}
	}
	if e.Proof == nil || u.Verdict != allsizes.Proved || !req.whole(e) || len(req.Given) > 0 {
		return u, nil
	}
	d, err := proof.Open(e)
	if err != nil {
		return u, err
	}
	for _, step := range d.AllSizes() {
		if step.ProvedBy(u.Proves()) {
			u.Steps = append(u.Steps, step.Path())
			continue
		}
		u.Stale = append(u.Stale, fmt.Sprintf("%s cites %s for all sizes, which is not among the proved invariants",
			step.Path(), strings.Join(step.AllSizes, ", ")))
	}
	return u, nil
}

// whole reports whether the request is for the proof as the model declares it. A copy has only those proofs
// that are about its edit.
func (req AllSizesRequest) whole(e *catalog.Entry) bool {
	return req.Bug == "" && req.Lemmas == nil && req.Steps == nil && req.Select == nil && variant.Of(e) == nil
}

func (req AllSizesRequest) prove(ctx context.Context, e *catalog.Entry) (*Unbounded, error) {
	if tlafiles.Of(e) != nil {
		r, err := allsizes.Module(ctx, e, req.Request)
		if err != nil {
			return nil, err
		}
		if fault := mixedTypes(ctx, e, r); fault != "" {
			r.Verdict, r.Renamed = allsizes.Unknown, nil
			r.Uncovered = append(r.Uncovered, "a search of it fails: "+fault)
		}
		return &Unbounded{Summary: allsizes.Summarize(e.Name, "", r)}, nil
	}
	proofs := allsizes.Declared(e)
	switch {
	case proofs == nil && e.Module() == nil:
		return nil, refuse("--all-sizes needs a TLA+ module, and model %s declares none", e.Name)
	case proofs == nil:
		return nil, refuse("model %s has no lemmas in TLA+; add NAME%s.tla, which defines Inv, and NAME%[2]s.cfg to its "+
			"TLA+ files", e.Name, allsizes.Suffix)
	case req.Load == nil:
		return nil, refuse("this program cannot read TLA+; set TLA: tla.Load in its cli.Program")
	case req.whole(e):
		proofs = allsizes.Related(e)
	}
	proofs, err := req.about(e, proofs)
	if err != nil {
		return nil, err
	}
	grant, err := gate.Prove(ctx, e, gate.Request{
		Request: req.Request, Load: req.Load, Proofs: proofs, Bug: req.Bug, Repair: true,
	})
	if errors.Is(err, allsizes.ErrNoSuchBug) {
		return nil, refuse("--bug %s: the proof for all sizes (%s) leaves out the part of the protocol that this bug "+
			"changes", req.Bug, strings.Join(allsizes.Modules(proofs), ", "))
	} else if err != nil {
		return nil, err
	}
	u := &Unbounded{Summary: grant.Solved(), Mirror: grant.Comparison(), SpecificationOnly: grant.SpecificationOnly()}
	if u.Refused() {
		u.Summary = allsizes.Summarize(e.Name, req.Bug, []*allsizes.Result{}...)
	}
	if u.SpecificationOnly && u.Verdict == allsizes.Proved { // the user has asked about the Go model
		u.Summary = new(*u.Summary)
		u.Verdict = allsizes.Unknown
	}
	if u.Refused() && u.Mirror.Violates != "" {
		u.Verdict = allsizes.Refuted
	}
	return u, nil
}

// about returns the proofs that a report at the given constants has, less those that fix one of them otherwise.
func (req AllSizesRequest) about(e *catalog.Entry, proofs []allsizes.Declaration) ([]allsizes.Declaration, error) {
	if len(req.Given) == 0 {
		return proofs, nil
	}
	c, err := e.Constants(req.Given, req.Bug)
	if err != nil {
		return nil, refuse("%v", err)
	}
	given := map[catalog.TLAConstant]bool{}
	for name := range req.Given {
		given[e.Module().Constants[name]] = true
	}
	isGiven := func(k tlafiles.Constant) bool { return given[catalog.AsValue(k.Name)] }
	covering := allsizes.Modules(allsizes.Covering(e, c))
	proofs = slices.DeleteFunc(slices.Clone(proofs), func(d allsizes.Declaration) bool {
		return slices.ContainsFunc(d.Conflicts(c), isGiven) || !slices.Contains(covering, d.Module)
	})
	if len(proofs) == 0 {
		return nil, refuse("no proof for all sizes is about %s %s; omit the constants to run the proofs that it has",
			e.Name, search.Flags(e, req.Given))
	}
	return proofs, nil
}

func refuse(format string, args ...any) error {
	return &allsizes.RequestError{Message: fmt.Sprintf(format, args...)}
}

// refusedComparison matches the evaluator's errors about values of different types.
var refusedComparison = regexp.MustCompile(`cannot (compare|test whether) .*`)

// mixedTypes returns the error with which a search of a proved module stops at values of different types, or "". The
// proof takes them to be unequal.
func mixedTypes(ctx context.Context, e *catalog.Entry, r *allsizes.Result) string {
	model, err := e.New(catalog.Constants{})
	if err != nil || r.Verdict != allsizes.Proved {
		return ""
	}
	return refusedComparison.FindString(fmt.Sprint(search.Vet(ctx, model.Untyped(), 1)))
}
