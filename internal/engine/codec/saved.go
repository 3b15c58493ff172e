package codec

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// Saved holds the contents of all memory that a state reaches. Restoring them brings the state back at the same
// addresses, so that its slices overlap as before.
type Saved []savedPart

// savedPart is a slice or a map, with its contents.
type savedPart struct {
	of     reflect.Value
	was    reflect.Value // the elements of the slice, or the values of the map
	keys   []reflect.Value
	buffer reflect.Value // for one value of the map
}

func save(v reflect.Value) savedPart {
	if v.Kind() == reflect.Slice {
		return savedPart{of: v, was: cloneSlice(v)}
	}
	p := savedPart{of: addressable(v), keys: v.MapKeys(), buffer: reflect.New(v.Type().Elem()).Elem()}
	p.was = reflect.MakeSlice(reflect.SliceOf(v.Type().Elem()), v.Len(), v.Len())
	for k, key := range p.keys {
		p.was.Index(k).Set(v.MapIndex(key))
	}
	return p
}

func memoryOfSlice(s reflect.Value) []byte {
	return bytesAt(s.UnsafePointer(), uintptr(s.Len())*s.Type().Elem().Size())
}

func (p savedPart) changed() bool {
	if p.of.Kind() == reflect.Slice {
		return !bytes.Equal(memoryOfSlice(p.of), memoryOfSlice(p.was))
	}
	for k, key := range p.keys {
		now := p.of.MapIndex(key)
		if !now.IsValid() {
			return true
		}
		p.buffer.Set(now)
		if !sameMemory(p.buffer, p.was.Index(k)) {
			return true
		}
	}
	return p.of.Len() != len(p.keys)
}

// Changed reports whether the memory has other contents now.
func (s Saved) Changed() bool { return slices.ContainsFunc(s, savedPart.changed) }

// Restore writes the contents back where they have changed.
func (s Saved) Restore() {
	for _, p := range slices.Backward(s) {
		switch {
		case !p.changed():
		case p.of.Kind() == reflect.Slice:
			reflect.Copy(p.of, p.was)
		default:
			p.of.Clear()
			for k, key := range p.keys {
				p.of.SetMapIndex(key, p.was.Index(k))
			}
		}
	}
}

// Now returns the current contents of the same memory.
func (s Saved) Now() Saved {
	now := make(Saved, len(s))
	for k, p := range s {
		now[k] = save(p.of)
	}
	return now
}

// Holds reports whether some of the memory is saved.
func (s Saved) Holds(memory []byte) bool {
	return slices.ContainsFunc(s, func(p savedPart) bool {
		return p.of.Kind() == reflect.Slice && extentOf(memoryOfSlice(p.of)).meets(memory)
	})
}

// DetachOthers is like Detach, but keeps the slices whose memory is saved.
func (s Saved) DetachOthers(v reflect.Value) {
	switch {
	case v.Kind() != reflect.Slice:
		eachSlice(v, s.DetachOthers, s.DetachOthers)
	case !s.Holds(memoryOfSlice(v.Slice(0, v.Cap()))):
		Detach(v)
	}
}

// Overlap is memory that two parts of a state share.
type Overlap struct {
	First, Second string // such as Nodes[a].Log; Second is empty for memory outside the state
	Memory        []byte
}

// Overlaps lists where the plain slices of the state overlap its other memory, or the given memory. It is slow.
func (o *Original) Overlaps(outside [][]byte) (all []Overlap) {
	n := namer{seen: map[typedExtent]bool{}}
	n.walk(valueAt(o.l.Type, o.At), "", true)
	for _, memory := range outside {
		n.named = append(n.named, namedSpan{span: span{extent: extentOf(memory)}})
	}
	for i, x := range n.named {
		for j, y := range n.named {
			if common := x.common(y.extent); x.plain && (j > i || !y.plain) && len(common) > 0 {
				all = append(all, Overlap{strings.TrimPrefix(x.path, "."), strings.TrimPrefix(y.path, "."), common})
			}
		}
	}
	return all
}

type namedSpan struct {
	span
	path string
}

// namer lists the slices and arrays of a value, and the targets of its pointers.
type namer struct {
	seen  map[typedExtent]bool
	named []namedSpan
}

// walk visits an addressable value. If it is a slice, plain says whether it is a plain one.
func (n *namer) walk(v reflect.Value, path string, plain bool) {
	t := v.Type()
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Map {
		at := typedExtent{extent{at: v.UnsafePointer()}, t}
		if v.IsNil() || n.seen[at] {
			return
		}
		n.seen[at] = true
	}
	switch t.Kind() {
	case reflect.Pointer:
		n.walk(v.Elem(), path, true)
		n.named = append(n.named, namedSpan{span{extent: extent{v.UnsafePointer(), t.Elem().Size()}}, path})
	case reflect.Interface:
		if !v.IsNil() {
			n.walk(addressable(v.Elem()), path, true)
		}
	case reflect.Map:
		keys := v.MapKeys()
		sorting.Func(keys, func(a, b reflect.Value) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		for _, key := range keys {
			n.walk(addressable(v.MapIndex(key)), fmt.Sprintf("%s[%v]", path, key), true)
		}
	case reflect.Slice, reflect.Array:
		memory := extentOf(memoryOfSlice(v.Slice(0, v.Cap())))
		n.named = append(n.named, namedSpan{span{extent: memory, plain: plain && t.Kind() == reflect.Slice}, path})
		for k := range v.Len() {
			n.walk(v.Index(k), fmt.Sprintf("%s[%d]", path, k), true)
		}
	case reflect.Struct:
		for k := range v.NumField() {
			switch f := t.Field(k); {
			case Ignored(t, f):
			case isCollection(t):
				n.walk(fieldOf(v, k), path, false)
			default:
				n.walk(fieldOf(v, k), path+"."+f.Name, !ownsSlices(t))
			}
		}
	}
}
