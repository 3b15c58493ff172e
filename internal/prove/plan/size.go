package plan

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// instance is a proof for some constants.
type instance struct {
	proof     *machine.Inductive
	constants catalog.Constants
	samples   uint64   // 0 to enumerate the states
	notes     []string // on how they were chosen
}

// How many states are sampled where there are too many, for a Go model and for a module, and at first; and how many
// declared states are sampled to confirm a proof.
const (
	firstSamples    = 300
	goSamples       = 10_000
	moduleSamples   = 2_000
	declaredSamples = 1_000
)

// leastSize is the value below which a constant is not lowered: with one node or one value most protocols are trivial.
const leastSize = 2

// maxSizes is how many sizes are tried.
const maxSizes = 12

// A sizer chooses the instance at which the lemmas are checked.
type sizer struct {
	*Subject
	opts induct.Options // as the user gave them
}

// choose returns the instance at the subject's constants, and the one to check.
func (z *sizer) choose(ctx context.Context) (usual, chosen instance, err error) {
	z.begin("finding the type-correct states")
	if err := search.Vet(ctx, z.Model, z.opts.Workers); err != nil {
		return usual, chosen, err
	}
	proof, err := z.compile(ctx, z.Model)
	if err != nil {
		return usual, chosen, err
	}
	z.begin("estimating the number of states")
	usual = instance{proof: proof, constants: z.Constants, samples: z.opts.Samples}
	return usual, z.fit(ctx, usual), nil
}

// fit returns an instance that a run can finish. It lowers the constants if none was given. If that does not help, it
// samples, unless the model declares its states and the size is the user's: Check refuses that.
func (z *sizer) fit(ctx context.Context, given instance) instance {
	derived := given.proof.Space.Derived()
	if z.opts.Samples > 0 || z.opts.MaxStates > 0 || derived && induct.Quick(ctx, given.proof) {
		return given
	}
	chosen := z.sizeGiven()
	// A bug or a choice of lemmas asks for a counterexample, which a smaller size may not have. That is worth the wait.
	fits := induct.Quick
	if z.altered(given) {
		fits = induct.Feasible
	}
	if !derived && (chosen || fits(ctx, given.proof)) {
		return given
	}
	if !chosen {
		if smaller, ok := z.shrink(ctx, given); ok {
			return smaller
		}
		if smaller, ok := z.single(ctx, given); ok {
			return smaller
		}
	}
	given.samples = goSamples
	if given.proof.Machine.Interpreted != nil {
		given.samples = moduleSamples
	}
	given.notes = []string{z.tooMany()}
	return given
}

func (z *sizer) sizeGiven() bool {
	return slices.ContainsFunc(z.Entry.Params, func(p catalog.Param) bool {
		return isSize(p) && slices.Contains(z.Given, p.Name)
	})
}

// altered reports whether a bug is injected or the lemmas are changed.
func (z *sizer) altered(given instance) bool {
	return given.constants.Bug != "" || len(z.Without)+len(z.Selection.Lemmas) > 0
}

// supportLimit returns induct.Options.MaxSupport. Unless the user chose the size, finding the dependencies of lemmas
// must be quick too. Where all states can be generated, the dependencies come with the proof.
func (z *sizer) supportLimit(proof *machine.Inductive) uint64 {
	const all, quick = 4_000_000, 500_000
	size := statespace.Size(proof.Space)
	few := size != nil && size.IsUint64() && size.Uint64() <= all
	if few || z.opts.MaxSupport > 0 || z.opts.MaxStates > 0 || z.sizeGiven() || proof.Space.Derived() {
		return z.opts.MaxSupport
	}
	return quick
}

// check is induct.Check. If it samples unasked, it stops after the first few samples where those refute the lemmas.
func (z *sizer) check(ctx context.Context, proof *machine.Inductive, opts induct.Options) (*induct.Result, error) {
	if opts.Samples > 0 && z.opts.Samples == 0 {
		few := opts
		few.Samples = firstSamples
		if r, err := induct.Check(ctx, proof, few); err != nil || r.Stopped || r.Verdict == induct.Refuted {
			return r, err
		}
	}
	return induct.Check(ctx, proof, opts)
}

// confirm samples the default size after a proof at a smaller one, where the lemmas may hold for a trivial reason. It
// returns the instance and the result to report.
func (z *sizer) confirm(
	ctx context.Context, usual, small instance, proved *induct.Result, opts induct.Options,
) (instance, *induct.Result) {
	sampled, err := induct.Check(ctx, usual.proof, usual.sampling(opts))
	if err != nil || sampled.Stopped {
		return small, proved
	}
	if sampled.Verdict == induct.Refuted {
		usual.notes = []string{z.tooMany()}
		return usual, sampled
	}
	small.notes = append(small.notes, "a sample of the states at the default size has no counterexample")
	return small, proved
}

// doubt samples the default size after a refutation at a smaller one, whose constants may not go together. It returns
// the instance and the result to report. A counterexample that the user asked for needs no confirmation.
func (z *sizer) doubt(
	ctx context.Context, usual, small instance, refuted *induct.Result, opts induct.Options,
) (instance, *induct.Result, error) {
	reachable := slices.ContainsFunc(refuted.Counterexamples, (*induct.Counterexample).Violates)
	if usual.constants.Bug != "" || z.altered(usual) && !reachable {
		return small, refuted, nil
	}
	sampled, err := z.check(ctx, usual.proof, usual.sampling(opts))
	if err == nil && sampled.Verdict == induct.Refuted && !reachable {
		return small, refuted, nil
	}
	usual.notes = []string{z.tooMany(), "an obligation fails with " + search.Flags(z.Entry, small.constants.Values) +
		"; if the model is meant for these constants, give them to see the counterexample"}
	return usual, sampled, err
}

// sampling returns the options with which the instance is sampled after a run at a smaller size.
func (i instance) sampling(opts induct.Options) induct.Options {
	opts.Samples = goSamples
	if !i.proof.Space.Derived() {
		opts.Samples = declaredSamples
	}
	return opts
}

// tooMany says why the states were sampled.
func (z *sizer) tooMany() string {
	const why = "sampled, because enumerating the states would take too long; use "
	if slices.ContainsFunc(z.Entry.Params, isSize) || tlafiles.Of(z.Entry) != nil {
		return why + "smaller constants, or --max-states N to enumerate them"
	}
	return why + "--max-states N to enumerate them"
}

// single is the last resort for declared states. It sets one constant to 1, other than the number of nodes.
func (z *sizer) single(ctx context.Context, given instance) (instance, bool) {
	if given.proof.Space.Derived() || z.altered(given) {
		return given, false
	}
	for _, p := range slices.Backward(z.Entry.Params) {
		usual := given.constants.Int(p.Name)
		if !isSize(p) || p.Name == z.Entry.Nodes.Param || p.Min > 1 || usual <= 1 {
			continue
		}
		if smaller, ok := z.quickAt(ctx, given, given.constants.With(p.Name, 1)); ok {
			smaller.notes = []string{fmt.Sprintf("chose %s, because the default size has too many states; "+
				"lemmas can hold trivially at this size, so use %s for a full check", p.Flag(1), p.Flag(usual))}
			return smaller, true
		}
	}
	return given, false
}

// quickAt returns the given proof at other constants, if it is quick there. A model may declare its lemmas for some
// constants only; a proof of its invariants in their place would be another proof.
func (z *sizer) quickAt(ctx context.Context, given instance, constants catalog.Constants) (instance, bool) {
	model := z.fitting(constants)
	if model == nil || (model.DeclaredSpace() == nil) != given.proof.Space.Derived() {
		return given, false
	}
	proof, err := z.compile(ctx, model)
	return instance{proof: proof, constants: constants}, err == nil && induct.Quick(ctx, proof)
}

func isSize(p catalog.Param) bool { return p.Choices == nil && !p.Switch }

// shrink looks for a size that is quick. It starts from the smallest, and raises the constants in their order towards
// the defaults. It keeps those that a bug needs.
func (z *sizer) shrink(ctx context.Context, given instance) (best instance, ok bool) {
	var exposed map[string]int
	if k := slices.IndexFunc(z.Entry.Bugs, func(b catalog.Bug) bool { return b.Name == given.constants.Bug }); k >= 0 {
		exposed = z.Entry.Bugs[k].Exposed
	}
	sizes := slices.DeleteFunc(slices.Clone(z.Entry.Params), func(p catalog.Param) bool {
		_, needed := exposed[p.Name]
		return needed || !isSize(p)
	})
	least, lowered := given.constants, false
	for again := true; again; { // lowering one constant may let another go lower
		again = false
		for _, p := range sizes {
			for v := max(p.Min, leastSize); v < least.Int(p.Name); v++ {
				if z.fitting(least.With(p.Name, v)) != nil {
					least, lowered, again = least.With(p.Name, v), true, true
				}
			}
		}
	}
	tries := 0
	try := func(constants catalog.Constants) bool {
		tries++
		if tries > maxSizes {
			return false
		}
		next, ok := z.quickAt(ctx, given, constants)
		if ok {
			best = next
		}
		return ok
	}
	if !lowered || !try(least) {
		return best, false
	}
	var changes []string
	for _, p := range sizes {
		for best.constants.Int(p.Name) < given.constants.Int(p.Name) {
			if !try(best.constants.With(p.Name, best.constants.Int(p.Name)+1)) {
				changes = append(changes,
					fmt.Sprintf("%s (default %d)", p.Flag(best.constants.Int(p.Name)), given.constants.Int(p.Name)))
				break
			}
		}
	}
	best.notes = []string{"chose " + strings.Join(changes, ", ") + ", because the default size has too many states"}
	return best, true
}
