package gostate

import (
	"math/rand/v2"
	"reflect"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// A site is a part of one state that can be changed.
type site struct {
	*shape
	at unsafe.Pointer
}

// sites appends the parts of a value that were seen to vary. A collection is listed several times, since it stands
// for many variables.
func (s *shape) sites(all []site, p unsafe.Pointer) []site {
	switch {
	case s.scalar() && len(s.values) > 1:
		return append(all, site{s, p})
	case s.kind == record:
		for _, f := range s.fields {
			all = f.sites(all, unsafe.Add(p, f.field.Offset))
		}
	case s.elem != nil:
		for range min(len(s.pool), 6) {
			all = append(all, site{s, p})
		}
		if first, n := s.span(p); s.kind <= vector {
			for k := range min(n, s.used) {
				all = s.elem.sites(all, s.nth(first, k))
			}
		}
	}
	return all
}

// change gives a scalar another value, or adds an element to a collection, or removes one.
func (s site) change(r *rand.Rand) {
	switch {
	case s.kind == subset:
		s.store(s.at, s.value(s.at)^1<<r.IntN(s.size))
	case s.scalar():
		k := r.IntN(len(s.values) - 1)
		if s.values[k] == s.value(s.at) {
			k = len(s.values) - 1
		}
		if s.kind != text || s.values[k] >= 0 {
			s.store(s.at, s.values[k])
		}
	default:
		s.resize(r)
	}
}

func (s site) resize(r *rand.Rand) {
	first, n := s.span(s.at)
	old := reflect.SliceAt(s.elem.typ, first, n)
	list := reflect.MakeSlice(old.Type(), 0, n+1)
	added := s.pool[r.IntN(len(s.pool))].at
	if s.kind == bag && n > 0 && r.IntN(4) == 0 {
		added = s.nth(first, r.IntN(n))
	}
	switch {
	case n > s.used || n == s.used && s.kind <= vector || n > 0 && r.IntN(2) == 0:
		k := r.IntN(n)
		list = reflect.AppendSlice(reflect.AppendSlice(list, old.Slice(0, k)), old.Slice(k+1, n))
		added = nil
	case s.kind <= vector:
		list = reflect.Append(reflect.AppendSlice(list, old), s.elem.in(added))
	default:
		list = reflect.AppendSlice(list, old)
	}
	data := unsafe.Add(s.at, s.data)
	if s.kind == vector {
		slots := reflect.NewAt(s.typ.Field(2).Type, data).Elem()
		slots.SetZero()
		*(*uint8)(s.at) = uint8(reflect.Copy(slots, list))
		return
	}
	reflect.NewAt(list.Type(), data).Elem().Set(list)
	switch order := codec.OrderOfType(s.elem.typ); {
	case added == nil:
	case s.kind == links:
		s.in(s.at).Addr().MethodByName("Send").Call([]reflect.Value{s.elem.in(added)})
	case s.kind == set || s.kind == bag:
		if k, found := order.Search((*codec.Slice)(data), added); !found || s.kind == bag {
			order.Insert((*codec.Slice)(data), k, added)
		}
	}
}
