package question

// This file infers the types of an expression's parts from the type of the state. In TLA+, role = s1 is simply false,
// and a search would answer that it cannot happen; here it is an error. The same pass finds the fields that are read.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// typer infers types. A nil type is unknown, and fits everything. It reports a fault by panicking with a *source.Error.
type typer struct {
	x       *expression
	assigns bool // the expression is that of --given, whose equations are assignments
	params  map[*ir.Param]*govalue.Type
	// partial has the indexings whose element may be missing, with the type of the sequence, slice or map.
	partial map[*ir.Builtin]*govalue.Type
	// lax is set for a stored question of the first method, which checked less.
	lax bool
	// position is the type of the indexes of sequences. A function on them is a sequence too.
	position *govalue.Type
}

// checkTypes checks the expression, and adapts it to the way in which Go values are converted.
func (x *expression) checkTypes(assigns bool) (err error) {
	defer source.Catch(&err)
	t := newTyper(x, assigns)
	t.agree(x.body, t.whole(x.body), boolean())
	return nil
}

func newTyper(x *expression, assigns bool) *typer {
	t := &typer{
		x: x, assigns: assigns, lax: x.vocabulary.method == asking.Assigned, position: number(),
		params: map[*ir.Param]*govalue.Type{}, partial: map[*ir.Builtin]*govalue.Type{},
	}
	if !t.lax {
		x.vocabulary.learnShapes(x.state, x.variables)
	}
	return t
}

func boolean() *govalue.Type { return &govalue.Type{Booleans: true} }
func number() *govalue.Type  { return &govalue.Type{Numbers: true} }

func setOf(elem *govalue.Type) *govalue.Type {
	return &govalue.Type{Kind: machine.SetValue, Elem: elem}
}

func known(t *govalue.Type) bool { return t != nil && !t.Opaque }

func is(t *govalue.Type, kinds ...machine.ValueKind) bool {
	return known(t) && slices.Contains(kinds, t.Kind)
}

// whole returns the type of an expression all of whose value matters.
func (t *typer) whole(e ir.Expr) *govalue.Type {
	of := t.infer(e)
	of.Use()
	return of
}

// infer returns the type of an expression. The caller must Use it, or select a part of it.
func (t *typer) infer(e ir.Expr) *govalue.Type {
	switch e := e.(type) {
	case *ir.Literal:
		return t.literal(e)
	case *ir.VarRef:
		of := t.x.state.Field(e.Var.Name)
		of.Enter()
		return of.Shape()
	case *ir.ParamRef:
		if len(e.Args) == 0 {
			return t.params[e.Param].Shape()
		}
	case *ir.Apply:
		return t.apply(e)
	case *ir.Builtin:
		return t.builtin(e)
	case *ir.Binder:
		return t.binder(e)
	case *ir.Let:
		return t.infer(e.Body)
	case *ir.Record:
		if !e.Set {
			of := &govalue.Type{Kind: machine.RecordValue}
			for k, name := range e.Fields {
				of.Fields = append(of.Fields, govalue.Field{Name: name, Type: t.whole(e.Values[k])})
			}
			return of
		}
	case *ir.Operator:
		if !e.Def.Library && !e.Def.Recursive {
			for _, p := range e.Def.Params {
				delete(t.params, p)
			}
			t.whole(e.Def.Body)
			return nil
		}
		panic(source.Unsupported(e.Pos(), "in a question, this operator as an argument"))
	case *ir.Enabled, *ir.Except:
		panic(source.Unsupported(e.Pos(), "in a question, ENABLED or EXCEPT"))
	}
	ir.Children(e, func(part ir.Expr) { t.whole(part) })
	return nil
}

// literal also turns a string into the word that it quotes.
func (t *typer) literal(e *ir.Literal) *govalue.Type {
	if text, ok := e.Value.(string); ok {
		words := t.x.vocabulary.words
		word := govalue.Word(text, t.x.vocabulary.names)
		if !words[text] && !word.IsInt() && !t.assigns {
			panic(source.Errorf(e.Pos(), "no variable is known to have this value%s",
				source.Suggest(text, slices.Collect(maps.Keys(words)))))
		}
		e.Value = word
	}
	switch v := e.Value.(type) {
	case bool:
		return boolean()
	case int64:
		return t.x.numbers.numeral(v)
	case value.Value:
		if !v.IsInt() {
			t.x.mentioned[v.Hash()] = true
			return &govalue.Type{Words: []string{v.Text()}}
		}
	}
	return number()
}

func (t *typer) apply(e *ir.Apply) *govalue.Type {
	switch elem := t.x.sets[e.Def]; {
	case elem != nil:
		return setOf(elem)
	case e.Def.Library:
		return t.library(e)
	case e.Def.Recursive:
		panic(source.Unsupported(e.Pos(), "in a question, recursion"))
	}
	args := make([]*govalue.Type, len(e.Args))
	for k, arg := range e.Args {
		args[k] = t.infer(arg)
	}
	for k, p := range e.Def.Params {
		t.params[p] = args[k]
	}
	return t.infer(e.Def.Body)
}

// library infers the type of an operator of a standard module.
func (t *typer) library(e *ir.Apply) *govalue.Type {
	var args []*govalue.Type
	for k, arg := range e.Args {
		of := t.whole(arg)
		args = append(args, of)
		switch {
		case e.Def.Module == "Naturals" || e.Def.Module == "Integers":
			t.agree(arg, of, number())
		case e.Def.Module == "Sequences" && is(of, machine.ArrayValue):
			e.Args[k] = t.call("_Sequence", arg)
		}
	}
	result := t.libraryType(e.Def.Name, args)
	t.x.numbers.applied(e.Def.Name, args, result)
	return result
}

func (t *typer) libraryType(name string, args []*govalue.Type) *govalue.Type {
	switch name {
	case "Len", "Cardinality", "+", "-", "-.", "*", "%":
		return number()
	case "..":
		return setOf(number())
	}
	if t.lax {
		return nil
	}
	return libraryResult(name, args)
}

// libraryResult returns the types of the operators of standard modules that a lax check leaves unknown.
func libraryResult(name string, args []*govalue.Type) *govalue.Type {
	switch name {
	case "Nat", "Int":
		return setOf(number())
	case `\div`, "^":
		return number()
	case "Head":
		return elemOf(args[0])
	case "Tail", "SubSeq", "SelectSeq", "Append", `\o`:
		return &govalue.Type{Kind: machine.SequenceValue, Elem: elemOf(args[0])}
	}
	return nil
}

func elemOf(collection *govalue.Type) *govalue.Type {
	if !known(collection) {
		return nil
	}
	return collection.Elem.Shape()
}

func (t *typer) call(operator string, args ...ir.Expr) ir.Expr {
	return &ir.Apply{Node: ir.Node{At: args[0].Pos()}, Def: t.x.spec.Names[operator], Args: args}
}

func builtin(op ir.Op, args ...ir.Expr) *ir.Builtin {
	return &ir.Builtin{Node: ir.Node{At: args[0].Pos()}, Op: op, Args: args}
}

// members returns the type of the members of a set. It makes any other collection stand for the set of its elements.
func (t *typer) members(set *ir.Expr) *govalue.Type {
	of := t.whole(*set)
	switch {
	case !known(of):
		return nil
	case is(of, machine.BagValue):
		*set = builtin(ir.Domain, *set)
	case is(of, machine.SequenceValue, machine.ArrayValue):
		*set = t.call("_Values", *set)
	case !is(of, machine.SetValue):
		panic(source.Errorf((*set).Pos(), "expected a set, but this is %s", of))
	}
	return elemOf(of)
}

func (t *typer) binder(e *ir.Binder) *govalue.Type {
	var elem *govalue.Type
	for k, b := range e.Bounds {
		if b.Set == nil {
			panic(source.Errorf(e.Pos(), `expected a set to choose from, as in \E x \in S : ...`))
		}
		if elem = t.members(&e.Bounds[k].Set); !b.Tuple {
			t.params[b.Params[0]] = elem
		}
	}
	switch body := t.whole(e.Body); e.Kind {
	case ir.Choose:
		t.x.chooses = true
		return elem
	case ir.Filter:
		return setOf(elem)
	case ir.Map:
		return setOf(body)
	case ir.Function:
		if elem == t.position && len(e.Bounds) == 1 && !t.lax {
			return &govalue.Type{Kind: machine.SequenceValue, Elem: body}
		}
		return &govalue.Type{Kind: machine.FunctionValue, Key: elem, Elem: body}
	}
	return boolean()
}

func (t *typer) builtin(e *ir.Builtin) *govalue.Type {
	switch e.Op {
	case ir.Index:
		return t.index(e)
	case ir.Prime:
		return t.infer(e.Args[0])
	case ir.Domain:
		return t.domain(e.Args[0])
	case ir.Eq, ir.Ne:
		t.compare(e)
		return boolean()
	case ir.In, ir.NotIn:
		of := t.whole(e.Args[0])
		members := t.members(&e.Args[1])
		t.agree(e, of, members)
		t.x.numbers.equated(of, members)
		if listed, ok := e.Args[1].(*ir.Builtin); ok && listed.Op == ir.Set {
			for _, member := range listed.Args {
				other := t.whole(member)
				t.agree(e, of, other)
				t.x.numbers.equated(of, other)
			}
		}
		return boolean()
	}
	return t.operation(e)
}

// operation infers the type of a built-in operator that reads all of its arguments.
func (t *typer) operation(e *ir.Builtin) *govalue.Type {
	var first *govalue.Type
	var args []*govalue.Type
	for _, arg := range e.Args {
		of := t.whole(arg)
		switch e.Op {
		case ir.And, ir.Or, ir.Not, ir.Implies, ir.Equiv:
			t.agree(arg, of, boolean())
		case ir.SubsetEq, ir.Cap, ir.Minus:
			t.agree(e, first, of)
		}
		first = cmp.Or(first, of)
		args = append(args, of)
	}
	if of := builtinResult(e.Op, args); of != nil && !t.lax {
		return of
	}
	switch e.Op {
	case ir.Set:
		return setOf(first)
	case ir.Tuple:
		return &govalue.Type{Kind: machine.SequenceValue, Elem: first}
	case ir.Cup, ir.Cap, ir.Minus:
		return first
	}
	return nil
}

// builtinResult returns the types of the built-in operators of which a lax check knows less.
func builtinResult(op ir.Op, args []*govalue.Type) *govalue.Type {
	switch op {
	case ir.Set:
		return &govalue.Type{Kind: machine.SetValue, Elem: cmp.Or(args...), Members: args}
	case ir.Tuple:
		return &govalue.Type{Kind: machine.SequenceValue, Elem: cmp.Or(args...), Members: args}
	case ir.If:
		return &govalue.Type{Opaque: true, Shapes: args[1:]}
	case ir.PowerSet:
		return setOf(args[0])
	case ir.Union:
		return elemOf(args[0])
	case ir.Booleans:
		return setOf(boolean())
	case ir.And, ir.Or, ir.Not, ir.Implies, ir.Equiv, ir.SubsetEq:
		return boolean()
	}
	return nil
}

func (t *typer) domain(e ir.Expr) *govalue.Type {
	switch of := t.infer(e); {
	case is(of, machine.FunctionValue):
		return setOf(of.Key)
	case is(of, machine.BagValue):
		return setOf(of.Elem)
	case is(of, machine.SequenceValue):
		return setOf(t.position)
	case is(of, machine.ArrayValue):
		return setOf(number())
	default:
		of.Use()
		return nil
	}
}

func (t *typer) index(e *ir.Builtin) (part *govalue.Type) {
	of := t.infer(e.Args[0])
	var name string
	if literal, ok := e.Args[1].(*ir.Literal); ok {
		name, _ = literal.Value.(string)
	}
	switch dotted := !strings.HasSuffix(e.Pos().Text(), "]"); {
	case !known(of):
		if !dotted {
			t.whole(e.Args[1])
		}
		return nil
	case of.Kind == machine.RecordValue:
		if fields := of.FieldNames(); !slices.Contains(fields, name) {
			hint := cmp.Or(source.Suggest(name, fields), "; the fields are "+strings.Join(fields, ", "))
			panic(source.Errorf(e.Pos(), "there is no such field%s", hint))
		}
		part = of.Field(name)
	case dotted && of.Words != nil:
		node := e.Args[0].Pos().Text()
		panic(source.Errorf(e.Pos(), "%s has no fields%s", node, t.x.vocabulary.ownerHint(node, of, name)))
	case of.Kind == machine.AtomValue || of.Kind == machine.SetValue || dotted:
		panic(source.Errorf(e.Pos(), "%s is %s, and has no such part", e.Args[0].Pos().Text(), of))
	default:
		domain, index := t.domain(e.Args[0]), t.whole(e.Args[1])
		suggestNodeName(e.Args[0], e.Args[1], domain.Elem)
		t.agree(e, domain.Elem, index)
		t.x.numbers.indexed(of, index)
		if literal, ok := e.Args[1].(*ir.Literal); ok && literal.Value == int64(0) && of.Kind == machine.SequenceValue {
			panic(source.Errorf(e.Pos(), "the indexes of a sequence begin at 1"))
		}
		part = of.Elem
		if !of.Fixed() {
			t.partial[e] = of
		}
		if of.Kind == machine.BagValue {
			part = number()
		}
	}
	if part != nil {
		part.Enter()
	}
	return part.Shape()
}

// compare checks a = b or a # b.
func (t *typer) compare(e *ir.Builtin) {
	a := t.whole(e.Args[0])
	if v, ok := e.Args[1].(*ir.VarRef); ok && known(a) && slices.Contains(a.Words, v.Var.Name) {
		e.Args[1] = &ir.Literal{Node: v.Node, Value: v.Var.Name} // as in role = leader, where leader is also a variable
	}
	b := t.whole(e.Args[1])
	if t.assigns { // Write checks the value, and accepts more than could be compared
		return
	}
	t.x.numbers.equated(a, b)
	if is(a, machine.ArrayValue) && is(b, machine.SequenceValue) {
		e.Args[0] = t.call("_Sequence", e.Args[0])
		a, b = a.Elem, b.Elem
	}
	t.agree(e, a, b)
	if e.Op == ir.Eq && !readsState(e.Args[1]) {
		t.guard(e)
	}
}

func readsState(e ir.Expr) (reads bool) {
	ir.Reach(e, func(part ir.Expr) bool {
		_, variable := part.(*ir.VarRef)
		reads = reads || variable
		return !reads
	})
	return reads
}

// guard makes log[3].term = 2 false if there is no third entry. Any other use of a missing element stays an error,
// since users may mean either answer.
func (t *typer) guard(equation *ir.Builtin) {
	conjuncts := []ir.Expr{new(*equation)}
	for e, ok := equation.Args[0].(*ir.Builtin); ok && e.Op == ir.Index; e, ok = e.Args[0].(*ir.Builtin) {
		if t.partial[e] != nil {
			conjuncts = append(conjuncts, t.exists(e))
		}
	}
	if len(conjuncts) > 1 {
		slices.Reverse(conjuncts)
		equation.Op, equation.Args = ir.And, conjuncts
	}
}

// exists returns the condition that an indexing selects an element. Its evaluation fails for an index before the
// first, since the user may be counting from 0. Only s[Len(s)] clearly means the last element, if any.
func (t *typer) exists(e *ir.Builtin) ir.Expr {
	collection, index := e.Args[0], e.Args[1]
	length, applied := index.(*ir.Apply)
	last := applied && length.Def.Name == "Len" && length.Args[0].Pos().Text() == collection.Pos().Text()
	if t.lax || last || !is(t.partial[e], machine.SequenceValue, machine.ArrayValue) {
		return builtin(ir.In, index, builtin(ir.Domain, collection))
	}
	first := &ir.Literal{Node: e.Node, Value: int64(1)}
	if is(t.partial[e], machine.ArrayValue) {
		first.Value = int64(0)
	}
	return t.call("_Has", collection, index, first)
}
