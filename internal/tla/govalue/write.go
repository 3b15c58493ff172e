package govalue

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Write sets the part of the value at p to which a path of fields and indexes leads. The fields that a record omits
// stay as they are. Slices, maps and the targets of pointers are copied first, so a shallow copy of a state can be
// changed.
func (t *Type) Write(p unsafe.Pointer, path []value.Value, x value.Value) (err error) {
	defer func() {
		if cause := recover(); cause != nil { // of package value, or of a collection that is full
			err = fmt.Errorf("%v", cause)
		}
	}()
	t.write(p, path, x.Norm())
	return nil
}

func (t *Type) write(p unsafe.Pointer, path []value.Value, x value.Value) {
	if t.Optional {
		pointer := (*unsafe.Pointer)(p)
		switch {
		case len(path) == 0 && value.Same(x, t.of.names.Model(Nil)):
			*pointer = nil
			return
		case *pointer == nil:
			*pointer = reflect.New(t.goType).UnsafePointer()
		default:
			*pointer = copyOf(reflect.NewAt(t.goType, *pointer).Elem())
		}
		p = *pointer
	}
	switch v := reflect.NewAt(t.goType, p).Elem(); {
	case t.originals[x.Hash()] != nil && len(path) == 0:
		v.Set(reflect.NewAt(t.goType, t.originals[x.Hash()]).Elem())
	case t.Opaque:
		value.Fail("a value of type %s cannot be set; take steps that lead to it, with --from", t.goType)
	case len(path) > 0:
		t.writePart(v, path[0], path[1:], x)
	case t.Kind == machine.AtomValue:
		t.writeAtom(v, x)
	case t.Kind == machine.RecordValue || t.Kind == machine.FunctionValue:
		if v.Kind() == reflect.Map {
			v.Set(reflect.MakeMap(t.goType))
		}
		for k, part := range x.Vals() {
			t.writePart(v, x.KeyAt(k), nil, part)
		}
	case x.Kind() == value.KindSet && (t.Kind == machine.SetValue || t.Kind == machine.BagValue):
		t.fill(v, x.Elems())
	case t.Kind == machine.ArrayValue:
		t.fill(v, x.Vals())
	default:
		t.fill(v, x.Seq())
	}
}

func (t *Type) writePart(v reflect.Value, key value.Value, rest []value.Value, x value.Value) {
	switch {
	case t.Kind == machine.RecordValue:
		k := slices.Index(t.FieldNames(), key.Text())
		if k < 0 {
			value.Fail("there is no field %s%s", key.Text(), source.Suggest(key.Text(), t.FieldNames()))
		}
		t.Fields[k].Type.write(unsafe.Add(v.Addr().UnsafePointer(), t.Fields[k].offset), rest, x)
	case t.storage == fn:
		k := position(t.Key.Elements(), key)
		if k < 0 {
			value.Fail("%s is not in %s", key, t.domain)
		}
		t.Elem.write(v.Field(1).Index(k).Addr().UnsafePointer(), rest, x)
	case t.Kind == machine.FunctionValue:
		own, at, part := reflect.MakeMap(t.goType), t.Key.make(key), reflect.New(t.goType.Elem())
		for k, old := range v.Seq2() {
			own.SetMapIndex(k, old)
		}
		if old := v.MapIndex(at); old.IsValid() {
			part.Elem().Set(old)
		}
		t.Elem.write(part.UnsafePointer(), rest, x)
		own.SetMapIndex(at, part.Elem())
		v.Set(own)
	case t.Kind == machine.ArrayValue:
		if key.Int() < 0 || key.Int() >= int64(v.Len()) {
			value.Fail("the index %s is not in 0..%d", key, v.Len()-1)
		}
		if v.Kind() == reflect.Slice {
			v.Set(reflect.AppendSlice(reflect.Zero(t.goType), v))
		}
		t.Elem.write(v.Index(int(key.Int())).Addr().UnsafePointer(), rest, x)
	default:
		whole := t.readCollection(v)
		part := t.Elem.make(whole.Apply(key)).Addr().UnsafePointer()
		t.Elem.write(part, rest, x)
		t.fill(v, whole.Except(key, t.Elem.Read(part)).Seq())
	}
}

func position(all []value.Value, x value.Value) int {
	return slices.IndexFunc(all, func(v value.Value) bool { return value.Same(v, x) })
}

// make returns x as an addressable Go value.
func (t *Type) make(x value.Value) reflect.Value {
	p := reflect.New(t.goType)
	if t.Optional {
		p = reflect.New(p.Type())
	}
	t.write(p.UnsafePointer(), nil, x)
	return p.Elem()
}

func (t *Type) writeAtom(v reflect.Value, x value.Value) {
	number := x.IsInt() && t.Numbers
	switch k := position(t.atoms, x); {
	case k >= 0 && t.storage == index:
		v.Set(codec.IndexOf(t.goType, k))
	case k >= 0 && (number || !x.IsInt()):
		setTabulated(v, k)
	case t.Booleans:
		v.SetBool(x.Bool())
	case t.AnyWord && number:
		v.SetString(x.String())
	case t.AnyWord:
		v.SetString(x.Text())
	case number && v.CanInt() && !v.OverflowInt(x.Int()):
		v.SetInt(x.Int())
	case number && v.CanUint() && x.Int() >= 0 && !v.OverflowUint(uint64(x.Int())):
		v.SetUint(uint64(x.Int()))
	case number:
		value.Fail("%s does not fit into a %s", x, v.Kind())
	default:
		value.Fail("expected %s, found %s", t, x)
	}
}

// fill replaces the elements of a collection. Those of package spec keep their order through their own methods.
func (t *Type) fill(v reflect.Value, elems []value.Value) {
	v.SetZero()
	if v.Kind() == reflect.Map {
		v.Set(reflect.MakeMap(t.goType))
	}
	for k, x := range elems {
		element := []reflect.Value{t.Elem.make(x)}
		// The names are constants, so that the linker can still drop all other methods.
		switch {
		case v.Kind() == reflect.Array:
			t.writePart(v, value.Int(int64(k)), nil, x)
		case v.Kind() == reflect.Slice:
			v.Set(reflect.Append(v, element...))
		case v.Kind() == reflect.Map:
			v.SetMapIndex(element[0], reflect.Zero(t.goType.Elem()))
		case t.storage == vec:
			v.Addr().MethodByName("Grow").Call(element)
		case t.storage == seq:
			v.Addr().MethodByName("Append").Call(element)
		case t.storage == network:
			v.Addr().MethodByName("Send").Call(element)
		default:
			v.Addr().MethodByName("Add").Call(element)
		}
	}
}
