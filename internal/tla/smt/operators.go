package smt

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

func (t *translator) builtin(e *ir.Builtin, env *binding, f *frame) value {
	test := func(i int) truth { return t.test(e.Args[i], env, f) }
	switch e.Op {
	case ir.And, ir.Or, ir.Implies:
		var list []truth // of disjuncts
		for i := 0; i < len(e.Args) && (i == 0 || list[i-1].must != yes); i++ {
			if list = append(list, test(i)); e.Op == ir.And || e.Op == ir.Implies && i == 0 {
				list[i] = list[i].not()
			}
		}
		if e.Op == ir.And {
			for i := range list {
				list[i] = list[i].not()
			}
			return formula(all(list...))
		}
		return formula(some(list...))
	case ir.Not:
		return formula(test(0).not())
	case ir.Equiv:
		a, b := test(0), test(1)
		return formula(exactly(same(a.must, b.must)).unless(or(a.undefined(), b.undefined())))
	case ir.If:
		c := test(0)
		switch {
		case c.must == yes:
			return t.eval(e.Args[1], env, f)
		case c.may == no:
			return t.eval(e.Args[2], env, f)
		}
		return merge(c.must, t.eval(e.Args[1], env, f), t.eval(e.Args[2], env, f)).unless(c.undefined())
	case ir.Prime:
		return t.primed(e.Args[0], env, f)
	case ir.Unchanged:
		return formula(t.compare(t.primed(e.Args[0], env, f), t.eval(e.Args[0], env, f)))
	case ir.Strings:
		t.refuse("STRING")
	case ir.Square, ir.Angle, ir.Compose, ir.Always, ir.Eventually, ir.LeadsTo:
		t.refuse("a temporal or subscripted formula")
	}
	args := t.evalAll(e.Args, env, f)
	if t.origins != nil && e.Op == ir.Functions {
		from, bad := t.evalSet(e.Args[0], env, f)
		args[0] = from.value().unless(bad)
	}
	return t.strict(e.Op, args)
}

func (t *translator) primed(e ir.Expr, env *binding, f *frame) value {
	if f.next == nil {
		t.fail("expected a state predicate, found a primed expression")
	}
	return t.eval(e, env, f.next)
}

func (t *translator) compare(a, b value) truth {
	if len(a.alts) == 1 && len(b.alts) == 1 {
		if x, y := a.alts[0].shape, b.alts[0].shape; x.kind == y.kind && (x.counts != nil || y.counts != nil) &&
			(x.term.literal() || y.term.literal()) {
			return exactly(and(t.numbersInOrder(x, y), t.numbersInOrder(y, x))).unless(or(a.bad, b.bad))
		}
	}
	return exactly(t.equal(a, b)).unless(or(a.bad, b.bad))
}

// strict applies an operator that is undefined if an argument is.
func (t *translator) strict(op ir.Op, args []value) value {
	switch op {
	case ir.Eq:
		return formula(t.compare(args[0], args[1]))
	case ir.Ne:
		return formula(t.compare(args[0], args[1]).not())
	case ir.In, ir.NotIn:
		s, bad := t.asSet(args[1])
		in := exactly(s.contains(args[0])).unless(or(bad, args[0].bad))
		if op == ir.NotIn {
			in = in.not()
		}
		return formula(in)
	case ir.Booleans:
		return t.scalars(head{kind: booleanKind}, always).value()
	case ir.Set:
		var items []alt
		var bad []term
		for _, a := range args {
			items, bad = append(items, a.alts...), append(bad, a.bad)
		}
		return t.listOf(items).value().unless(bad...)
	case ir.Tuple:
		return compound(tupleHead(len(args)), args)
	case ir.Index:
		return t.index(args[0], args[1])
	case ir.Domain:
		return args[0].through(func(s *shape) value {
			if !s.kind.applicable() {
				return undefined
			}
			return t.asFunction(s).set.value()
		})
	}
	sets, bad := t.asSets(args)
	var s *set
	switch op {
	case ir.SubsetEq:
		return formula(exactly(t.subset(sets[0], sets[1])).unless(bad))
	case ir.Union:
		return t.unionOf(sets[0]).unless(bad)
	case ir.Cup:
		s = union(sets[0], sets[1])
	case ir.Cap:
		s = filter(sets[0], sets[1].has)
		s.finite = s.finite || sets[1].knownFinite()
	case ir.Minus:
		s = without(sets[0], sets[1])
	case ir.PowerSet:
		s = t.powerSet(sets[0])
	case ir.Product:
		s = t.product(tupleHead(len(sets)), sets)
	case ir.Functions:
		s = t.functions(sets[0], sets[1])
	default:
		t.refuse("this operator")
	}
	return s.value().unless(bad)
}

// definedInTLA lists the built-in modules whose definitions, other than placeholders, say what the operators do.
var definedInTLA = []string{"Functions", "FiniteSetsExt", "SequencesExt", "Quorum"}

// transparent reports whether an application of d means its body.
func (t *translator) transparent(d *ir.Def) bool {
	if d.Recursive || t.isConstant(d) {
		return false
	}
	_, placeholder := d.Body.(*ir.Literal)
	return !d.Library || !placeholder && slices.Contains(definedInTLA, d.Module)
}

// library applies an operator of a standard module.
func (t *translator) library(e *ir.Apply, env *binding, f *frame) value {
	name, exprs := e.Def.Name, e.Args[e.Def.InstanceParams:]
	var v *value
	if e.Def.Module == "Sequences" && name == "SelectSeq" {
		s, bad := t.asSequence(t.eval(exprs[0], env, f))
		return t.selectSeq(s, func(x value) truth {
			body, inner := t.applied(exprs[1], env, x)
			return t.test(body, inner, f)
		}).unless(bad)
	}
	if !slices.ContainsFunc(exprs, func(x ir.Expr) bool { _, is := x.(*ir.Operator); return is }) {
		switch e.Def.Module {
		case "Naturals", "Integers":
			v = t.numeric(name, t.evalAll(exprs, env, f))
			if name == ".." && t.analysis.Level(e) == ir.ConstantLevel && len(t.analysis.Info(e).Free) == 0 {
				t.addRange(v.alts[0].set)
			}
		case "FiniteSets":
			v = t.finiteSets(name, t.eval(exprs[0], env, f))
		case "Sequences":
			v = t.sequential(name, t.evalAll(exprs, env, f))
		case "Bags":
			v = t.bagOperator(name, t.evalAll(exprs, env, f))
		case "TLC":
			v = t.functional(name, exprs, env, f)
		}
	}
	if v == nil {
		t.refuse("the operator " + name + " of module " + e.Def.Module)
	}
	return *v
}

// applied returns the body of an operator argument, with a value for its only parameter.
func (t *translator) applied(e ir.Expr, env *binding, x value) (ir.Expr, *binding) {
	op, ok := e.(*ir.Operator)
	if !ok || !t.transparent(op.Def) || len(op.Def.Params) != 1 {
		t.refuse("this operator as an argument")
	}
	if !op.Def.Nested {
		env = nil
	}
	return op.Def.Body, env.with(op.Def.Params[0], x)
}

func (t *translator) numeric(name string, args []value) *value {
	n, bad := make([]*shape, len(args)), no
	for i, a := range args {
		var wrong term
		n[i], wrong = t.asInt(a)
		bad = or(bad, wrong)
	}
	relation := func(holds term) *value { return new(formula(exactly(holds).unless(bad))) }
	switch name {
	case "Int":
		return new(t.scalars(head{kind: integerKind}, always).value())
	case "Nat":
		return new(t.naturals().value())
	case "..":
		return new(t.interval(n[0].term, n[1].term).value().unless(bad))
	case "-.":
		return new(intShape(minus("0", n[0].term)).value().unless(bad))
	case "+", "-", "*":
		return new(intShape(arithmetic(name, n[0].term, n[1].term)).value().unless(bad))
	case "%", `\div`:
		op := map[string]string{"%": "mod", `\div`: "div"}[name]
		return new(intShape(arithmetic(op, n[0].term, n[1].term)).value().unless(bad, atMost(n[1].term, "0")))
	case `\leq`:
		return relation(t.numbersInOrder(n[0], n[1]))
	case `\geq`:
		return relation(t.numbersInOrder(n[1], n[0]))
	case "<":
		return relation(not(t.numbersInOrder(n[1], n[0])))
	case ">":
		return relation(not(t.numbersInOrder(n[0], n[1])))
	}
	return nil
}

func (t *translator) finiteSets(name string, arg value) *value {
	s, bad := t.asSet(arg)
	if name == "Cardinality" {
		return new(t.cardinality(s).unless(bad))
	}
	return new(formula(t.isFinite(s).unless(bad)))
}

func (t *translator) sequential(name string, args []value) *value {
	switch name {
	case "Seq":
		of, bad := t.asSet(args[0])
		return new(t.sequences(of).value().unless(bad))
	case "Append":
		return new(t.concat(args[0], compound(tupleHead(1), args[1:])))
	case `\o`:
		return new(t.concat(args[0], args[1]))
	}
	s, bad := t.asSequence(args[0])
	empty := same(s.term, "0")
	switch name {
	case "Len":
		return new(intShape(s.term).value().unless(bad))
	case "Head":
		return new(s.element("1").unless(bad, empty))
	case "Tail":
		return new(t.subSequence(s, "2", s.term).unless(bad, empty))
	case "SubSeq":
		from, badFrom := t.asInt(args[1])
		to, badTo := t.asInt(args[2])
		return new(t.subSequence(s, from.term, to.term).unless(bad, badFrom, badTo))
	}
	return nil
}

// functional applies :> and @@.
func (t *translator) functional(name string, exprs []ir.Expr, env *binding, f *frame) *value {
	if name != ":>" && name != "@@" {
		return nil
	}
	a, b := t.eval(exprs[0], env, f), t.eval(exprs[1], env, f)
	if name == ":>" {
		return new(function(t.listOf(a.alts), b.typ(), func(*shape) value { return b }).value().unless(a.bad, b.bad))
	}
	return new(a.through(func(g *shape) value {
		return b.through(func(h *shape) value {
			if !g.kind.applicable() || !h.kind.applicable() {
				return undefined
			}
			g, h := t.asFunction(g), t.asFunction(h)
			return function(union(g.set, h.set), join(g.result, h.result), func(x *shape) value {
				return merge(g.set.has(x), g.lookup(x), h.lookup(x))
			}).value()
		})
	}))
}
