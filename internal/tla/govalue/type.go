package govalue

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/value"
	"github.com/mcheck/mcheck/spec"
)

// Type describes the values at one place in a state. It converts them as [Of] does, but straight from memory, and only
// those fields that are used.
type Type struct {
	Kind   machine.ValueKind
	Fields []Field // of a record
	Key    *Type   // of a function
	Elem   *Type   // of a function or a collection

	// An atom is one of Words, or else of the kinds that are set.
	Words             []string
	Numbers, Booleans bool
	AnyWord           bool
	// Opaque says that only the model knows the shape, as for an interface or a type with a Display method.
	Opaque bool
	// Optional says that it is reached through a pointer, and so may be nil.
	Optional bool

	// These only serve to check expressions.
	Shapes  []*Type  // that the values of an opaque type are known to have
	Unseen  []string // the words that a shape may have besides Words
	Members []*Type  // of a set or tuple that lists them

	of      *converter
	goType  reflect.Type
	storage storage
	atoms   []value.Value // by number, for an index type or an enumeration
	domain  value.Value   // of a spec.Fn
	used    bool
	memo    *memo
	// originals, unless it is nil, has the opaque values that were read, by their hashes. Write can set those.
	originals map[uint64]unsafe.Pointer
}

// Field is a field of a record.
type Field struct {
	Name   string
	Type   *Type
	key    value.Value
	offset uintptr
}

// storage tells how Go holds a value. Those of package spec have the names of its types.
type storage string

const (
	byKind storage = "" // as reflect.Kind says
	index  storage = "Index"
	fn     storage = "Fn"
	subset storage = "Subset"
	bits   storage = "Bits"
	vec    storage = "Vec"
	seq    storage = "Seq"
	set    storage = "Set"
	bag    storage = "Bag"
	// network is any of the channels, which hold a seal and a collection.
	network storage = "network"
)

type converter struct {
	model *machine.Model
	names *value.Names
	open  []reflect.Type // the types that are being described
	atoms map[reflect.Type]Type
}

// StateOf describes a model's state as a record of its variables.
func StateOf(m *machine.Model, names *value.Names) *Type {
	c := &converter{model: m, names: names, atoms: map[reflect.Type]Type{}}
	t := c.describe(m.State)
	if t.Kind == machine.RecordValue && !t.Optional {
		return t
	}
	only := Field{Name: "state", Type: t, key: names.String("state")}
	return &Type{Kind: machine.RecordValue, Fields: []Field{only}, of: c, goType: m.State}
}

// Beside describes another type of the same model, such as that of a parameter.
func (t *Type) Beside(other reflect.Type) *Type { return t.of.describe(other) }

var specPackage = reflect.TypeFor[spec.Bits]().PkgPath()

func (c *converter) describe(g reflect.Type) *Type {
	t := &Type{of: c, goType: g}
	displayed := g.Implements(reflect.TypeFor[spec.Displayed]())
	ofLibrary := g.Kind() == reflect.Struct && (g.PkgPath() == "time" || g.PkgPath() == "sync")
	if displayed || ofLibrary || g.Kind() == reflect.Interface || slices.Contains(c.open, g) {
		t.Opaque = true
		return t
	}
	c.open = append(c.open, g)
	defer func() { c.open = c.open[:len(c.open)-1] }()
	if g.PkgPath() == specPackage && c.collection(t) {
		return t
	}
	switch kind := g.Kind(); {
	case kind == reflect.Pointer:
		t = c.describe(g.Elem())
		if t.Optional || t.Opaque {
			return &Type{of: c, goType: g, Opaque: true}
		}
		t.Optional = true
	case kind == reflect.Struct && !codec.IsIndex(g):
		t.Kind, t.Fields = machine.RecordValue, c.fields(g)
	case kind == reflect.Array || kind == reflect.Slice:
		t.Kind, t.Elem = machine.ArrayValue, c.describe(g.Elem())
	case kind == reflect.Map && g.Elem().Size() == 0:
		t.Kind, t.Elem = machine.SetValue, c.describe(g.Key())
	case kind == reflect.Map:
		t.Kind, t.Key, t.Elem = machine.FunctionValue, c.describe(g.Key()), c.describe(g.Elem())
	default:
		if _, known := c.atoms[g]; !known {
			c.atoms[g] = c.atom(g)
		}
		*t = c.atoms[g]
	}
	return t
}

// collection describes t if it is a collection of package spec.
func (c *converter) collection(t *Type) bool {
	g := t.goType
	name, _, _ := strings.Cut(g.Name(), "[")
	element := func() *Type { return c.describe(g.Field(g.NumField() - 1).Type.Elem()) }
	switch t.storage = storage(name); t.storage {
	case fn:
		t.Kind, t.Key, t.Elem = machine.FunctionValue, c.describe(codec.MarkedWith(g)), element()
		t.domain = value.Set(t.Key.Elements()...)
	case subset:
		t.Kind, t.Elem = machine.SetValue, c.describe(codec.MarkedWith(g))
		t.Elem.Words = t.Elem.Words[1:] // nil is in no subset
	case bits:
		t.Kind, t.Elem = machine.SetValue, c.describe(reflect.TypeFor[int]())
	case vec, seq:
		t.Kind, t.Elem = machine.SequenceValue, element()
	case set:
		t.Kind, t.Elem = machine.SetValue, element()
	case bag:
		t.Kind, t.Elem = machine.BagValue, element()
	case "Messages", "MessageBag", "FIFO":
		inner := c.describe(g.Field(2).Type)
		t.Kind, t.Elem, t.storage = inner.Kind, inner.Elem, network
	default:
		t.storage = byKind
	}
	return t.storage != byKind
}

func (c *converter) fields(g reflect.Type) (all []Field) {
	for f := range g.Fields() {
		if f.Name == "_" || codec.Ignored(g, f) {
			continue
		}
		t := c.describe(codec.FieldType(g, f))
		if !f.Anonymous || t.Kind != machine.RecordValue || t.Optional {
			name := machine.VariableName(f.Name)
			all = append(all, Field{name, t, c.names.String(name), f.Offset})
			continue
		}
		for _, inner := range t.Fields {
			inner.offset += f.Offset
			all = append(all, inner)
		}
	}
	return all
}

// atom describes a type whose values have no parts. It asks for all names now: a search with symmetry takes a later
// call of spec.Name for a sign that the model tells the nodes apart.
func (c *converter) atom(g reflect.Type) Type {
	t := Type{of: c, goType: g}
	list := func(v reflect.Value) {
		shown := c.model.View(v)
		converted := Of(shown, c.names)
		t.atoms = append(t.atoms, converted)
		_, named := shown.Atom.(string) // a number outside of an enumeration is not
		if converted.IsInt() {
			t.Numbers = t.Numbers || named
		} else if !slices.Contains(t.Words, converted.Text()) {
			t.Words = append(t.Words, converted.Text())
		}
	}
	v := reflect.New(g).Elem()
	integer, printed := v.CanInt() || v.CanUint(), g.Implements(reflect.TypeFor[fmt.Stringer]())
	switch domain := slices.IndexFunc(c.model.Domains, func(d codec.Domain) bool { return d.Type == g }); {
	case domain >= 0:
		t.storage = index
		for k := range c.model.Domains[domain].Size + 1 {
			list(codec.IndexOf(g, k))
		}
	case integer && printed:
		for k := range 256 {
			setTabulated(v, k)
			list(v)
		}
	case integer:
		t.Numbers = true
	case g.Kind() == reflect.Bool && !printed:
		t.Booleans = true
	case g.Kind() == reflect.String && !printed:
		t.AnyWord, t.Numbers = true, true
	default:
		t.Opaque = true
	}
	return t
}

// setTabulated gives an integer the value that has position k in Type.atoms.
func setTabulated(v reflect.Value, k int) {
	if v.CanInt() {
		v.SetInt(int64(int8(k)))
	} else {
		v.SetUint(uint64(k))
	}
}

// Elements returns the elements of an index type, without nil.
func (t *Type) Elements() []value.Value { return t.atoms[min(1, len(t.atoms)):] }

// Field returns the type of a record's field, or nil.
func (t *Type) Field(name string) *Type {
	if k := slices.IndexFunc(t.Fields, func(f Field) bool { return f.Name == name }); k >= 0 {
		return t.Fields[k].Type
	}
	return nil
}

// FieldNames lists the fields of a record.
func (t *Type) FieldNames() (names []string) {
	for _, f := range t.Fields {
		names = append(names, f.Name)
	}
	return names
}

// Walk visits t, unless it is nil, and all its parts.
func (t *Type) Walk(visit func(*Type)) {
	if t == nil {
		return
	}
	visit(t)
	t.Key.Walk(visit)
	t.Elem.Walk(visit)
	for _, f := range t.Fields {
		f.Type.Walk(visit)
	}
}

// Fixed reports whether all values of the type have the same parts, at the same places in memory.
func (t *Type) Fixed() bool {
	array := t.Kind == machine.ArrayValue && t.goType != nil && t.goType.Kind() == reflect.Array
	return !t.Optional && (t.Kind == machine.RecordValue || t.storage == fn || array)
}

// Use makes Read convert all of t.
func (t *Type) Use() { t.Walk(func(part *Type) { part.used = true }) }

// Enter makes Read convert t, with only those parts that are used or entered too. A collection is converted as a whole,
// or else the members of a set could merge.
func (t *Type) Enter() {
	if t.used = true; !t.Fixed() {
		t.Use()
	}
}

// Used reports whether Read converts t.
func (t *Type) Used() bool { return t.used }

// String describes the values for a user.
func (t *Type) String() string {
	const mostWords = 9
	switch {
	case t != nil && t.Shapes != nil:
		var shapes []string
		for _, shape := range t.Shapes {
			shapes = append(shapes, shape.String())
		}
		return strings.Join(slices.Compact(shapes), " | ")
	case t == nil || t.Opaque:
		return "any value"
	case t.Kind == machine.RecordValue:
		return "[" + strings.Join(t.FieldNames(), ", ") + "]"
	case t.Kind != machine.AtomValue:
		return map[machine.ValueKind]string{
			machine.FunctionValue: "a function to ", machine.SetValue: "a set of ", machine.BagValue: "a bag of ",
			machine.SequenceValue: "a sequence of ", machine.ArrayValue: "an array of ",
		}[t.Kind] + t.Elem.String()
	case t.AnyWord:
		return "string"
	case t.Booleans:
		return "true | false"
	}
	words := slices.Clone(t.Words)
	if len(words) > mostWords {
		words = append(words[:mostWords-1], "...")
	}
	if t.Numbers {
		words = append(words, "number")
	}
	return strings.Join(words, " | ")
}
