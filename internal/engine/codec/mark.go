package codec

import (
	"bytes"
	"reflect"
	"unsafe"
)

// Index is the representation of an element of an opaque index type: 0 is
// "none", 1..n are the elements. Package spec embeds it in exported types whose
// users can only compare and iterate.
type Index struct{ ord uint8 }

// MakeIndex returns the index with the given ordinal, 0 meaning none.
func MakeIndex(ord int) Index { return Index{uint8(ord)} }

// IndexOf returns the element of an index type with the given ordinal.
func IndexOf(t reflect.Type, ord int) reflect.Value {
	v := reflect.New(t)
	*(*Index)(v.UnsafePointer()) = MakeIndex(ord)
	return v.Elem()
}

// Ord returns the ordinal of i: 0 for none, else 1..n.
func Ord(i Index) int { return int(i.ord) }

// MaxIndex is the largest number of elements that an index type may have.
const MaxIndex = 16

// The marks below are zero-size fields by which package spec tells the codec
// what a struct means. A mark is always the struct's first field.
type (
	// FnOf marks struct{ mark; array }: a function whose i-th slot belongs to
	// the i-th element of I. Only the slots of the declared domain exist.
	FnOf[I any] struct{}
	// SubsetOf marks struct{ mark; uint16 }: bit i-1 stands for element i of I.
	SubsetOf[I any] struct{}
	// Prefix marks struct{ mark; uint8; array }: only the first n slots exist.
	Prefix struct{}
	// Sorted marks struct{ mark; ...; slice }: the slice is kept in the order
	// of Compare, so that renaming indices must sort it again.
	Sorted struct{}
	// Repeats is Sorted, of a slice that may have an element several times.
	Repeats struct{}
	// Guarded marks struct{ mark; number; ... }: the number guards the rest against
	// being read and is no part of the value's identity.
	Guarded struct{}
)

type indexMark interface{ indexType() reflect.Type }

func (FnOf[I]) indexType() reflect.Type     { return reflect.TypeFor[I]() }
func (SubsetOf[I]) indexType() reflect.Type { return reflect.TypeFor[I]() }

// MarkedWith returns the index type I of a struct that is marked FnOf[I] or SubsetOf[I].
func MarkedWith(t reflect.Type) reflect.Type {
	return reflect.Zero(t.Field(0).Type).Interface().(indexMark).indexType()
}

// marked reports whether the first field of a struct is one of the marks.
func marked(t reflect.Type) bool {
	return t.NumField() > 0 && t.Field(0).Type.PkgPath() == reflect.TypeFor[Prefix]().PkgPath()
}

// IsIndex reports whether t is an index type: a struct whose only field is an
// embedded Index.
func IsIndex(t reflect.Type) bool {
	if t.Kind() != reflect.Struct || t.NumField() != 1 {
		return false
	}
	only := t.Field(0)
	return only.Anonymous && only.Type == reflect.TypeFor[Index]()
}

// SameMemory reports whether two values hold the same bytes. Types with pointers never do, and
// neither may equal values with padding: false means unknown.
func (o *Order) SameMemory(p, q unsafe.Pointer) bool {
	return o.flat && bytes.Equal(bytesAt(p, o.copies.size), bytesAt(q, o.copies.size))
}

// SameElements is SameMemory for the elements of two slices.
func (o *Order) SameElements(a, b *Slice) bool {
	size := uintptr(a.len) * o.copies.size
	return o.flat && a.len == b.len && bytes.Equal(bytesAt(a.data, size), bytesAt(b.data, size))
}
