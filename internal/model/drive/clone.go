package drive

import (
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// clone returns a deep copy of an argument, so that neither the model nor the system sees what the other does to it.
// The values of a module are immutable, and their pointers must not be followed.
func (m *model) clone(arg any) any {
	if m.Interpreted == nil {
		copier{}.own(reflect.ValueOf(&arg).Elem())
	}
	return arg
}

// copier holds the copy of each map and pointer, which keeps sharing and cycles.
type copier map[reference]reflect.Value

type reference struct {
	address uintptr
	of      reflect.Type
}

// shared reports whether the values of a type have an identity that a copy would lose, as errors, time zones, interned
// values, loggers and files do.
func shared(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		return t.Implements(reflect.TypeFor[error]()) || t.Elem().Kind() == reflect.Struct && shared(t.Elem())
	}
	return slices.Contains([]string{"log", "log/slog", "os", "reflect", "time", "unique"}, t.PkgPath())
}

// of returns a deep copy of v.
func (c copier) of(v reflect.Value) reflect.Value {
	out := addressable(v)
	c.own(out)
	return out
}

// own replaces what an addressable value refers to by copies.
func (c copier) own(v reflect.Value) {
	t := v.Type()
	if shared(t) {
		return
	}
	switch t.Kind() {
	case reflect.Struct:
		for k := range v.NumField() {
			if !codec.HasTag(t.Field(k), "-") {
				c.own(field(v, k))
			}
		}
	case reflect.Slice, reflect.Array:
		if t.Kind() == reflect.Slice && !v.IsNil() {
			v.Set(reflect.AppendSlice(reflect.MakeSlice(t, 0, v.Len()), v))
		}
		for k := range v.Len() {
			c.own(v.Index(k))
		}
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(c.of(v.Elem()))
		}
	case reflect.Pointer, reflect.Map:
		if !v.IsNil() {
			v.Set(c.follow(v))
		}
	}
}

// follow returns the copy of a map or a pointer that is not nil.
func (c copier) follow(v reflect.Value) reflect.Value {
	at := reference{v.Pointer(), v.Type()}
	switch {
	case c[at].IsValid():
	case v.Kind() == reflect.Pointer:
		c[at] = addressable(v.Elem()).Addr()
		c.own(c[at].Elem())
	default:
		c[at] = reflect.MakeMap(v.Type())
		for key, value := range v.Seq2() {
			c[at].SetMapIndex(c.of(key), c.of(value))
		}
	}
	return c[at]
}
