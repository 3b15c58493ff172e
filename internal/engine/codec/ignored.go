package codec

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

// NotState is the struct tag, under the key spec, of fields that are not part of the state.
const NotState = "-"

// fieldID identifies a field of a struct type.
type fieldID struct {
	owner reflect.Type
	name  string
}

func (f fieldID) String() string {
	if f.owner.Name() == "" {
		return f.name
	}
	return f.owner.String() + "." + f.name
}

var ignoredFields sync.Map // of fieldID

// Ignored reports whether a field of owner is not part of the state. A logger of the standard library never is.
func Ignored(owner reflect.Type, f reflect.StructField) bool {
	_, declared := ignoredFields.Load(fieldID{owner, f.Name})
	return declared || HasTag(f, NotState) || isLogger(f.Type)
}

func isLogger(t reflect.Type) bool {
	return t.Kind() == reflect.Pointer && t.Elem().Name() == "Logger" &&
		(t.Elem().PkgPath() == "log" || t.Elem().PkgPath() == "log/slog")
}

// Ignore treats a field as if it had the tag NotState. The selector is a field name, or names separated by dots that
// lead from t through pointers, slices, arrays and the values of maps.
func Ignore(t reflect.Type, selector string) error {
	var id fieldID
	for name := range strings.SplitSeq(selector, ".") {
		for slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map}, t.Kind()) {
			t = t.Elem()
		}
		if t.Kind() != reflect.Struct {
			return fmt.Errorf("%s is not a struct, so it has no field %q", t, name)
		}
		f, ok := t.FieldByName(name)
		if !ok {
			return fmt.Errorf("%s has no field %q", t, name)
		}
		if embedded := f.Index[:len(f.Index)-1]; len(embedded) > 0 {
			if t = t.FieldByIndex(embedded).Type; t.Kind() == reflect.Pointer {
				t = t.Elem()
			}
		}
		id, t = fieldID{t, name}, f.Type
	}
	if _, known := ignoredFields.LoadOrStore(id, true); !known {
		graphTypes.Clear()
	}
	return nil
}

func (b *builder) buildIgnored(owner reflect.Type, f reflect.StructField, at place) *node {
	b.graph, b.l.flat, at.field = true, false, fieldID{owner, f.Name}
	if !slices.Contains(b.ignored, at.field) {
		b.ignored = append(b.ignored, at.field)
	}
	return &node{kind: kIgnored, typ: f.Type, size: f.Type.Size(), dom: -1, at: at}
}

// Ignored names the fields that are not part of the state. Of the types in interfaces, it covers those seen so far.
func (l *Layout) Ignored() (names []string) {
	if l.graph == nil {
		return nil
	}
	fields := slices.Clone(l.graph.ignored)
	l.graph.dynamic.Range(func(_, d any) bool {
		fields = append(fields, d.(*dynamicType).ignored...)
		return true
	})
	for _, f := range fields {
		names = append(names, f.String())
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Learn takes the values of ignored fields from an initial state: in every decoded or copied value, a field has the
// first non-zero value that Learn has seen in it. It returns an error if the state cannot be encoded. It must not be
// called concurrently with other uses of the layout.
func (l *Layout) Learn(p unsafe.Pointer) (err error) {
	g := l.graph
	if g == nil {
		return nil
	}
	defer catch(&err)
	if g.initial == nil {
		g.initial = map[fieldID]reflect.Value{}
	}
	var found []part
	e := g.newEncoder()
	e.ignored = func(n *node, at unsafe.Pointer) {
		if v := valueAt(n.typ, at); !v.IsZero() {
			own := reflect.New(n.typ)
			own.Elem().Set(v)
			found = append(found, part{n, own.UnsafePointer()})
		}
	}
	e.encode(part{g.root, p})
	var problems []string
	for _, f := range found {
		if text := g.learn(f, e.blocks); text != "" && !slices.Contains(problems, text) {
			problems = append(problems, text)
		}
	}
	if e.release(); problems != nil {
		return &Refusal{problems}
	}
	return nil
}

// learn notes the value of an ignored field, or says why not all objects can have it.
func (g *graph) learn(f part, state []block) (problem string) {
	id, v := f.node.at.field, valueAt(f.node.typ, f.at)
	first, known := g.initial[id]
	if !known {
		g.initial[id] = v
	}
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	contains := func(b block) bool { return uintptr(b.at) <= v.Pointer() && v.Pointer() < b.end() }
	switch {
	case v.Kind() == reflect.Pointer && slices.ContainsFunc(state, contains):
		return fmt.Sprintf("%s is ignored but points into the state, so in a copy it would point to the original; "+
			"do not ignore it", id)
	case known && first.Kind() == reflect.Func && closureAt(first.Addr().UnsafePointer()) != closureAt(f.at):
		return fmt.Sprintf("%s is ignored but holds different functions in the initial states, and all objects would "+
			"get the first; leave it nil in Init, and set it at the start of each action", id)
	}
	return ""
}

func closureAt(p unsafe.Pointer) unsafe.Pointer { return *(*unsafe.Pointer)(p) }

// restore sets an ignored field. Each object gets its own copy of a map, a slice, or pointer-free data such as a mutex.
func (g *graph) restore(n *node, at unsafe.Pointer) {
	v, ok := g.initial[n.at.field]
	if !ok {
		return
	}
	own := v
	switch t := n.typ; {
	case t.Kind() == reflect.Map:
		own = reflect.MakeMapWithSize(t, v.Len())
		for it := v.MapRange(); it.Next(); {
			own.SetMapIndex(it.Key(), it.Value())
		}
	case t.Kind() == reflect.Slice:
		own = reflect.MakeSlice(t, v.Len(), v.Len())
		reflect.Copy(own, v)
	case t.Kind() == reflect.Pointer && pointerFree(t.Elem()):
		own = reflect.New(t.Elem())
		own.Elem().Set(v.Elem())
	}
	valueAt(n.typ, at).Set(own)
}

func pointerFree(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Array:
		return pointerFree(t.Elem())
	case reflect.Struct:
		for f := range t.Fields() {
			if !pointerFree(f.Type) {
				return false
			}
		}
		return true
	}
	return t.Kind() <= reflect.Complex128
}
