package eval

// This file compiles \cup, \cap and \. Whether and in which order TLC compares the elements of their operands depends
// on how it holds each of them, which mostly follows from the expression.

import (
	"math"
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// form is how TLC holds a set. From stored upwards, it applies an operator to the elements at once.
type form int

const (
	unknown  form = iota
	symbolic      // as its operands, like SUBSET S and Nat
	stored        // as listed, unless Program.storesSymbolic is set: the set comes from a variable
	listed        // as its elements or as a..b
	written       // as its elements
)

// formOf returns the form of a set, which is unknown if the comparison is lenient.
func (u *compiler) formOf(e ir.Expr, v env) form {
	budget := 200
	var of func(ir.Expr, env) form
	of = func(e ir.Expr, v env) form {
		budget--
		if budget < 0 || u.opts.Lenient {
			return unknown
		}
		switch e, v := u.resolve(e, v); e := e.(type) {
		case *ir.VarRef:
			if u.isStored(e, v) {
				return stored
			}
		case *ir.Literal:
			return written
		case *ir.Record:
			return symbolic
		case *ir.Apply:
			if native(e.Def) != nil {
				return nativeForms[e.Def.Name]
			}
		case *ir.Binder:
			if e.Kind == ir.Map {
				return written
			} else if e.Kind == ir.Filter && e.Bounds[0].Set != nil {
				return of(e.Bounds[0].Set, v)
			}
		case *ir.Builtin:
			return builtinForm(e, func(x ir.Expr) form { return of(x, v) })
		}
		return unknown
	}
	return of(e, v)
}

var nativeForms = map[string]form{"..": listed, "Nat": symbolic, "Int": symbolic, "Seq": symbolic}

func builtinForm(e *ir.Builtin, of func(ir.Expr) form) form {
	switch e.Op {
	case ir.Set, ir.Booleans:
		return written
	case ir.PowerSet, ir.Functions, ir.Product, ir.Strings:
		return symbolic
	case ir.Minus:
		return of(e.Args[0])
	case ir.If:
		if f := min(of(e.Args[1]), of(e.Args[2])); f >= stored {
			return f
		}
	case ir.Union:
		if m, ok := e.Args[0].(*ir.Binder); ok && m.Kind == ir.Map && of(m.Body) == written {
			return written
		}
	case ir.Cup:
		a, b := of(e.Args[0]), of(e.Args[1])
		if a == symbolic || b == symbolic {
			return symbolic
		}
		return min(a, b)
	case ir.Cap:
		if a, b := of(e.Args[0]), of(e.Args[1]); a == b || max(a, b) >= stored {
			return max(a, b)
		}
	}
	return unknown
}

// isStored reports whether the comparison is strict and e is a variable of the current state, which TLC has sorted.
func (u *compiler) isStored(e ir.Expr, v env) bool {
	e, v = u.resolve(e, v)
	_, ok := e.(*ir.VarRef)
	return ok && !u.opts.Lenient && v.cur != nil && !v.cur.partial && v.cur.base == 0
}

// isRecord reports whether the comparison is strict and e is written as a record.
func (u *compiler) isRecord(e ir.Expr, v env) bool {
	e, _ = u.resolve(e, v)
	r, ok := e.(*ir.Record)
	return ok && !r.Set && !u.opts.Lenient
}

// meeting returns a function that makes at most the given number of the comparisons with which TLC computes a \cup b,
// a \cap b or a \ b at once. It returns nil if TLC may not do so.
func (u *compiler) meeting(e *ir.Builtin, v env, most int) func(a, b value.Value) {
	a, b := u.formOf(e.Args[0], v), u.formOf(e.Args[1], v)
	least, backwards := a, e.Op == ir.Cup || e.Op == ir.Cap && a < stored
	if e.Op == ir.Cup {
		least = min(a, b)
	} else if backwards {
		least = b
	}
	if least < stored {
		return nil
	}
	p := u.Program
	return func(s, t value.Value) {
		if backwards {
			s, t = t, s
		}
		if least > stored || !p.storesSymbolic.Load() {
			value.MustMeet(s, t, most)
		}
	}
}

// alternativesOf returns the operands of a \cup b in the order in which TLC searches them, and whether it is known to
// do so instead of computing the union.
func (u *compiler) alternativesOf(e *ir.Builtin, v env) (first, second ir.Expr, ordered bool) {
	a, b := u.formOf(e.Args[0], v), u.formOf(e.Args[1], v)
	if a == symbolic && b >= listed {
		return e.Args[1], e.Args[0], true
	}
	return e.Args[0], e.Args[1], b == symbolic && (a == symbolic || a >= listed)
}

// algebra compiles a \cup b, a \cap b or a \ b.
func (u *compiler) algebra(e *ir.Builtin, v env) code {
	x, y, by := e.Args[0], e.Args[1], u.comparison()
	elem := singleton(y)
	f, lenient := value.Union, value.Union
	switch {
	case e.Op == ir.Cap:
		f, lenient, elem = by.Intersect, value.Intersect, nil
	case e.Op == ir.Minus && elem != nil:
		f, lenient = by.Without, value.Value.Without
	case e.Op == ir.Minus:
		f, lenient = by.Minus, value.Minus
	case elem != nil:
		f, lenient = value.Value.With, value.Value.With
	}
	if first, second, ordered := u.alternativesOf(e, v); ordered && e.Op == ir.Cup {
		constant := u.depsOf(e, v).constant()
		return u.binary(func(a, b value.Value) value.Value {
			if !constant && a.IsNorm() && b.IsNorm() {
				return value.Union(a, b)
			}
			return value.Either(a, b)
		}, first, second, v)
	}
	if elem != nil {
		y = elem
	}
	meet, searches := u.meeting(e, v, math.MaxInt), elem != nil && e.Op == ir.Cup
	searches = searches && u.isStored(x, v) && u.isRecord(y, v)
	if meet == nil {
		return u.binary(f, x, y, v)
	}
	a, b := u.operand(x, v), u.operand(y, v)
	return code{fn: func(c *Context) value.Value {
		c.work += 3
		s, t := a.get(c), b.get(c)
		result := f(s, t)
		if searches {
			value.MustSearch(s, t)
		}
		if result.IsLazy() { // as it is if elements cannot be compared
			lenient(s, t) // an error here must not recommend --lenient
			if elem != nil {
				t = value.Set(t)
			}
			meet(s, t)
		}
		return result
	}}
}

// inAlgebra compiles a test of membership in a \cup b, a \cap b or a \ b that does not build the set.
func (u *compiler) inAlgebra(e *ir.Builtin, v env) membership {
	const cheap, sample = 12, 2 // operands without a binder; enough for sets whose elements have one type each
	union, want := e.Op == ir.Cup, e.Op == ir.Cap
	if meet := u.meeting(e, v, sample); meet != nil && u.weight(e) <= cheap {
		a, b := u.operand(e.Args[0], v), u.operand(e.Args[1], v)
		return func(c *Context, x value.Value) bool {
			s, t := a.get(c), b.get(c)
			meet(s, t)
			if union {
				return c.probe(s, x) || c.probe(t, x)
			}
			return c.probe(s, x) && c.probe(t, x) == want
		}
	}
	if union {
		first, second, _ := u.alternativesOf(e, v)
		a, b := u.member(first, v), u.member(second, v)
		return func(c *Context, x value.Value) bool { return a(c, x) || b(c, x) }
	}
	a, b := u.member(e.Args[0], v), u.member(e.Args[1], v)
	return func(c *Context, x value.Value) bool { return a(c, x) && b(c, x) == want }
}

// unionOf returns the function for the UNION of some sets. TLC compares all elements if it holds each set as such.
func (u *compiler) unionOf(sets []ir.Expr, v env) func(...value.Value) value.Value {
	var loose []int // the sets that are not written
	for i, s := range sets {
		if f := u.formOf(s, v); f < stored {
			return value.UnionOf
		} else if f < written {
			loose = append(loose, i)
		}
	}
	p := u.Program
	return func(sets ...value.Value) value.Value {
		all := value.UnionOf(sets...)
		unsure := func(i int) bool { return p.storesSymbolic.Load() || mayBeRange(sets[i]) }
		if all.IsLazy() && !slices.ContainsFunc(loose, unsure) {
			value.MustSort(all)
		}
		return all
	}
}

// mayBeRange reports whether TLC may hold a set as a..b.
func mayBeRange(set value.Value) bool {
	if set.IsLazy() || set.IsEmpty() {
		return true
	}
	first, last := set.Elems()[0], set.Elems()[set.Card()-1]
	return first.IsInt() && last.Int()-first.Int() == set.Card()-1
}
