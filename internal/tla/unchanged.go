package tla

// This file finds what the steps of a module leave unchanged.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

// neverChanges reports whether a formula mentions the next state only to say that something stays the same.
func neverChanges(action ir.Expr) bool {
	changes := false
	ir.Reach(action, func(e ir.Expr) bool {
		b, isBuiltin := e.(*ir.Builtin)
		if isBuiltin && isKeeping(b) {
			return false
		}
		changes = changes || isBuiltin && (b.Op == ir.Prime || b.Op == ir.Angle)
		return !changes
	})
	return !changes
}

// isKeeping reports whether e has the form x' = x.
func isKeeping(e *ir.Builtin) bool {
	if e.Op != ir.Eq {
		return false
	}
	next, isBuiltin := e.Args[0].(*ir.Builtin)
	if !isBuiltin || next.Op != ir.Prime {
		return false
	}
	v, d := variableOf(next.Args[0]), definitionOf(next.Args[0])
	return v != nil && v == variableOf(e.Args[1]) || d != nil && len(d.Params) == 0 && d == definitionOf(e.Args[1])
}

// update says what an action does to a variable in some of its branches, and in all of them.
type update struct{ mayChange, mustChange, mayKeep, mustKeep bool }

// updates finds a conjunction that both changes a variable and lists it after UNCHANGED. Such a step cannot happen.
type updates struct {
	variable *ir.Var
	known    map[*ir.Def]update
	conflict ir.Expr // the first one, or nil
}

func (u *updates) of(e ir.Expr) update {
	switch e := e.(type) {
	case *ir.Apply:
		if _, isKnown := u.known[e.Def]; !isKnown {
			u.known[e.Def] = update{} // for a recursive operator
			u.known[e.Def] = u.of(e.Def.Body)
		}
		return u.known[e.Def]
	case *ir.Let:
		return u.of(e.Body)
	case *ir.Binder:
		if e.Kind == ir.Exists {
			return u.of(e.Body)
		}
	case *ir.Case:
		if e.Other == nil {
			return u.either(e.Values)
		}
		return u.either(append(slices.Clip(e.Values), e.Other))
	case *ir.Builtin:
		return u.ofBuiltin(e)
	}
	return update{}
}

func (u *updates) ofBuiltin(e *ir.Builtin) update {
	switch e.Op {
	case ir.And:
		return u.all(e)
	case ir.Or:
		return u.either(e.Args)
	case ir.If:
		return u.either(e.Args[1:])
	case ir.Eq:
		next, isBuiltin := e.Args[0].(*ir.Builtin)
		changes := isBuiltin && next.Op == ir.Prime && variableOf(next.Args[0]) == u.variable && !isKeeping(e)
		return update{mayChange: changes, mustChange: changes}
	case ir.Unchanged:
		keeps := u.isListed(e.Args[0])
		return update{mayKeep: keeps, mustKeep: keeps}
	}
	return update{}
}

func (u *updates) isListed(e ir.Expr) bool {
	switch e := e.(type) {
	case *ir.Builtin:
		return e.Op == ir.Tuple && slices.ContainsFunc(e.Args, u.isListed)
	case *ir.Apply:
		return len(e.Args) == 0 && !e.Def.Recursive && u.isListed(e.Def.Body)
	}
	return variableOf(e) == u.variable
}

func (u *updates) either(branches []ir.Expr) update {
	sum := update{mustChange: true, mustKeep: true}
	for _, branch := range branches {
		b := u.of(branch)
		sum.mayChange, sum.mustChange = sum.mayChange || b.mayChange, sum.mustChange && b.mustChange
		sum.mayKeep, sum.mustKeep = sum.mayKeep || b.mayKeep, sum.mustKeep && b.mustKeep
	}
	return sum
}

// all needs one side of a conflict to be certain, since the branches of two conjuncts may exclude each other.
func (u *updates) all(conjunction *ir.Builtin) (sum update) {
	contradicts := func(a, b update) bool { return a.mayChange && b.mustKeep || a.mustChange && b.mayKeep }
	for _, conjunct := range conjunction.Args {
		c := u.of(conjunct)
		if u.conflict == nil && (contradicts(sum, c) || contradicts(c, sum)) {
			u.conflict = conjunct
		}
		sum.mayChange, sum.mustChange = sum.mayChange || c.mayChange, sum.mustChange || c.mustChange
		sum.mayKeep, sum.mustKeep = sum.mayKeep || c.mayKeep, sum.mustKeep || c.mustKeep
	}
	return sum
}
