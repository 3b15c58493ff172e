package codec

import (
	"reflect"
	"testing"
	"unsafe"
)

type prepare struct{ Ballot int }

// A process that resumes from a checkpoint decodes types that it has not encoded.
func TestTypesOfAnotherProcess(t *testing.T) {
	if !linked() {
		t.Skip("this build refuses checkpoints: see TestWhatNeedsTheRuntime")
	}
	for _, value := range []any{prepare{1}, &prepare{2}, []prepare{{3}}, map[string]prepare{"a": {4}}, 5, "six"} {
		writer, _ := Of(reflect.TypeFor[any](), nil)
		encoded := writer.Append(nil, unsafe.Pointer(&value))
		typesByID.Clear()
		reader, _ := Of(reflect.TypeFor[any](), nil)
		var got any
		if reader.NewScratch().Decode(unsafe.Pointer(&got), encoded); !reflect.DeepEqual(got, value) {
			t.Errorf("decoded %#v, expected %#v", got, value)
		}
	}
}

// A state may hold a spec.Index in an interface. The numbers are those of d332c90d.
func TestReleasedTypeIDs(t *testing.T) {
	for typ, want := range map[reflect.Type]uint64{
		reflect.TypeFor[Index](): 0xccf6d8d9463ce37e, reflect.TypeFor[[]Index](): 0x905c593070ad60a5,
	} {
		if got := typeID(typ); got != want {
			t.Errorf("%v has the ID %#x, want %#x", typ, got, want)
		}
	}
}
