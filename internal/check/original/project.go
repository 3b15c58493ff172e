package original

import (
	"errors"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

var errOtherState = errors.New("the variables or their types were changed")

// Projection turns a state of a copy into one of its original, by leaving out the fields that the copy has added.
type Projection struct {
	Added  []string // the Go names of those fields
	assign assignment
	open   []reflect.Type // the types whose assignment is being planned
}

type assignment func(to, from unsafe.Pointer)

// Project returns the projection between two types of states. It fails if the copy has removed, renamed or retyped a
// field, since the original's rules then cannot be run.
func Project(edited, original reflect.Type) (p *Projection, err error) {
	p = &Projection{}
	if p.assign, err = p.plan(edited, original); err != nil {
		return nil, err
	}
	return p, nil
}

// Apply overwrites a state of the original. The two states may then share memory.
func (p *Projection) Apply(original, edited unsafe.Pointer) { p.assign(original, edited) }

func (p *Projection) plan(from, to reflect.Type) (assignment, error) {
	if sameLayout(from, to, map[[2]reflect.Type]bool{}) {
		return whole(to), nil
	}
	if from == nil || to == nil || from.Kind() != to.Kind() || slices.Contains(p.open, from) {
		return nil, errOtherState
	}
	p.open = append(p.open, from)
	defer func() { p.open = p.open[:len(p.open)-1] }()
	switch {
	case to.Kind() == reflect.Struct:
		return p.fields(from, to)
	case to.Kind() == reflect.Slice, to.Kind() == reflect.Array && from.Len() == to.Len():
		return p.elements(from, to)
	}
	return nil, errOtherState
}

func valueAt(t reflect.Type, p unsafe.Pointer) reflect.Value { return reflect.NewAt(t, p).Elem() }

func whole(t reflect.Type) assignment {
	if t.Size() == 1 { // most fields, for which reflection would be slow
		return func(to, from unsafe.Pointer) { *(*byte)(to) = *(*byte)(from) }
	}
	return func(to, from unsafe.Pointer) { valueAt(t, to).Set(valueAt(t, from)) }
}

func (p *Projection) fields(from, to reflect.Type) (assignment, error) {
	var parts []assignment
	for theirs := range to.Fields() {
		ours, found := from.FieldByName(theirs.Name)
		if !found || len(ours.Index) > 1 {
			return nil, errOtherState
		}
		assign, err := p.plan(ours.Type, theirs.Type)
		if err != nil {
			return nil, err
		}
		if theirs.Type.Kind() == reflect.Slice {
			assign = reordered(assign, theirs.Type, to.Field(0).Type)
		}
		parts = append(parts, func(to, from unsafe.Pointer) {
			assign(unsafe.Add(to, theirs.Offset), unsafe.Add(from, ours.Offset))
		})
	}
	for ours := range from.Fields() {
		if _, shared := to.FieldByName(ours.Name); !shared && !slices.Contains(p.Added, ours.Name) {
			p.Added = append(p.Added, ours.Name)
		}
	}
	return func(to, from unsafe.Pointer) {
		for _, assign := range parts {
			assign(to, from)
		}
	}, nil
}

func (p *Projection) elements(from, to reflect.Type) (assignment, error) {
	assign, err := p.plan(from.Elem(), to.Elem())
	ourSize, theirSize := int(from.Elem().Size()), int(to.Elem().Size())
	return func(target, source unsafe.Pointer) {
		ours := valueAt(from, source)
		if to.Kind() == reflect.Slice {
			theirs := reflect.MakeSlice(to, ours.Len(), ours.Len())
			valueAt(to, target).Set(theirs)
			target, source = theirs.UnsafePointer(), ours.UnsafePointer()
		}
		for k := range ours.Len() {
			assign(unsafe.Add(target, k*theirSize), unsafe.Add(source, k*ourSize))
		}
	}, err
}

// reordered restores the order of a set or a bag, which the mark tells apart. Elements of a set that differed only in
// an added field become one.
func reordered(assign assignment, list, mark reflect.Type) assignment {
	isSet := mark == reflect.TypeFor[codec.Sorted]()
	if !isSet && mark != reflect.TypeFor[codec.Repeats]() {
		return assign
	}
	order := codec.OrderOfType(list.Elem())
	return func(to, from unsafe.Pointer) {
		assign(to, from)
		order.Sort((*codec.Slice)(to))
		if !isSet {
			return
		}
		elems, kept := valueAt(list, to), 0
		at := func(k int) unsafe.Pointer { return unsafe.Add(elems.UnsafePointer(), k*int(list.Elem().Size())) }
		for k := range elems.Len() {
			if kept == 0 || order.Compare(at(kept-1), at(k)) != 0 {
				elems.Index(kept).Set(elems.Index(k))
				kept++
			}
		}
		elems.SetLen(kept)
	}
}
