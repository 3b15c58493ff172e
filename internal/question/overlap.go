package question

// This file decides whether values of two types can be equal.

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// agree fails unless values of two types can be equal.
func (t *typer) agree(at ir.Expr, a, b *govalue.Type) {
	if expected, member := misfit(a, b); member != nil && overlap(a, b) {
		a, b = expected, member
	}
	if overlap(a, b) {
		return
	}
	hint := ""
	if is(a, machine.RecordValue) || is(a.Elem, machine.RecordValue) {
		hint = "; compare single fields, or use an operator that list shows"
	} else if is(a, machine.FunctionValue) && known(a.Key.Shape()) {
		hint = "; compare single elements, whose index is " + a.Key.String()
	}
	panic(source.Errorf(at.Pos(), "%s does not match %s%s", a, b, hint))
}

func overlap(a, b *govalue.Type) bool {
	mayBeNil := func(t *govalue.Type) bool { return t.Optional || slices.Contains(t.Words, govalue.Nil) }
	switch {
	case a != nil && a.Shapes != nil:
		return slices.ContainsFunc(a.Shapes, func(shape *govalue.Type) bool { return overlap(shape, b) })
	case b != nil && b.Shapes != nil:
		return slices.ContainsFunc(b.Shapes, func(shape *govalue.Type) bool { return overlap(a, shape) })
	case !known(a) || !known(b) || (a.Optional || b.Optional) && mayBeNil(a) && mayBeNil(b):
		return true
	case a.Kind == machine.AtomValue && b.Kind == machine.AtomValue:
		return atomsOverlap(a, b)
	case a.Kind == machine.RecordValue && b.Kind == machine.RecordValue:
		differs := func(f govalue.Field) bool {
			return !slices.Contains(b.FieldNames(), f.Name) || !overlap(f.Type, b.Field(f.Name))
		}
		return len(a.Fields) == len(b.Fields) && !slices.ContainsFunc(a.Fields, differs)
	case b.Kind == machine.FunctionValue && a.Kind != b.Kind:
		return overlap(b, a)
	case a.Kind == machine.FunctionValue && is(b, machine.SequenceValue, machine.ArrayValue):
		return b.Elem == nil || overlap(a.Key, number()) && overlap(a.Elem, b.Elem)
	}
	return a.Kind == b.Kind && overlap(a.Key, b.Key) && overlap(a.Elem, b.Elem)
}

func atomsOverlap(a, b *govalue.Type) bool {
	sampled := a.Unseen != nil || b.Unseen != nil
	literals := len(a.Words) == 1 && len(b.Words) == 1 && !sampled // as for the members of {s1, s2}
	shared := intersect(slices.Concat(a.Words, a.Unseen), slices.Concat(b.Words, b.Unseen))
	anyWord := a.AnyWord && !b.Booleans || b.AnyWord && !a.Booleans
	return literals || shared || anyWord || a.Numbers && b.Numbers || a.Booleans && b.Booleans
}

func intersect(a, b []string) bool {
	return slices.ContainsFunc(a, func(word string) bool { return slices.Contains(b, word) })
}

// misfit returns a member that b lists and a cannot have, and what a has in its place. Both are nil if there is none.
func misfit(a, b *govalue.Type) (expected, member *govalue.Type) {
	if !known(a) || !known(b) || a.Kind != b.Kind {
		return nil, nil
	}
	for k, member := range b.Members {
		expected = a.Elem
		if a.Kind == machine.SequenceValue && k < len(a.Members) {
			expected = a.Members[k]
		}
		if !overlap(expected, member) {
			return expected, member
		}
	}
	return nil, nil
}

// suggestNodeName fails if a number stands for a node that has a name with that number, as in server[1] for server[s1].
func suggestNodeName(function, index ir.Expr, domain *govalue.Type) {
	literal, isLiteral := index.(*ir.Literal)
	if !isLiteral || !known(domain) || domain.Numbers {
		return
	}
	n, isNumber := literal.Value.(int64)
	numbered := func(name string) bool { return strings.TrimLeftFunc(name, unicode.IsLetter) == fmt.Sprint(n) }
	if k := slices.IndexFunc(domain.Words, numbered); isNumber && k >= 0 {
		panic(source.Errorf(index.Pos(), "the index must be a name; did you mean %s[%s]?",
			function.Pos().Text(), domain.Words[k]))
	}
}
