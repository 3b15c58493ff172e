package tla

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// A finder presents a module to the search for lemmas.
type finder struct {
	*Module
	*atoms.Vocabulary
	context    *eval.Context
	actions    []*eval.Action
	initial    []infer.State
	typeName   string
	properties []string     // the type invariant, if there is one, and the invariants
	checks     []*eval.Expr // by property
	bounds     []*eval.Expr
	stepBounds []*eval.Expr
	next       ir.Expr
	unsafe     *atoms.State // a sample that violates a property
	failure    error        // the latest failure to evaluate an action

	options induct.Options
	checked *induct.Result
}

const (
	maxInitial = 100_000
	maxSamples = 4_000
)

// LemmaSubject prepares the module for the search for lemmas. A predicate is an operator of the module, given as NAME
// or NAME(Set1, Set2). The options are those of the check that confirms the lemmas.
func (m *Module) LemmaSubject(ctx context.Context, predicates []string, opts induct.Options) (*found.Subject, error) {
	if len(m.Config.Invariants) == 0 || !m.HasBehaviours() {
		return nil, errors.New("the configuration has no INVARIANT to prove")
	}
	f, err := m.finder(ctx, predicates)
	if err != nil {
		return nil, err
	}
	f.options = opts
	s := &found.Subject{
		Problem: f.problem(), Properties: f.properties, TLA: f.TLA, Phrase: f.Phrase, View: f.view,
		Word: f.Word, Checked: func() *induct.Result { return f.checked },
	}
	s.Problem.Confirm = f.confirm
	s.Label = func(from, to infer.State) string { return from.(*atoms.State).Owner.(*finder).label(from, to) }
	s.Failure = func(state infer.State) error { return state.(*atoms.State).Owner.(*finder).fault(state.(*atoms.State)) }
	if !slices.Contains(names(m.Config.Invariants), f.typeName) {
		s.Unasked = f.typeName
	}
	others := &otherSizes{own: f, subject: s}
	// The next size is a courtesy: an assumption or a definition may well rule it out.
	larger, constants := m.larger(func(string) bool { return true })
	if others.add(ctx, larger, constants) {
		s.Problem.Larger, s.Larger = others.problems[0], others.constants[0]
		s.Intended = func() bool { return f.intended(ctx, constants) }
	}
	s.Grow = func() { others.grow(ctx, larger) }
	s.Test = func(r *infer.Result, lemmas []string) []found.Failure { return others.test(ctx, r, lemmas) }
	s.Learn = func(model []string) (infer.Lesson, string) { return others.learn(ctx, model) }
	s.Richer = func() *found.Subject { return f.richer(ctx) }
	return s, ctx.Err()
}

// stepper returns a finder without a vocabulary, and the input for that without its samples and predicates.
func (m *Module) stepper() (*finder, *atoms.Input, error) {
	b := &builder{Module: m, evaluator: newEvaluator(m.Program, m.values, len(m.Spec.Variables))}
	f := &finder{Module: m, context: m.Program.NewContext()}
	spec, err := b.specification()
	if err != nil {
		return nil, nil, err
	}
	f.next = spec.Next
	in := &atoms.Input{Spec: m.Spec, Program: m.Program, Names: m.Names, Uses: []ir.Expr{spec.Init, spec.Next}}
	if f.typeName = (&inducer{Module: m, evaluator: b.evaluator}).typeInvariant(); f.typeName != "" {
		f.properties, in.Type = []string{f.typeName}, reference(m.Spec.Names[f.typeName])
	}
	for _, name := range names(m.Config.Invariants) {
		if !slices.Contains(f.properties, name) {
			f.properties = append(f.properties, name)
		}
	}
	compile := func(names []string) (all []*eval.Expr) {
		for _, name := range names {
			e := reference(m.Spec.Names[name])
			compiled, failed := m.Program.Compile(e)
			all, in.Uses, err = append(all, compiled), append(in.Uses, e), errors.Join(err, failed)
		}
		return all
	}
	f.checks, f.bounds = compile(f.properties), compile(names(m.Config.Constraints))
	if f.stepBounds = compile(names(m.Config.ActionConstraints)); err != nil {
		return nil, nil, err
	}
	if f.actions, err = m.Program.CompileNext(spec.Next); err != nil {
		return nil, nil, err
	}
	return f, in, f.start(spec.Init)
}

func (m *Module) finder(ctx context.Context, predicates []string) (*finder, error) {
	f, in, err := m.stepper()
	if err != nil {
		return nil, err
	}
	if in.Samples, err = f.samples(ctx); err != nil {
		return nil, err
	}
	if f.unsafe == nil { // or else the result is a trace, and there may be too few samples to tell the parameters' sets
		in.Predicates = predicates
	}
	if failed := try(in.Uses[0].Pos(), func() { f.Vocabulary, err = atoms.New(*in) }); failed != nil {
		return nil, failed
	}
	return f, err
}

func names(list []config.Name) (all []string) {
	for _, n := range list {
		all = append(all, n.Text)
	}
	return all
}

func (f *finder) start(predicate ir.Expr) error {
	init, err := f.Program.CompileInit(predicate)
	if err != nil {
		return err
	}
	err = f.context.Initial(init, func(s eval.State) bool {
		f.initial = append(f.initial, &atoms.State{Values: slices.Clone(s), Owner: f})
		return len(f.initial) <= maxInitial
	})
	if len(f.initial) > maxInitial {
		return fmt.Errorf("the module has more than %d initial states; use smaller constants", maxInitial)
	}
	return located(err)
}

// samples returns some reachable states. It usually expands a recent one, in order to get deep.
func (f *finder) samples(ctx context.Context) (all []*atoms.State, err error) {
	var queue []infer.State
	seen, r := map[uint64]bool{}, rand.New(rand.NewPCG(1, 1))
	add := func(_ string, s infer.State) {
		if key := atoms.Key(s); !seen[key] {
			seen[key], queue = true, append(queue, s)
			state := s.(*atoms.State)
			if f.unsafe == nil && state.Failed == "" && f.violated(s) != "" {
				f.unsafe = state
			}
			if f.inside(state) {
				all = append(all, state)
			}
		}
	}
	for k := 0; k < len(f.initial); k += 1 + 4*len(f.initial)/maxSamples {
		add("", f.initial[k])
	}
	for depth := 0; len(queue) > 0 && len(all) < maxSamples && f.unsafe == nil && ctx.Err() == nil; depth++ {
		k := r.IntN(len(queue))
		if depth%24 > 0 {
			k = max(k, len(queue)-1-r.IntN(4))
		}
		s := queue[k]
		queue = slices.Delete(queue, k, k+1)
		if f.successors(s, add); f.failure != nil {
			return all, located(f.failure)
		}
	}
	return all, nil
}

func (f *finder) problem() *infer.Problem {
	return &infer.Problem{
		Sorts: f.Sorts, Predicates: f.Predicates, Initial: f.initial,
		Next: f.successors, Key: atoms.Key, Violated: f.violated,
		Mutate: func(s infer.State, r *rand.Rand) infer.State {
			if to := f.Mutate(s, r); to != nil && f.inside(to) {
				return to
			}
			return nil
		},
	}
}

// firstFalse returns the position of the first predicate that is false or cannot be evaluated, or -1.
func (f *finder) firstFalse(predicates []*eval.Expr, cur, next eval.State) int {
	return slices.IndexFunc(predicates, func(e *eval.Expr) bool {
		holds, err := f.context.Holds(e, cur, next)
		return !holds || err != nil
	})
}

func (f *finder) inside(s *atoms.State) bool {
	return !s.Cut && s.Failed == "" && f.firstFalse(f.bounds, s.Values, nil) < 0
}

// violated treats an action that cannot be evaluated as a violation, so that lemmas must rule out such states.
func (f *finder) violated(state infer.State) string {
	s := state.(*atoms.State)
	if s.Failed != "" {
		return s.Failed + " can be evaluated"
	}
	k := f.firstFalse(f.checks, s.Values, nil)
	if k < 0 {
		return ""
	}
	if k == 0 && !slices.Contains(names(f.Config.Invariants), f.properties[0]) { // prefer one that the user asked for
		k = 1 + f.firstFalse(f.checks[1:], s.Values, nil)
	}
	return f.properties[k]
}

// fault returns the error of the action that failed to leave a state, or of the property that the state violates.
func (f *finder) fault(s *atoms.State) (err error) {
	if k := slices.Index(f.properties, f.violated(s)); k >= 0 {
		_, err = f.context.Holds(f.checks[k], s.Values, nil)
	}
	for k := 0; s.Failed != "" && err == nil && k < len(f.actions); k++ {
		_, err = f.context.Successors(f.actions[k], s.Values)
	}
	return located(err)
}

// successors yields the steps from a state within the constraints. As in a search, they may lead outside.
func (f *finder) successors(state infer.State, yield func(string, infer.State)) {
	from := state.(*atoms.State)
	if !f.inside(from) {
		return
	}
	var next []*atoms.State
	for _, a := range f.actions {
		steps, err := f.context.Successors(a, from.Values)
		if next = next[:0]; err != nil {
			f.failure, steps, next = err, nil, append(next, &atoms.State{Values: from.Values, Failed: a.Name, Owner: f})
		}
		for _, step := range steps {
			next = append(next, &atoms.State{Values: after(from.Values, step), Owner: f})
		}
		for _, to := range next {
			to.Cut = f.firstFalse(f.stepBounds, from.Values, to.Values) >= 0
			yield(a.Name, to)
		}
	}
}

func after(from eval.State, step eval.Successor) eval.State {
	to := slices.Clone(from)
	for _, c := range step.Changes {
		to[c.Var] = c.Value
	}
	return to
}

// label names a step with its arguments.
func (f *finder) label(from, to infer.State) string {
	cur, next := from.(*atoms.State), to.(*atoms.State)
	if next.Failed != "" {
		return next.Failed
	}
	for _, a := range f.actions {
		steps, _ := f.context.Steps(a, cur.Values) // a failed action has no steps
		for _, step := range steps {
			if atoms.Key(&atoms.State{Values: after(cur.Values, step), Cut: next.Cut}) != atoms.Key(next) {
				continue
			}
			var args []string
			for _, x := range step.Args {
				args = append(args, x.Brief())
			}
			if len(args) == 0 {
				return a.Name
			}
			return a.Name + "(" + strings.Join(args, ", ") + ")"
		}
	}
	return ""
}

func (f *finder) view(s infer.State) machine.Value {
	shown := machine.Value{Kind: machine.RecordValue}
	for k, x := range s.(*atoms.State).Values {
		shown.Fields = append(shown.Fields, machine.Field{Name: f.Spec.Variables[k].Name, Value: viewOf(x)})
	}
	return shown
}
