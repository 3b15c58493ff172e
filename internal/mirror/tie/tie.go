// Package tie checks that a proof about a TLA+ module is a proof about a Go model. The author states the protocol in
// both languages, so a solver's answer means nothing until they agree, and a search of the model finds no violation.
package tie

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/claims"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// Result is the outcome of Copy or Own. It is also a JSON object.
type Result struct {
	Verdict  mirror.Verdict `json:"verdict"`
	Reason   string         `json:"reason,omitempty"`   // why the verdict is not Agree
	Detail   string         `json:"detail,omitempty"`   // lines that show the difference
	Violates string         `json:"violates,omitempty"` // a property that is false of the Go model
	// At has the constants at which Violates is false.
	At catalog.Constants `json:"-"`
	// How sums up Detail in a sentence. It may be empty.
	How string `json:"-"`
	// Operators locates the definitions that correspond to the edit, as in "Phase2b (tla/Paxos.tla:130)".
	Operators []string `json:"operators,omitempty"`
	Compared  []string `json:"compared,omitempty"` // a clause for each comparison
	// Sizes are the constants at which the two sides were compared and agreed. It is empty unless the verdict is Agree.
	Sizes []Size `json:"sizes,omitempty"`
	// Tested has sentences that sum up Sizes, and say what the comparisons left out. It is empty if Sizes is.
	Tested []string `json:"tested,omitempty"`
	// Uncovered has the violations that the searches found, but that do not contradict the proofs.
	Uncovered []Violation `json:"other_violations,omitempty"`
	// Uncompared reports that the sides cannot be compared, although nothing is known against them.
	Uncompared bool `json:"uncompared,omitempty"`
	// ValuesDiffer reports that they are Uncompared because a field has another value of the same kind in the module.
	// That is a slip, unless the module only spells its values differently.
	ValuesDiffer bool `json:"values_differ,omitempty"`
	// Undisputed reports that what was found may leave the proved properties true of the Go model.
	Undisputed bool `json:"-"`
	// Proofs are those that may be presented: of a copy, those about its edit. It is empty unless the verdict is Agree,
	// or the result is Uncompared.
	Proofs []allsizes.Declaration `json:"-"`
}

// Size is an instance at which the Go model agreed with its module.
type Size struct {
	Constants catalog.Constants `json:"-"`
	Flags     string            `json:"flags"`            // that select the constants; empty for the defaults
	Exhausted bool              `json:"exhausted"`        // all reachable states were compared
	States    int               `json:"states,omitempty"` // compared breadth first
	Steps     int               `json:"steps,omitempty"`  // compared in random walks
}

func (s Size) extent() string {
	var parts []string
	if s.Exhausted {
		parts = append(parts, "all "+text.Count(uint64(s.States), "state"))
	} else if s.States > 0 {
		parts = append(parts, "the first "+text.Count(uint64(s.States), "state"))
	}
	if s.Steps > 0 {
		parts = append(parts, text.Count(uint64(s.Steps), "random step")+" of the Go model")
	}
	return strings.Join(parts, " and ")
}

// Why returns the reason, and the places to edit.
func (r *Result) Why() string {
	if r.Operators == nil {
		return r.Reason
	}
	return r.Reason + "; make the same edit in each of these that states the rule, or in a definition that it uses: " +
		strings.Join(r.Operators, ", ")
}

// The limits of one comparison, in states of each side.
const (
	smallStates  = 10_000
	largerStates = 2_000
)

// errDecided ends a check whose result has its verdict.
var errDecided = errors.New("the sides are not known to agree")

type checker struct {
	load   tlafiles.Loader
	entry  *catalog.Entry
	result Result
	walked map[string]*lockstep.Result // by the title of the size

	cleared  []catalog.Constants // see Copy
	taken    map[string]bool     // the actions of which a step was compared
	excluded map[string]bool     // the titles of the sizes that were skipped, because the proof does not cover them
}

func newChecker(load tlafiles.Loader, e *catalog.Entry) *checker {
	return &checker{
		load: load, entry: e, result: Result{Verdict: mirror.Agree},
		walked: map[string]*lockstep.Result{}, taken: map[string]bool{}, excluded: map[string]bool{},
	}
}

// Copy ties some proofs of a copy to its Go model. It does not repeat the checks in cleared: see search.Result.Cleared.
func Copy(
	ctx context.Context, load tlafiles.Loader, e *catalog.Entry, all []allsizes.Declaration, cleared []catalog.Constants,
) (*Result, error) {
	c := newChecker(load, e)
	c.cleared = cleared
	err := c.check(variant.WithComparer(ctx), all)
	if ctx.Err() != nil {
		err = c.unfinished()
	}
	if err != nil && !errors.Is(err, errDecided) {
		return nil, err
	}
	return &c.result, nil
}

func (c *checker) unfinished() error {
	return c.end(mirror.Incomplete, "the comparison of the model with its module did not finish")
}

func (c *checker) end(verdict mirror.Verdict, format string, args ...any) error {
	c.result.Verdict, c.result.Reason, c.result.Proofs = verdict, fmt.Sprintf(format, args...), nil
	c.result.Sizes, c.result.Tested = nil, nil
	if verdict != mirror.Differ {
		c.result.Operators = nil
	}
	return errDecided
}

func (c *checker) check(ctx context.Context, proofs []allsizes.Declaration) error {
	e := c.entry
	proofs = slices.DeleteFunc(slices.Clone(proofs), func(d allsizes.Declaration) bool {
		return !slices.Contains(allsizes.Modules(allsizes.Declared(e)), d.Module) // it is about another model
	})
	inModule := variant.Of(e).In(variant.Module)
	if variant.Unedited(e) && len(inModule) > 0 {
		return c.end(mirror.Differ, "%s was edited, but the Go model was not", inModule[0].File)
	}
	effects := map[string][]*variant.Effect{}
	for _, d := range proofs {
		effects[d.Module] = c.effects(ctx, d)
	}
	proofs = slices.DeleteFunc(proofs, func(d allsizes.Declaration) bool { return effects[d.Module] == nil })
	c.result.Proofs, c.result.Operators = proofs, Operators(ctx, e)
	switch {
	case len(proofs) == 0 && variant.Survey(ctx, e) == nil:
		return c.end(mirror.Incomplete, "no changed step was found in samples of any size, so the edit cannot be "+
			"compared with the module")
	case len(proofs) == 0:
		return c.end(mirror.Incomplete, "the edit takes effect only in forms of the protocol that have no such proof")
	case len(inModule) == 0 && !variant.Unedited(e):
		return c.end(mirror.Differ, "the Go model was edited, but its TLA+ module was not")
	}
	if err := c.tieAll(ctx, effects); err != nil {
		return err
	}
	// The first search is that of a plain check, so that the two commands cannot contradict each other.
	starts := []catalog.Constants{variant.Defaults(e)}
	for _, d := range proofs {
		at := effects[d.Module][0].Constants
		if !slices.ContainsFunc(starts, func(start catalog.Constants) bool { return About(e, d, start) }) {
			starts = append(starts, at)
		}
	}
	for _, at := range starts {
		if err := c.searchCopy(ctx, at); err != nil {
			return err
		}
	}
	c.result.Compared = append(c.clauses(), c.result.Compared...)
	c.result.Tested = c.tested(allsizes.Modules(proofs)...)
	return nil
}

// searchCopy ends the check if the copy violates any safety property: its report would call the protocol safe.
func (c *checker) searchCopy(ctx context.Context, at catalog.Constants) error {
	if slices.ContainsFunc(c.cleared, variant.SameAs(at)) {
		return nil
	}
	var proved []string
	for _, d := range c.result.Proofs {
		if loaded, _, err := d.Load(c.load, ""); err == nil { // the solver reports a failure
			proved = slices.AppendSeq(proved, maps.Keys(tlafiles.Of(loaded).Invariants))
		}
	}
	return c.unsafe(ctx, at, proved, false)
}

// clauses says for each size how far the sides were compared.
func (c *checker) clauses() (all []string) {
	for _, s := range c.result.Sizes {
		all = append(all, fmt.Sprintf("`%s`, in %s", c.title(s.Constants), s.extent()))
	}
	return all
}

// tie compares the sides: first breadth first, which finds the shortest difference, and then in deep walks.
func (c *checker) tie(ctx context.Context, d allsizes.Declaration, effects []*variant.Effect) error {
	novel := slices.DeleteFunc(slices.Clone(effects), func(f *variant.Effect) bool { return !isNovel(f, effects) })
	for _, f := range novel {
		if err := c.compare(ctx, c.smallest(ctx, f).Constants); err != nil {
			return err
		}
	}
	if err := c.walks(ctx, d, effects); errors.Is(err, errDecided) {
		return err
	} else if err != nil { // an unsafe model may fail far behind its first violation, which is the better answer
		return cmp.Or(c.searchCopy(ctx, effects[0].Constants), err)
	}
	for _, f := range novel {
		if err := c.sameProperties(ctx, d, f); err != nil {
			return err
		}
		if err := c.link(ctx, d, c.smallest(ctx, f), f); err != nil {
			return err
		}
	}
	return nil
}

// smallest lowers the constants of an effect. If nothing is known of the edit, two of everything must do.
func (c *checker) smallest(ctx context.Context, f *variant.Effect) *variant.Effect {
	if f.Seen() {
		return variant.Smallest(ctx, c.entry, f)
	}
	small := *f
	small.Constants = c.twoOfEach(f.Constants)
	return &small
}

// twoOfEach lowers each number to two, if the model allows that.
func (c *checker) twoOfEach(at catalog.Constants) catalog.Constants {
	for _, p := range c.entry.Params {
		lower := at.With(p.Name, min(2, at.Int(p.Name)))
		if p.Choices == nil && variant.Build(c.entry, lower) != nil {
			at = lower
		}
	}
	return at
}

func (c *checker) title(at catalog.Constants) string { return claims.Title(c.entry, at) }

func (c *checker) note(format string, args ...any) {
	if clause := fmt.Sprintf(format, args...); !slices.Contains(c.result.Compared, clause) {
		c.result.Compared = append(c.result.Compared, clause)
	}
}

// size returns the record of a size, which it adds if it is new.
func (c *checker) size(at catalog.Constants) *Size {
	flags := search.Flags(c.entry, variant.Given(c.entry, at))
	k := slices.IndexFunc(c.result.Sizes, func(s Size) bool { return s.Flags == flags })
	if k < 0 {
		k = len(c.result.Sizes)
		c.result.Sizes = append(c.result.Sizes, Size{Constants: at, Flags: flags})
	}
	return &c.result.Sizes[k]
}

// compare ends the check if the sides differ in their first states. Unlike the walks, it also finds steps that only
// the module has.
func (c *checker) compare(ctx context.Context, at catalog.Constants) error {
	if c.size(at).States > 0 {
		return nil
	}
	loaded, err := mirror.Load(c.load, variant.Specified(c.entry, at), at)
	if err != nil {
		return err
	}
	r, err := c.breadthFirst(ctx, at, loaded, smallStates)
	if _, unmatched := errors.AsType[*mirror.NameError](err); unmatched {
		return c.end(mirror.Differ, "%v", err)
	} else if err != nil {
		return err
	}
	if r.Verdict == mirror.Differ {
		return c.show(at, r, loaded)
	}
	c.recordStates(at, r)
	return nil
}

// recordStates records a breadth-first comparison in which the steps agree.
func (c *checker) recordStates(at catalog.Constants, r *mirror.Result) {
	size := c.size(at)
	size.States, size.Exhausted = r.ModelStates, r.Exhausted
	for _, a := range r.Actions {
		for name := range strings.SplitSeq(a.Name, "/") { // actions that share an operator are counted together
			c.taken[name] = c.taken[name] || a.Steps > 0
		}
	}
}

// recordWalks records walks without a mismatch.
func (c *checker) recordWalks(at catalog.Constants, r *lockstep.Result) {
	c.size(at).Steps = r.Steps
	maps.Copy(c.taken, r.Taken)
}

func (c *checker) breadthFirst(
	ctx context.Context, at catalog.Constants, loaded *catalog.Entry, states int,
) (*mirror.Result, error) {
	model, err := search.Make(c.entry, at)
	if err != nil {
		return nil, err
	}
	module, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	// Either side may record more than the other. The walks name a field that the module lacks.
	opts := mirror.Options{Values: true, IgnoreCounts: true, MaxStates: states}.Declared(c.entry, at)
	opts.IgnoreValues = nil // a proof about such a variable would say nothing about the model
	return mirror.Compare(ctx, model, module, opts)
}

// show ends the check with the difference that breadthFirst has found.
func (c *checker) show(at catalog.Constants, r *mirror.Result, loaded *catalog.Entry) error {
	var detail strings.Builder
	_ = r.Text(&detail, c.title(at)+" and "+loaded.Name) // a Builder does not fail
	c.result.Detail = detail.String()
	if r.Difference != nil {
		c.result.How = r.Difference.Sentence()
	} else if r.Values.Differ() {
		d := r.Values.Differences[0]
		c.result.How = fmt.Sprintf("After %s, %s is %s in Go and %s in TLA+.",
			text.Count(uint64(len(d.Behaviour)-1), "step"), d.Variable, d.Model, d.Module)
	}
	return c.differs(at)
}

func (c *checker) differs(at catalog.Constants) error {
	return c.end(mirror.Differ, "the Go model and its TLA+ module differ in `%s`", c.title(at))
}
