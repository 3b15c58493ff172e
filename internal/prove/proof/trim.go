package proof

import (
	"context"
	"math/rand/v2"
	"reflect"
	"slices"
	"time"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// Every lemma of a skeleton adds to each case that its author must argue, so those that the proof does not need are
// left out. A lemma that only a larger instance needs must stay, or else there would be no general proof to write.

// The limits of the search for such lemmas, in partial states: for all checks together, and for one larger instance.
const (
	trimStates   = 20_000_000
	largerStates = 8_000_000
	// largerSamples is the number of states that stand for a larger instance which has too many.
	largerSamples = 2_000
	// moduleCost is how many states of a Go model take as long as one of a module.
	moduleCost = 20
)

// trimmer looks for lemmas without which the others are inductive and imply the invariants.
type trimmer struct {
	*checker
	in        *instance
	selection statespace.Options
	lemmas    []string // without the type invariant
}

// unneeded returns such lemmas. The result r is that of all lemmas.
func (t *trimmer) unneeded(ctx context.Context, r *induct.Result) (without []string) {
	// A declared bound on the states is justified only for the lemmas that the model declares.
	if len(r.Within) > 0 && r.Source == "" || len(implied(r)) == 0 {
		return nil
	}
	// If the conjunction of the lemmas is itself an invariant to prove, so is each of them.
	if slices.ContainsFunc(implied(r), t.conjunction) {
		return nil
	}
	cost := max(1, r.Partial)
	if tlafiles.Of(t.entry) != nil {
		cost *= moduleCost
	}
	runs := int(trimStates / cost)
	for _, name := range slices.Backward(t.lemmas) {
		if slices.Contains(without, name) {
			continue
		}
		fewer, ok := t.settle(ctx, append(slices.Clone(without), name), &runs)
		if ok && len(fewer) < len(t.lemmas) && t.general(ctx, fewer) {
			without = fewer
		}
	}
	return slices.DeleteFunc(slices.Clone(t.lemmas), func(name string) bool { return !slices.Contains(without, name) })
}

// settle also leaves out the lemmas that are then not preserved, since lemmas may support only each other. It reports
// whether the rest is a proof.
func (t *trimmer) settle(ctx context.Context, without []string, runs *int) ([]string, bool) {
	for *runs > 0 {
		*runs--
		r := t.induce(ctx, t.in, without)
		if r == nil || r.Verdict != induct.Refuted {
			return without, r != nil && r.Verdict == induct.Proved
		}
		before := len(without)
		for _, x := range r.Counterexamples {
			if x.Undecided || slices.Contains(without, x.Row) {
				continue
			} else if !slices.Contains(t.lemmas, x.Row) || slices.Contains(implied(r), x.Row) {
				return nil, false
			}
			without = append(without, x.Row)
		}
		if len(without) == before {
			break
		}
	}
	return nil, false
}

// induce checks the other lemmas on an instance. It returns nil if that is impossible, or shows nothing.
func (t *trimmer) induce(ctx context.Context, in *instance, without []string) *induct.Result {
	n, err := statespace.Compile(ctx, in.model.Untyped(), t.selection, without...)
	if err != nil {
		return nil
	}
	widest := widenOnce(n.Space)
	opts := induct.Options{Workers: t.opts.Workers, AssumeRanges: true, MaxSupport: 1}
	if in != t.in {
		n.Space.Widen, opts.MaxStates = nil, largerStates
		if !induct.Quick(ctx, n) {
			opts.MaxStates, opts.Samples = 0, largerSamples
		}
	}
	r, err := induct.Check(ctx, n, opts)
	if err != nil {
		return nil
	}
	// Derived ranges may stand in for a lemma, such as that no message is in the network twice. A proof cannot use them.
	if r.Verdict == induct.Proved && in == t.in && limited(r) && tlafiles.Of(t.entry) == nil {
		for _, l := range t.invariant.Given {
			if slices.Contains(without, l.Name) && !falsifiable(l, n.Model, widest()) {
				return nil
			}
		}
	}
	return r
}

// widenOnce lets a derived space be widened only once, and returns a function that gives the widest one so far. If
// the lemmas do not bound a range, each further widening costs several times more, and ends in the same way.
func widenOnce(space *machine.Space) (widest func() *machine.Space) {
	if widen := space.Widen; widen != nil {
		space.Widen = func(states []unsafe.Pointer) *machine.Space {
			wider := widen(states)
			if wider != nil {
				space, wider.Widen = wider, nil
			}
			return wider
		}
	}
	return func() *machine.Space { return space }
}

// falsifiable reports whether a lemma is false in one of some random states of a derived space.
func falsifiable(l *machine.Lemma, m *machine.Model, space *machine.Space) bool {
	const samples = 1000
	random := rand.NewPCG(1, 1)
	for range samples {
		state := reflect.New(m.State).UnsafePointer()
		for _, v := range space.States {
			values := v.Values()
			values.Set(state, int(random.Uint64()%uint64(values.Load(state))))
		}
		for _, c := range l.Cases {
			if c.Check(state) != nil {
				return true
			}
		}
	}
	return false
}

// general reports whether the other lemmas suffice beyond the instance: for a module, a solver proves them for all
// sizes; for a Go model, they are a proof with each numeric constant raised by one, or a sample of that instance has no
// counterexample.
func (t *trimmer) general(ctx context.Context, without []string) bool {
	if tlafiles.Of(t.entry) != nil {
		r, err := allsizes.Module(ctx, t.entry, allsizes.Request{
			Lemmas: t.kept(without), Type: t.selection.Type, StopAtFailure: true, Timeout: 3 * time.Second,
		})
		return err == nil && r.Verdict == allsizes.Proved
	}
	for _, p := range t.entry.Params {
		value := t.in.constants.Int(p.Name) + 1
		if p.Choices != nil || p.Switch || value > p.Max {
			continue
		}
		in, err := t.instance(catalog.Scope{Values: t.in.constants.With(p.Name, value).Values})
		if err != nil {
			return false
		}
		if r := t.induce(ctx, in, without); r == nil || r.Verdict != induct.Proved && !cleanSample(r) {
			return false
		}
	}
	return true
}

// cleanSample reports whether a run has sampled steps of every action, and found nothing.
func cleanSample(r *induct.Result) bool {
	idle := slices.ContainsFunc(r.Actions, func(a induct.Action) bool { return a.Steps == 0 })
	return r.Mode == induct.Sampled && !r.Stopped && len(r.Counterexamples) == 0 && !idle
}

func (t *trimmer) kept(without []string) []string {
	return slices.DeleteFunc(slices.Clone(t.lemmas), func(name string) bool { return slices.Contains(without, name) })
}

// trim returns the text of an INSTANCE line that selects only the lemmas that are needed, and names the others.
func (c *checker) trim(ctx context.Context, in *instance, r *induct.Result) (line string, without []string) {
	t := &trimmer{checker: c, in: in, selection: statespace.Options{Lemmas: c.opts.Lemmas, Type: c.opts.Type}}
	t.lemmas = slices.DeleteFunc(slices.Clone(r.Lemmas), func(name string) bool { return name == r.TypeInvariant })
	without = t.unneeded(ctx, r)
	if tlafiles.Of(c.entry) == nil {
		line = in.words
		for _, name := range without {
			line += " --" + withoutFlag + " " + name
		}
		return line, without
	}
	opts := c.opts
	if len(without) > 0 {
		opts.Lemmas = t.kept(without)
	}
	return moduleLine(c.entry, opts), without
}
