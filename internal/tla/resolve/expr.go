package resolve

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

var (
	plainOps = map[syntax.Kind]ir.Op{
		syntax.Product: ir.Product, syntax.Set: ir.Set, syntax.Tuple: ir.Tuple, syntax.Functions: ir.Functions,
		syntax.Index: ir.Index, syntax.If: ir.If, syntax.Square: ir.Square, syntax.Angle: ir.Angle,
	}
	binderKinds = map[syntax.Kind]ir.BinderKind{
		syntax.ForAll: ir.ForAll, syntax.Exists: ir.Exists, syntax.Choose: ir.Choose, syntax.Filter: ir.Filter,
		syntax.Map: ir.Map, syntax.Function: ir.Function,
	}
)

func (v env) exprs(list []*syntax.Expr) []ir.Expr {
	out := make([]ir.Expr, len(list))
	for i, e := range list {
		out[i] = v.expr(e)
	}
	return out
}

// descend counts an expression against the limits; the caller decrements depth when it is done.
func (r *resolver) descend(at source.Pos) {
	r.spend(1, at)
	if r.depth++; r.depth > syntax.MaxDepth {
		panic(syntax.TooDeep(at))
	}
}

func (v env) expr(e *syntax.Expr) ir.Expr {
	if !continuesChain(e) {
		v.descend(e.At)
		x := v.translate(e)
		v.depth--
		return x
	}
	v.spend(1, e.At)
	v.chain++
	if v.chain >= syntax.MaxChain {
		panic(source.Unsupported(e.At, "a chain of more than "+strconv.Itoa(syntax.MaxChain)+" operators"))
	}
	x := v.translate(e)
	v.chain--
	return x
}

// continuesChain reports whether e is an infix operator whose left operand is another one, without parentheses.
func continuesChain(e *syntax.Expr) bool {
	infix := func(e *syntax.Expr) bool {
		return e.Kind == syntax.Name && len(e.Path[0].Args) == 2 && e.Path[0].Args[0].At.Start == e.At.Start
	}
	return infix(e) && infix(e.Path[0].Args[0])
}

func (v env) translate(e *syntax.Expr) ir.Expr {
	at := ir.Node{At: e.At}
	switch e.Kind {
	case syntax.Name:
		return (&path{env: v}).name(e)
	case syntax.Number:
		return number(at, e.Text)
	case syntax.String:
		return &ir.Literal{Node: at, Value: e.Text}
	case syntax.Paren:
		return v.expr(e.Args[0])
	case syntax.Junction:
		return builtins[e.Text].builtin(at, v.exprs(e.Args))
	case syntax.Fair:
		f := &ir.Fair{Node: at, Strong: e.Text == "SF_", Sub: v.expr(e.Args[0]), Action: v.expr(e.Args[1])}
		v.fillOver(&f.Over)
		return f
	case syntax.Record, syntax.Records:
		return v.record(e)
	case syntax.Except:
		return v.except(e)
	case syntax.Case:
		c := &ir.Case{Node: at}
		for pair := range slices.Chunk(v.exprs(e.Args), 2) {
			if len(pair) == 1 {
				c.Other = pair[0]
			} else {
				c.Guards, c.Values = append(c.Guards, pair[0]), append(c.Values, pair[1])
			}
		}
		return c
	case syntax.Let:
		let := &ir.Let{Node: at}
		v.let = let
		v.units(e.Units)
		let.Body = v.expr(e.Args[0])
		return let
	case syntax.Label:
		return v.label(e)
	case syntax.Lambda:
		fail(e.At, "LAMBDA is allowed only as the argument for a parameter such as F(_)")
	case syntax.Hiding:
		x := refuse(at, "the temporal quantifier "+e.Text, ir.TemporalLevel)
		v.hiding[x] = v.binder(e)
		return x
	case syntax.AssumeProve:
		return refuse(at, "ASSUME ... PROVE as an expression", ir.ConstantLevel)
	}
	if op, ok := plainOps[e.Kind]; ok {
		return &ir.Builtin{Node: at, Op: op, Args: v.exprs(e.Args)}
	}
	return v.binder(e)
}

// fillOver arranges for the variables of the current instance to be stored in over.
func (v env) fillOver(over *[]*ir.Var) {
	if v.context.unit != nil {
		v.context.over = append(v.context.over, over)
	}
}

func number(at ir.Node, text string) ir.Expr {
	if strings.Contains(text, ".") {
		return refuse(at, "a number with a decimal point", ir.ConstantLevel)
	}
	base := 10
	if text[0] == '\\' {
		base, text = map[string]int{"b": 2, "o": 8, "h": 16}[strings.ToLower(text[1:2])], text[2:]
	}
	n, err := strconv.ParseInt(text, base, 64)
	if err != nil {
		return refuse(at, "an integer greater than 2^63 - 1", ir.ConstantLevel)
	}
	return &ir.Literal{Node: at, Value: n}
}

func (v env) record(e *syntax.Expr) ir.Expr {
	r := &ir.Record{Node: ir.Node{At: e.At}, Set: e.Kind == syntax.Records, Values: v.exprs(e.Args)}
	seen := map[string]bool{}
	for _, field := range e.Names {
		if seen[field.Name] {
			fail(field.At, "field %s occurs twice in this record", field.Name)
		}
		seen[field.Name] = true
		r.Fields = append(r.Fields, field.Name)
	}
	return r
}

func (v env) except(e *syntax.Expr) ir.Expr {
	x := &ir.Except{Node: ir.Node{At: e.At}, Base: v.expr(e.Args[0])}
	for _, u := range e.Args[1:] {
		last := len(u.Args) - 1
		old := &ir.Param{Name: "@", At: u.At}
		inner := v
		inner.locals = &binding{"@", &symbol{at: u.At, param: old}, v.locals}
		x.Updates = append(x.Updates, ir.Update{Path: v.exprs(u.Args[:last]), Old: old, Value: inner.expr(u.Args[last])})
	}
	return x
}

// binder resolves an expression that binds identifiers. They are not visible in any of its sets.
func (v env) binder(e *syntax.Expr) ir.Expr {
	x := &ir.Binder{Node: ir.Node{At: e.At}, Kind: binderKinds[e.Kind]}
	inner := v
	v.binding = e
	for _, b := range e.Bounds {
		size := 1
		if b.Tuple {
			size = len(b.Names)
		}
		for names := range slices.Chunk(b.Names, size) {
			bound := ir.Bound{Tuple: b.Tuple}
			if b.Set != nil {
				bound.Set = v.expr(b.Set)
			}
			for _, id := range names {
				bound.Params = append(bound.Params, inner.bindParam(id, 0))
			}
			x.Bounds = append(x.Bounds, bound)
		}
	}
	x.Body = inner.expr(e.Args[0])
	return x
}
