package statespace

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// kind says how the values of a shape are generated.
type kind uint8

const (
	opaque   kind = iota // the values seen
	boolean              // both
	number               // the values seen, and those between them if the gaps are small
	index                // all elements; none only if it was seen
	subset               // all subsets
	product              // every combination of the values of its parts
	set                  // all sets of elements
	bag                  // all bags with at most as many copies of an element as were seen
	sequence             // all sequences that are no longer than those seen
	row                  // a slice that always has the same length, which is treated like an array
)

// maxValues is the largest number of values that are generated for one variable, and maxElements for the elements of
// one set. Beyond that only the values seen are used.
const (
	maxValues   = 1 << 14
	maxElements = 1 << 10
	maxGaps     = 16
)

// shape collects the values of one field. All slots of a function or an array share a shape.
type shape struct {
	*deriver
	kind   kind
	typ    reflect.Type
	layout *codec.Layout
	parts  []part  // of a product
	elem   *shape  // of a collection
	at     uintptr // of a collection's slice, or of a Vec's array
	length uintptr // the offset of a Vec's length
	vec    bool
	base   int // the index of a sequence's first element
	most   int // the greatest length of a sequence, or number of copies in a bag

	seen     values
	variants map[string]*shape // of a record in a collection, by the value of its tag
	order    []string
	tag      *part

	made    *values // all values, once they are generated
	limited bool    // they are only those seen, since there are too many others
}

type part struct {
	name   string // such as ".term" or "[s1]"
	slot   bool   // of a function or an array
	offset uintptr
	*shape
}

// values is a list of different values of one type.
type values struct {
	list  []reflect.Value // addressable
	index map[string]int
}

type deriver struct {
	model   *machine.Model
	layouts map[reflect.Type]*codec.Layout
	buf     []byte
}

func (d *deriver) size(t reflect.Type) int {
	k := slices.IndexFunc(d.model.Domains, func(d codec.Domain) bool { return d.Type == t })
	return d.model.Domains[k].Size
}

func firstIs(t reflect.Type, mark any) bool {
	return t.Kind() == reflect.Struct && t.NumField() > 0 && t.Field(0).Type == reflect.TypeOf(mark)
}

func markedAs(t reflect.Type, name string) bool {
	return t.Kind() == reflect.Struct && t.NumField() == 2 && strings.HasPrefix(t.Field(0).Type.Name(), name+"[") &&
		t.Field(0).Type.PkgPath() == reflect.TypeFor[codec.Prefix]().PkgPath()
}

// shapeOf returns the empty shape of a part of the state.
func (d *deriver) shapeOf(t reflect.Type) *shape {
	if d.layouts[t] == nil {
		d.layouts[t], _ = codec.Of(t, d.model.Domains) // the whole state has a layout
	}
	s := &shape{deriver: d, typ: t, layout: d.layouts[t]}
	switch k := t.Kind(); {
	case codec.IsIndex(t):
		s.kind = index
	case markedAs(t, "SubsetOf"):
		s.kind = subset
	case markedAs(t, "FnOf"):
		slots, domain := t.Field(1), codec.MarkedWith(t)
		s.slots(slots.Type.Elem(), slots.Offset, d.size(domain), func(k int) any {
			return d.model.View(codec.IndexOf(domain, k+1))
		})
	case firstIs(t, codec.Prefix{}):
		s.kind, s.vec, s.length, s.at = sequence, true, t.Field(1).Offset, t.Field(2).Offset
		s.elem = d.element(t.Field(2).Type.Elem())
	case firstIs(t, codec.Sorted{}) && t.NumField() == 2:
		s.kind, s.at, s.elem = set, t.Field(1).Offset, d.element(t.Field(1).Type.Elem())
	case firstIs(t, codec.Repeats{}) && t.NumField() == 2:
		s.kind, s.at, s.elem = bag, t.Field(1).Offset, d.element(t.Field(1).Type.Elem())
	case firstIs(t, codec.Guarded{}):
		// A FIFO is not a plain sequence: its messages are grouped by link.
		if f := t.Field(2); firstIs(f.Type, codec.Sorted{}) || firstIs(f.Type, codec.Repeats{}) {
			s.kind, s.parts = product, []part{{offset: f.Offset, shape: d.shapeOf(f.Type)}}
		}
	case d.model.Packed(t), k == reflect.String:
	case k == reflect.Bool:
		s.kind = boolean
	case k == reflect.Slice:
		s.kind, s.elem = sequence, d.element(t.Elem())
	case k == reflect.Array:
		s.slots(t.Elem(), 0, t.Len(), func(k int) any { return k })
	case k == reflect.Struct:
		s.fields()
	default:
		s.kind = number
	}
	return s
}

func (s *shape) slots(t reflect.Type, at uintptr, n int, name func(int) any) {
	s.kind = product
	shared := s.shapeOf(t)
	for k := range n {
		s.parts = append(s.parts, part{fmt.Sprintf("[%v]", name(k)), true, at + uintptr(k)*t.Size(), shared})
	}
}

func (s *shape) fields() {
	s.kind = product
	for f := range s.typ.Fields() {
		if f.Name == "_" || f.Type.Size() == 0 {
			continue
		}
		p := part{name: "." + machine.VariableName(f.Name), offset: f.Offset, shape: s.shapeOf(f.Type)}
		if strings.HasPrefix(s.typ.Name(), "Seq[") && f.Name == "elems" {
			p.name, p.base = "", 1
		} else if f.Anonymous && p.kind == product {
			p.name = ""
		}
		s.parts = append(s.parts, p)
	}
}

// element returns the shape of the elements of a collection. A message usually has a field for its kind, which decides
// what other fields are used. So the values of fields are combined only within one kind.
func (d *deriver) element(t reflect.Type) *shape {
	s := d.shapeOf(t)
	for k, p := range s.parts {
		name := strings.ToLower(p.name)
		named := strings.HasSuffix(name, "kind") || strings.HasSuffix(name, "type")
		enumeration := p.kind == number && p.typ.Implements(reflect.TypeFor[fmt.Stringer]())
		if !p.slot && (p.kind == number || p.typ.Kind() == reflect.String) && (named || enumeration && s.tag == nil) {
			s.tag, s.variants = &s.parts[k], map[string]*shape{}
			if named {
				break
			}
		}
	}
	return s
}

func (s *shape) value(p unsafe.Pointer) reflect.Value { return reflect.NewAt(s.typ, p).Elem() }

// add puts the value at p into a list, unless it is there. The memory at p must not change afterwards.
func (s *shape) add(to *values, p unsafe.Pointer) bool {
	s.buf = s.layout.Append(s.buf[:0], p)
	if _, ok := to.index[string(s.buf)]; ok {
		return false
	}
	if to.index == nil {
		to.index = map[string]int{}
	}
	to.index[string(s.buf)] = len(to.list)
	to.list = append(to.list, s.value(p))
	return true
}

// elements returns the elements of the collection at p, as a slice.
func (s *shape) elements(p unsafe.Pointer) reflect.Value {
	if s.vec {
		return reflect.SliceAt(s.elem.typ, unsafe.Add(p, s.at), int(*(*uint8)(unsafe.Add(p, s.length))))
	}
	return reflect.NewAt(reflect.SliceOf(s.elem.typ), unsafe.Add(p, s.at)).Elem()
}

// observe records the value at p.
func (s *shape) observe(p unsafe.Pointer) {
	if !s.add(&s.seen, p) {
		return
	}
	if s.tag != nil {
		key := string(s.tag.layout.Append(nil, unsafe.Add(p, s.tag.offset)))
		if s.variants[key] == nil {
			s.variants[key], s.order = s.shapeOf(s.typ), append(s.order, key)
		}
		s.variants[key].observe(p)
		return
	}
	for _, part := range s.parts {
		part.observe(unsafe.Add(p, part.offset))
	}
	if s.elem == nil {
		return
	}
	all, copies := s.elements(p), 0
	for k := range all.Len() {
		e := all.Index(k).Addr().UnsafePointer()
		s.elem.observe(e)
		if copies++; s.kind != sequence && k > 0 && s.elem.compare(all.Index(k-1), all.Index(k)) != 0 {
			copies = 1
		}
		s.most = max(s.most, copies)
	}
}

func (s *shape) compare(a, b reflect.Value) int {
	return codec.OrderOfType(s.typ).Compare(a.Addr().UnsafePointer(), b.Addr().UnsafePointer())
}
