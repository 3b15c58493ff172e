package smt

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// isConstant reports whether d is a declared constant, has a fixed value, or is CHOOSE x : x \notin S.
func (p *plan) isConstant(d *ir.Def) bool {
	if d.Body == nil || p.fixed[d] != nil {
		return true
	}
	choice, ok := d.Body.(*ir.Binder)
	if !ok || choice.Kind != ir.Choose || choice.Bounds[0].Set != nil || len(d.Params) > 0 || d.Nested {
		return false
	}
	outside, ok := choice.Body.(*ir.Builtin)
	return ok && outside.Op == ir.NotIn && refersTo(outside.Args[0], choice.Bounds[0].Params[0]) &&
		p.analysis.Level(outside) == ir.ConstantLevel
}

func refersTo(e ir.Expr, p *ir.Param) bool {
	ref, ok := e.(*ir.ParamRef)
	return ok && ref.Param == p
}

func applies(e ir.Expr, d *ir.Def) bool {
	a, ok := e.(*ir.Apply)
	return ok && a.Def == d
}

// conjuncts calls visit with the conjuncts of e, through definitions.
func (t *translator) conjuncts(e ir.Expr, env *binding, visit func(ir.Expr, *binding)) {
	e, env = t.unfolded(e, env)
	if b, ok := e.(*ir.Builtin); ok && b.Op == ir.And {
		for _, x := range b.Args {
			t.conjuncts(x, env, visit)
		}
		return
	}
	visit(e, env)
}

// typing returns the set in which a formula x \in S or x \subseteq S puts x.
func (t *translator) typing(b *ir.Builtin, env *binding, f *frame) (*set, term) {
	s, bad := t.evalSet(b.Args[1], env, f)
	if b.Op == ir.SubsetEq {
		s = t.powerSet(s)
	}
	return s, bad
}

// relation returns e if it is x \in S or x \subseteq S.
func relation(e ir.Expr) *ir.Builtin {
	if b, ok := e.(*ir.Builtin); ok && (b.Op == ir.In || b.Op == ir.SubsetEq) {
		return b
	}
	return nil
}

// constant returns the value of a constant: the fixed one, or else an unknown of the type that an assumption states,
// or else of the type that its use suggests.
func (t *translator) constant(d *ir.Def) value {
	if v, seen := t.constants[d]; v != nil {
		return *v
	} else if seen {
		t.refuse("the circular assumption about " + d.Name)
	}
	if len(d.Params) > 0 {
		t.refuse("the constant operator " + d.Name)
	}
	t.constants[d] = nil
	var v value
	if e := t.fixed[d]; e != nil {
		v = t.eval(e, nil, &frame{})
		t.premises.add(premise{def: d, fixed: e})
		if text := t.show(v, &model{})(); text != d.Name {
			t.notes[d] = d.Name + " = " + text + "."
		}
	} else if d.Body != nil {
		v = t.outsider(d.Name, d)
	} else if assumed := t.assumed(d); assumed != nil {
		v = *assumed
	} else {
		v = t.inferred(d)
	}
	t.constants[d] = &v
	return v
}

// outsider returns the value of d, which lies outside all constant sets. If d is nil, it is the model value itself.
func (t *translator) outsider(name string, d *ir.Def) value {
	if !slices.Contains(t.lone, name) {
		t.lone = append(t.lone, name)
	}
	h := head{loneKind, name}
	t.premises.add(premise{def: d, head: h})
	return (&shape{head: h}).value()
}

// assumed looks for c \in S, c \subseteq S, c = e and \A x \in c : x \subseteq S among the assumptions.
func (t *translator) assumed(d *ir.Def) (v *value) {
	usable := func(e ir.Expr) bool {
		return v == nil && !mentions(e, map[*ir.Def]bool{}, func(c *ir.Def) bool {
			known, seen := t.constants[c]
			return seen && known == nil
		})
	}
	for _, a := range t.spec.Assumes {
		t.conjuncts(a.Body, nil, func(e ir.Expr, env *binding) {
			if b := relation(e); b != nil && applies(b.Args[0], d) && usable(b.Args[1]) {
				s, bad := t.typing(b, env, &frame{})
				v = new(t.pick(s, t.fresh(d.Name), nil).unless(bad))
			}
			if b, ok := e.(*ir.Builtin); ok && b.Op == ir.Eq && applies(b.Args[0], d) && usable(b.Args[1]) {
				v = new(t.eval(b.Args[1], env, &frame{}))
			}
			q, ok := e.(*ir.Binder)
			if !ok || q.Kind != ir.ForAll || len(q.Bounds) > 1 || q.Bounds[0].Tuple || !applies(q.Bounds[0].Set, d) {
				return
			}
			x := q.Bounds[0].Params[0]
			t.conjuncts(q.Body, env.with(x, undefined), func(e ir.Expr, env *binding) {
				if b := relation(e); b != nil && refersTo(b.Args[0], x) && usable(b.Args[1]) {
					s, bad := t.typing(b, env, &frame{})
					v = new(t.unknownSet(s.elem, t.fresh(d.Name), nil).value().unless(bad))
				}
			})
		})
	}
	return v
}

// mentions reports whether e depends on a definition that satisfies p.
func mentions(e ir.Expr, seen map[*ir.Def]bool, p func(*ir.Def) bool) (found bool) {
	if a, ok := e.(*ir.Apply); ok && !seen[a.Def] {
		seen[a.Def] = true
		found = p(a.Def) || a.Def.Body != nil && mentions(a.Def.Body, seen, p)
	}
	ir.Children(e, func(x ir.Expr) { found = found || mentions(x, seen, p) })
	return found
}

func (t *translator) inferred(d *ir.Def) value {
	k, used := t.uses[d]
	if !used {
		t.at = d.At
		t.fail("cannot infer the type of constant %s; add an ASSUME that gives it, such as %[1]s \\in Nat, "+
			"%[1]s \\in Node or %[1]s \\subseteq Node", d.Name)
	}
	switch k {
	case setKind:
		t.carriers = append(t.carriers, d.Name)
		t.premises.add(premise{def: d, head: head{atomKind, d.Name}})
		return t.scalars(head{atomKind, d.Name}, always).value()
	case loneKind:
		return t.outsider(d.Name, d)
	}
	t.premises.add(premise{def: d, head: head{kind: k}})
	t.notes[d] = d.Name + " is " + map[kind]string{integerKind: "an integer", booleanKind: "a Boolean"}[k] + "."
	return t.unknown(typ{{head: head{kind: k}}}, t.fresh(d.Name), nil)
}

// inferUses finds the constants that are used as sets, numbers or Booleans, and those of which an assumption says
// only that they are outside a set. A wrong guess is harmless, because each becomes one of the Premises.
func inferUses(spec *ir.Spec) map[*ir.Def]kind {
	uses := map[*ir.Def]kind{}
	mark := func(k kind, list ...ir.Expr) {
		for _, e := range list {
			a, ok := e.(*ir.Apply)
			for ok && len(a.Args) == 0 && a.Def.Body != nil && !a.Def.Recursive {
				a, ok = a.Def.Body.(*ir.Apply)
			}
			if ok && a.Def.Body == nil {
				if old, seen := uses[a.Def]; !seen || old == loneKind {
					uses[a.Def] = k
				}
			}
		}
	}
	var walk func(e ir.Expr)
	assuming := false
	walk = func(e ir.Expr) {
		switch e := e.(type) {
		case *ir.Binder:
			for _, b := range e.Bounds {
				mark(setKind, b.Set)
			}
		case *ir.Record:
			if e.Set {
				mark(setKind, e.Values...)
			}
		case *ir.Apply:
			if m := e.Def.Module; e.Def.Library && (m == "Naturals" || m == "Integers") {
				mark(integerKind, e.Args...)
			} else if e.Def.Library && (m == "FiniteSets" || e.Def.Name == "Seq" || e.Def.Name == "SetToBag") {
				mark(setKind, e.Args...)
			}
		case *ir.Builtin:
			switch e.Op {
			case ir.In, ir.NotIn:
				if mark(setKind, e.Args[1]); assuming && e.Op == ir.NotIn {
					mark(loneKind, e.Args[0])
				}
			case ir.SubsetEq, ir.Cup, ir.Cap, ir.Minus, ir.PowerSet, ir.Product, ir.Functions:
				mark(setKind, e.Args...)
			case ir.And, ir.Or, ir.Not, ir.Implies, ir.Equiv:
				mark(booleanKind, e.Args...)
			case ir.If:
				mark(booleanKind, e.Args[0])
			}
		}
		ir.Children(e, walk)
	}
	for _, d := range spec.Defs {
		if d.Body != nil && !d.Library {
			walk(d.Body)
		}
	}
	assuming = true
	for _, a := range spec.Assumes {
		walk(a.Body)
	}
	return uses
}

// assumptions returns what the translation so far assumes about the constants.
func (t *translator) assumptions() (list []string) {
	if len(t.carriers) == 1 {
		list = append(list, t.carriers[0]+" is a finite, non-empty set of model values.")
	} else if len(t.carriers) > 1 {
		list = append(list, text.Series(t.carriers, "and")+" are finite, non-empty, disjoint sets of model values.")
	}
	outside := ""
	if len(t.carriers) > 0 {
		outside = " outside " + strings.Join(t.carriers, " \\cup ")
	}
	if len(t.lone) == 1 {
		list = append(list, t.lone[0]+" is a model value"+outside+".")
	} else if len(t.lone) > 1 {
		list = append(list, text.Series(t.lone, "and")+" are distinct model values"+outside+".")
	}
	var notes []string
	for _, note := range t.notes {
		notes = append(notes, note)
	}
	slices.Sort(notes)
	list = append(list, slices.Compact(notes)...)
	if len(t.spec.Assumes) > 0 {
		list = append(list, fmt.Sprintf("The constants satisfy the ASSUME statements of module %s.", t.spec.Name))
	}
	return list
}
