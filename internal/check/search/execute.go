package search

// This file runs the parts of a plan, in the order that gives an answer soonest.

import (
	"context"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// glanceStates limits the search for safety that precedes the progress of an edit.
const glanceStates = 120_000

// execute runs parts until the others cannot change the verdict.
func (p *Plan) execute(ctx context.Context) error {
	first := p.parts[0]
	if AsksProgress(p.entry) {
		return p.runUnderPartition(ctx, first)
	}
	p.harm = p.checkPlain(ctx, first, p.request.Fixed)
	if first.role == roleWhole {
		if err := p.runMain(ctx, first); err != nil {
			return err
		}
		p.askWithoutDown(ctx, first)
		p.runFurther(ctx, first)
		return nil
	}

	live := p.parts[1]
	if !p.progressComesFirst(ctx) {
		if err := p.runMain(ctx, first); err != nil {
			return err
		}
		// A stopped check must leave a checkpoint, even if the search that writes it has not begun.
		needsCheckpoint := p.checkpointsOf(live) != nil
		if s := first.standing(); s == refuted || s == undecided && !needsCheckpoint {
			return nil
		}
		return p.runProgress(ctx, live)
	}

	// The searches for an edit's progress are short, and those for its safety may never end.
	failed := p.runProgress(ctx, live)
	if slices.ContainsFunc(p.parts, (*part).blocksAlone) {
		if p.entry.Liveness.Stops(p.at.Values) { // typed failures must not hide that the edit is unsafe too
			limited := p.requestFor(first).forSafety().within(likeliestStates)
			limited.Thorough = nil
			first.result, _ = limited.settle(ctx, p.entry, first.at, nil) // after an error, safety stays undecided
		} else {
			p.harm = p.requestFor(first).searchListed(ctx, p.entry, live.result)
		}
		return nil
	}
	if announce := p.request.Interim; announce != nil && live.standing() == holds {
		announce(live.result)
	}
	if err := p.runMain(ctx, first); err != nil || first.standing() == refuted {
		return err
	}
	return failed
}

// progressComesFirst reports whether the plan is about the progress of an edit that is not plainly unsafe.
func (p *Plan) progressComesFirst(ctx context.Context) bool {
	e, safe, live := p.entry, p.parts[0], p.parts[1]
	if p.harm != nil || !isEdit(e, p.at) || propertyAt(e, live.at, p.request.wantsTemporal) == "" {
		return false
	}
	req := p.requestFor(safe).forSafety().within(glanceStates)
	req.Options.Certify = false
	r, err := runOnce(withPurpose(ctx, forGlance), e, safe.at, req)
	return err == nil && !r.Harmful(e)
}

// blocksAlone reports whether a part has found a run without progress that the original is not known to have.
func (x *part) blocksAlone() bool {
	return x.standing() == refuted && x.result.Violation().Kind == explorer.Liveness && x.result.Shared == nil
}

// requestFor narrows the request to a part.
func (p *Plan) requestFor(x *part) Request {
	req := p.request
	o := &req.Options
	o.Properties = x.properties
	o.LiveSymmetry = liveSymmetry(p.entry, x.at)
	if !maps.Equal(x.at.Values, p.at.Values) { // these were made for other constants
		req.Model = nil
		o.Level = nil
		o.Found = nil
	}
	if !maps.Equal(x.at.Values, p.at.Values) || p.entry.Liveness.Stops(req.Fixed) { // some apply to the other form
		req.Fixed = maps.Clone(req.Fixed)
		maps.DeleteFunc(req.Fixed, func(name string, v int) bool { return x.at.Values[name] != v })
	}
	o.Checkpoints = p.checkpointsOf(x)
	req.anySize = p.isPlain(x)
	if x.role != roleWhole { // a verdict about progress names the states that it has searched
		req.Prover = nil
	}
	switch x.role {
	case roleWhole:
	case roleSafety:
		req.Liveness = false
		o.Liveness = false
		o.SparseLiveness = false
		o.EarlyLiveness = false
	case roleProgress, roleFurther:
		o.SparseLiveness = !o.Continue && !o.EarlyLiveness
		o.Certify = false // temporal properties are checked without certificates, and in memory
		o.Dir = ""
	}
	return req
}

// checkpointsOf returns the checkpoints of a part, or nil. A directory holds one search: that for progress if nodes
// stop, and otherwise that for safety. The other parts are repeated after a resume.
func (p *Plan) checkpointsOf(x *part) *explorer.Checkpoints {
	requested, owner := p.request.Options.Checkpoints, p.parts[0]
	if owner.role == roleSafety && p.entry.Liveness.Stops(p.at.Values) {
		owner = p.parts[1]
	}
	if requested == nil || x != owner {
		return nil
	}
	own := *requested
	if !maps.Equal(x.at.Values, p.at.Values) { // the facts have the typed constants, whose states must not be reused
		own.Sources += " with " + Flags(p.entry, x.at.Values)
	}
	return &own
}

// runMain runs the part that has the safety properties, with the searches that its result calls for.
func (p *Plan) runMain(ctx context.Context, x *part) (err error) {
	e, req := p.entry, &p.request
	stretched, typed := p.stretchHarm(ctx, x), x.at
	if stretched != nil {
		x.at = stretched.Constants
	} else if p.harm != nil && req.Interim != nil {
		req.Interim(p.harm)
	}
	if req.Shortest || req.Options.Continue { // one run does not answer these, but its size is the one to search
		stretched = nil
	}
	if x.result, err = p.requestFor(x).settle(ctx, e, x.at, stretched); err != nil {
		return err
	}

	if x.result.blamesEdit() && !x.result.Reservations.Has(reservation.OtherSize) && p.harm != nil {
		// The run of the plain check may have needed larger bounds, so the size of the command was never searched.
		req.reserveOtherSize(e, x.result, &Result{Result: &explorer.Result{}, Constants: typed})
	}

	// A row of a sweep keeps its constants, so what a check would find at others becomes a reservation.
	if req.Pinned && p.harm == nil && x.standing() == holds && isEdit(e, x.at) && req.maySplit(e) {
		if _, _, hasPlainCheck := p.plainSize(x, req.Fixed); hasPlainCheck { // the rows share it, and with it the list
			req.inquiry.listed = true
		}
		row := p.requestFor(x)
		other := followEdit(ctx, e, row.orListed(ctx, e, x.result, x.result), row)
		if other = row.orElsewhere(ctx, e, x.result, other, row.searchByWalks); other.blamesEdit() {
			p.harm = other
		}
	}
	if p.harm == nil && x.standing() == holds && len(req.settings(e)) < len(req.Fixed) {
		p.harm = p.checkPlain(ctx, x, req.settings(e))
	}
	return nil
}

// askWithoutDown repeats a question that has no run in the form in which nodes stop, since that form omits runs and
// may renumber rounds. A run in which no node stops answers the question too.
func (p *Plan) askWithoutDown(ctx context.Context, x *part) {
	e, req := p.entry, &p.request
	asked := catalog.AskedOf(e)
	if asked == nil || !e.Liveness.Stops(x.at.Values) || req.staysAtConstants() {
		return
	}
	if Unrefuted(asked.Question, x.result.Result) == nil || hasRun(x.result.Result) {
		return
	}
	safe := &part{role: roleSafety, at: sizeWithoutDown(e, x.at, req.Fixed), properties: x.properties}
	limited := p.requestFor(safe).forSafety().within(firstStates)
	r, err := limited.settle(ctx, e, safe.at, nil)
	if err != nil || finiteRun(r) == nil { // the question may name a variable that only the other form has
		return
	}
	noteSize(e, r, "the form in which nodes stop has no such run")
	x.result = r
}

// runProgress runs the part for progress, and the further ones.
func (p *Plan) runProgress(ctx context.Context, x *part) (err error) {
	if x.result, err = Run(ctx, p.entry, x.at, p.requestFor(x)); err != nil {
		return err
	}
	x.result.withdrawVacuous(p.entry)
	x.result.CompareViolations(ctx, p.entry)
	p.runFurther(ctx, x)
	return nil
}

// runFurther adds and runs a part for each size at which a bug or an edit may block, although it does not in first.
func (p *Plan) runFurther(ctx context.Context, first *part) {
	if first.standing() == refuted {
		return
	}
	// The user must first raise the limit, or complete the edit.
	if first.standing() == undecided && (first.result.Stopped || LacksEdit(p.entry, first.at) != "") {
		return
	}
	for at := range p.furtherProgress(ctx, first.at) {
		x := p.tryProgress(ctx, at, furtherProgressStates)
		p.parts = append(p.parts, x)
		if x.standing() == refuted {
			if isEdit(p.entry, at) && first.result != nil {
				p.request.reserveOtherSize(p.entry, x.result, first.result)
			} else {
				noteSize(p.entry, x.result, "no run was found to block at the first constants")
			}
			return
		}
	}
}

// tryProgress searches the temporal properties at a size that the user has not asked for. So an error leaves the part
// without a result, and so does a violation that does not count against the edit.
func (p *Plan) tryProgress(ctx context.Context, at catalog.Constants, states uint64) *part {
	e := p.entry
	x := &part{role: roleFurther, at: at, properties: namesAt(e, at, p.request.wantsTemporal)}
	req := p.requestFor(x).forSafety().within(states)
	req.Options.SparseLiveness = !req.Options.Continue && !req.Options.EarlyLiveness
	r, err := Run(withPurpose(ctx, forProgress), e, at, req)
	if err != nil {
		return x
	}
	if r.Violation() != nil && !r.counts(ctx, e) {
		return x
	}
	r.CompareViolations(ctx, e)
	x.result = r
	return x
}

// editWasSeen reports whether a sample shows the edit in one of the searches in which progress holds.
func (p *Plan) editWasSeen(ctx context.Context) bool {
	return slices.ContainsFunc(p.parts, func(x *part) bool { return p.vouchesForEdit(ctx, x) })
}

func (p *Plan) vouchesForEdit(ctx context.Context, x *part) bool {
	if x.standing() != holds || !x.result.heldTemporal() {
		return false
	}
	if original.IsNew(p.entry, x.at) {
		return true
	}
	// An added action was part of the search even if the original gets the same results by other steps.
	f := variant.Look(ctx, p.entry, x.at)
	return f.Seen() || f.Alias != nil
}
