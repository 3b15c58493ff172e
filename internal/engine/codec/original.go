package codec

import (
	"bytes"
	"path"
	"reflect"
	"slices"
	"time"
	"unsafe"
)

// Original is a state that keeps Go's meaning from step to step: its addresses, its empty slices and the overlaps and
// capacities of its slices. Only the collections of package spec and some buffers are values, as they are in a copy.
//
// A state of a graph type is changed in place, and Undo restores all that it could reach. Any other state moves to
// new memory of the same shape before each step, so that shared memory is never written.
type Original struct {
	At unsafe.Pointer

	l     *Layout
	seen  map[typedExtent]bool // in this traversal
	saved map[typedExtent]bool
	undo  Saved
	pass  pass
	owned [][]byte // the owned slices in this traversal
	spans *Spans   // of the state, while it is separated
}

// pass is the purpose of a traversal.
type pass uint8

const (
	preparing pass = iota
	saving
	separating
)

// typedExtent identifies memory together with its type.
type typedExtent struct {
	extent
	typ reflect.Type
}

// NewOriginal returns an Original that starts as a shallow copy of the state at p.
func (l *Layout) NewOriginal(p unsafe.Pointer) *Original {
	o := &Original{At: l.New(), l: l, seen: map[typedExtent]bool{}, saved: map[typedExtent]bool{}}
	valueAt(l.Type, o.At).Set(valueAt(l.Type, p))
	return o
}

// Prepare must be called before each step.
func (o *Original) Prepare() {
	root := valueAt(o.l.Type, o.At)
	if clear(o.seen); o.l.Graph() {
		o.protect(root)
		return
	}
	arrays := map[arrayEnd]reflect.Value{}
	var measure, move func(reflect.Value)
	measure = func(s reflect.Value) {
		if known, ok := arrays[endOf(s)]; !ok || known.Len() < s.Cap() {
			whole := s.Slice(0, s.Cap())
			arrays[endOf(s)] = whole
			for k := range whole.Len() {
				eachSlice(whole.Index(k), measure, func(reflect.Value) {})
			}
		}
	}
	moved := map[arrayEnd]reflect.Value{}
	move = func(s reflect.Value) {
		own, ok := moved[endOf(s)]
		if !ok {
			own = cloneSlice(arrays[endOf(s)])
			moved[endOf(s)] = own
			for k := range own.Len() {
				eachSlice(own.Index(k), move, Detach)
			}
		}
		s.Set(own.Slice(own.Len()-s.Cap(), own.Len()-s.Cap()+s.Len()))
	}
	eachSlice(root, measure, func(reflect.Value) {})
	eachSlice(root, move, Detach)
}

// arrayEnd identifies the array behind a slice.
type arrayEnd struct {
	end  uintptr
	elem reflect.Type
}

func endOf(s reflect.Value) arrayEnd {
	return arrayEnd{s.Pointer() + uintptr(s.Cap())*s.Type().Elem().Size(), s.Type().Elem()}
}

// cloneSlice returns a copy of an unnamed slice type.
func cloneSlice(s reflect.Value) reflect.Value {
	own := reflect.MakeSlice(reflect.SliceOf(s.Type().Elem()), s.Len(), s.Len())
	reflect.Copy(own, s)
	return own
}

// fieldOf returns a field of an addressable struct, which can be set even if it is not exported.
func fieldOf(v reflect.Value, k int) reflect.Value {
	f := v.Field(k)
	if f.Kind() == reflect.UnsafePointer {
		return valueAt(FieldType(v.Type(), v.Type().Field(k)), f.Addr().UnsafePointer())
	}
	return valueAt(f.Type(), f.Addr().UnsafePointer())
}

// ownsSlices reports whether the slices in the fields of a struct type are a private representation of its value.
func ownsSlices(t reflect.Type) bool {
	return isCollection(t) || slices.Contains([]string{"bytes", "strings", "bufio", "math/big"}, t.PkgPath()) ||
		t.PkgPath() == stepsPackage
}

var (
	stepsPackage = path.Join(reflect.TypeFor[Index]().PkgPath(), "..", "steps")
	zoneType     = reflect.TypeFor[*time.Location]()
)

// eachSlice visits the slices in the memory of v: owned for those of types that own them, and plain for the others
// unless they have no capacity.
func eachSlice(v reflect.Value, plain, owned func(reflect.Value)) {
	switch v.Kind() {
	case reflect.Slice:
		if v.Cap() > 0 {
			plain(v)
		}
	case reflect.Array:
		for k := 0; k < v.Len() && v.Type().Elem().Size() >= unsafe.Sizeof(Slice{}); k++ {
			eachSlice(v.Index(k), plain, owned)
		}
	case reflect.Struct:
		for k := 0; k < v.NumField() && v.Type().Size() >= unsafe.Sizeof(Slice{}); k++ {
			if f := fieldOf(v, k); f.Kind() == reflect.Slice && ownsSlices(v.Type()) {
				owned(f)
			} else {
				eachSlice(f, plain, owned)
			}
		}
	}
}

// Detach gives an addressable value its own copies of its slices, without following pointers or maps.
func Detach(v reflect.Value) {
	switch {
	case v.Kind() != reflect.Slice:
		eachSlice(v, Detach, Detach)
	case v.Cap() > 0:
		v.Set(cloneSlice(v))
		for k := range v.Len() {
			Detach(v.Index(k))
		}
	}
}

// first reports whether this traversal has not yet seen the memory, which is that of v. If no earlier one has,
// it is saved.
func (o *Original) first(at typedExtent, v func() reflect.Value) bool {
	if at.at == nil || o.seen[at] {
		return false
	}
	o.seen[at] = true
	switch {
	case o.pass == saving:
		o.undo = append(o.undo, save(v()))
	case o.pass == preparing && !o.saved[at]:
		o.saved[at], o.undo = true, append(o.undo, save(v()))
	}
	return true
}

// Save returns the contents of all memory that the state reaches. Use it with Separate, in place of Prepare and Undo.
func (o *Original) Save() Saved {
	o.pass, o.undo = saving, Saved{save(reflect.SliceAt(o.l.Type, o.At, 1))}
	clear(o.seen)
	o.protect(valueAt(o.l.Type, o.At))
	return o.undo
}

// Separate makes the collections and buffers values, and resets ignored fields, as a copy does. Plain slices stay as
// they are, also those in the elements of collections. The spans must list the memory of the state.
func (o *Original) Separate(spans *Spans) {
	o.pass, o.owned, o.spans = separating, o.owned[:0], spans
	clear(o.seen)
	o.protect(valueAt(o.l.Type, o.At))
}

// separate gives an owned slice its own memory if it shares that with another, and takes away its spare capacity.
// One that a plain slice overlaps, as after bytes.Buffer.Bytes, stays as it is.
func (o *Original) separate(s reflect.Value) {
	whole := memoryOfSlice(s.Slice(0, s.Cap()))
	if slices.ContainsFunc(o.spans.list, func(x span) bool { return x.plain && x.meets(whole) }) {
		return
	}
	if s.Cap() > s.Len() {
		s.SetCap(s.Len())
	}
	memory := memoryOfSlice(s)
	if slices.ContainsFunc(o.owned, extentOf(memory).meets) {
		s.Set(cloneSlice(s))
	}
	o.owned = append(o.owned, memory)
}

func addressable(v reflect.Value) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	return own
}

func sameMemory(a, b reflect.Value) bool {
	size := a.Type().Size()
	return bytes.Equal(bytesAt(a.Addr().UnsafePointer(), size), bytesAt(b.Addr().UnsafePointer(), size))
}

// protect saves all memory that v reaches, detaches owned slices, and resets ignored fields as a copy does.
func (o *Original) protect(v reflect.Value) {
	switch t := v.Type(); t.Kind() {
	case reflect.Pointer:
		at := typedExtent{extent{v.UnsafePointer(), t.Elem().Size()}, t}
		if t != sentinelType && t != zoneType &&
			o.first(at, func() reflect.Value { return reflect.SliceAt(t.Elem(), at.at, 1) }) {
			o.protect(v.Elem())
		}
	case reflect.Slice:
		if o.first(typedExtent{extent{v.UnsafePointer(), uintptr(v.Cap())}, t}, func() reflect.Value {
			return v.Slice(0, v.Cap())
		}) {
			o.elements(v.Slice(0, v.Cap()))
		}
	case reflect.Array:
		o.elements(v)
	case reflect.Map:
		m := addressable(v)
		if o.first(typedExtent{extent{at: v.UnsafePointer()}, t}, func() reflect.Value { return m }) {
			for it := m.MapRange(); it.Next(); {
				o.boxed(it.Value(), func(changed reflect.Value) { m.SetMapIndex(it.Key(), changed) })
			}
		}
	case reflect.Interface:
		if !v.IsNil() {
			o.boxed(v.Elem(), v.Set)
		}
	case reflect.Struct:
		o.fields(v)
	}
}

func (o *Original) elements(v reflect.Value) {
	for k := 0; k < v.Len() && v.Type().Elem().Kind() > reflect.Complex128; k++ {
		o.protect(v.Index(k))
	}
}

// boxed protects a value that is not addressable, and stores it if that has changed it.
func (o *Original) boxed(v reflect.Value, store func(reflect.Value)) {
	own := addressable(v)
	was := addressable(own)
	if o.protect(own); !sameMemory(own, was) {
		store(own)
	}
}

func (o *Original) fields(v reflect.Value) {
	t := v.Type()
	for k := range v.NumField() {
		switch f, field := fieldOf(v, k), t.Field(k); {
		case !Ignored(t, field):
			if o.pass != saving && f.Kind() == reflect.Slice && ownsSlices(t) {
				o.own(f)
			}
			o.protect(f)
		case o.pass == saving:
		case f.Kind() != reflect.Func && f.Kind() != reflect.Interface && !isLogger(f.Type()):
			f.SetZero()
			o.l.graph.restore(&node{typ: f.Type(), at: place{field: fieldID{t, field.Name}}}, f.Addr().UnsafePointer())
		}
	}
}

func (o *Original) own(s reflect.Value) {
	if o.pass == separating {
		o.separate(s)
	} else {
		Detach(s)
	}
}

// Undo restores the memory that Prepare has seen.
func (o *Original) Undo() { o.undo.Restore() }
