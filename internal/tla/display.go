package tla

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// display turns states into the values that traces show.
type display struct {
	ev        *evaluator
	variables []string
	alias     *eval.Expr // or nil
	aliasAt   source.Pos
	order     []string // of the fields of the alias, as written
	nodes     func() *nodes
}

// display compiles the ALIAS. It cannot change a verdict, so what is not supported in it only causes a note.
func (b *builder) display() (*display, error) {
	d := &display{ev: b.evaluator}
	for _, v := range b.Spec.Variables {
		d.variables = append(d.variables, v.Name)
	}
	n := b.Config.Alias
	if n.Text == "" {
		return d, nil
	}
	def, err := b.definition("ALIAS", n, ir.ActionLevel)
	if err != nil {
		return nil, err
	}
	e := b.withoutPrimes(def.Body, &d.order)
	if b.levels.Level(e) == ir.ActionLevel {
		err = source.Unsupported(def.At, "an ALIAS that reads the next state")
	} else {
		d.alias, err = b.Program.Compile(e)
	}
	if refusal, ok := errors.AsType[*source.Error](err); ok && refusal.Unsupported {
		b.in.Notes.Add(reservation.Method, fmt.Sprintf("traces show the variables instead of ALIAS %s: %v", n.Text, err))
		d.alias, err = nil, nil
	}
	d.aliasAt = def.At
	return d, err
}

// withoutPrimes returns a record without the fields that read the next state, and lists the others.
func (b *builder) withoutPrimes(e ir.Expr, fields *[]string) ir.Expr {
	record, ok := e.(*ir.Record)
	if !ok || record.Set {
		return e
	}
	kept := &ir.Record{Node: record.Node}
	var omitted []string
	for k, v := range record.Values {
		if b.levels.Level(v) == ir.ActionLevel {
			omitted = append(omitted, record.Fields[k])
			continue
		}
		kept.Fields, kept.Values = append(kept.Fields, record.Fields[k]), append(kept.Values, v)
	}
	if *fields = kept.Fields; len(omitted) == 0 || len(kept.Fields) == 0 {
		return e
	}
	b.in.Notes.Add(reservation.Method, fmt.Sprintf("%v: traces omit the fields of the ALIAS that read the next state: %s",
		record.At, strings.Join(omitted, ", ")))
	return kept
}

func (d *display) variable(hash uint64) machine.Value { return viewOf(d.ev.lookUp(hash)) }

// state shows the alias, or the variables. If the alias cannot be evaluated, it shows the variables and the error.
func (d *display) state(hashes []uint64) machine.Value {
	state := d.ev.values(hashes)
	var err error
	if d.alias != nil {
		var shown machine.Value
		if shown, err = d.aliased(state); err == nil {
			return shown
		}
	}
	shown := machine.Value{Kind: machine.RecordValue}
	for k, name := range d.variables {
		view := viewOf(state[k])
		view.ByNode = d.nodes().split(name, state[k])
		shown.Fields = append(shown.Fields, machine.Field{Name: name, Value: view})
	}
	if err != nil {
		shown.Fields = append(shown.Fields, machine.Field{Name: "ALIAS", Value: machine.Value{Atom: err.Error()}})
	}
	return shown
}

func (d *display) aliased(state eval.State) (shown machine.Value, err error) {
	f := d.ev.frame()
	v, err := f.Value(d.alias, state, nil)
	if d.ev.frames.Put(f); err != nil {
		return shown, err
	}
	if err := try(d.aliasAt, func() { shown = viewOf(v.Norm()) }); err != nil {
		return shown, err
	}
	if shown.Text = ""; shown.Kind != machine.RecordValue {
		return shown, source.Errorf(d.aliasAt, "the alias is %s; expected a record", v.Brief())
	}
	sorting.StableFunc(shown.Fields, func(a, b machine.Field) int {
		return slices.Index(d.order, a.Name) - slices.Index(d.order, b.Name)
	})
	return shown, nil
}

// Limits of a value that is shown in full. Values share their parts, so one that is small in memory may exceed them.
const (
	maxShownSize  = 100_000
	maxShownDepth = 200
)

// viewOf returns the structure of a value, or the beginning of its text if it is too large.
func viewOf(v value.Value) machine.Value {
	if v.Fits(maxShownSize, maxShownDepth) {
		return structure(v)
	}
	text := fmt.Sprintf("%s (too large to show; hash %016x)", v.Brief(), v.Hash())
	return machine.Value{Text: text, Atom: text}
}

// structure returns the structure of a value, with the TLA+ text of each part.
func structure(v value.Value) machine.Value {
	view := machine.Value{Text: v.String()}
	switch kind := v.Kind(); {
	case kind == value.KindBool:
		view.Atom = v.Bool()
	case kind == value.KindInt:
		view.Atom = v.Int()
	case kind == value.KindString, kind == value.KindModel:
		view.Atom = v.Text()
	case v.IsLazy():
		view.Atom = view.Text
	case kind == value.KindSet:
		view.Kind, view.Elems = machine.SetValue, viewsOf(v.Elems())
	case v.IsSeq():
		view.Kind, view.Elems = machine.SequenceValue, viewsOf(v.Vals())
	case v.IsRecord():
		view.Kind, view.Fields = machine.RecordValue, fieldsOf(v, value.Value.Text)
	default:
		view.Kind, view.Fields = machine.FunctionValue, fieldsOf(v, value.Value.String)
		view.Keys = viewsOf(v.Domain().Elems())
	}
	return view
}

func viewsOf(values []value.Value) (views []machine.Value) {
	views = slices.Grow(views, len(values))
	for _, v := range values {
		views = append(views, structure(v))
	}
	return views
}

func fieldsOf(f value.Value, name func(value.Value) string) (fields []machine.Field) {
	values := f.Vals()
	fields = slices.Grow(fields, len(values))
	for k, v := range values {
		fields = append(fields, machine.Field{Name: name(f.KeyAt(k)), Value: structure(v)})
	}
	return fields
}
