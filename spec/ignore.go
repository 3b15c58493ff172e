package spec

import (
	"reflect"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// IgnoreFields declares that fields of the struct type T are not part of any state, as the tag spec:"-" does. Use it
// for a type that you cannot edit, and call it from a func init:
//
//	func init() { spec.IgnoreFields[lru.Cache]("onEvict", "stats.logger") }
//
// Fields may be unexported. A name with dots reaches into the type of a field, through pointers, slices and maps;
// the last field is then ignored wherever its struct type occurs. IgnoreFields panics if a field does not exist.
func IgnoreFields[T any](names ...string) {
	for _, name := range names {
		if err := codec.Ignore(reflect.TypeFor[T](), name); err != nil {
			panic("spec.IgnoreFields: " + err.Error())
		}
	}
}
