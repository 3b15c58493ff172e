package resolve

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

// checkLevels runs the checks that were put off until all definitions are complete.
func (r *resolver) checkLevels() {
	var a ir.Analysis
	// In this order, the analysis of a definition finds those that it uses already done.
	for _, d := range r.spec.Defs {
		a.Def(d)
	}
	for _, check := range r.checks {
		check(&a)
	}
}

// limitLevel requires that e, which what describes, has at most the given level.
func (r *resolver) limitLevel(e ir.Expr, limit ir.Level, what string) {
	r.checks = append(r.checks, func(a *ir.Analysis) { atMost(a, e, limit, what) })
}

// requireLeibniz requires that op, which what describes, depends only on the current values of its arguments.
func (r *resolver) requireLeibniz(op *ir.Operator, what string) {
	r.checks = append(r.checks, func(a *ir.Analysis) {
		for _, p := range op.Def.Params[op.Def.InstanceParams:] {
			if use, _ := a.Def(op.Def).Use(p); use.Primed && use.Max == ir.StateLevel {
				fail(op.At, "%s cannot prime its arguments", what)
			}
		}
	})
}

// refuseCapture refuses an argument that brings an action of an instance, which has the given variables, under an
// ENABLED of the same instance. That ENABLED must not bind the argument's variables, but ir.Mapped cannot say so.
func (r *resolver) refuseCapture(call *ir.Apply, variables []*ir.Var) {
	r.checks = append(r.checks, func(a *ir.Analysis) {
		for i, x := range call.Args {
			use, _ := a.Def(call.Def).Use(call.Def.Params[i])
			if use.Raises || use.Max != ir.ActionLevel || a.Level(x) != ir.ActionLevel {
				continue
			}
			ir.Reach(x, func(e ir.Expr) bool {
				if m, ok := e.(*ir.Mapped); ok && slices.Contains(variables, m.Var) {
					call.Args[i] = refuse(ir.Node{At: x.Pos()},
						"passing an action of an instance to an ENABLED of the same instance", ir.ActionLevel)
				}
				return call.Args[i] == x
			})
		}
	})
}

// checkLater requires that the levels of the parts of e fit together.
func (r *resolver) checkLater(e ir.Expr) {
	r.checks = append(r.checks, func(a *ir.Analysis) { checkTree(a, e) })
}

func atMost(a *ir.Analysis, e ir.Expr, limit ir.Level, what string) {
	if level := a.Level(e); level > limit {
		rule := [...]string{"cannot depend on variables", "cannot contain primes or temporal operators",
			"cannot contain temporal operators"}[limit]
		fail(e.Pos(), "%s %s, but this is %s", what, rule, level)
	}
}

// checkTree checks the innermost expressions first, so that an error points to its cause.
func checkTree(a *ir.Analysis, e ir.Expr) {
	ir.Children(e, func(x ir.Expr) { checkTree(a, x) })
	switch e := e.(type) {
	case *ir.Builtin:
		checkBuiltin(a, e)
	case *ir.Apply:
		body := a.Def(e.Def)
		for i, x := range e.Args {
			p := e.Def.Params[i]
			if use, _ := body.Use(p); p.Arity == 0 && a.Level(x) > use.Max {
				atMost(a, x, use.Max, "the argument for parameter "+p.Name+" of "+e.Def.Name)
			}
		}
	case *ir.Binder:
		limit, what := ir.ActionLevel, "the set of a bound identifier"
		if a.Level(e.Body) == ir.TemporalLevel {
			limit, what = ir.StateLevel, "the set of a quantifier around a temporal formula"
		}
		for _, b := range e.Bounds {
			atMost(a, b.Set, limit, what)
		}
		if e.Kind != ir.ForAll && e.Kind != ir.Exists && e.Kind != ir.Function {
			atMost(a, e.Body, ir.ActionLevel, "a set or a CHOOSE")
		}
	case *ir.Enabled:
		atMost(a, e.Action, ir.ActionLevel, "the argument of ENABLED")
	case *ir.Fair:
		atMost(a, e.Sub, ir.StateLevel, "a subscript")
		atMost(a, e.Action, ir.ActionLevel, "the action of a fairness condition")
	}
}

func checkBuiltin(a *ir.Analysis, e *ir.Builtin) {
	var action, temporal ir.Expr
	for i, x := range e.Args {
		what := "an operand of this operator"
		switch {
		case e.Op == ir.Prime:
			what = "a primed expression"
		case e.Op == ir.Unchanged:
			what = "the argument of UNCHANGED"
		case e.Op.MaxLevel(i) == ir.StateLevel:
			what = "a subscript"
		}
		atMost(a, x, e.Op.MaxLevel(i), what)
		if level := a.Level(x); level == ir.ActionLevel {
			action = x
		} else if level == ir.TemporalLevel {
			temporal = x
		}
	}
	if action == nil {
		return
	}
	switch e.Op {
	case ir.Always:
		if !hasForm(action, ir.Square) {
			fail(action.Pos(), "an action after [] must have the form [A]_v, as in [][Next]_vars")
		}
	case ir.Eventually:
		if !hasForm(action, ir.Angle) {
			fail(action.Pos(), "an action after <> must have the form <<A>>_v, as in <><<Next>>_vars")
		}
	case ir.LeadsTo:
		fail(action.Pos(), "an action cannot be an operand of ~>")
	case ir.And, ir.Or, ir.Implies, ir.Equiv:
		if temporal != nil {
			fail(action.Pos(), "this action cannot be combined with the temporal formula at %s; use [][A]_v or <><<A>>_v",
				temporal.Pos())
		}
	}
}

// hasForm reports whether e, or the definition that it names, applies op.
func hasForm(e ir.Expr, op ir.Op) bool {
	for {
		switch x := e.(type) {
		case *ir.Builtin:
			return x.Op == op
		case *ir.Let:
			e = x.Body
		case *ir.Apply:
			if x.Def.Recursive {
				return false
			}
			e = x.Def.Body
		default:
			return false
		}
	}
}
