package codec_test

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"testing"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/spec"
)

// parted has one slice, a set whose elements are encoded as they are in memory, between things of
// varying length.
type parted struct {
	A     uint8
	Logs  spec.Fn[node, spec.Vec[entry, [3]entry], [4]spec.Vec[entry, [3]entry]]
	Deep  spec.Vec[spec.Vec[uint8, [2]uint8], [2]spec.Vec[uint8, [2]uint8]]
	Set   spec.Set[[3]uint32]
	After spec.Vec[uint16, [3]uint16]
}

// setAt returns where in T the slice of a set is, of the given field.
func setAt[T any](field string) uintptr {
	f, _ := reflect.TypeFor[T]().FieldByName(field)
	return f.Offset + f.Type.Size() - unsafe.Sizeof([]byte{})
}

// What an encoding is divided into makes it up again, elements are found where they are or should
// be, and the parts' hashes make up the fingerprint.
func TestParts(t *testing.T) {
	l := layout[parted](t, domains(3, false))
	p := l.Parts(setAt[parted]("Set"))
	rng := rand.New(rand.NewPCG(1, 2))
	few := func() uint32 { return rng.Uint32N(3) << (8 * rng.Uint32N(4)) }
	for range 20_000 {
		var v parted
		v.A = uint8(few())
		for _, n := range nodes[:3] {
			for range rng.IntN(6) { // the array has room for three
				v.Logs.At(n).Grow(entry{Term: uint8(few()), Size: few()})
			}
		}
		for range rng.IntN(3) {
			v.Deep.Append(spec.Vec[uint8, [2]uint8]{})
			v.Deep.At(1).Append(uint8(few()))
		}
		for range rng.IntN(4) {
			v.After.Append(uint16(few()))
		}
		for range rng.IntN(5) * rng.IntN(40) {
			v.Set.Add([3]uint32{few(), few(), few()})
		}
		element := [3]uint32{few(), few(), few()}
		text := unsafe.Slice((*byte)(unsafe.Pointer(&element)), unsafe.Sizeof(element))
		encoding := l.Append(nil, unsafe.Pointer(&v))
		before, elements, after := p.Split(encoding)
		if got := p.Join([]byte("x"), before, elements, after); string(got) != "x"+string(encoding) {
			t.Fatalf("%+v: %x, want %x", v, got, encoding)
		}
		if len(elements) != v.Set.Len()*p.Stride() {
			t.Fatalf("%+v: %d bytes of elements", v, len(elements))
		}
		var buf []byte
		if got, want := p.Fingerprint(p.Rest(unsafe.Pointer(&v)), p.Sum(elements)), l.Hash(unsafe.Pointer(&v), &buf); got != want {
			t.Fatalf("%+v: fingerprint %x, want %x", v, got, want)
		}
		at, found := p.Search(elements, text)
		if found != v.Set.Has(element) || found && !bytes.Equal(elements[at:][:p.Stride()], text) {
			t.Fatalf("%+v: %v found %t, at %d", v, element, found, at)
		}
		if !found {
			v.Set.Add(element)
			sum := p.Sum(elements) + p.Element(text)
			elements = append(append(bytes.Clone(elements[:at]), text...), elements[at:]...)
			if got, want := p.Join(nil, before, elements, after), l.Append(nil, unsafe.Pointer(&v)); !bytes.Equal(got, want) || sum != p.Sum(elements) {
				t.Fatalf("%+v with %v: %x, want %x", v, element, got, want)
			}
		}
	}
}

// Types that do not divide like that are told apart.
func TestNoParts(t *testing.T) {
	type (
		sequence struct {
			A uint64
			B spec.Seq[uint64]
		}
		padded struct {
			A uint64
			B spec.Set[note]
		}
		two struct {
			A uint64
			B spec.Set[uint64]
			C []uint64
		}
		text struct {
			A string
			B spec.Set[uint64]
		}
		one struct {
			A uint64
			B spec.Set[uint64]
		}
	)
	for name, p := range map[string]*codec.Parts{
		"a sequence":            layout[sequence](t, nil).Parts(setAt[sequence]("B")),
		"elements with padding": layout[padded](t, domains(3, false)).Parts(setAt[padded]("B")),
		"two slices":            layout[two](t, nil).Parts(setAt[two]("B")),
		"a string":              layout[text](t, nil).Parts(setAt[text]("B")),
		"another place":         layout[one](t, nil).Parts(0),
	} {
		if p != nil {
			t.Errorf("%s: divided", name)
		}
	}
	if layout[one](t, nil).Parts(setAt[one]("B")) == nil {
		t.Error("a set is not divided")
	}
}
