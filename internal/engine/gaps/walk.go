package gaps

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// Occurs reports whether a value of type in can hold a value of type t. Any interface can.
func Occurs(t, in reflect.Type) bool { return occurs(t, in, map[reflect.Type]bool{}) }

func occurs(t, in reflect.Type, seen map[reflect.Type]bool) bool {
	if in == t || seen[in] {
		return in == t
	}
	seen[in] = true
	switch in.Kind() {
	case reflect.Interface:
		return true
	case reflect.Map:
		return occurs(t, in.Key(), seen) || occurs(t, in.Elem(), seen)
	case reflect.Array, reflect.Slice, reflect.Pointer:
		return occurs(t, in.Elem(), seen)
	case reflect.Struct:
		for f := range in.Fields() {
			if !codec.Ignored(in, f) && occurs(t, f.Type, seen) {
				return true
			}
		}
	}
	return false
}

// walker visits each counter of a state once, and can replace it. Sets stay sorted, since replacements keep the order.
type walker struct {
	counters []Counter
	root     visitor
	visitors map[reflect.Type]*visitor

	replace func(counter int, at uint64) uint64
	changes int
	seen    map[object]bool // nil if the state has no references, so that no counter can be reached twice
}

// visitor walks the value at p.
type visitor func(p unsafe.Pointer)

// object is a counter, an interface, a map or the target of a pointer.
type object struct {
	at unsafe.Pointer
	of reflect.Type
}

func newWalker(state reflect.Type, counters []Counter) *walker {
	w := &walker{counters: counters, visitors: map[reflect.Type]*visitor{}}
	if codec.IsGraph(state) {
		w.seen = map[object]bool{}
	}
	w.root = w.of(state)
	return w
}

func (w *walker) walk(state unsafe.Pointer, replace func(counter int, at uint64) uint64) {
	w.replace = replace
	clear(w.seen)
	w.root(state)
}

// first reports whether this walk meets an object for the first time.
func (w *walker) first(at unsafe.Pointer, of reflect.Type) bool {
	if at == nil || w.seen[object{at, of}] {
		return false
	}
	w.seen[object{at, of}] = true
	return true
}

// of returns the visitor of a type, or nil if the type holds no counter.
func (w *walker) of(t reflect.Type) visitor {
	switch v, known := w.visitors[t]; {
	case known && v == nil:
		return nil
	case known && *v != nil:
		return *v
	case known: // a recursive type, whose visitor is being built
		return func(p unsafe.Pointer) { (*v)(p) }
	case !slices.ContainsFunc(w.counters, func(c Counter) bool { return Occurs(c.Type, t) }):
		w.visitors[t] = nil
		return nil
	}
	v := new(visitor)
	w.visitors[t] = v
	switch t.Kind() {
	case reflect.Struct:
		*v = w.ofStruct(t)
	case reflect.Array:
		each, n := w.ofElements(t), t.Len()
		*v = func(p unsafe.Pointer) { each(p, n) }
	case reflect.Slice:
		each := w.ofElements(t)
		*v = func(p unsafe.Pointer) { each(*(*unsafe.Pointer)(p), len(*(*[]struct{})(p))) }
	case reflect.Pointer:
		target, pointer := w.of(t.Elem()), reflect.PointerTo(t.Elem())
		*v = func(p unsafe.Pointer) {
			if to := *(*unsafe.Pointer)(p); w.first(to, pointer) {
				target(to)
			}
		}
	case reflect.Map:
		*v = w.ofMap(t)
	case reflect.Interface:
		*v = w.ofInterface(t)
	default:
		*v = w.ofCounter(t)
	}
	return *v
}

func (w *walker) ofElements(list reflect.Type) func(first unsafe.Pointer, n int) {
	elem, size := w.of(list.Elem()), list.Elem().Size()
	return func(first unsafe.Pointer, n int) {
		for k := range uintptr(n) {
			elem(unsafe.Add(first, k*size))
		}
	}
}

func (w *walker) ofStruct(t reflect.Type) visitor {
	if t.Field(0).Type == reflect.TypeFor[codec.Prefix]() {
		length, slots := t.Field(1).Offset, t.Field(2)
		each, most := w.ofElements(slots.Type), slots.Type.Len()
		return func(p unsafe.Pointer) {
			each(unsafe.Add(p, slots.Offset), min(int(*(*uint8)(unsafe.Add(p, length))), most))
		}
	}
	var offsets []uintptr
	var fields []visitor
	for f := range t.Fields() {
		if codec.Ignored(t, f) {
			continue
		}
		if v := w.of(f.Type); v != nil {
			offsets, fields = append(offsets, f.Offset), append(fields, v)
		}
	}
	return func(p unsafe.Pointer) {
		for k, v := range fields {
			v(unsafe.Add(p, offsets[k]))
		}
	}
}

// ofMap walks copies of the entries. If one changes, it refills the same map, which other fields may share.
func (w *walker) ofMap(t reflect.Type) visitor {
	parts := [2]visitor{w.of(t.Key()), w.of(t.Elem())}
	return func(p unsafe.Pointer) {
		m := reflect.NewAt(t, p).Elem()
		if !w.first(m.UnsafePointer(), reflect.TypeFor[object]()) { // one map may have several types
			return
		}
		entries, changes := make([][2]reflect.Value, 0, m.Len()), w.changes
		for it := m.MapRange(); it.Next(); {
			entry := [2]reflect.Value{reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()}
			entry[0].SetIterKey(it)
			entry[1].SetIterValue(it)
			for k, v := range parts {
				if v != nil {
					v(entry[k].Addr().UnsafePointer())
				}
			}
			entries = append(entries, entry)
		}
		if w.changes != changes {
			m.Clear()
			for _, entry := range entries {
				m.SetMapIndex(entry[0], entry[1])
			}
		}
	}
}

// ofInterface walks a copy of the value in an interface, which cannot be changed in place.
func (w *walker) ofInterface(t reflect.Type) visitor {
	return func(p unsafe.Pointer) {
		holder := reflect.NewAt(t, p).Elem()
		if holder.IsNil() || !w.first(p, reflect.TypeFor[any]()) {
			return
		}
		if v := w.of(holder.Elem().Type()); v != nil {
			value := reflect.New(holder.Elem().Type())
			value.Elem().Set(holder.Elem())
			v(value.UnsafePointer())
			holder.Set(value.Elem())
		}
	}
}

func (w *walker) ofCounter(t reflect.Type) visitor {
	counter := slices.IndexFunc(w.counters, func(c Counter) bool { return c.Type == t })
	of := [...][2]func(*walker, int, uint64) visitor{
		1: {integer[uint8], integer[int8]}, 2: {integer[uint16], integer[int16]},
		4: {integer[uint32], integer[int32]}, 8: {integer[uint64], integer[int64]},
	}
	return of[t.Size()][zero(t)>>63](w, counter, zero(t))
}

type sized interface {
	int8 | int16 | int32 | int64 | uint8 | uint16 | uint32 | uint64
}

func integer[T sized](w *walker, counter int, origin uint64) visitor {
	return func(p unsafe.Pointer) {
		if w.seen != nil && !w.first(p, nil) {
			return
		}
		at := uint64(*(*T)(p)) + origin
		if to := w.replace(counter, at); to != at {
			*(*T)(p) = T(to - origin)
			w.changes++
		}
	}
}
