package question

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// assignmentError reports that a value of --given cannot be assigned or completed. It may still be a condition.
type assignmentError struct{ error }

// assume changes the initial states: first by the situation, which may be nil, then as the user says, and last by
// what that implies.
func (a *answering) assume(s *catalog.Situation) error {
	v, m, q := a.vocabulary, a.model, a.asked.Question
	texts := slices.Clone(q.Given)
	if s != nil {
		texts = slices.Insert(texts, 0, s.Expr)
	}
	typed := len(texts)
	if v.help.Implied != nil {
		texts = append(texts, v.help.Implied(a.constants)...)
	}
	var states []unsafe.Pointer
	for initial := range m.Init {
		own := copyState(m, initial)
		if shares(m.View(reflect.NewAt(m.State, own).Elem())) {
			err := errors.New("--given cannot change a state in which two pointers share an object; use --from")
			return &assignmentError{err}
		}
		states = append(states, own)
	}
	for k, text := range texts {
		x, err := v.parse("--given", text)
		implied := k >= typed
		switch {
		case err != nil && implied && a.originalReads(text):
			return fmt.Errorf("update Questions.Implied to the copy's variables: %w", err)
		case err != nil && implied: // it is about another form of the model
			continue
		case err != nil:
			return err
		}
		if err := x.assign(states); err != nil {
			return &assignmentError{x.failed(err)}
		}
	}
	startIn(m, states)
	return nil
}

// originalReads reports whether the model is a copy whose original knows all names in a text.
func (a *answering) originalReads(text string) bool {
	e := a.asked.Base
	if e.Original == nil || a.asked.Question.Method == asking.Assigned {
		return false
	}
	shared, err := original.Constants(e, a.constants)
	if err != nil {
		return false
	}
	model, err := e.Original.New(shared)
	if err != nil {
		return false
	}
	v, err := newVocabulary(e.Original, model)
	if err != nil {
		return false
	}
	_, err = v.parse("--given", text)
	return err == nil
}

func startIn(m *machine.Model, states []unsafe.Pointer) {
	m.Symmetry = nil
	m.Init = func(yield func(unsafe.Pointer) bool) {
		for _, state := range states {
			if !yield(copyState(m, state)) {
				return
			}
		}
	}
}

// copyState returns a shallow copy.
func copyState(m *machine.Model, state unsafe.Pointer) unsafe.Pointer {
	own := reflect.New(m.State)
	own.Elem().Set(reflect.NewAt(m.State, state).Elem())
	return own.UnsafePointer()
}

// shares reports whether a value has a second reference to an object, which is shown as & and the path of the first.
func shares(v machine.Value) bool {
	text, _ := v.Atom.(string)
	return strings.HasPrefix(text, "&") || slices.ContainsFunc(v.Elems, shares) ||
		slices.ContainsFunc(v.Fields, func(f machine.Field) bool { return shares(f.Value) })
}

// assigner carries out assignments from left to right. It reports a fault by panicking with a *source.Error.
type assigner struct {
	x       *expression
	program *eval.Program
	state   unsafe.Pointer
}

func (x *expression) assign(states []unsafe.Pointer) (err error) {
	defer source.Catch(&err)
	if err := x.checkTypes(true); err != nil {
		return err
	}
	a := &assigner{x: x, program: x.program()}
	return value.Try(func() {
		for _, a.state = range states {
			a.run(x.body)
		}
	})
}

func (a *assigner) run(e ir.Expr) {
	switch e := e.(type) {
	case *ir.Binder:
		if e.Kind == ir.ForAll {
			a.forAll(e.Bounds, e.Body)
			return
		}
	case *ir.Apply:
		if e.Def.Name == "Refuse" {
			panic(&source.Error{Message: a.value(e.Args[0]).Text()})
		}
		if !e.Def.Library {
			a.run(ir.Expand(e))
			return
		}
	case *ir.Builtin:
		a.builtin(e)
		return
	}
	a.set(e, value.Bool(true))
}

func (a *assigner) builtin(e *ir.Builtin) {
	switch e.Op {
	case ir.And:
		for _, conjunct := range e.Args {
			a.run(conjunct)
		}
	case ir.Implies:
		if a.value(e.Args[0]).Bool() {
			a.run(e.Args[1])
		}
	case ir.Eq:
		a.set(e.Args[0], a.value(e.Args[1]))
	case ir.In:
		a.set(e.Args[1], a.value(e.Args[1]).With(a.value(e.Args[0])))
	case ir.Not:
		a.set(e.Args[0], value.Bool(false))
	default:
		a.set(e, value.Bool(true))
	}
}

func (a *assigner) forAll(bounds []ir.Bound, body ir.Expr) {
	if len(bounds) == 0 {
		a.run(body)
		return
	}
	for _, element := range a.value(bounds[0].Set).Elems() {
		literal := &ir.Literal{Node: ir.Node{At: body.Pos()}, Value: element}
		a.forAll(bounds[1:], ir.Substitute(body, map[*ir.Param]ir.Expr{bounds[0].Params[0]: literal}))
	}
}

func (a *assigner) set(target ir.Expr, to value.Value) {
	if err := a.x.state.Write(a.state, a.path(target), to); err != nil {
		panic(source.Errorf(target.Pos(), "%v", err))
	}
}

func (a *assigner) path(e ir.Expr) []value.Value {
	if v, ok := e.(*ir.VarRef); ok {
		return []value.Value{a.x.vocabulary.names.String(v.Var.Name)}
	}
	if index, ok := e.(*ir.Builtin); ok && index.Op == ir.Index {
		return append(a.path(index.Args[0]), a.value(index.Args[1]))
	}
	panic(source.Errorf(e.Pos(), `expected assignments to variables, as in x = 1 /\ y[k].field = 2`))
}

func (a *assigner) value(e ir.Expr) value.Value {
	compiled, err := a.program.Compile(e)
	if err != nil {
		panic(err)
	}
	v, err := a.program.NewContext().Value(compiled, a.x.values(a.state), nil)
	if failure, ok := errors.AsType[*eval.Error](err); ok {
		panic(source.Errorf(failure.Pos, "%s", failure.Message))
	} else if err != nil {
		panic(source.Errorf(e.Pos(), "%v", err))
	}
	return v.Norm()
}
