package govalue

// This file changes the fields of a state at random, to find states that the model never reaches.

import (
	"math/rand/v2"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Reach says which values a changed field may get.
type Reach uint8

// Booleans and the elements of an index type always count as seen.
const (
	Seen  Reach = iota // those that the field has had
	Above              // also greater numbers, and the other words of an enumeration
	Below              // also smaller numbers
)

// Variations has the values that each field has had in some states. It is not safe for concurrent use.
type Variations struct {
	state  *Type
	seen   map[*Type][]value.Value
	random *rand.Rand
}

// Vary learns from states of a model, such as its reachable ones.
func Vary(m *machine.Model, states []unsafe.Pointer, random *rand.Rand) *Variations {
	v := &Variations{state: StateOf(m, value.NewNames(nil)), seen: map[*Type][]value.Value{}, random: random}
	v.state.Use()
	v.state.Walk(func(t *Type) {
		switch {
		case t.Opaque:
			t.originals = map[uint64]unsafe.Pointer{}
		case t.Booleans:
			v.seen[t] = []value.Value{value.Bool(false), value.Bool(true)}
		case t.storage == index:
			v.seen[t] = slices.Clone(t.Elements())
		}
	})
	for _, s := range states {
		v.learn(v.state, v.state.Read(s))
	}
	return v
}

func (v *Variations) learn(t *Type, x value.Value) {
	if position(v.seen[t], x) >= 0 {
		return
	}
	v.seen[t] = append(v.seen[t], x)
	for k, part := range t.partsOf(x) {
		v.learn(t.partType(x, k), part)
	}
}

// partsOf returns the fields or the elements of x. A bag has each element as often as it holds it.
func (t *Type) partsOf(x value.Value) (all []value.Value) {
	switch {
	case t.Kind == machine.AtomValue || x.Kind() == value.KindModel: // the latter is a nil pointer
		return nil
	case t.Kind == machine.SetValue:
		return x.Elems()
	case t.Kind != machine.BagValue:
		return x.Vals()
	}
	for k, copies := range x.Vals() {
		all = append(all, slices.Repeat([]value.Value{x.KeyAt(k)}, int(copies.Int()))...)
	}
	return all
}

func (t *Type) partType(x value.Value, k int) *Type {
	if t.Kind == machine.RecordValue {
		return t.Field(x.KeyAt(k).Text())
	}
	return t.Elem
}

// Change gives a random part of a state another value. It leaves the part alone if the value does not fit.
func (v *Variations) Change(state unsafe.Pointer, reach Reach) {
	t, x := v.state, v.state.Read(state)
	var path []value.Value
	for parts := t.partsOf(x); len(parts) > 0 && t.Kind != machine.SetValue && t.Kind != machine.BagValue; {
		// A whole record is often replaced, since two nodes must be in the same role to break most invariants.
		if path != nil && v.random.IntN(3) == 0 {
			break
		}
		k := v.random.IntN(len(parts))
		path, t, x = append(path, x.KeyAt(k)), t.partType(x, k), parts[k]
		parts = t.partsOf(x)
	}
	_ = v.state.Write(state, path, v.other(t, x, reach))
}

// other returns a value for a place that has the value x.
func (v *Variations) other(t *Type, x value.Value, reach Reach) value.Value {
	pick := func(among []value.Value) value.Value {
		if len(among) == 0 {
			return x
		}
		return among[v.random.IntN(len(among))]
	}
	// Most limits are near the values that were seen, but some are far off.
	distance := int64(1 + v.random.IntN(1<<(v.random.IntN(4)*3)))
	switch {
	case reach == Above && t.Words != nil && t.storage != index:
		return t.of.names.Model(t.Words[v.random.IntN(len(t.Words))])
	case reach == Above && x.IsInt():
		return value.Int(x.Int() + distance)
	case reach == Below && x.IsInt():
		return value.Int(x.Int() - distance)
	case t.Kind == machine.AtomValue, t.Kind == machine.FunctionValue, t.Kind == machine.RecordValue, v.keepsLength(t):
		return pick(v.seen[t])
	}
	elems := slices.Clone(t.partsOf(pick([]value.Value{x, x, pick(v.seen[t])})))
	if k := v.random.IntN(3*len(elems) + 1); k < len(elems) {
		elems = slices.Delete(elems, k, k+1)
	} else if len(v.seen[t.Elem]) > 0 {
		elems = append(elems, pick(v.seen[t.Elem]))
	}
	return value.Tuple(elems...)
}

// keepsLength reports whether a place has a list that always has the same length, such as one element for each node.
func (v *Variations) keepsLength(t *Type) bool {
	resized := func(x value.Value) bool { return len(t.partsOf(x)) != len(t.partsOf(v.seen[t][0])) }
	return (t.Kind == machine.ArrayValue || t.Kind == machine.SequenceValue) && !slices.ContainsFunc(v.seen[t], resized)
}
