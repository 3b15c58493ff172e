package temporal

import (
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// atom is a state predicate or an action <<A>>_v. So every atom about steps is false for a stuttering step.
type atom struct {
	machine.Atom
	e ir.Expr
	// Of <<A>>_v.
	action, sub ir.Expr
	enabled     *atom // ENABLED <<A>>_v, if some formula has it
	mapped      bool  // that ENABLED is about the variables of an instance
}

// translator turns temporal formulas into those of package ltl, whose atoms are positions in its list.
type translator struct {
	*expander
	atoms   []*atom
	numbers map[string]int // by key
}

// fault carries an error out of a translation.
type fault struct{ error }

func must[T any](v T, err error) T {
	if err != nil {
		panic(fault{err})
	}
	return v
}

// catch, deferred, recovers a fault.
func catch(err *error) {
	switch cause := recover().(type) {
	case nil:
	case fault:
		*err = cause.error
	default:
		panic(cause)
	}
}

// atom returns the atom of a closed expression. Equal expressions share one.
func (x *translator) atom(e ir.Expr, text string, ofSteps bool) (*atom, *ltl.Formula) {
	key := keyOf(e)
	k, known := x.numbers[key]
	if !known {
		a := &atom{Atom: machine.Atom{Name: text}, e: e}
		if ofSteps {
			a.Step = must(x.ev.Step(e))
		} else {
			a.Holds = must(x.ev.State(e))
		}
		k = len(x.atoms)
		x.numbers[key], x.atoms = k, append(x.atoms, a)
	}
	return x.atoms[k], named(ltl.Prop(k), text)
}

// angle returns the atom <<action>>_sub. Both are within the LETs of t.
func (x *translator) angle(t term, action, sub ir.Expr, text string) (*atom, *ltl.Formula) {
	a, f := x.atom(t.with(builtin(ir.Angle, action, sub)).closed(), text, true)
	a.action, a.sub = t.with(action).closed(), t.with(sub).closed()
	return a, f
}

// fair returns the atoms ENABLED <<A>>_v and <<A>>_v of WF_v(A) or SF_v(A).
func (x *translator) fair(t term) (enabled, taken *ltl.Formula) {
	e := t.e.(*ir.Fair)
	text := "<<" + t.with(e.Action).text() + ">>_" + t.with(e.Sub).operand()
	step, taken := x.angle(t, e.Action, e.Sub, text)
	guard := &ir.Enabled{Node: e.Node, Action: builtin(ir.Angle, e.Action, e.Sub), Over: e.Over}
	step.enabled, enabled = x.atom(t.with(guard).closed(), "ENABLED "+text, false)
	step.mapped = len(e.Over) > 0
	return enabled, taken
}

func named(f *ltl.Formula, text string) *ltl.Formula {
	g := *f
	g.Text = text
	return &g
}

func truth(is bool) *ltl.Formula {
	if is {
		return named(ltl.Join(ltl.And, nil), "TRUE")
	}
	return named(ltl.Join(ltl.Or, nil), "FALSE")
}

func isTruth(f *ltl.Formula, is bool) bool {
	if !is && f.Op == ltl.Not {
		return f.L.Op == ltl.True
	}
	return is && f.Op == ltl.True
}

// formula translates a term. Every conjunct of the result has a text.
func (x *translator) formula(t term) *ltl.Formula {
	t = must(x.unfold(t))
	switch x.Level(t.e) {
	case ir.TemporalLevel:
		f := x.temporal(t)
		if f.Text == "" {
			f = named(f, t.located())
		}
		return f
	case ir.ActionLevel:
		panic(fault{notTemporal(t)})
	}
	value, known, err := x.constant(t)
	if must(known, err) {
		return truth(value)
	}
	_, f := x.atom(t.closed(), t.text(), false)
	return f
}

func (x *translator) temporal(t term) *ltl.Formula {
	switch e := t.e.(type) {
	case *ir.Refused:
		panic(fault{e.Err})
	case *ir.Fair:
		enabled, taken := x.fair(t)
		disabled := ltl.Box(ltl.Diamond(ltl.Negate(enabled)))
		if e.Strong {
			disabled = ltl.Diamond(ltl.Box(ltl.Negate(enabled)))
		}
		return ltl.Either(disabled, ltl.Box(ltl.Diamond(taken)))
	case *ir.Binder:
		if e.Kind == ir.ForAll {
			return x.junction(ltl.And, must(x.instances(t)))
		}
		if e.Kind == ir.Exists {
			return x.junction(ltl.Or, must(x.instances(t)))
		}
	case *ir.Case:
		return x.conditional(t)
	case *ir.Builtin:
		if f := x.operator(t, e); f != nil {
			return f
		}
	}
	panic(fault{source.Unsupported(t.e.Pos(), "the temporal formula "+t.text())})
}

// operator returns nil if the operator does not apply to temporal formulas.
func (x *translator) operator(t term, e *ir.Builtin) *ltl.Formula {
	switch e.Op {
	case ir.And, ir.Or:
		var parts []term
		for _, a := range e.Args {
			parts = append(parts, t.with(a))
		}
		if e.Op == ir.And {
			return x.junction(ltl.And, parts)
		}
		return x.junction(ltl.Or, parts)
	case ir.Not:
		return ltl.Negate(x.formula(t.arg(0)))
	case ir.Implies:
		switch p := x.formula(t.arg(0)); {
		case isTruth(p, false):
			return truth(true)
		case isTruth(p, true):
			return x.formula(t.arg(1))
		default:
			return ltl.Either(ltl.Negate(p), x.formula(t.arg(1)))
		}
	case ir.Equiv:
		p, q := x.formula(t.arg(0)), x.formula(t.arg(1))
		return ltl.Either(ltl.Both(p, q), ltl.Both(ltl.Negate(p), ltl.Negate(q)))
	case ir.If:
		return x.conditional(t)
	case ir.LeadsTo:
		return ltl.Box(ltl.Either(ltl.Negate(x.formula(t.arg(0))), ltl.Diamond(x.formula(t.arg(1)))))
	case ir.Always:
		return x.always(t.arg(0))
	case ir.Eventually:
		body := t.arg(0)
		if x.Level(body.e) != ir.ActionLevel {
			return ltl.Diamond(x.formula(body))
		}
		body = must(x.subscripted(body, ir.Angle))
		_, f := x.angle(body, body.arg(0).e, body.arg(1).e, body.text())
		return ltl.Diamond(f)
	}
	return nil
}

// always translates []body.
func (x *translator) always(body term) *ltl.Formula {
	if x.Level(body.e) == ir.ActionLevel { // [A]_v is ~<<~A>>_v
		body = must(x.subscripted(body, ir.Square))
		_, f := x.angle(body, builtin(ir.Not, body.arg(0).e), body.arg(1).e, "~"+body.text())
		return ltl.Box(ltl.Negate(f))
	}
	parts := x.formula(body).Conjuncts()
	if len(parts) == 1 {
		return ltl.Box(parts[0])
	}
	for k, f := range parts {
		parts[k] = named(ltl.Box(f), "[]("+f.Text+")")
	}
	return ltl.Join(ltl.And, parts)
}

// junction translates a conjunction or a disjunction. It stops at a constant operand that decides it, because the
// later operands may be undefined then.
func (x *translator) junction(op ltl.Op, parts []term) *ltl.Formula {
	var fs []*ltl.Formula
	for _, t := range parts {
		switch f := x.formula(t); {
		case isTruth(f, op == ltl.Or):
			return f
		case !isTruth(f, op == ltl.And):
			fs = append(fs, f)
		}
	}
	return ltl.Join(op, fs)
}

// conditional translates an IF or a CASE. As in TLC, a CASE has the value of its first branch that applies.
func (x *translator) conditional(t term) *ltl.Formula {
	guards, values := branches(t.e)
	if values[len(guards)] == nil {
		panic(fault{unsupported(t.e, "a CASE of temporal formulas whose conditions depend on the state", "add OTHER")})
	}
	f := x.formula(t.with(values[len(guards)]))
	for k := len(guards) - 1; k >= 0; k-- {
		guard := x.formula(t.with(guards[k]))
		f = ltl.Either(ltl.Both(guard, x.formula(t.with(values[k]))), ltl.Both(ltl.Negate(guard), f))
	}
	return f
}

// export returns a formula in terms of the atoms of a machine.
func (x *translator) export(f *ltl.Formula) machine.Formula {
	var renumber func(f *ltl.Formula, atoms *machine.Atoms) *ltl.Formula
	renumber = func(f *ltl.Formula, atoms *machine.Atoms) *ltl.Formula {
		if f == nil {
			return nil
		}
		if f.Op == ltl.Atom {
			return named(atoms.Prop(&x.atoms[f.Atom].Atom), f.Text)
		}
		return &ltl.Formula{Op: f.Op, L: renumber(f.L, atoms), R: renumber(f.R, atoms), Text: f.Text}
	}
	return func(atoms *machine.Atoms) *ltl.Formula { return renumber(f, atoms) }
}
