package starter

// This file writes the values of a Go model in TLA+; docs/reference/mirror.md has the table.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/show/display"
)

// none is the constant for nil, and for an ID that names no node.
const none = "None"

// text returns the mirror of the value of a field.
func (w *writer) text(field string, v machine.Value) string {
	text := func(part machine.Value) string { return w.text(field, part) }
	elems := strings.Join(display.Convert(v.Elems, text), ", ")
	switch {
	case v.Kind == machine.AtomValue:
		return w.atom(v)
	case mirror.IsFIFO(v):
		empty := `[link \in ` + linksOf(field) + " |-> <<>>]"
		if len(v.Elems) == 0 {
			return empty
		}
		return w.text(field, mirror.ByLink(v)) + " @@ " + empty
	case v.BoolMap:
		members := slices.DeleteFunc(slices.Clone(v.Keys), func(key machine.Value) bool {
			return v.Fields[slices.IndexFunc(v.Keys, key.Equal)].Value.Atom != true
		})
		return text(machine.Value{Kind: machine.SetValue, Elems: members})
	case v.Kind == machine.SetValue:
		return "{" + elems + "}"
	case v.Kind == machine.BagValue:
		w.extends["Bags"] = true
		one := func(e machine.Value) string { return "SetToBag({" + text(e) + "})" }
		return cmp.Or(strings.Join(display.Convert(v.Elems, one), " (+) "), "EmptyBag")
	case v.Kind == machine.SequenceValue || v.Resizable || len(v.Fields)+len(v.Elems) == 0:
		return "<<" + elems + ">>"
	case v.Kind == machine.RecordValue:
		field := func(f machine.Field) string { return f.Name + " |-> " + w.text(f.Name, f.Value) }
		return "[" + strings.Join(display.Convert(v.Fields, field), ", ") + "]"
	}
	return w.function(field, v)
}

func (w *writer) atom(v machine.Value) string {
	switch a := v.Atom.(type) {
	case nil:
		return none
	case bool:
		return strings.ToUpper(strconv.FormatBool(a))
	case string:
		if w.setOf(a) != nil {
			w.named[a] = true
			return a
		} else if _, err := strconv.Atoi(a); err == nil {
			return a
		}
		return strconv.Quote(a)
	}
	if v.Constant != "" {
		return strconv.Quote(v.Constant)
	}
	return fmt.Sprint(v.Atom)
}

// function returns the mirror of an array, a map or a spec.Fn. If it can, it does so for all sizes of the domain.
func (w *writer) function(field string, v machine.Value) string {
	keys, parts, domain := slices.Clone(v.Keys), slices.Clone(v.Elems), ""
	for k := range v.Elems {
		keys, domain = append(keys, machine.Value{Atom: int64(k)}), fmt.Sprint("0..", k)
	}
	for _, f := range v.Fields {
		if parts = append(parts, f.Value); v.Keys == nil {
			keys = append(keys, machine.Value{Atom: f.Name})
		}
	}
	if set := w.setOf(keys[0].String()); set != nil && len(set.elements) == len(keys) {
		domain = set.name
	}
	if domain != "" && !slices.ContainsFunc(parts, func(part machine.Value) bool { return !part.Equal(parts[0]) }) {
		w.depth++ // TLA+ does not let an inner function use the same name
		defer func() { w.depth-- }()
		return fmt.Sprintf(`[i%d \in %s |-> %s]`, w.depth, domain, w.text(field, parts[0]))
	}
	w.extends["TLC"] = true
	var pairs []string
	for k, key := range keys {
		pairs = append(pairs, w.text(field, key)+" :> "+w.text(field, parts[k]))
	}
	return "(" + strings.Join(pairs, " @@ ") + ")"
}

// set returns the set of some values. For nodes, that is the set of all of them.
func (w *writer) set(values []machine.Value) string {
	if len(values) == 0 {
		return todo
	}
	if set := w.setOf(values[0].String()); set != nil {
		return set.name
	}
	texts := display.Convert(values, func(v machine.Value) string { return w.text("", v) })
	slices.Sort(texts)
	return "{" + strings.Join(slices.Compact(texts), ", ") + "}"
}

func linksOf(field string) string { return capital(field) + "Links" }

// capital turns a name such as max-term into MaxTerm.
func capital(name string) (out string) {
	for _, word := range strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_. /", r) }) {
		out += strings.ToUpper(word[:1]) + word[1:]
	}
	return out
}
