package export

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// itfType is the type of a variable in Apalache's notation, inferred from its values in a trace.
// A nil type has had no value: it is that of the elements of a collection that is always empty.
type itfType struct {
	kind   machine.ValueKind
	atom   string
	elem   *itfType // of a collection, or the range of a function
	names  []string // of a record's fields
	fields []*itfType
}

// including returns the type extended so that it includes v.
func (t *itfType) including(v machine.Value) *itfType {
	if t == nil {
		t = &itfType{kind: v.Kind}
	}
	for _, e := range v.Elems {
		t.elem = t.elem.including(e)
	}
	for _, f := range v.Fields {
		if v.Kind == machine.FunctionValue {
			t.elem = t.elem.including(f.Value)
			continue
		}
		k := slices.Index(t.names, f.Name)
		if k < 0 {
			k, t.names, t.fields = len(t.names), append(t.names, f.Name), append(t.fields, nil)
		}
		t.fields[k] = t.fields[k].including(f.Value)
	}
	switch v.Atom.(type) {
	case bool:
		t.atom = "Bool"
	case int64, uint64:
		t.atom = "Int"
	}
	return t
}

func (t *itfType) String() string {
	if t == nil {
		return "Str"
	}
	switch t.kind {
	case machine.RecordValue:
		var fields []string
		for k, name := range t.names {
			fields = append(fields, name+": "+t.fields[k].String())
		}
		return "{ " + strings.Join(fields, ", ") + " }"
	case machine.FunctionValue:
		return "(Str -> " + t.elem.String() + ")"
	case machine.BagValue:
		return "(" + t.elem.String() + " -> Int)"
	case machine.SetValue:
		return "Set(" + t.elem.String() + ")"
	case machine.SequenceValue, machine.ArrayValue:
		return "Seq(" + t.elem.String() + ")"
	}
	if t.atom == "" {
		return "Str"
	}
	return t.atom
}
