package smt

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

// frame gives the variables their values. It does not change: an assignment makes a new one.
type frame struct {
	vars []*value // nil for a variable that has no value yet
	next *frame
	memo map[*ir.Def]value
}

// binding is a list that gives parameters, and the definitions of a LET, their meanings.
type binding struct {
	key   any // an *ir.Param or an *ir.Def
	outer *binding
	// Either value is fixed and expr is nil, or value remembers what expr, in env, is in the frame.
	expr  ir.Expr
	env   *binding
	frame *frame
	value value
}

func (b *binding) with(p *ir.Param, v value) *binding { return &binding{key: p, outer: b, value: v} }

func (b *binding) find(key any) *binding {
	for b != nil && b.key != key {
		b = b.outer
	}
	return b
}

// enter returns the bindings for the body of d, which is defined in home and applied in caller.
func enter(d *ir.Def, home *binding, args []ir.Expr, caller *binding) *binding {
	if !d.Nested {
		home = nil
	}
	for i, p := range d.Params {
		home = &binding{key: p, outer: home, expr: args[i], env: caller}
	}
	return home
}

// unfold replaces a name with its definition, or returns a nil expression.
func (t *translator) unfold(e ir.Expr, env *binding) (ir.Expr, *binding) {
	switch e := e.(type) {
	case *ir.Mapped:
		return e.Expr, env
	case *ir.Let:
		for _, d := range e.Defs {
			if len(d.Params) == 0 && !d.Recursive {
				env = &binding{key: d, outer: env, expr: d.Body, env: env}
			}
		}
		return e.Body, env
	case *ir.ParamRef:
		b := env.find(e.Param)
		if op, isOperator := b.expr.(*ir.Operator); isOperator {
			if !t.transparent(op.Def) {
				t.refuse("the operator " + op.Def.Name + " as an argument")
			}
			return op.Def.Body, enter(op.Def, b.env, e.Args, env)
		}
		return b.expr, b.env
	case *ir.Apply:
		if t.transparent(e.Def) {
			return e.Def.Body, enter(e.Def, env, e.Args, env)
		}
	}
	return nil, nil
}

// unfolded applies unfold as often as it can.
func (t *translator) unfolded(e ir.Expr, env *binding) (ir.Expr, *binding) {
	for {
		body, inner := t.unfold(e, env)
		if body == nil {
			return e, env
		}
		e, env = body, inner
	}
}

func (t *translator) test(e ir.Expr, env *binding, f *frame) truth {
	defer t.locate(e)()
	return t.asTruth(t.eval(e, env, f))
}

func (t *translator) evalSet(e ir.Expr, env *binding, f *frame) (*set, term) {
	defer t.locate(e)()
	s, bad := t.asSet(t.eval(e, env, f))
	return t.traced(s, e), bad
}

// locate makes e the position of faults, until its result is called.
func (t *translator) locate(e ir.Expr) func() {
	outer := t.at
	t.at = e.Pos()
	return func() { t.at = outer }
}

func (t *translator) evalAll(list []ir.Expr, env *binding, f *frame) []value {
	out := make([]value, len(list))
	for i, e := range list {
		out[i] = t.eval(e, env, f)
	}
	return out
}

func (t *translator) force(b *binding, f *frame) value {
	if b.expr != nil && b.frame != f {
		b.value = t.eval(b.expr, b.env, f)
		b.frame = f
	}
	return b.value
}

func (t *translator) eval(e ir.Expr, env *binding, f *frame) value {
	t.spend()
	defer t.locate(e)()
	switch e := e.(type) {
	case *ir.Literal:
		return t.literal(e.Value)
	case *ir.VarRef:
		if i := e.Var.Index; i >= 0 && i < len(f.vars) && f.vars[i] != nil {
			return *f.vars[i]
		}
		t.refuse("reading " + e.Var.Name + " before a conjunct gives it a value")
	case *ir.ParamRef:
		if len(e.Args) == 0 {
			return t.force(env.find(e.Param), f)
		}
	case *ir.Apply:
		return t.apply(e, env, f)
	case *ir.Builtin:
		return t.builtin(e, env, f)
	case *ir.Binder:
		return t.binder(e, env, f)
	case *ir.Record:
		return t.record(e, env, f)
	case *ir.Except:
		v := t.eval(e.Base, env, f)
		for _, u := range e.Updates {
			v = t.except(v, t.evalAll(u.Path, env, f), func(old value) value {
				if use, _ := t.analysis.Info(u.Value).Use(u.Old); use.Primed {
					t.refuse("a primed @")
				}
				return t.eval(u.Value, env.with(u.Old, old), f)
			})
		}
		return v
	case *ir.Case:
		return t.cases(e, env, f)
	case *ir.Enabled:
		t.refuse("ENABLED")
	case *ir.Refused:
		panic(e.Err)
	}
	body, inner := t.unfold(e, env)
	if body == nil {
		t.refuse("a temporal formula")
	}
	return t.eval(body, inner, f)
}

func (t *translator) literal(x any) value {
	switch x := x.(type) {
	case bool:
		return formula(exactly(boolTerm(x)))
	case int64:
		return intShape(numeral(x)).value()
	case string:
		return stringShape(x).value()
	case ir.ModelValue:
		return t.outsider(string(x), nil)
	case *guess:
		return t.typeSet(x.of, x.finite).value()
	}
	t.refuse("a value from a configuration")
	return undefined
}

func (t *translator) apply(e *ir.Apply, env *binding, f *frame) value {
	d := e.Def
	switch {
	case t.isConstant(d):
		return t.constant(d)
	case d.Recursive:
		t.refuse("the recursive definition " + d.Name)
	case !t.transparent(d):
		return t.library(e, env, f)
	case len(d.Params) > 0:
	case d.Nested:
		if b := env.find(d); b != nil {
			return t.force(b, f)
		}
	default:
		v, known := f.memo[d]
		if !known {
			v = t.eval(d.Body, nil, f)
			if t.bounds[d] && t.size == 0 && len(v.alts) == 1 && v.alts[0].kind == setKind && v.alts[0].set.size != "" {
				interval := *v.alts[0].set
				interval.listed, interval.items = false, nil
				v = interval.value().unless(v.bad, not(v.alts[0].guard))
			}
			if f.memo == nil {
				f.memo = map[*ir.Def]value{}
			}
			f.memo[d] = v
		}
		return v
	}
	return t.eval(d.Body, enter(d, env, e.Args, env), f)
}

func (t *translator) record(e *ir.Record, env *binding, f *frame) value {
	fields := slices.Sorted(slices.Values(e.Fields))
	parts := make([]value, len(fields))
	for i, name := range fields {
		parts[i] = t.eval(e.Values[slices.Index(e.Fields, name)], env, f)
	}
	h := head{recordKind, strings.Join(fields, ",")}
	if !e.Set {
		return compound(h, parts)
	}
	sets, bad := t.asSets(parts)
	return t.product(h, sets).value().unless(bad)
}

func (t *translator) asSets(values []value) ([]*set, term) {
	sets, bad := make([]*set, len(values)), make([]term, len(values))
	for i, v := range values {
		sets[i], bad[i] = t.asSet(v)
	}
	return sets, or(bad...)
}

// cases is a CASE, which is undefined if two guards hold.
func (t *translator) cases(e *ir.Case, env *binding, f *frame) value {
	guards, earlier, bad := make([]term, len(e.Guards)), no, no
	for i, g := range e.Guards {
		c := t.test(g, env, f)
		guards[i], bad = c.must, or(bad, c.undefined(), and(earlier, c.must))
		earlier = or(earlier, c.must)
	}
	out := undefined
	if e.Other != nil && earlier != yes {
		out = t.eval(e.Other, env, f)
	}
	for i, g := range guards {
		if g != no {
			out = merge(g, t.eval(e.Values[i], env, f), out)
		}
	}
	return out.unless(bad)
}

// bind gives the identifiers of a bound their values.
func (t *translator) bind(b ir.Bound, x value, env *binding) *binding {
	if !b.Tuple {
		return env.with(b.Params[0], x)
	}
	for _, a := range x.alts {
		if a.head != tupleHead(len(b.Params)) {
			t.refuse("a tuple of identifiers that is bound to " + a.kind.String() + " of another form")
		}
	}
	for i, p := range b.Params {
		env = env.with(p, t.index(x, intShape(numeral(int64(i+1))).value()))
	}
	return env
}

func (t *translator) domain(b ir.Bound, env *binding, f *frame) (*set, term) {
	if b.Set == nil {
		t.refuse("an unbounded quantifier or CHOOSE")
	}
	return t.evalSet(b.Set, env, f)
}

// witness is \E bounds : body, with the body negated if that is asked for.
func (t *translator) witness(bounds []ir.Bound, body ir.Expr, negated bool, env *binding, f *frame) truth {
	if len(bounds) == 0 {
		if negated {
			return t.test(body, env, f).not()
		}
		return t.test(body, env, f)
	}
	s, bad := t.domain(bounds[0], env, f)
	return t.exists(s, func(x *shape) truth {
		return t.witness(bounds[1:], body, negated, t.bind(bounds[0], x.value(), env), f)
	}).unless(bad)
}

func (t *translator) binder(e *ir.Binder, env *binding, f *frame) value {
	switch e.Kind {
	case ir.Exists:
		return formula(t.witness(e.Bounds, e.Body, false, env, f))
	case ir.ForAll:
		return formula(t.witness(e.Bounds, e.Body, true, env, f).not())
	}
	sets, bad := make([]*set, len(e.Bounds)), make([]term, len(e.Bounds))
	for i, b := range e.Bounds {
		if b.Set != nil && slices.ContainsFunc(t.analysis.Info(b.Set).Free, func(u ir.Use) bool {
			return slices.ContainsFunc(e.Bounds[:i], func(c ir.Bound) bool { return slices.Contains(c.Params, u.Param) })
		}) {
			t.refuse("a bound that depends on an earlier one")
		}
		sets[i], bad[i] = t.domain(b, env, f)
	}
	s := sets[0]
	body := func(x *shape) value { return t.eval(e.Body, t.bind(e.Bounds[0], x.value(), env), f) }
	if len(sets) > 1 {
		h := tupleHead(len(sets))
		all := &ir.Builtin{Node: e.Node, Op: ir.Product}
		for _, b := range e.Bounds {
			all.Args = append(all.Args, b.Set)
		}
		s = t.traced(t.product(h, sets), all)
		body = func(x *shape) value {
			_, parts := t.components(x, h)
			inner := env
			for i, p := range parts {
				inner = t.bind(e.Bounds[i], p, inner)
			}
			return t.eval(e.Body, inner, f)
		}
	}
	switch e.Kind {
	case ir.Map:
		return t.image(s, body).unless(bad...)
	case ir.Function:
		result, partial := t.survey(s, body)
		return function(s, result, body).value().unless(append(bad, partial)...)
	}
	bad = append(bad, t.someOf(s, func(x *shape) term { return t.asTruth(body(x)).undefined() }))
	keep := func(x *shape) term { return t.asTruth(body(x)).must }
	if e.Kind == ir.Choose {
		return t.choose(s, keep).unless(bad...)
	}
	return filter(s, keep).value().unless(bad...)
}
