package drive

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// model gives the states and arguments of a model as Go values of the types that a driver asks for.
type model struct {
	*machine.Model
	states *machine.Interpreter
	viewer argumentViewer // nil for a Go model
}

// argumentViewer is implemented by the session of a TLA+ module.
type argumentViewer interface{ ViewArgument(any) machine.Value }

// shown returns the variables of an encoded state. It ignores the ALIAS of a module.
func (m *model) shown(state string) machine.Value {
	s := m.states.Decode([]byte(state))
	if m.Interpreted == nil {
		return m.View(m.states.State(s))
	}
	all := machine.Value{Kind: machine.RecordValue}
	for _, v := range m.Variables(nil) {
		value := m.View(reflect.NewAt(v.Type, unsafe.Add(s, v.At[0])).Elem())
		all.Fields = append(all.Fields, machine.Field{Name: v.Name, Value: value})
	}
	return all
}

// state returns an encoded state as a value of type t. It adds the positions of sets to sets, unless that is nil.
func (m *model) state(state string, t reflect.Type, sets *positions) (reflect.Value, error) {
	own := m.states.State(m.states.Decode([]byte(state)))
	switch t {
	case m.State:
		return own, nil
	case reflect.PointerTo(m.State):
		return own.Addr(), nil
	}
	out := reflect.New(t).Elem()
	if t.Kind() == reflect.Struct {
		return out, sets.record(m.shown(state), out, "", own)
	}
	return out, sets.decode(m.shown(state), out, "")
}

// argument returns the argument of a step as a value of type t.
func (m *model) argument(arg any, t reflect.Type) (reflect.Value, error) {
	out := reflect.New(t).Elem()
	switch v := reflect.ValueOf(arg); {
	case m.viewer != nil:
		return out, (*positions)(nil).decode(m.viewer.ViewArgument(arg), out, "")
	case v.Type().AssignableTo(t):
		return v, nil
	case v.CanInt() && setNumber(v.Int(), out),
		v.CanUint() && v.Uint() <= math.MaxInt64 && setNumber(int64(v.Uint()), out):
		return out, nil
	default:
		return out, (*positions)(nil).decode(m.View(addressable(v)), out, "")
	}
}

func addressable(v reflect.Value) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	out.Set(v)
	return out
}

// position identifies parts of a Go value by their type, and by the fields of structs that lead to them, as in ".A.B".
type position struct {
	path string
	of   reflect.Type
}

// positions records what the parts of a view stand for. A nil pointer records nothing.
type positions struct {
	// unordered has the slices and maps that stand for sets or bags (true), and the slices that stand for sequences whose
	// order matters (false).
	unordered map[position]bool
	// meanings has the model's atom, or emptyValue, that a Go value stands for.
	meanings map[stored]string
}

// stored is a Go value at a position whose path has indexes too, as in ".A[1].B".
type stored struct {
	position
	identity string
}

const emptyValue = "an empty or zero value"

var indexes = regexp.MustCompile(`\[\d+\]`)

func element(path string, k int) string { return path + "[" + strconv.Itoa(k) + "]" }

// note records what stands at a position. It fails if no one way to compare is right for all values there.
func (p *positions) note(at position, unordered bool) error {
	if p == nil {
		return nil
	}
	at.path = indexes.ReplaceAllString(at.path, "")
	if was, known := p.unordered[at]; known && was != unordered {
		return fmt.Errorf("%sa %v stands for both sets and sequences; give them different fields, or use Expect",
			prefix(at.path), at.of)
	}
	p.unordered[at] = unordered
	return nil
}

// decode stores a value of the model in out, which is at the given path. It fails if the result has stood for another
// atom there, as 0 may for both Nil and 0.
func (p *positions) decode(v machine.Value, out reflect.Value, path string) error {
	if err := p.store(v, out, path); err != nil || p == nil {
		return err
	}
	meaning := emptyValue
	nilCollection := v.Atom == nil && (out.Kind() == reflect.Slice || out.Kind() == reflect.Map) // equals an empty one
	if v.Kind == machine.AtomValue && !nilCollection {
		meaning = v.String()
	} else if !out.IsZero() && (out.Kind() != reflect.Map || out.Len() > 0) {
		return nil
	}
	at := stored{position{path, out.Type()}, identity(out, nil)}
	if was, known := p.meanings[at]; known && was != meaning {
		return fmt.Errorf("%sa %v cannot tell %s from %s; use a pointer, a string or Expect",
			prefix(path), at.of, was, meaning)
	}
	p.meanings[at] = meaning
	return nil
}

// store is decode without the check of the result.
func (p *positions) store(v machine.Value, out reflect.Value, path string) error {
	t := out.Type()
	list := t.Kind() == reflect.Slice || t.Kind() == reflect.Array
	if list {
		v = indexed(v)
	}
	keyed := v.Kind == machine.RecordValue || v.Kind == machine.FunctionValue
	unordered := v.Kind == machine.SetValue || v.Kind == machine.BagValue
	if unordered || list && len(v.Elems) > 1 {
		if err := p.note(position{path, t}, unordered); err != nil {
			return err
		}
	}
	switch kind := t.Kind(); {
	case v.Kind == machine.AtomValue && setAtom(v.Atom, out):
		return nil
	case kind == reflect.Pointer:
		out.Set(reflect.New(t.Elem()))
		return p.decode(v, out.Elem(), path)
	case kind == reflect.String:
		out.SetString(v.Plain().String())
		return nil
	case v.Kind == machine.AtomValue:
	case kind == reflect.Struct && keyed:
		return p.record(v, out, path, reflect.Value{})
	case kind == reflect.Struct && !unordered && len(v.Elems) == t.NumField(): // a tuple
		for k, e := range v.Elems {
			if err := p.decode(e, field(out, k), path+"."+t.Field(k).Name); err != nil {
				return err
			}
		}
		return nil
	case kind == reflect.Map && (!unordered || v.Kind == machine.SetValue && isSet(t)):
		return p.mapping(v, out, path)
	case kind == reflect.Slice && !keyed, kind == reflect.Array && !keyed && len(v.Elems) == t.Len():
		if kind == reflect.Slice && len(v.Elems) > 0 {
			out.Set(reflect.MakeSlice(t, len(v.Elems), len(v.Elems)))
		}
		for k, e := range v.Elems {
			at := path
			if !unordered {
				at = element(path, k)
			}
			if err := p.decode(e, out.Index(k), at); err != nil {
				return err
			}
		}
		return nil
	}
	return fmt.Errorf("%scannot store the model's value %v in a %v", prefix(path), v, t)
}

// indexed returns a function on 0..n as the list of its values, and any other value as it is.
func indexed(v machine.Value) machine.Value {
	list := machine.Value{Kind: machine.SequenceValue}
	for k, f := range v.Fields {
		if f.Name == strconv.Itoa(k) {
			list.Elems = append(list.Elems, f.Value)
		}
	}
	if v.Kind != machine.FunctionValue || len(list.Elems) < len(v.Fields) {
		return v
	}
	return list
}

func prefix(path string) string {
	path = indexes.ReplaceAllString(path, "")
	if path == "" {
		return ""
	}
	return "field " + path[1:] + ": "
}

// isSet reports whether a type of map can stand for a set.
func isSet(t reflect.Type) bool { return t.Elem().Kind() == reflect.Bool || t.Elem().Size() == 0 }

// field returns a field of an addressable struct, which can be set even if it is not exported.
func field(v reflect.Value, k int) reflect.Value {
	return reflect.NewAt(v.Type().Field(k).Type, v.Field(k).Addr().UnsafePointer()).Elem()
}

// record fills each field of out from the field of v with its name. If own is valid it is v as a Go value, whose fields
// are used if they have the right type.
func (p *positions) record(v machine.Value, out reflect.Value, path string, own reflect.Value) error {
	var names []string
	for _, f := range v.Fields {
		names = append(names, f.Name)
	}
	for k := range out.NumField() {
		f := out.Type().Field(k)
		name, tagged := f.Tag.Lookup("model")
		if !tagged {
			name = f.Name
		}
		similar := func(s string) bool {
			return strings.EqualFold(strings.ReplaceAll(s, "_", ""), strings.ReplaceAll(name, "_", ""))
		}
		if own.Kind() == reflect.Struct {
			if same, ok := own.Type().FieldByNameFunc(similar); ok && same.Type == f.Type && len(same.Index) == 1 {
				field(out, k).Set(field(own, same.Index[0]))
				continue
			}
		}
		at := slices.Index(names, name)
		if at < 0 {
			at = slices.IndexFunc(names, similar)
		}
		switch {
		case at >= 0:
			if err := p.decode(v.Fields[at].Value, field(out, k), path+"."+f.Name); err != nil {
				return err
			}
		case f.Type.Kind() != reflect.Pointer || own.IsValid(): // a pointer is an optional field of a record
			return fmt.Errorf("%sthe model has no %q there; expected one of %q", prefix(path+"."+f.Name), name, names)
		}
	}
	return nil
}

// mapping fills a map from a function, a record, a sequence, an array or a set.
func (p *positions) mapping(v machine.Value, out reflect.Value, path string) error {
	var keys, values []machine.Value
	for k, f := range v.Fields {
		keys, values = append(keys, machine.Value{Atom: f.Name}), append(values, f.Value)
		if k < len(v.Keys) {
			keys[k] = v.Keys[k]
		}
	}
	for k, e := range v.Elems {
		switch v.Kind {
		case machine.SetValue:
			keys, values = append(keys, e), append(values, machine.Value{Atom: true})
		case machine.SequenceValue:
			keys, values = append(keys, machine.Value{Atom: int64(k + 1)}), append(values, e)
		default:
			keys, values = append(keys, machine.Value{Atom: int64(k)}), append(values, e)
		}
	}
	t := out.Type()
	out.Set(reflect.MakeMap(t))
	for k := range keys {
		key, value := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
		err := p.decode(keys[k], key, path)
		if err == nil && (t.Elem().Size() > 0 || v.Kind != machine.SetValue) {
			err = p.decode(values[k], value, element(path, k))
		}
		if err != nil {
			return err
		}
		if v.Kind != machine.SetValue && out.MapIndex(key).IsValid() {
			return fmt.Errorf("%stwo keys of %v are the same %v", prefix(path), v, t.Key())
		}
		out.SetMapIndex(key, value)
	}
	return nil
}

// setAtom stores an atom in out, and reports whether it fits.
func setAtom(atom any, out reflect.Value) bool {
	text, t := fmt.Sprint(atom), out.Type()
	name, named := atom.(string)
	switch {
	case atom == nil:
		return true
	case t.Kind() == reflect.String:
		out.SetString(text)
		return true
	case t.Kind() == reflect.Bool:
		out.SetBool(atom == true)
		return atom == true || atom == false
	}
	if named && slices.Contains([]string{"nil", "none", "null"}, strings.ToLower(name)) {
		return true
	}
	digits := strings.TrimLeftFunc(text, func(r rune) bool { return unicode.IsLetter(r) || r == '_' })
	n, err := strconv.ParseInt(digits, 10, 64)
	return err == nil && setNumber(n, out)
}

// setNumber stores a number in an integer or in an element of an index type, and reports whether it fits.
func setNumber(n int64, out reflect.Value) bool {
	switch t := out.Type(); {
	case out.CanInt() && !out.OverflowInt(n):
		out.SetInt(n)
	case out.CanUint() && n >= 0 && !out.OverflowUint(uint64(n)):
		out.SetUint(uint64(n))
	case codec.IsIndex(t) && n >= 0 && n <= codec.MaxIndex:
		out.Set(codec.IndexOf(t, int(n)))
	default:
		return false
	}
	return true
}
