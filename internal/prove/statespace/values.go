package statespace

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/codec"
)

// all returns the values of a shape in ascending order. They include all that were seen. If there would be more than
// limit, there are no others.
func (s *shape) all(limit int) *values {
	if s.made != nil {
		return s.made
	}
	list, ok := s.generate(limit)
	s.limited = !ok
	list = append(list, s.seen.list...)
	sorting.Func(list, s.compare)
	s.made = &values{}
	for _, v := range list {
		s.add(s.made, v.Addr().UnsafePointer())
	}
	return s.made
}

func (s *shape) zero() reflect.Value { return reflect.New(s.typ).Elem() }

// generate returns the values that the shape has besides those seen, or false if they are too many.
func (s *shape) generate(limit int) (list []reflect.Value, ok bool) {
	switch {
	case s.tag != nil:
		for _, key := range s.order {
			list = append(list, s.variants[key].all(limit).list...)
			if len(list) > limit || s.variants[key].limited {
				return nil, false
			}
		}
	case s.kind == boolean:
		list = []reflect.Value{s.zero(), s.zero()}
		list[1].SetBool(true)
	case s.kind == index:
		if len(s.seen.list) == 1 && s.seen.list[0].IsZero() { // the field is not used
			break
		}
		for k := range s.size(s.typ) {
			list = append(list, codec.IndexOf(s.typ, k+1))
		}
	case s.kind == subset:
		for bits := range 1 << s.size(codec.MarkedWith(s.typ)) {
			v := s.zero()
			*(*uint16)(unsafe.Add(v.Addr().UnsafePointer(), s.typ.Field(1).Offset)) = uint16(bits)
			list = append(list, v)
		}
	case s.kind == number:
		return s.between(), true
	case s.kind == product:
		return s.combinations(limit)
	case s.elem != nil:
		return s.collections(limit)
	}
	return list, true
}

// between returns the numbers from the least to the greatest one seen, unless the gaps are large or the type is an
// enumeration.
func (s *shape) between() (list []reflect.Value) {
	if len(s.seen.list) == 0 || s.typ.Implements(reflect.TypeFor[fmt.Stringer]()) {
		return nil
	}
	bits := func(v reflect.Value) uint64 {
		if v.CanInt() {
			return uint64(v.Int())
		}
		return v.Uint()
	}
	least := bits(slices.MinFunc(s.seen.list, s.compare))
	span := bits(slices.MaxFunc(s.seen.list, s.compare)) - least
	if span >= uint64(len(s.seen.list)+maxGaps) {
		return nil
	}
	for k := range span {
		v := s.zero()
		if v.CanInt() {
			v.SetInt(int64(least + k))
		} else {
			v.SetUint(least + k)
		}
		list = append(list, v)
	}
	return list
}

func (s *shape) combinations(limit int) ([]reflect.Value, bool) {
	list := []reflect.Value{s.zero()}
	for _, p := range s.parts {
		choices := p.all(limit).list
		if len(list)*len(choices) > limit {
			return nil, false
		}
		var longer []reflect.Value
		for _, v := range list {
			for _, c := range choices {
				w := s.zero()
				w.Set(v)
				p.value(unsafe.Add(w.Addr().UnsafePointer(), p.offset)).Set(c)
				longer = append(longer, w)
			}
		}
		list = longer
	}
	return list, true
}

func (s *shape) collections(limit int) ([]reflect.Value, bool) {
	elements := s.elem.all(maxElements).list
	lists := [][]int{nil}
	for k := 0; k < len(lists); k++ {
		for e := range elements {
			switch l, n := lists[k], len(lists[k]); {
			case s.kind == sequence && n >= s.most:
			case s.kind != sequence && n > 0 && (e < l[n-1] || n >= s.most && l[n-s.most] == e):
			case len(lists) == limit:
				return nil, false
			default:
				lists = append(lists, append(slices.Clip(l), e))
			}
		}
	}
	var list []reflect.Value
	for _, l := range lists {
		v := s.zero()
		p := v.Addr().UnsafePointer()
		if s.vec {
			*(*uint8)(unsafe.Add(p, s.length)) = uint8(len(l))
		} else {
			s.elements(p).Set(reflect.MakeSlice(reflect.SliceOf(s.elem.typ), len(l), len(l)))
		}
		for k, e := range l {
			s.elements(p).Index(k).Set(elements[e])
		}
		list = append(list, v)
	}
	return list, true
}

// maxListed is how many values a description lists.
const maxListed = 6

// describe says which values a shape has, after all was called.
func (s *shape) describe() string {
	list := s.made.list
	switch {
	case s.limited || s.kind == opaque && len(list) > maxListed:
		return fmt.Sprintf("one of the %d values seen", len(list))
	case s.kind == subset:
		return "any set of " + codec.MarkedWith(s.typ).Name()
	case s.kind == sequence && s.most > 0:
		return fmt.Sprintf("a sequence of length 0..%d, each element %s", s.most, s.elem.describe())
	case s.kind == product && len(list) > 1:
		return fmt.Sprintf("one of %d combinations of the field values seen", len(list))
	case s.kind == number && len(list) > 2 && len(s.between()) > 0:
		return fmt.Sprintf("in %v..%v", s.model.View(list[0]), s.model.View(list[len(list)-1]))
	case len(list) == 1:
		return s.model.View(list[0]).String()
	}
	var texts []string
	for _, v := range list[:min(len(list), maxListed)] {
		texts = append(texts, s.model.View(v).String())
	}
	if len(list) > maxListed {
		texts = append(texts, fmt.Sprintf("and %d more", len(list)-maxListed))
	}
	return "one of " + strings.Join(texts, ", ")
}
