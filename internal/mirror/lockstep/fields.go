package lockstep

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Field is a field of the model's state, at any depth.
type Field struct {
	Path   string // without keys, as in server.log
	name   string
	keys   int  // of the functions around it
	member bool // it is a part of the members of a set
}

// Remedy says how to give the module a value for the field.
func (f Field) Remedy() string {
	if f.member {
		return fmt.Sprintf("add a field `%s` to the same records in the module", f.name)
	}
	body := "..."
	for k := f.keys; k > 0; k-- {
		body = fmt.Sprintf(`[k%d \in ... |-> %s]`, k, body)
	}
	return fmt.Sprintf("add a variable `%s` to the module, or define `%s%s == %s` there, with the value that it has in Go",
		f.name, prefix, strings.ToUpper(f.name[:1])+f.name[1:], body)
}

// place is what is known about a field. The places form a tree, whose root is the state.
type place struct {
	Field
	parent *place
	parts  []*place
	source source // or nil

	inherited bool // the original has it
	found     bool // the module has had a value for it

	value value.Value // of the source
	trial int         // in which that was computed
}

func (p *place) part(name string, m *Module) *place {
	for _, q := range p.parts {
		if q.name == name {
			return q
		}
	}
	q := &place{Field: Field{Path: strings.TrimPrefix(p.Path+"."+name, "."), name: name}, parent: p, source: m.field(name)}
	p.parts = append(p.parts, q)
	return q
}

// inherit marks the fields of the original's type.
func (p *place) inherit(t *govalue.Type, m *Module) {
	p.inherited = true
	if t.Elem != nil {
		p.inherit(t.Elem, m)
	}
	for _, f := range t.Fields {
		p.part(f.Name, m).inherit(f.Type, m)
	}
}

func (p *place) converted() bool { return p.found || slices.ContainsFunc(p.parts, (*place).converted) }

// omitted returns the outermost new field around p for which the module has never had a value, or nil.
func (p *place) omitted() (outermost *Field) {
	for ; !p.inherited && !p.converted(); p = p.parent {
		outermost = &p.Field
	}
	return outermost
}

func (p *place) collect(r *Result) {
	if p.omitted() != nil {
		r.Omitted = append(r.Omitted, p.Field)
		return
	}
	if !p.inherited {
		r.Converted = append(r.Converted, p.Field)
	}
	for _, q := range p.parts {
		q.collect(r)
	}
}

// WritesNewField reports whether some random steps of a model change a field that its original lacks.
func WritesNewField(model, original *machine.Model) (writes bool) {
	const walks = 10
	known := govalue.StateOf(original, value.NewNames(nil))
	_ = limit.Call(func() { // a search reports a model that fails
		w, err := newWalker(model, Options{})
		for n := 0; err == nil && n < walks && !writes; n++ {
			taken, initial := w.next(), map[string]bool{}
			newValues(w.view(taken.start), known, "", initial)
			writes = slices.ContainsFunc(taken.steps, func(s step) bool {
				later := map[string]bool{}
				newValues(w.view(s.to), known, "", later)
				return !maps.Equal(initial, later)
			})
		}
	})
	return writes
}

// newValues adds the fields of v that the known type lacks, each with its value.
func newValues(v machine.Value, known *govalue.Type, path string, to map[string]bool) {
	if known == nil || known.Opaque {
		return
	}
	for _, member := range v.Elems {
		newValues(member, known.Elem, path, to)
	}
	for _, f := range v.Fields {
		part := known.Elem
		if v.Kind == machine.RecordValue {
			part = known.Field(f.Name)
		}
		if part == nil {
			to[path+f.Name+"="+f.Value.String()] = true
		}
		newValues(f.Value, part, path+f.Name+".", to)
	}
}

// addChanges adds the paths of the fields whose values differ. It does not look into the members of sets and bags.
func addChanges(before, after machine.Value, path string, to map[string]bool) {
	if before.Equal(after) {
		return
	}
	to[path] = true
	for k := range min(len(before.Fields), len(after.Fields)) {
		part := path
		if after.Kind == machine.RecordValue {
			part = strings.TrimPrefix(path+"."+after.Fields[k].Name, ".")
		}
		addChanges(before.Fields[k].Value, after.Fields[k].Value, part, to)
	}
	indexed := after.Kind == machine.ArrayValue || after.Kind == machine.SequenceValue
	for k := 0; indexed && k < min(len(before.Elems), len(after.Elems)); k++ {
		addChanges(before.Elems[k], after.Elems[k], path, to)
	}
}
