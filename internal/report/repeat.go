package report

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/show/display"
)

// run repeats as much of the search as can be compared with the report. It returns an error only if ctx has ended.
func (v *Verifier) run(ctx context.Context, c *claim) (Finding, error) {
	if bits := c.Options.Bitstate; v.Memory > 0 && bits > v.Memory/2 {
		why := fmt.Sprintf("not repeated: its bit-state array needs --mem %dMiB; the limit is %s",
			(2*bits+1<<20-1)>>20, humanize.IBytes(v.Memory))
		return Finding{What: "run"}.abandon(why), nil
	}
	if v.Quick {
		return v.compareLevels(ctx, c, v.draw(c.levels()))
	}
	initial := total(c.levels()[:min(1, len(c.levels()))])
	if o := &c.Options; o.MaxStates > 0 && max(initial, 1)-1 > o.MaxStates {
		// Earlier releases made all initial states, whatever the limit.
		o.MaxStates = initial
		if c.stoppedEarly() {
			return v.compareLevels(ctx, c, 1)
		}
	}
	if !c.stoppedEarly() || c.stopsByItself() {
		f, err := v.repeat(ctx, c)
		if err != nil || len(f.Wrong) == 0 || !c.stoppedEarly() || !c.Options.Limited {
			return f, err
		}
	} else if (c.Options.Early || c.Options.Sparse) && partialLasso(c.result) {
		// An early lasso ends a search at the same point every time. If the runs differ, an interrupt may have ended it.
		if f, err := v.repeat(ctx, c); err != nil || len(f.Wrong) == 0 {
			return f, err
		}
	}
	return v.compareLevels(ctx, c, len(c.levels())-1) // the last level may be incomplete
}

// stoppedEarly reports whether the run claims to have ended without deciding everything.
func (c *claim) stoppedEarly() bool {
	return has(c.result, "reason") || c.verdict() == explorer.Incomplete
}

// stopsByItself reports whether something other than a time limit, a memory limit or an interrupt can explain why the
// run stopped early. Only then can a repeated run stop at the same point.
func (c *claim) stopsByItself() bool {
	o := &c.Options
	return o.MaxStates > 0 || o.MaxDepth > 0 || o.Bitstate > 0 || o.Order == explorer.Simulate ||
		len(o.From)+len(o.States) > 0 || c.result["bounded"] != nil || countAt(c.result, "distinct") == 0 ||
		uncheckedLiveness(o, c.result) || c.mayHaveExited() ||
		c.basis.Start.Full != "" || c.basis.Start.Origin.Doubtful() || c.outOfRange()
}

// outOfRange reports whether the report leaves a question undecided because no search reached a number in it.
func (c *claim) outOfRange() bool {
	return slices.ContainsFunc(c.basis.OutOfRange, answer.Number.Undecides)
}

// repeatedSearch reports whether the run may have found a behaviour with confluent sends and searched again without
// them for a shortest trace. Its counts are then those of the second search, which may have skipped most states.
func (c *claim) repeatedSearch() bool {
	return !c.exhaustive() && !c.Options.NoReduction && slices.Contains(c.unusedReductions(), reduction.ConfluentSends)
}

func (c *claim) unusedReductions() (names []string) {
	for _, rule := range listAt(c.result, "ledger", "rules") {
		if at(rule, "used") == false {
			names = append(names, textAt(rule, "name"))
		}
	}
	return names
}

// beyond returns a limit well above a claimed count. A run that reaches it differs from the report, so a report with
// large constants and small counts is rejected quickly.
func beyond(claimed uint64) uint64 { return 2*claimed + 100_000 }

// rerun is the result of a repeated run, also in the form that evidence has.
type rerun struct {
	*explorer.Result
	tree    any
	digests list
	today   string // says how this version's verdict differs from that of the release that wrote the report
}

func (v *Verifier) search(ctx context.Context, c *claim, opts explorer.CheckOptions) (*rerun, error) {
	if opts.MaxDepth != c.Options.MaxDepth { // only the levels are compared
		opts.EarlyLiveness, opts.NoPartialLiveness = opts.Order == explorer.Simulate && opts.EarlyLiveness, true
		opts.SparseLiveness = false
	}
	result, err := v.Check(ctx, c.entry, c.constants, opts)
	today := ""
	if _, impure := errors.AsType[*reduction.ImpureError](err); impure && c.predates(classedVerdictFormat) {
		summary, _, _ := strings.Cut(err.Error(), "\n")
		today = "today's check gives no verdict: " + summary
		c.entry = adjusted(*c.entry, func(m *machine.Model) { m.Unexamined = true })
		result, err = v.Check(ctx, c.entry, c.constants, opts)
	}
	if err == nil && !opts.EarlyLiveness && !result.Ledger.Exhausted && !partialLasso(c.result) {
		lasso := func(b *explorer.Behaviour) bool { return b.Kind == explorer.Liveness }
		if k := slices.IndexFunc(result.Violations, lasso); k >= 0 { // earlier releases did not look for one
			today, opts.NoPartialLiveness = "this version finds a violation of "+result.Violations[k].Property, true
			result, err = v.Check(ctx, c.entry, c.constants, opts)
		}
	}
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	if result.Basis != nil && result.Ledger.Exhausted && c.outOfRange() { // as the further searches did
		result.Basis.OutOfRange = c.basis.OutOfRange
		search.WithdrawOutOfRange(result)
	}
	if c.basis.Start.Full != "" { // as the report's writer did after its search
		question.WithdrawWithoutRoom(c.entry, c.constants, result)
	}
	r := &rerun{Result: result, today: today}
	if now := *result; opts.Liveness && search.UncheckedLiveness(c.entry, c.constants, &now, "mcheck "+c.entry.Name) {
		if c.verdict() == explorer.Holds { // as d332c90d and earlier releases answered
			r.today = "this version answers INCOMPLETE: " + now.Reason
		} else {
			*result = now
		}
	}
	if lacks := search.LacksEdit(c.entry, c.constants); lacks != "" && c.verdict() == explorer.Holds {
		r.today = "this version answers INCOMPLETE: " + lacks
	}
	e, err := newEvidence(ctx, c.subject(c.entry), c.withStoredDoubts(result))
	if err != nil {
		return nil, err
	}
	for _, digest := range e.Digests {
		r.digests = append(r.digests, digest)
	}
	r.tree, err = tree(e.Result)
	if object, ok := r.tree.(fields); ok {
		asSearched(object)
	}
	return r, err
}

// searchFailed turns an error of search into a finding.
func searchFailed(ctx context.Context, c *claim, f Finding, err error) (Finding, error) {
	if ctx.Err() != nil {
		return f.abandon("not finished: " + context.Cause(ctx).Error()), ctx.Err()
	}
	return f.failed(c, err), nil
}

// repeat runs the whole search again and compares the results.
func (v *Verifier) repeat(ctx context.Context, c *claim) (Finding, error) {
	f := Finding{What: "run"}
	opts := c.Options.check()
	if opts.Order == explorer.Simulate {
		opts.Walks = min(opts.Walks, 2*countAt(c.result, "walks")+1) // enough to differ from a false count
	} else if limit := beyond(countAt(c.result, "distinct")); !c.repeatedSearch() {
		opts.MaxStates = min(cmp.Or(opts.MaxStates, limit), limit)
	}
	r, err := v.search(ctx, c, opts)
	if err != nil {
		return searchFailed(ctx, c, f, err)
	}
	d := comparison{additions: c.changed}
	claimed, found := c.comparable(r)
	d.result(claimed, withoutLaterFields("result", claimed, found, c.sameBuild))
	digests := differences("digests", c.digests, r.digests)
	d.wrong = append(d.wrong, digests...)
	if len(d.wrong) > 0 && c.skippedTemporal(r) {
		return f.abandon("the report checked no property; this version checks the model's temporal properties (" +
			string(r.Verdict) + "), so write the report again"), nil
	}
	if len(d.wrong) > 0 && c.mayMeanTLA(r) {
		if r.Verdict != c.verdict() {
			c.today, c.runInDoubt = "spec.Taken and fairness have a stricter meaning today, and it is "+wordOf(r.Verdict), true
		}
		c.entry, c.asInTLA = adjusted(*c.entry, func(m *machine.Model) { m.AsInTLA = true }), true
		return v.repeat(ctx, c)
	}
	f.Remarks, f.warnings = d.remarks, r.Warnings
	if c.today = cmp.Or(c.today, r.today); r.today != "" && !c.exhaustive() { // otherwise it is a correction
		f.Remarks = append(f.Remarks, r.today)
	}
	for _, warning := range r.Warnings {
		f.Remarks = append(f.Remarks, "warning: "+warning)
	}
	if len(d.wrong) > 0 {
		if c.changed && len(digests) == 0 && len(c.digests) > 0 {
			f.Remarks = append(f.Remarks, "the model still reaches exactly the states that the report's digests describe")
		}
		return f.wrong(c, d.wrong...), nil
	}
	c.today = cmp.Or(c.today, v.hiddenByReductions(ctx, c, r.Result))
	c.checked, c.repeated = checkedProperties(r.Result), r.Result
	f.rechecked, f.decisive = true, true
	size := text.Count(r.Distinct, "distinct state")
	if opts.Order == explorer.Simulate {
		size = text.Count(r.Walks, "random walk")
	}
	f.Note = "repeated with the same verdict and counts: " + size
	if r.Solution != nil && r.Distinct == 0 {
		f.Note = "derived again by the same method, with the same verdict"
	}
	if len(r.digests) > 0 {
		f.Note += ", " + text.Count(uint64(len(r.digests)), "level digest")
	}
	return f, nil
}

// mayMeanTLA reports whether a repeated run may differ because the report's release had machine.Model.AsInTLA.
func (c *claim) mayMeanTLA(r *rerun) bool {
	isUsersGo := c.TLA == nil && !builtin.OrCopy(c.entry)
	return c.predates(hangFormat) && !c.asInTLA && isUsersGo && len(r.Ledger.Temporal) > 0
}

// hiddenByReductions says what today's check finds in a user's model whose reductions an earlier release has trusted,
// or returns "". The result is that of the search which trusts them too.
func (v *Verifier) hiddenByReductions(ctx context.Context, c *claim, r *explorer.Result) string {
	used := func(s explorer.ReductionStatus) bool { return s.Used }
	reduced := len(r.Ledger.Symmetry) > 0 || slices.ContainsFunc(r.Ledger.Reductions, used)
	if !c.Options.trusting || !reduced || !c.exhaustive() || builtin.OrCopy(c.entry) || r.Violation() != nil {
		return ""
	}
	opts := c.Options.check()
	opts.TrustReductions = false
	today, err := v.Check(ctx, c.entry, c.constants, opts)
	if err != nil || today.Violation() == nil && (today.Witness == nil || r.Witness != nil) {
		return ""
	}
	return "a wrong reduction has hidden a run, and today it is " + wordOf(today.Verdict)
}

func checkedProperties(r *explorer.Result) []string {
	names := slices.Clone(r.Ledger.Properties)
	for _, t := range r.Ledger.Temporal {
		if t.Verdict != "" {
			names = append(names, t.Name)
		}
	}
	if display.NoDeadlock(&r.Ledger) {
		names = append(names, "no deadlock")
	}
	for _, goal := range display.Goals(r) {
		names = append(names, goal+" is reachable")
	}
	return names
}

// skippedTemporal reports whether the report is of a model that has only temporal properties, from a version that did
// not check them by default. Those versions wrote no result format.
func (c *claim) skippedTemporal(r *rerun) bool {
	checked := func(t explorer.TemporalStatus) bool { return t.Verdict != "" }
	return !has(c.result, "format") && !c.Options.Liveness && c.Options.Properties == nil &&
		len(r.Ledger.Properties) == 0 && slices.ContainsFunc(r.Ledger.Temporal, checked)
}

// compareLevels repeats the first levels of a breadth-first search and compares their sizes and digests. Unless
// v.Quick is set, it also checks that the model has as many states as the report claims to have visited.
func (v *Verifier) compareLevels(ctx context.Context, c *claim, depth int) (Finding, error) {
	f := Finding{What: "levels", Partial: true}
	guided := func(rule any) bool { return at(rule, "guided") == true }
	switch {
	case depth <= 0:
		return f.skip("not re-checked: the report has no breadth-first levels to compare"), nil
	case c.repeatedSearch() && slices.ContainsFunc(listAt(c.result, "ledger", "rules"), guided):
		return f.skip("not re-checked: the search skipped states that cannot lead to the counterexample"), nil
	}
	levels, visited := c.levels()[:depth], countAt(c.result, "distinct")
	opts := c.Options.check()
	if opts.Fingerprints == explorer.MixedFingerprints { // only the last search is repeated
		opts.Fingerprints = explorer.PlainFingerprints
	}
	// A shorter run may end before it finds that a reduction does not apply.
	opts.Without = knownReductions(c, c.unusedReductions())
	if v.Quick {
		opts.MaxDepth, opts.MaxStates = depth+len(opts.From), beyond(total(c.levels()))
	} else {
		opts.MaxStates = max(visited, 1)
	}
	r, err := v.search(ctx, c, opts)
	if err != nil {
		return searchFailed(ctx, c, f, err)
	}
	for _, b := range r.Behaviours() {
		if c.exhaustive() || c.verdict() == explorer.Incomplete && b.Kind == explorer.Safety && len(b.Trace) <= depth &&
			!c.repeatedSearch() && !r.foundWithSends() {
			return f.wrong(c, fmt.Sprintf("result.verdict: the report has %s, expected %s (%s)",
				brief(c.verdict()), brief(r.Verdict), cmp.Or(b.Property, string(b.Kind)))), nil
		}
	}
	first := func(l list) list { return l[:min(depth, len(l))] }
	wrong := append(differences("result.coverage.levels", levels, first(listAt(r.tree, "coverage", "levels"))),
		differences("digests", first(c.digests), first(r.digests))...)
	if !v.Quick && r.Distinct < visited {
		wrong = append(wrong, differences("result.distinct", c.result["distinct"], at(r.tree, "distinct"))...)
	}
	// Versions that wrote no result format did not record whether the search was guided.
	if len(wrong) > 0 && (usedReductions(c.result["ledger"]) != usedReductions(at(r.tree, "ledger")) ||
		c.repeatedSearch() && !has(c.result, "format")) {
		return f.skip("not re-checked: a partial run does not use the same reductions as the report's search"), nil
	}
	f.rechecked = true
	f.Note = fmt.Sprintf("levels 1 to %d of %d match; deeper levels and other counts were not re-checked",
		depth, len(c.levels()))
	return f.wrong(c, wrong...), nil
}

// foundWithSends reports whether the run restarted without confluent sends, which changes the depths of states.
func (r *rerun) foundWithSends() bool {
	return slices.ContainsFunc(r.Ledger.Reductions, func(s explorer.ReductionStatus) bool { return s.Found != "" })
}

// knownReductions returns those of the names that the model declares. The names are descriptions and may have been
// reworded; if the report used no reduction at all, the result is all of the model's.
func knownReductions(c *claim, names []string) []string {
	if len(names) == 0 {
		return nil
	}
	model, err := build(c.entry, c.constants)
	if err != nil {
		return nil // the search reports it
	}
	declared := model.Untyped().Reductions()
	if usedReductions(c.result["ledger"]) == 0 {
		return declared
	}
	return slices.DeleteFunc(names, func(name string) bool { return !slices.Contains(declared, name) })
}

// quickStates is how many states a sample visits, or a tenth of them if that is more.
const quickStates = 10_000

// draw returns a random number of levels to repeat, or 0 if even the first is too large.
func (v *Verifier) draw(levels list) int {
	levels = levels[:max(0, len(levels)-1)] // the last may be incomplete
	budget, feasible := max(quickStates, total(levels)/10), 0
	for feasible < len(levels) && countAt(levels[feasible]) <= budget {
		budget -= countAt(levels[feasible])
		feasible++
	}
	if feasible == 0 {
		return 0
	}
	return 1 + int(rand.New(rand.NewPCG(v.Seed, 1)).Uint64N(uint64(feasible)))
}
