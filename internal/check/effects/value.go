package effects

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

type kind uint8

const (
	isState     kind = iota // the value refers to the state, so that a write through it changes the state
	fromState               // it was computed from the state or the parameters of the step
	fromOutside             // it was computed from a captured or global variable
	isGenerator             // it is a generator of random numbers that the step has made
	isWriter                // what is written to it goes to the target
	isFunction
	isYield // it is the body of a loop over a function; the values go to env.yielded
	// The remaining kinds are effects.
	clock
	random
	timer
	goroutine
)

// A mark is one fact about a value.
type mark struct {
	kind  kind
	in    types.Object // the field of the value to which the mark applies; nil for all of it
	deep  bool         // it applies only to some part of that
	doubt bool         // the mark may not apply to this model

	call string // of an effect, or of a function, as in the source
	pos  token.Pos

	fn  *function   // of a literal
	obj *types.Func // of a declared function
	env *frame      // the frame of a literal or of a target, or the receiver of a method value

	target ast.Expr // of a writer
}

// elements stands for the elements of a slice, an array or a map in mark.in.
var elements = types.NewVar(token.NoPos, nil, "", nil)

// A value is the set of marks of an expression. It is not modified. Its methods are not inlined, since the copies would
// add to the size of every user's program.
type value []mark

//go:noinline
func (v value) join(others ...value) value {
	for _, other := range others {
		for _, m := range other {
			if !slices.Contains(v, m) {
				v = append(slices.Clip(v), m)
			}
		}
	}
	return v
}

// edit returns the marks for which f returns true, as f leaves them.
//
//go:noinline
func (v value) edit(f func(*mark) bool) (out value) {
	for _, m := range v {
		if f(&m) && !slices.Contains(out, m) {
			out = append(out, m)
		}
	}
	return out
}

// has reports whether the value itself, rather than a part of it, has a mark of a kind.
//
//go:noinline
func (v value) has(k kind) bool {
	return slices.ContainsFunc(v, func(m mark) bool { return m.kind == k && m.in == nil })
}

// effects returns the effects in all parts of v.
//
//go:noinline
func (v value) effects() value {
	return v.edit(func(m *mark) bool {
		m.in, m.deep = nil, false
		return m.kind >= clock
	})
}

// data returns the marks of a value that is computed from v, perhaps from only some of its parts.
//
//go:noinline
func (v value) data() value {
	return v.edit(func(m *mark) bool {
		m.doubt = m.doubt || m.kind >= clock && (m.in != nil || m.deep)
		m.in, m.deep = nil, false
		return m.kind >= clock || m.kind == fromState || m.kind == fromOutside
	})
}

// choice returns the effects that decide which value v is, rather than what its fields hold.
//
//go:noinline
func (v value) choice() value {
	return v.edit(func(m *mark) bool { return m.in == nil }).data().effects()
}

// rearranged returns the marks of a value that holds the parts of v in some other order.
//
//go:noinline
func (v value) rearranged() value {
	return v.edit(func(m *mark) bool {
		m.in, m.deep = nil, m.kind >= clock && (m.in != nil || m.deep)
		return m.kind >= clock || m.kind == fromState || m.kind == fromOutside
	})
}

//go:noinline
func (v value) doubted(doubt bool) value {
	return v.edit(func(m *mark) bool {
		m.doubt = m.doubt || doubt && m.kind >= isFunction
		return true
	})
}

// within returns the marks of a value that has v in a field.
//
//go:noinline
func (v value) within(field types.Object) value {
	return v.edit(func(m *mark) bool {
		if field != elements || m.in == nil && (m.kind == isState || m.kind >= clock) {
			m.deep = m.deep || m.in != nil && m.kind >= clock
			m.in = field
		}
		return true
	})
}

// part returns the marks of a field of v, or of its elements.
//
//go:noinline
func (v value) part(field types.Object) value {
	return v.edit(func(m *mark) bool {
		m.doubt = m.doubt || m.in == nil && m.deep
		if m.in == field {
			m.in = nil
		}
		return m.in == nil || field == elements || m.in == elements && m.kind >= clock
	})
}
