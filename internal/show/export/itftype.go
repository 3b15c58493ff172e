package export

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// itfType returns the type that all the values have, in Apalache's notation, or false if they have none in common.
// Any type fits the elements of collections that are always empty; they get Str.
func itfType(values []machine.Value) (string, bool) {
	if len(values) == 0 {
		return "Str", true
	}
	form, parts := itfForm(values[0])
	for _, v := range values[1:] {
		other, more := itfForm(v)
		if !slices.Equal(form, other) {
			return "", false
		}
		for k := range parts {
			parts[k] = append(parts[k], more[k]...)
		}
	}
	var text strings.Builder
	for k, part := range parts {
		inner, ok := itfType(part)
		if !ok {
			return "", false
		}
		text.WriteString(form[k] + inner)
	}
	return text.String() + form[len(parts)], true
}

// itfForm returns the texts of a value's type, and the parts of the value whose types belong between them.
func itfForm(v machine.Value) (form []string, parts [][]machine.Value) {
	elems := [][]machine.Value{slices.Clip(v.Elems)}
	switch v.Kind {
	case machine.RecordValue:
		if len(v.Fields) == 0 {
			return []string{"{  }"}, nil
		}
		separator := "{ "
		for _, f := range v.Fields {
			form, parts = append(form, separator+f.Name+": "), append(parts, []machine.Value{f.Value})
			separator = ", "
		}
		return append(form, " }"), parts
	case machine.FunctionValue:
		parts = make([][]machine.Value, 2)
		for k, f := range v.Fields {
			parts[0], parts[1] = append(parts[0], key(v, k)), append(parts[1], f.Value)
		}
		return []string{"(", " -> ", ")"}, parts
	case machine.BagValue:
		return []string{"(", " -> Int)"}, elems
	case machine.SetValue:
		return []string{"Set(", ")"}, elems
	case machine.SequenceValue, machine.ArrayValue:
		return []string{"Seq(", ")"}, elems
	}
	switch v.Atom.(type) {
	case nil, string:
		return []string{"Str"}, nil
	case bool:
		return []string{"Bool"}, nil
	}
	return []string{"Int"}, nil
}
