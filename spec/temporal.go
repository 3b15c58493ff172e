package spec

import (
	"iter"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Eventually claims that every behaviour reaches a state where holds is true:
// <>P. Like all temporal properties it is about the behaviours that Model.Fairness
// allows; without any fairness a behaviour may do nothing for ever.
func Eventually[S any](name string, holds func(*S) bool) Property[S] {
	return temporal(name, machine.KindEventually, Diamond(Pred("P", holds)))
}

// AlwaysEventually claims that holds is true again and again: []<>P.
func AlwaysEventually[S any](name string, holds func(*S) bool) Property[S] {
	return temporal(name, machine.KindAlwaysEventually, Box(Diamond(Pred("P", holds))))
}

// EventuallyAlways claims that from some state on holds stays true: <>[]P.
func EventuallyAlways[S any](name string, holds func(*S) bool) Property[S] {
	return temporal(name, machine.KindEventuallyAlways, Diamond(Box(Pred("P", holds))))
}

// Temporal claims that f is true of every behaviour.
func Temporal[S any](name string, f Formula[S]) Property[S] {
	return temporal(name, machine.KindTemporal, f)
}

func temporal[S any](name string, kind machine.Kind, f Formula[S]) Property[S] {
	return Property[S]{&machine.Property{Name: name, Kind: kind, Formula: f.is}}
}

// Formula is a formula of linear temporal logic, without "next", over states of
// type S. A behaviour is an infinite sequence of states; each step is one of the
// model's or a stuttering step, which changes nothing, and which may come between
// any two others.
type Formula[S any] struct{ is machine.Formula }

//go:noinline
func atom(a machine.Atom) machine.Formula {
	return func(all *machine.Atoms) *ltl.Formula { return all.Prop(&a) }
}

// Pred is a state predicate. Reports about the formula show its name.
func Pred[S any](name string, holds func(*S) bool) Formula[S] {
	return Formula[S]{atom(machine.Atom{Name: name, Holds: untyped[predicate](holds)})}
}

// Taken says that the step from the present state is one of the named action, and changes the state. Unlike <<A>>_v
// in TLA+, it is false of another action's step that has the same effect. It is false of stuttering steps too, so that
// "now" is seldom what one wants to say: Diamond(Taken[S]("A")) is "A happens at some time".
func Taken[S any](action string) Formula[S] {
	return Formula[S]{atom(machine.Atom{Name: "<<" + action + ">>", Action: action})}
}

// StepPred is a predicate on steps, <<A>>_v for any A: the step from the present state
// changes it, and holds is true of the two. Its name is for listings.
func StepPred[S any](name string, holds func(old, new *S) bool) Formula[S] {
	return Formula[S]{atom(machine.Atom{Name: "<<" + name + ">>", Step: untyped[func(old, new unsafe.Pointer) bool](holds)})}
}

// Not is ~f.
func Not[S any](f Formula[S]) Formula[S] { return Formula[S]{unary(ltl.Negate, f.is)} }

// Box is []f: f is true from now on.
func Box[S any](f Formula[S]) Formula[S] { return Formula[S]{unary(ltl.Box, f.is)} }

// Diamond is <>f: f is true now or at some later time.
func Diamond[S any](f Formula[S]) Formula[S] { return Formula[S]{unary(ltl.Diamond, f.is)} }

// And is the conjunction of formulas. With Each it is a quantifier:
//
//	And(Each(clients.All(), served)...)
//
// is \A c \in Client : served(c), where served returns a formula.
func And[S any](fs ...Formula[S]) Formula[S] {
	return Formula[S]{fold(ltl.Both, &ltl.Formula{Op: ltl.True}, untyped[[]machine.Formula](fs))}
}

// Or is the disjunction of formulas, and with Each \E.
func Or[S any](fs ...Formula[S]) Formula[S] {
	return Formula[S]{fold(ltl.Either, ltl.Negate(&ltl.Formula{Op: ltl.True}), untyped[[]machine.Formula](fs))}
}

// Each returns what f makes of each element of a domain: formulas, or properties.
func Each[P, T any](domain iter.Seq[P], f func(P) T) (all []T) {
	for p := range domain {
		all = append(all, f(p))
	}
	return all
}

// Implies is f => g.
func Implies[S any](f, g Formula[S]) Formula[S] { return Or(Not(f), g) }

// LeadsTo claims that one thing is always followed by another, such as a request by its reply: whenever f is true, g is
// true then or later. Make f and g with [Pred], and turn the result into a property with [Temporal]. The model also
// needs Model.Fairness, such as [Fair], because a run may otherwise stop at any time.
//
// In TLA+, this is f ~> g, which means [](f => <>g).
func LeadsTo[S any](f, g Formula[S]) Formula[S] { return Box(Implies(f, Diamond(g))) }

// Until says that g is true now or at some later time, and f until then.
func Until[S any](f, g Formula[S]) Formula[S] {
	return Formula[S]{fold(ltl.Before, nil, []machine.Formula{f.is, g.is})}
}

// FairnessOf says of a behaviour what the abstract model's Fairness says of the one that
// it is mapped to. Claimed beside the refinement itself,
//
//	Refines("Abstract", abstract, mapping),
//	Temporal("AbstractFairness", FairnessOf(abstract, mapping)),
//
// are what TLA+ says in one implication: the specification, fairness included, implies
// the abstract one with its fairness. As in a refinement, the abstract model's bounds and
// constraints limit nothing. Fairness of single instances (WFEach, SFEach) is refused.
func FairnessOf[S, A any](abstract Model[A], mapping func(*S) A) Formula[S] {
	return Formula[S]{machine.FairnessOf(refines(abstract, mapping))}
}

// unary, like fold, is not inlined where it is called, in code that is compiled for each state type.
//
//go:noinline
func unary(op func(*ltl.Formula) *ltl.Formula, f machine.Formula) machine.Formula {
	return func(all *machine.Atoms) *ltl.Formula { return op(f(all)) }
}

// fold joins formulas, and returns none if there are no formulas.
//
//go:noinline
func fold(op func(_, _ *ltl.Formula) *ltl.Formula, none *ltl.Formula, fs []machine.Formula) machine.Formula {
	return func(all *machine.Atoms) *ltl.Formula {
		if len(fs) == 0 {
			return none
		}
		out := fs[0](all)
		for _, f := range fs[1:] {
			out = op(out, f(all))
		}
		return out
	}
}
