package gostate

import (
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// maxRange is the largest number of integers that a lemma quantifies over.
const maxRange = 12

// A sort is a set that lemmas quantify over: an index type, or a range of integers. Its k-th element is low+k.
type sort struct {
	typ       reflect.Type
	low, high int64
	ordered   bool
	counted   bool // its elements are processes, of which there may be majorities
	number    int  // in Problem.Sorts, or -1 if the range is too large
}

func (s *sort) size() int { return int(s.high - s.low + 1) }

func (s *sort) name() string {
	if s.typ.PkgPath() == "" {
		return "Number"
	}
	return camel(s.typ.Name())
}

var plainInt = reflect.TypeFor[int]()

// sortType returns the type of the sort that has an integer type. All predeclared integer types share one.
func sortType(t reflect.Type) reflect.Type {
	if t.PkgPath() == "" {
		return plainInt
	}
	return t
}

// sorts holds the sorts of a model.
type sorts []*sort

func (all sorts) of(t reflect.Type) *sort {
	if k := slices.IndexFunc(all, func(s *sort) bool { return s.typ == sortType(t) }); k >= 0 {
		return all[k]
	}
	return nil
}

// include makes sure that the sort of an integer type has the values from low to high.
func (all *sorts) include(t reflect.Type, low, high int64) {
	if s := all.of(t); s != nil {
		s.low, s.high = min(s.low, low), max(s.high, high)
		return
	}
	*all = append(*all, &sort{typ: sortType(t), low: low, high: high, ordered: true})
}

// positions returns the sort of the positions in an array or a list. The index of an array has no type; it is taken to
// be the named integer type whose range fits, if there is exactly one.
func (all sorts) positions(s *shape) *sort {
	fitting := slices.DeleteFunc(slices.Clone(all), func(o *sort) bool {
		return s.kind != array || !o.ordered || o.typ == plainInt ||
			o.low > 0 || o.high < int64(s.used-1) || o.high >= int64(s.typ.Len())
	})
	if len(fitting) == 1 {
		return fitting[0]
	}
	return all.of(plainInt)
}

// sortsOf derives the sorts from the model's domains and from the integers that were observed.
func sortsOf(m *machine.Model, root *shape, named []*machine.Predicate) (all sorts) {
	for _, d := range m.Domains {
		all = append(all, &sort{typ: d.Type, low: 1, high: int64(d.Size), counted: !slices.Contains(m.Data, d)})
	}
	root.walk(func(s *shape) {
		if s.kind == integer && len(s.values) > 1 && !s.enumeration() {
			all.include(s.typ, s.values[0], s.values[len(s.values)-1])
		}
	})
	for _, p := range named {
		for _, param := range p.Params {
			if values := integers(param); len(values) > 0 {
				all.include(param.Type, slices.Min(values), slices.Max(values))
			}
		}
	}
	root.walk(func(s *shape) {
		switch {
		case s.kind == bitset:
			for k := range int64(63) {
				if slices.ContainsFunc(s.values, func(v int64) bool { return v>>k&1 != 0 }) {
					all.include(plainInt, k, k)
				}
			}
		case s.used == 0:
		case s.kind == array:
			if o := all.positions(s); o == nil || o.typ == plainInt {
				all.include(plainInt, 0, int64(s.used-1))
			}
		case s.kind == slice || s.kind == sequence || s.kind == vector:
			all.include(plainInt, 0, int64(s.used))
		}
	})
	return all
}

// integers returns the values of a parameter, if they are integers.
func integers(param machine.PredicateParam) (values []int64) {
	for _, v := range param.Values() {
		switch v := reflect.ValueOf(v); {
		case v.CanInt():
			values = append(values, v.Int())
		case v.CanUint():
			values = append(values, int64(v.Uint()))
		}
	}
	return values
}

// declare numbers the sorts that are small enough, and returns them by that number.
func (all sorts) declare() (declared []infer.Sort, byNumber sorts) {
	for _, s := range all {
		if s.number = -1; s.ordered && uint64(s.high-s.low) >= maxRange {
			continue
		}
		name := s.name()
		for slices.ContainsFunc(declared, func(o infer.Sort) bool { return o.Name == name }) {
			name += "X"
		}
		s.number, byNumber = len(declared), append(byNumber, s)
		declared = append(declared, infer.Sort{Name: name, Size: s.size(), Ordered: s.ordered, Majorities: s.counted})
	}
	return declared, byNumber
}

func (s *sort) usable() bool { return s != nil && s.number >= 0 }
