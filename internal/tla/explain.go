package tla

import (
	"path/filepath"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Limits of an explanation: how many parts it evaluates, and how many characters of the source it quotes.
const (
	maxProbes = 10_000
	maxQuote  = 120
)

// falsehood is the error of a predicate that is false. A search discards most of them, so the work is left to Error.
type falsehood struct {
	ev        *evaluator
	predicate ir.Expr
	cur, next eval.State
}

// Explain returns an error that names the part of a false predicate that makes it false. The next state is nil unless
// the predicate is an action.
func (ev *evaluator) Explain(e ir.Expr, old, next unsafe.Pointer) error {
	return &falsehood{ev, e, ev.state(old), ev.state(next)}
}

func (f *falsehood) Error() string {
	_, err := f.find()
	return withoutDirectory(err)
}

// withoutDirectory returns the text of a violation, which goes into diagrams and reports.
func withoutDirectory(err *source.Error) string {
	if file := err.Pos.File; file != nil {
		err.Pos.File = &source.File{Name: filepath.Base(file.Name), Text: file.Text}
	}
	return err.Error()
}

// find returns the false part. It descends through conjunctions, universal quantifiers, implications and definitions.
func (f *falsehood) find() (ir.Expr, *source.Error) {
	d := &descent{falsehood: f}
	e := f.predicate
	for part := e; part != nil && d.probes < maxProbes; part = d.part(e) {
		e = part
		d.probes++
	}
	text := []rune(strings.Join(strings.Fields(e.Pos().Text()), " "))
	if len(text) > maxQuote {
		text = append(text[:maxQuote], []rune(" ...")...)
	}
	message := string(text) + " is false"
	if len(d.bindings) > 0 {
		message += " for " + strings.Join(d.bindings, ", ")
	}
	return e, &source.Error{Pos: e.Pos(), Message: message}
}

type descent struct {
	*falsehood
	lets     []*ir.Let // that enclose the current part, the outermost first
	bindings []string
	probes   int
}

// closed puts an expression into the scope of the enclosing LET definitions.
func (d *descent) closed(e ir.Expr) ir.Expr {
	for _, let := range slices.Backward(d.lets) {
		e = &ir.Let{Node: let.Node, Defs: let.Defs, Body: e}
	}
	return e
}

func (d *descent) is(e ir.Expr, truth bool) bool {
	if d.probes++; d.probes > maxProbes {
		return false
	}
	holds, err := d.ev.truth(d.closed(e), d.cur, d.next)
	return err == nil && holds == truth
}

// part returns a part of a false predicate that is false and more specific, or nil.
func (d *descent) part(e ir.Expr) ir.Expr {
	switch e := e.(type) {
	case *ir.Let:
		d.lets = append(d.lets, e)
		return e.Body
	case *ir.Apply:
		return d.body(e)
	case *ir.Binder:
		if e.Kind == ir.ForAll {
			return d.instance(e)
		}
	case *ir.Builtin:
		switch {
		case e.Op == ir.And:
			if k := slices.IndexFunc(e.Args, func(c ir.Expr) bool { return d.is(c, false) }); k >= 0 {
				return e.Args[k]
			}
		case e.Op == ir.Implies && divisible(e.Args[1]):
			return e.Args[1]
		case e.Op == ir.Square:
			return e.Args[0]
		case e.Op == ir.If && d.is(e.Args[0], true) && divisible(e.Args[1]):
			return e.Args[1]
		case e.Op == ir.If && d.is(e.Args[0], false) && divisible(e.Args[2]):
			return e.Args[2]
		}
	}
	return nil
}

// divisible reports whether a consequent has parts. Otherwise it is more useful together with its condition.
func divisible(e ir.Expr) bool {
	switch e := e.(type) {
	case *ir.Let:
		return true
	case *ir.Apply:
		return !e.Def.Library
	case *ir.Binder:
		return e.Kind == ir.ForAll
	case *ir.Builtin:
		return e.Op == ir.And
	}
	return false
}

func (d *descent) body(e *ir.Apply) ir.Expr {
	if e.Def.Library || e.Def.Recursive {
		return nil
	}
	for k, arg := range e.Args {
		if literal, ok := arg.(*ir.Literal); ok {
			if v, ok := literal.Value.(value.Value); ok {
				d.note(e.Def.Params[k], v)
			}
		}
	}
	return ir.Expand(e)
}

// note records a value. It hides any earlier one of the same name.
func (d *descent) note(p *ir.Param, v value.Value) {
	prefix := p.Name + " = "
	d.bindings = slices.DeleteFunc(d.bindings, func(b string) bool { return strings.HasPrefix(b, prefix) })
	d.bindings = append(d.bindings, prefix+inFull(v))
}

// instance returns a universal quantification without its first bound, for an element that makes it false.
func (d *descent) instance(e *ir.Binder) ir.Expr {
	bound, rest := e.Bounds[0], e.Body
	if len(e.Bounds) > 1 {
		rest = &ir.Binder{Node: e.Node, Kind: e.Kind, Bounds: e.Bounds[1:], Body: e.Body}
	}
	if bound.Set == nil {
		return nil
	}
	elements, _ := d.ev.elements(d.closed(bound.Set), d.cur, d.next) // without them, the descent ends here
	for _, x := range elements[:min(len(elements), maxProbes)] {
		values := []value.Value{x}
		if bound.Tuple && (value.Try(func() { values = x.Seq() }) != nil || len(values) != len(bound.Params)) {
			return nil
		}
		with := map[*ir.Param]ir.Expr{}
		for k, p := range bound.Params {
			with[p] = &ir.Literal{Node: ir.Node{At: p.At}, Value: values[k]}
		}
		if instance := ir.Substitute(rest, with); d.is(instance, false) {
			for k, p := range bound.Params {
				d.note(p, values[k])
			}
			return instance
		}
	}
	return nil
}
