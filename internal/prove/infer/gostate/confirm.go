package gostate

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// comfortable is the number of partial states beyond which strengthening the lemmas is quicker than checking them.
const comfortable = 4_000_000

var errFalse = errors.New("the lemma is false")

// confirm implements infer.Problem.Confirm with the checker of package induct.
func (g *Model) confirm(ctx context.Context, lemmas []infer.Lemma) (infer.Confirmation, error) {
	if g.open != nil {
		if answer, err := g.confirmOpen(ctx, lemmas); g.open != nil {
			return answer, err
		}
	}
	g.Messages = nil
	opts := g.options
	if opts.MaxStates == 0 && g.rounds >= 0 && !g.Bounded() {
		opts.MaxStates = comfortable
	}
	result, err := g.check(ctx, lemmas, true, opts)
	if _, ok := errors.AsType[*induct.TooLargeError](err); ok {
		return g.crowded(lemmas)
	}
	if err != nil {
		return infer.Confirmation{}, err
	}
	return g.answer(result, func(from unsafe.Pointer) []unsafe.Pointer { return []unsafe.Pointer{from} }), nil
}

// answer translates a result of the checker. The function origins lists the states that one of the checker stands for.
func (g *Model) answer(result *induct.Result, origins func(unsafe.Pointer) []unsafe.Pointer) infer.Confirmation {
	g.checked = result
	answer := infer.Confirmation{Exhaustive: result.Verdict == induct.Proved}
	for _, x := range result.Counterexamples {
		if x.Initial || x.Encoded == nil {
			result.Reason = "an initial state is not " + found.TypeCorrect
			if x.Row != found.TypeCorrect {
				result.Reason = x.Row + " does not hold initially"
			}
			return infer.Confirmation{}
		}
		for _, from := range origins(g.in.Decode(x.Encoded)) {
			answer.From = append(answer.From, &state{at: from, of: g, confirmed: true})
			if x.Row != found.TypeCorrect {
				continue
			}
			g.closed = g.space.Derived()
			g.steps(from, func(t machine.Trial) {
				if t.Step.Label() == x.Label {
					g.outside[g.key(&state{at: t.After})] = true
				}
			})
		}
	}
	return answer
}

// Bounded reports whether the model declares a space with bounds, so that the checker does not see all states.
func (g *Model) Bounded() bool { return !g.space.Derived() && len(g.space.Within) > 0 }

// Suffice reports whether the lemmas are inductive without the properties, and imply them.
func (g *Model) Suffice(ctx context.Context, lemmas []infer.Lemma) bool {
	if len(lemmas) == 0 || g.checked == nil {
		return false
	}
	opts := g.options
	opts.MaxStates = 4*g.checked.Partial + unpruned
	result, err := g.check(ctx, lemmas, false, opts)
	if err != nil || result.Verdict != induct.Proved {
		return false
	}
	g.checked = result
	return true
}

// check runs the checker on the lemmas, and on the properties as further lemmas if they are conjuncts.
func (g *Model) check(
	ctx context.Context, lemmas []infer.Lemma, conjuncts bool, opts induct.Options,
) (*induct.Result, error) {
	small := g.small()
	result, err := g.checkPruned(ctx, lemmas, conjuncts, !small, opts)
	if _, ok := errors.AsType[*induct.FootprintError](err); ok && !small {
		return g.checkPruned(ctx, lemmas, conjuncts, false, opts)
	}
	return result, err
}

func (g *Model) checkPruned(
	ctx context.Context, lemmas []infer.Lemma, conjuncts, prune bool, opts induct.Options,
) (*induct.Result, error) {
	var all []*machine.Lemma
	if prune {
		g.learn(lemmas)
	}
	for k, name := range g.Names(lemmas) {
		all = append(all, g.compile(name, lemmas[k], prune))
	}
	for _, p := range g.properties {
		if conjuncts {
			all = append(all, &machine.Lemma{Name: p.Name, Cases: []machine.LemmaCase{{Check: statespace.Total(p.State)}}})
		}
	}
	proof, err := g.model.CompileLemmas(g.space, all, g.Properties)
	if err != nil {
		return nil, err
	}
	opts.MaxSupport, opts.MaxReachable = 1, 1
	return induct.Check(ctx, proof, opts)
}

// learn finds out which variables of the space the predicates of the lemmas read.
func (g *Model) learn(lemmas []infer.Lemma) {
	var unknown []int
	for _, l := range lemmas {
		unknown = append(unknown, slices.DeleteFunc(l.Predicates(), func(k int) bool { return g.reads[k] != nil })...)
	}
	maps.Copy(g.reads, g.learnReads(unknown, 2000))
}

// A ground formula is a literal whose variables have values. It holds if its atom does, or else if at least need of
// its parts hold; not negates that.
type ground struct {
	holds  func(unsafe.Pointer, []int) bool
	args   []int
	offset uintptr // of the part of the state that holds takes
	key    string  // identifies an atom with its arguments and its sign
	parts  []ground
	need   int
	not    bool
}

func (x *ground) eval(s unsafe.Pointer) bool {
	if x.holds != nil {
		return x.holds(unsafe.Add(s, x.offset), x.args) != x.not
	}
	need := x.need
	for k := 0; need > 0 && need <= len(x.parts)-k; k++ {
		if x.parts[k].eval(s) {
			need--
		}
	}
	return (need <= 0) != x.not
}

// variables is a set of variables of the space.
type variables = *big.Int

// instances visits the instances of a lemma that the values of its variables do not make true, with the variables of
// the space that each one reads.
func (g *Model) instances(l infer.Lemma, visit func(env []int, clause ground, reads variables)) {
	env, zero := make([]int, len(l.Vars)), reflect.New(g.model.State).UnsafePointer()
	var reads variables
	var literal func(x infer.Literal) ground
	literal = func(x infer.Literal) ground {
		out := ground{not: x.Not}
		for _, v := range x.Args {
			out.args = append(out.args, env[v])
		}
		switch x.Kind {
		case infer.Atom:
			out.holds, out.key = g.atoms[x.Pred].holds, fmt.Sprint(x.Pred, out.args, x.Not)
			if known := g.reads[x.Pred]; known != nil {
				reads.Or(reads, known[position(g.atoms[x.Pred].params, out.args)])
			}
			if f := g.atoms[x.Pred].fixed; f != nil {
				at := f.at(zero, out.args)
				if at == nil {
					return ground{not: !x.Not}
				}
				out.holds, out.args, out.offset = f.test, out.args[f.n:], uintptr(at)-uintptr(zero)
			}
			return out
		case infer.Equal:
			return ground{not: (out.args[0] == out.args[1]) == x.Not}
		case infer.Less:
			return ground{not: (out.args[0] < out.args[1]) == x.Not}
		}
		size, each := g.sorts[l.Vars[x.Var]].size(), len(x.Body)
		out.need = map[infer.Kind]int{infer.Exists: 1, infer.Forall: size, infer.Majority: size/2 + 1}[x.Kind]
		if x.Kind == infer.Forall {
			each = 1
		}
		for env[x.Var] = 0; env[x.Var] < size; env[x.Var]++ {
			part := ground{need: each}
			for _, y := range x.Body {
				part.parts = append(part.parts, literal(y))
			}
			out.parts = append(out.parts, part)
		}
		return out
	}
	var universal []*sort
	for _, k := range l.Vars[:l.Universal] {
		universal = append(universal, g.sorts[k])
	}
	for _, tuple := range tuples(universal) {
		copy(env, tuple)
		reads = new(big.Int)
		clause, trivial := ground{need: 1}, false
		for k, x := range slices.Concat(l.If, l.Then) {
			x.Not = x.Not != (k < len(l.If))
			part := literal(x)
			if part.holds != nil || part.parts != nil {
				clause.parts = append(clause.parts, part)
			} else if !part.not {
				trivial = true
			}
		}
		if !trivial {
			visit(tuple, clause, reads)
		}
	}
}

// compile returns a lemma for the checker. With pruning, its instances are grouped by the last variable that they read.
func (g *Model) compile(name string, l infer.Lemma, prune bool) *machine.Lemma {
	groups := map[int][]ground{}
	g.instances(l, func(_ []int, clause ground, reads variables) {
		after := 0
		if prune {
			after = max(1, reads.BitLen())
		}
		groups[after] = append(groups[after], clause)
	})
	out := &machine.Lemma{Name: name}
	for _, after := range slices.Sorted(maps.Keys(groups)) {
		all := factor(groups[after])
		out.Cases = append(out.Cases, machine.LemmaCase{After: after, Check: func(s unsafe.Pointer) error {
			if !all.eval(s) {
				return errFalse
			}
			return nil
		}})
	}
	return out
}

// factor returns the conjunction of clauses. Those that begin with the same atom evaluate it only once.
func factor(clauses []ground) ground {
	var all []ground
	var rests [][]ground // by position in all
	positions := map[string]int{}
	for _, c := range clauses {
		if len(c.parts) == 0 || c.parts[0].key == "" {
			all, rests = append(all, c), append(rests, nil)
			continue
		}
		k, known := positions[c.parts[0].key]
		if !known {
			k, positions[c.parts[0].key] = len(all), len(all)
			all, rests = append(all, c.parts[0]), append(rests, nil)
		}
		rests[k] = append(rests[k], ground{parts: c.parts[1:], need: 1})
	}
	for k, rest := range rests {
		if rest != nil {
			all[k] = ground{parts: []ground{all[k], factor(rest)}, need: 1}
		}
	}
	if len(all) == 1 {
		return all[0]
	}
	return ground{parts: all, need: len(all)}
}

// tuples lists the tuples of elements of the sorts, in the order of position.
func tuples(of []*sort) [][]int {
	all := [][]int{nil}
	for _, s := range of {
		var longer [][]int
		for _, t := range all {
			for k := range s.size() {
				longer = append(longer, append(slices.Clip(t), k))
			}
		}
		all = longer
	}
	return all
}

func position(of []*sort, tuple []int) (at int) {
	for k, s := range of {
		at = at*s.size() + tuple[k]
	}
	return at
}
