package eval

// This file compiles the version of an action that records how it takes each step. Only traces use it.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Choice is a part of the way in which a step satisfies its action: the value of an identifier of \E, an element that
// a condition finds in a set, or an operator that assigns variables.
type Choice struct {
	Name  string      // of the identifier, or empty
	Value value.Value // zero for an operator
	Read  bool        // the set that has the value depends on the state
	Outer bool        // the quantifier is outside the definition of the action

	// Def is the operator, and Assigns the number of variables that it assigns. Args is set only if that is more than
	// half of them. An argument that has no value is zero.
	Def     *ir.Def
	Assigns int
	Args    []value.Value
}

// recording holds the choices that lead to the state under construction, and those of each step in Context.out.
type recording struct {
	path  []Choice
	steps [][]Choice
}

// Choices returns the steps of Steps, possibly with fewer duplicates, and the choices of each in the order of
// evaluation. It prints nothing.
func (c *Context) Choices(a *Action, cur State) ([]Successor, [][]Choice, error) {
	printer := c.library.Print
	c.library.Print, c.recording = nil, recording{}
	list, err := c.successors(a.withChoices, cur)
	c.library.Print = printer
	return cloneSuccessors(list), c.recording.steps, err
}

// records reports whether choices are recorded. Those under ENABLED are not.
func (u *compiler) records(v env) bool { return u.recording && v.target.counted }

// undoing forgets the choices of p when the search backtracks.
func undoing(p pred) pred {
	return func(c *Context) bool {
		n := len(c.recording.path)
		stop := p(c)
		if !stop {
			c.recording.path = c.recording.path[:n]
		}
		return stop
	}
}

// keeping stores the choices of the steps that emit appends.
func (u *compiler) keeping(emit pred) pred {
	if !u.recording {
		return emit
	}
	return func(c *Context) bool {
		stop := emit(c)
		for r := &c.recording; len(r.steps) < len(c.out); {
			r.steps = append(r.steps, slices.Clone(r.path))
		}
		return stop
	}
}

// choosing records the identifiers of a quantifier before its body, whose environment is v.
func (u *compiler) choosing(e *ir.Binder, v env, outer bool, body pred) pred {
	if !u.records(v) {
		return body
	}
	for _, b := range slices.Backward(e.Bounds) {
		read := b.Set != nil && u.depsOf(b.Set, v).cur
		for _, p := range slices.Backward(b.Params) {
			body = u.noting(Choice{Name: p.Name, Read: read, Outer: outer}, &ir.ParamRef{Param: p}, v, body)
		}
	}
	return body
}

// noting records a choice with the value of e, and continues with k.
func (u *compiler) noting(choice Choice, e ir.Expr, v env, k pred) pred {
	x := u.optional(e, v)
	return undoing(func(c *Context) bool {
		made := choice
		if made.Value = x(c); !made.Value.IsZero() {
			c.recording.path = append(c.recording.path, made)
		}
		return k(c)
	})
}

// optional compiles an expression whose value is zero if it cannot be evaluated.
func (u *compiler) optional(e ir.Expr, v env) fn {
	if _, ok := e.(*ir.Operator); ok {
		return func(*Context) value.Value { return value.Value{} }
	}
	x := u.value(e, v)
	norm := func(c *Context) value.Value { return x.get(c).Norm() }
	return func(c *Context) value.Value {
		result, _ := c.try(norm) // a value that the action does not need may be undefined
		return result
	}
}

// recorded is action with the recording of choices. For a condition that assigns nothing, it records the first way
// to satisfy it.
func (u *compiler) recorded(e ir.Expr, v env, k pred) pred {
	if u.touches(e, v) {
		if a, ok := e.(*ir.Apply); ok && !a.Def.Library {
			return undoing(u.applying(a, v, k))
		}
		return undoing(u.solve(e, v, k))
	}
	if b, ok := e.(*ir.Builtin); ok && (b.Op == ir.In || b.Op == ir.SubsetEq) && u.depsOf(b.Args[1], v).cur {
		return then(u.guard(e, v), u.noting(Choice{Read: true}, b.Args[0], v, k))
	}
	witness := u.solve(e, v, found)
	return then(u.guard(e, v), undoing(func(c *Context) bool {
		witness(c)
		return k(c)
	}))
}

// applying records an operator, and completes that choice each time that its body is satisfied.
func (u *compiler) applying(e *ir.Apply, v env, k pred) pred {
	index, assigned, n := u.newSlot(v.loop), u.newSlot(v.loop), len(u.spec.Variables)
	var args []fn
	for _, arg := range e.Args {
		args = append(args, u.optional(arg, v))
	}
	run := u.solve(e, v, func(c *Context) bool {
		choice := Choice{Def: e.Def, Assigns: c.assigned - int(c.slots[assigned].Int())}
		for i := 0; i < len(args) && 2*choice.Assigns > n; i++ {
			choice.Args = append(choice.Args, args[i](c))
		}
		c.recording.path[c.slots[index].Int()] = choice
		return k(c)
	})
	return func(c *Context) bool {
		c.slots[index], c.slots[assigned] = value.Int(int64(len(c.recording.path))), value.Int(int64(c.assigned))
		c.recording.path = append(c.recording.path, Choice{Def: e.Def})
		return run(c)
	}
}
