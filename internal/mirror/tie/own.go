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
	"github.com/mcheck/mcheck/internal/check/unnamed"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// Proof is a declared proof that a solver has completed.
type Proof struct {
	Declared allsizes.Declaration
	Result   *allsizes.Result
	// OfEarlierRelease marks the proof of a stored report whose release did not compare the invariants where they are
	// false. It stands unless its claim is empty.
	OfEarlierRelease bool
}

// Own ties proofs to models that were written from scratch. Unlike a copy, such a model may store its state otherwise
// than its module on purpose. If the sides then have the same steps as far as is known, the result is Uncompared.
func Own(ctx context.Context, load tlafiles.Loader, proofs []Proof, bug string) *Result {
	r := ownOrReuse(ctx, proofs, bug, func() *Result { return tieOwn(ctx, load, proofs, bug) })
	for _, p := range proofs {
		if r.Verdict == mirror.Agree || r.Uncompared {
			r.Proofs = append(r.Proofs, p.Declared)
		}
	}
	return r
}

func tieOwn(ctx context.Context, load tlafiles.Loader, proofs []Proof, bug string) *Result {
	all := &Result{Verdict: mirror.Agree}
	for _, p := range proofs {
		o := &own{checker: newChecker(load, p.Declared.Entry()), Proof: p}
		o.result.Uncovered = all.Uncovered
		err := o.check(ctx, o.sizes(bug))
		if ctx.Err() != nil {
			err = o.unfinished()
		}
		if err != nil {
			return &o.result
		}
		all.Reason, all.ValuesDiffer = cmp.Or(all.Reason, o.doubt), all.ValuesDiffer || o.result.ValuesDiffer
		all.Sizes = append(all.Sizes, o.result.Sizes...)
		all.Compared = append(all.Compared, o.clauses()...)
		all.Tested = append(all.Tested, o.tested(p.Declared.Module)...)
		if o.untested != "" {
			all.Tested = append(all.Tested, o.untested)
		}
		all.Uncovered = o.result.Uncovered
	}
	if all.Reason != "" {
		all.Verdict, all.Uncompared = mirror.Incomplete, true
		all.Sizes, all.Compared, all.Tested = nil, nil, nil
	}
	return all
}

// own is the check of one proof. Its methods return errDecided or nil: any other error is a doubt.
type own struct {
	*checker
	Proof
	doubt    string // the first reason why the sides cannot be compared
	untested string // a sentence about the invariants for which no violation was found; it may be empty
}

// trial is what the breadth-first comparison leaves to the walks at one size.
type trial struct {
	at        catalog.Constants
	deep      bool       // it is the first size, which gets the most states and steps
	exhausted bool       // the steps agree in all states
	surplus   bool       // the model has an action for which no operator is left
	scripts   [][]string // after which a variable differs, unless the module converts it
}

func (o *own) check(ctx context.Context, sizes []catalog.Constants) error {
	if len(sizes) > 0 { // the module may have words where Go has constants
		unnamed.Learn(variant.Build(o.entry, sizes[0]), o.entry.Sources, unnamed.DirectoryOf(o.entry.New))
	}

	// A violation needs no comparison, and is the most useful answer.
	for _, at := range sizes {
		if err := o.doubting(at, o.search(ctx, at)); err != nil {
			return err
		}
	}

	// The names of the steps can be compared however the states are stored.
	var trials []trial
	for k, at := range sizes {
		t, err := o.steps(ctx, trial{at: at, deep: k == 0})
		if _, excluded := errors.AsType[*machine.AssumptionError](err); excluded {
			o.excluded[o.title(at)] = true
			continue
		}
		if err == nil {
			trials = append(trials, t)
		} else if err := o.doubting(at, err); err != nil {
			return err
		}
	}
	if trials == nil {
		o.doubt = cmp.Or(o.doubt, "the model has no size that module "+o.Declared.Module+" covers")
	}

	// Exhausted sizes come first: there a different value is known to change no step, which marks an encoding.
	for _, exhausted := range []bool{true, false} {
		for _, t := range trials {
			if t.exhausted != exhausted {
				continue
			}
			if err := o.doubting(t.at, o.values(ctx, t)); err != nil {
				return err
			}
		}
	}
	if o.doubt != "" { // the proof then says nothing of the Go model anyway
		return nil
	}
	return o.invariants(ctx, o.result.Instances())
}

// doubting records an error that decides nothing.
func (o *own) doubting(at catalog.Constants, err error) error {
	if err == nil || errors.Is(err, errDecided) {
		return err
	}
	first, _, _ := strings.Cut(err.Error(), "\n")
	o.doubt = cmp.Or(o.doubt, fmt.Sprintf("in `%s`, %s", o.title(at), first))
	return nil
}

// sizes returns the first constants that the proof is about, and those around them. Any number that is not a bound may
// count nodes, so each takes odd and even values.
func (o *own) sizes(bug string) (all []catalog.Constants) {
	e := o.entry
	add := func(at catalog.Constants) {
		switch at = at.WithBug(bug); {
		case slices.ContainsFunc(all, variant.SameAs(at)) || variant.Build(e, at) == nil || !About(e, o.Declared, at):
		case o.covers(at):
			all = append(all, at)
		default:
			o.excluded[o.title(at)] = true
		}
	}
	for _, at := range append(variant.Sizes(e), o.deepSizes(o.Declared)...) {
		add(at)
	}
	for _, p := range e.Params {
		if p.Switch {
			add(variant.Defaults(e).With(p.Name, 0))
		}
	}
	if all == nil {
		return nil
	}
	first := all[0]
	add(o.twoOfEach(first))
	for _, p := range e.Params {
		counted := p.Choices == nil && !p.Switch && !p.Bound
		inGroups := p.Name == e.Nodes.Param && e.Nodes.Times > 1 // variant.Sizes has the next one
		for more := -1; counted && !inGroups && more <= 3; more++ {
			add(first.With(p.Name, first.Int(p.Name)+more))
		}
	}
	// The proof claims every value of the bounds, and a slip may need several of them at once.
	add(o.raised(first, 1))
	add(o.raised(first, maxRaise))
	return all
}

// maxRaise limits how far a bound is raised. Its Max may be far beyond what a sample of states or a walk can reach.
const maxRaise = 10

// raised adds at most some number to each bound, as far as the model and the proof allow.
func (o *own) raised(at catalog.Constants, most int) catalog.Constants {
	for range most {
		for _, p := range o.entry.Params {
			next := at.With(p.Name, at.Int(p.Name)+1)
			if p.Bound && variant.Build(o.entry, next) != nil && o.covers(next) {
				at = next
			}
		}
	}
	return at
}

// covers reports whether the constants satisfy the assumptions of the proof.
func (o *own) covers(at catalog.Constants) bool {
	values, unmapped := o.entry.Module().Values(o.entry, at)
	switch {
	case o.Result.Sizes != allsizes.OneSize && len(o.Result.Given) == 0:
		return true
	case o.Result.Sizes == allsizes.OneSize || unmapped != nil:
		return len(variant.Given(o.entry, at)) == 0
	}
	maps.DeleteFunc(values, func(name, _ string) bool { return !slices.Contains(o.Result.Free, name) })
	_, _, err := o.Declared.Load(mirror.WithConstants(o.load, values), at.Bug)
	_, excluded := errors.AsType[*machine.AssumptionError](err)
	return !excluded
}

// search looks for a violation of the proved properties. If Go lacks the name of one, any property may stand for it.
func (o *own) search(ctx context.Context, at catalog.Constants) error {
	r, inGo := o.Result, variant.Safety(variant.Build(o.entry, at))
	renamed := func(name string) bool { return name != r.Lemmas[0] && !slices.Contains(inGo, name) }
	theorems := slices.Concat(r.Properties, r.ActionProperties)
	return o.unsafe(ctx, at, r.Invariants(), len(theorems) > 0 && !slices.ContainsFunc(theorems, renamed))
}

// steps ends the check if one side has a step that the other lacks. It leaves it to the walks if a name, an argument or
// a bound can explain that.
func (o *own) steps(ctx context.Context, t trial) (trial, error) {
	at, states := t.at, largerStates
	if t.deep {
		states = smallStates
	}
	loaded, err := mirror.Load(o.load, o.entry, at)
	if err != nil {
		return t, err
	}
	if err := o.readByProof(loaded, at.Bug); err != nil {
		return t, err
	}
	r, err := o.breadthFirst(ctx, at, loaded, states)
	if unmatched, ok := errors.AsType[*mirror.NameError](err); ok {
		t.surplus = unmatched.Side == mirror.Model && unmatched.Candidates == nil
		return t, nil
	} else if err != nil {
		return t, err
	}
	if d := r.Difference; d != nil && (d.AtBound || d.ByName != nil) {
		return t, nil
	} else if d != nil {
		o.result.Undisputed = d.Side == mirror.Module
		return t, o.show(at, r, loaded)
	}
	t.exhausted = r.Exhausted
	o.recordStates(at, r)
	if r.Values.Differ() {
		t.scripts = [][]string{mirror.Script(r.Values.Differences[0].Behaviour)}
	}
	return t, nil
}

// readByProof returns an error if the proof shares no file with the module that is compared.
func (o *own) readByProof(compared *catalog.Entry, bug string) error {
	proof, _, err := o.Declared.Load(o.load, bug)
	if err != nil {
		return err
	}
	shared := func(name string) bool { return slices.Contains(tlafiles.Of(proof).Names, name) }
	if !slices.ContainsFunc(tlafiles.Of(compared).Names, shared) {
		return fmt.Errorf("the model is compared with %s, but %s does not extend it", compared.Name, proof.Name)
	}
	return nil
}

// values takes the walks, and ends the check at a step that no encoding explains.
func (o *own) values(ctx context.Context, t trial) error {
	opts := lockstep.Options{Steps: briefSteps, Scripts: t.scripts, Persistent: true}
	if t.deep && !t.exhausted {
		opts.Steps = deepSteps
	}
	module, err := lockstep.Load(o.load, o.entry, t.at)
	if err != nil {
		return err
	}
	r, err := lockstep.Run(ctx, variant.Build(o.entry, t.at), module, opts)
	if err != nil {
		return err
	}
	x := r.Mismatch
	if x == nil {
		o.recordWalks(t.at, r)
		return nil
	}
	sameEncoding := o.doubt == "" && x.Omitted == nil && x.Behaviour != nil && (x.Familiar || t.surplus)
	if t.exhausted || !x.Disabled && !sameEncoding {
		o.result.ValuesDiffer = o.result.ValuesDiffer || o.doubt == "" && x.Alike
		return errors.New(x.Encoding())
	}
	o.result.Undisputed = !x.Disabled
	return o.lacks(t.at, x)
}
