package labrpc

import (
	"bytes"
	"encoding"
	"encoding/gob"
	"fmt"
	"reflect"
	"sync"
)

// Arguments and replies are copied as encoding/gob would do it, which the course uses:
// without unexported fields, and without zeros, so that a reply leaves as it is what the
// caller has set and the server has not. Copying them by reflection takes a tenth of the
// time of encoding and decoding, which would be most of a run's.

// Received returns a value, or that to which it points, as another server receives it. For example, an empty slice becomes
// nil, and unexported fields are not set.
func Received(v any) any {
	from := reflect.ValueOf(v)
	for from.Kind() == reflect.Pointer {
		from = from.Elem()
	}
	if !from.IsValid() {
		return nil
	}
	to := reflect.New(from.Type())
	convey(from, to)
	return to.Elem().Interface()
}

// convey sets the value to which to points to that of from, and returns about how many
// bytes gob would have sent.
func convey(from, to reflect.Value) int {
	for from.Kind() == reflect.Pointer {
		from = from.Elem()
	}
	if to = to.Elem(); from.Type() == to.Type() && plain(from.Type()) {
		return 20 + move(from, to)
	}
	return byGob(from, to)
}

func byGob(from, to reflect.Value) int {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).EncodeValue(from); err != nil {
		panic(fmt.Sprintf("labrpc: %s cannot be sent: %v", from.Type(), err))
	}
	n := b.Len()
	if err := gob.NewDecoder(&b).DecodeValue(to.Addr()); err != nil {
		panic(fmt.Sprintf("labrpc: %s cannot be received as %s: %v", from.Type(), to.Type(), err))
	}
	return n
}

// move copies what from holds over to, and returns its size.
func move(from, to reflect.Value) int {
	size := 1
	switch from.Kind() {
	case reflect.Struct:
		for i := range from.NumField() {
			if field := to.Field(i); field.CanSet() { // it is exported
				size += move(from.Field(i), field)
			}
		}
	case reflect.Slice:
		if from.Len() > 0 {
			to.Set(reflect.MakeSlice(from.Type(), from.Len(), from.Len()))
			size += moveAll(from, to)
		}
	case reflect.Array:
		size += moveAll(from, to)
	case reflect.Map:
		if !from.IsNil() {
			to.Set(reflect.MakeMapWithSize(from.Type(), from.Len()))
		}
		for entries := from.MapRange(); entries.Next(); {
			k, v := reflect.New(from.Type().Key()).Elem(), reflect.New(from.Type().Elem()).Elem()
			size += move(entries.Key(), k) + move(entries.Value(), v)
			to.SetMapIndex(k, v)
		}
	case reflect.Pointer:
		if !from.IsNil() {
			v := reflect.New(from.Type().Elem())
			size += move(from.Elem(), v.Elem())
			if v.Elem().Kind() == reflect.Struct || !v.Elem().IsZero() { // gob sends no zero
				to.Set(v)
			}
		}
	case reflect.Interface:
		if from.IsNil() {
			break
		}
		v := reflect.New(from.Elem().Type()).Elem()
		if v.Kind() != reflect.Pointer && plain(v.Type()) {
			size += move(from.Elem(), v)
		} else { // gob decides by the registered type whether a pointer arrives
			var received struct{ Value any }
			size += byGob(reflect.ValueOf(struct{ Value any }{from.Interface()}), reflect.ValueOf(&received).Elem())
			v = reflect.ValueOf(received.Value)
		}
		to.Set(v)
	case reflect.String:
		size += from.Len()
		fallthrough
	default:
		if !from.IsZero() {
			to.Set(from)
		}
	}
	return size
}

func moveAll(from, to reflect.Value) int {
	if from.Type().Elem().Kind() == reflect.Uint8 {
		return reflect.Copy(to, from)
	}
	size := 0
	for i := range from.Len() {
		size += move(from.Index(i), to.Index(i))
	}
	return size
}

var plainTypes sync.Map // reflect.Type -> bool

// plain says whether move copies a type as gob does. Types of values in interfaces are checked only
// when move meets the values. It does not notice a type that the course's code has not registered.
func plain(t reflect.Type) bool {
	if is, ok := plainTypes.Load(t); ok {
		return is.(bool)
	}
	plainTypes.Store(t, true) // for types that contain themselves
	is := !marshals(t) && !marshals(reflect.PointerTo(t))
	switch t.Kind() {
	case reflect.Struct:
		exported := 0
		for i := range t.NumField() {
			if f := t.Field(i); f.IsExported() {
				exported++
				is = is && plain(f.Type)
			}
		}
		is = is && exported > 0
	case reflect.Slice, reflect.Array, reflect.Pointer:
		is = is && plain(t.Elem())
	case reflect.Map:
		is = is && plain(t.Elem()) && plain(t.Key())
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		is = false
	}
	plainTypes.Store(t, is)
	return is
}

func marshals(t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[gob.GobEncoder]()) || t.Implements(reflect.TypeFor[encoding.BinaryMarshaler]()) || t.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}
