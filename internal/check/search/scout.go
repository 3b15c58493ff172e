package search

// This file looks for a run at smaller constants while the search of a large cluster is long. It only yields runs: if
// it has none, that search decides.

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/stretch"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// stretchWeight is how many states a search stores in the time in which package stretch expands one.
const stretchWeight = 10

// runOfSmallerCluster is the rival that stretches a run of a smaller size. It works whenever pace gives it a share.
func (req Request) runOfSmallerCluster(e *catalog.Entry, at catalog.Constants, pace *pacer) rival {
	var found *Result
	return rival{
		when: afterLevel,
		wins: func(ctx context.Context, now event) bool {
			pace.advance(now.level, func(spend func(uint64) bool) {
				found = req.scout(ctx, e, at, smallerSizes(e, at), spend)
			})
			return found != nil
		},
		answer: func(_ context.Context, givenUp *Result) *Result { return found.inPlaceOf(givenUp, pace.most) },
	}
}

// unshortenedRun is the rival that replays a run which the search has found, if the search for a shorter one is long.
func (req Request) unshortenedRun(e *catalog.Entry, at catalog.Constants, pace *pacer) rival {
	return rival{
		when: afterLevel,
		wins: func(context.Context, event) bool { return pace.holdsBack() },
		answer: func(ctx context.Context, givenUp *Result) *Result {
			if givenUp == nil || ctx.Err() != nil {
				return givenUp
			}
			known := finiteRun(givenUp)
			if known == nil {
				return nil
			}
			const how = "the search for a shorter run was long, and was stopped" + seeShortest
			return req.replayed(ctx, e, at, known.Trace, how).inPlaceOf(givenUp, pace.most)
		},
	}
}

// runAtSizeOfBug is the rival that stretches a run of the bug's own constants, to avoid a costly certificate.
func (req Request) runAtSizeOfBug(e *catalog.Entry, at catalog.Constants, sizes []catalog.Constants) rival {
	var found *Result
	return rival{
		when: beforeCertificate,
		wins: func(ctx context.Context, _ event) bool {
			if found == nil {
				found = req.scout(ctx, e, at, sizes, func(uint64) bool { return true })
			}
			return found != nil
		},
		answer: func(_ context.Context, givenUp *Result) *Result {
			if givenUp == nil {
				return nil
			}
			return found.inPlaceOf(givenUp, givenUp.Distinct)
		},
	}
}

// inPlaceOf records that the replay r has replaced a search of so many states, and returns r. Both may be nil.
func (r *Result) inPlaceOf(givenUp *Result, states uint64) *Result {
	if r == nil {
		return nil
	}
	r.BeforeReplay = states
	if givenUp != nil {
		r.Elapsed, r.Origin = givenUp.Elapsed, givenUp
	}
	return r
}

// sizesOfBug returns the constants with each number lowered to that of their bug, or nil if that lowers none.
func sizesOfBug(e *catalog.Entry, at catalog.Constants) []catalog.Constants {
	if at.Bug == "" {
		return nil
	}
	own, err := e.Constants(nil, at.Bug)
	if err != nil {
		return nil
	}
	lowered := at
	for _, p := range e.Params {
		if p.Choices == nil && !p.Switch {
			lowered = lowered.With(p.Name, min(at.Int(p.Name), own.Int(p.Name)))
		}
	}
	if maps.Equal(lowered.Values, at.Values) {
		return nil
	}
	return []catalog.Constants{lowered}
}

// mayScout reports whether the cluster is larger than usual, and any one run answers the request.
func (req *Request) mayScout(e *catalog.Entry, at catalog.Constants) bool {
	return at.Values[variant.Nodes(e)] > usualNodes(e, at.Bug) && req.acceptsAnyRun(e, at)
}

// acceptsAnyRun reports whether any one run from an initial state answers the request.
func (req *Request) acceptsAnyRun(e *catalog.Entry, at catalog.Constants) bool {
	o := &req.Options
	if req.Shortest || req.Pinned || req.staysAtConstants() || o.Checkpoints != nil {
		return false
	}
	if o.Continue || o.NoReduction || o.MaxDepth > 0 {
		return false
	}
	if asked := catalog.AskedOf(e); asked != nil && (asked.Question.Moves() || asked.Question.Occurs()) {
		return false
	}
	selectedTemporal := func(p *machine.Property) bool { return p.Kind.Temporal() && req.selects(p) }
	return propertyAt(e, at, selectedTemporal) == ""
}

// usualNodes returns the default number of nodes, or the one that a bug needs if that is larger.
func usualNodes(e *catalog.Entry, bug string) (n int) {
	nodes := variant.Nodes(e)
	for _, p := range e.Params {
		if p.Name == nodes {
			n = p.Default
		}
	}
	for _, b := range e.Bugs {
		if b.Name == bug {
			n = max(n, b.Exposed[nodes])
		}
	}
	return n
}

// smallerSizes lists the sizes to scout: the usual cluster with feasible bounds and with the given ones, and then the
// given cluster with feasible bounds.
func smallerSizes(e *catalog.Entry, at catalog.Constants) (sizes []catalog.Constants) {
	add := func(c catalog.Constants) {
		same := func(other catalog.Constants) bool { return maps.Equal(c.Values, other.Values) }
		if !same(at) && !slices.ContainsFunc(sizes, same) {
			sizes = append(sizes, c)
		}
	}
	nodes := variant.Nodes(e)
	few := at.With(nodes, usualNodes(e, at.Bug))
	for _, p := range e.Params {
		if p.Bound && at.Values[p.Name] > p.Default { // the run probably needs a bound that was raised
			add(feasibleWith(e, few, nodes, p.Name))
		}
	}
	add(few)
	add(feasibleWith(e, at, nodes))
	return sizes
}

// feasibleWith lowers the bounds of c to those that the model declares feasible together with the kept constants.
func feasibleWith(e *catalog.Entry, c catalog.Constants, kept ...string) catalog.Constants {
	if e.Feasible == nil {
		return c
	}
	typed := map[string]int{}
	for _, name := range kept {
		typed[name] = c.Values[name]
	}
	for name, v := range e.Feasible(typed) {
		if v < c.Values[name] {
			c = c.With(name, v)
		}
	}
	return c
}

// scout returns a result with a run at the constants, which it has built from one at one of the sizes, or nil. It
// reports its work to spend, in states, and gives up if that returns false.
func (req Request) scout(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, sizes []catalog.Constants, spend func(uint64) bool,
) *Result {
	model, err := Make(e, at)
	if err != nil {
		return nil
	}
	for _, c := range sizes {
		if !spend(overhead) || ctx.Err() != nil {
			return nil
		}
		small := req.anyRun(ctx, e, c, spend)
		if small == nil {
			continue
		}
		trace := stretch.Run(model, small, func() bool { return spend(stretchWeight) && ctx.Err() == nil })
		lowered := maps.Clone(c.Values)
		maps.DeleteFunc(lowered, func(name string, v int) bool { return v == at.Values[name] })
		how := "the search was long, so this run was built from one with " + Flags(e, lowered) +
			", and replayed at the requested constants" + seeShortest
		if r := req.replayed(ctx, e, at, trace, how); r != nil {
			return r
		}
	}
	return nil
}

// anyRun returns the first run that answers the request at a size, or nil. It need not be a shortest one.
func (req Request) anyRun(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, spend func(uint64) bool,
) *explorer.Behaviour {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	req = req.aside().within(likeliestStates)
	var spent uint64
	req.Options.Level = func(l explorer.Level) {
		spent += l.States
		if l.Shortening || !spend(l.States) {
			stop()
		}
	}
	r, err := runOnce(ctx, e, at, req)
	if err != nil { // the user has not asked for this size
		return nil
	}
	if spent == 0 { // a reused result reports no levels, and must not change the pace
		spend(r.Distinct)
	}
	return finiteRun(r)
}

// seeShortest ends the note on a run that has replaced a search.
const seeShortest = "; a check with --shortest searches for a shortest run"

// replayed returns the result of taking the steps of a trace without reductions, or nil unless they answer the request.
func (req Request) replayed(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, trace []explorer.Step, how string,
) *Result {
	if len(trace) == 0 {
		return nil
	}
	initial, err := trace[0].State.MarshalJSON()
	if err != nil {
		return nil
	}
	replay := req.aside().within(overhead)
	o := &replay.Options
	o.NoReduction = true
	o.States = []json.RawMessage{initial}
	for _, step := range trace[1:] {
		o.From = append(o.From, step.Label)
	}
	r, err := runOnce(withPurpose(ctx, forReplay), e, at, replay)
	if err != nil || finiteRun(r) == nil {
		return nil
	}
	finiteRun(r).Unshortened = true
	r.Options.MaxStates = req.Options.MaxStates
	r.Ledger.Notes.Add(reservation.Method, how)
	return r
}

// IsReplay reports whether the options of a result have the steps of its run v in From, rather than the user's steps.
func IsReplay(o explorer.CheckOptions, v *explorer.Behaviour) bool {
	return o.NoReduction && len(o.From) > 0 && v.Unshortened
}

// aside returns the request for a silent search in memory, of which only a run counts.
func (req Request) aside() Request {
	req = req.forSafety()
	req.stops = nil
	o := &req.Options
	o.Progress = nil
	o.Warn = nil
	o.Certify = false
	o.EarlyLiveness = false
	o.Dir = ""
	o.Bitstate = 0
	return req
}

// finiteRun returns the run of a result that reaches its goal or violates safety, or nil.
func finiteRun(r *Result) *explorer.Behaviour {
	b := cmp.Or(r.Witness, r.Violation())
	if b == nil || b.Kind != explorer.Safety && b.Kind != explorer.Reached {
		return nil
	}
	return b
}
