package tla

import (
	"errors"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Relabelled returns the model with the same steps under other labels, for a comparison with a Go model. A step belongs
// to the first of the given operators on its way from Next, and has that operator's arguments. The way may lead
// through conjunctions, IF and CASE. Any other step keeps its label. Each given operator that the module defines as an
// action is an action of the model, even if Next does not use it. The model has no reductions.
//
// Each action is Next without the branches of the others. It records its arguments in an additional variable, which
// is not part of the engine's states.
func (m *Module) Relabelled(operators []string) (*machine.Model, error) {
	if m.next == nil {
		return nil, errors.New("the configuration has no SPECIFICATION, or INIT and NEXT")
	}
	n, spec := len(m.Spec.Variables), *m.Spec
	r := &relabeller{operators: operators, args: &ir.Var{Name: "arguments", Index: n}}
	spec.Variables = append(slices.Clip(spec.Variables), r.args)
	ev := newEvaluator(eval.New(&spec, eval.Options{Names: m.Names, Table: m.values}), m.values, n+1)
	blank := m.values.Put(m.Names.String("")).Hash()

	var names []string
	var actions []*eval.Action
	branches, _ := r.split(m.next, &ir.Apply{Def: &ir.Def{Name: "Next"}})
	for _, b := range branches {
		compiled, err := ev.program.CompileNext(reference(&ir.Def{Name: b.name, At: b.e.Pos(), Body: b.e}))
		if err != nil {
			return nil, err
		}
		names, actions = append(names, b.name), append(actions, compiled[0])
	}
	for _, d := range m.Spec.Defs {
		if name := r.given(d); name != "" && !slices.Contains(names, name) && r.levels.Def(d).Level == ir.ActionLevel {
			names = append(names, name)
		}
	}
	in, model := *m.model.Interpreted, *m.model
	in.Symmetry, in.View = "", ""
	in.NewSession = func() machine.Session {
		return &relabelledSession{
			session: session{ev: ev, actions: actions}, blank: blank,
			last: make([]expansion, len(names)), args: map[uint64][]any{},
		}
	}
	model.Interpreted, model.Actions = &in, in.NewModel(nil, names, nil, nil).Actions
	return &model, nil
}

// relabeller splits a next-state relation by the names of operators.
type relabeller struct {
	operators []string
	args      *ir.Var
	levels    ir.Analysis
}

// branch is the part of a formula whose steps have one name.
type branch struct {
	name string
	e    ir.Expr
}

// given returns the name under which a definition is among the operators, or "".
func (r *relabeller) given(d *ir.Def) string {
	for _, name := range []string{d.Prefix + d.Name, d.Name} {
		if !d.Library && slices.Contains(r.operators, name) {
			return name
		}
	}
	return ""
}

// split returns the branches of a formula that stands in the application owner, one for each name. It also reports
// whether any belongs to a given operator.
func (r *relabeller) split(e ir.Expr, owner *ir.Apply) (branches []branch, given bool) {
	switch e := e.(type) {
	case *ir.Literal:
		if e.Value == false {
			return nil, false
		}
	case *ir.Apply:
		if name := r.given(e.Def); name != "" && r.levels.Level(e) == ir.ActionLevel {
			return r.leaf(name, e, e), true
		}
		if d := e.Def; d.Body != nil && !d.Recursive && !d.Library && r.levels.Level(e) == ir.ActionLevel {
			return r.split(ir.Expand(e), e)
		}
	case *ir.Let:
		return r.choice([]ir.Expr{e.Body}, owner, func(x []ir.Expr) ir.Expr {
			return &ir.Let{Node: e.Node, Defs: e.Defs, Body: x[0]}
		})
	case *ir.Binder:
		if e.Kind == ir.Exists {
			return r.choice([]ir.Expr{e.Body}, owner, func(x []ir.Expr) ir.Expr {
				return &ir.Binder{Node: e.Node, Kind: ir.Exists, Bounds: e.Bounds, Body: x[0]}
			})
		}
	case *ir.Case:
		branches, given = r.cases(e, owner)
	case *ir.Builtin:
		if e.Op == ir.Or {
			return r.choice(e.Args, owner, func(x []ir.Expr) ir.Expr { return &ir.Builtin{Node: e.Node, Op: ir.Or, Args: x} })
		}
		branches, given = r.guarded(e, owner)
	}
	if given {
		return branches, true
	}
	return r.leaf(owner.Def.Prefix+owner.Def.Name, e, owner), false
}

func (r *relabeller) cases(e *ir.Case, owner *ir.Apply) ([]branch, bool) {
	parts := slices.Clip(e.Values)
	if e.Other != nil {
		parts = append(parts, e.Other)
	}
	return r.choice(parts, owner, func(x []ir.Expr) ir.Expr {
		c := &ir.Case{Node: e.Node, Guards: e.Guards, Values: x[:len(e.Values)]}
		if e.Other != nil {
			c.Other = x[len(e.Values)]
		}
		return c
	})
}

// guarded splits an IF, or the first conjunct that has a given operator.
func (r *relabeller) guarded(e *ir.Builtin, owner *ir.Apply) ([]branch, bool) {
	replacing := func(at int) func([]ir.Expr) ir.Expr {
		return func(x []ir.Expr) ir.Expr {
			return &ir.Builtin{Node: e.Node, Op: e.Op, Args: slices.Replace(slices.Clone(e.Args), at, at+len(x), x...)}
		}
	}
	switch e.Op {
	case ir.If:
		return r.choice(e.Args[1:], owner, replacing(1))
	case ir.And:
		for k := range e.Args {
			if branches, given := r.choice(e.Args[k:k+1], owner, replacing(k)); given {
				return branches, true
			}
		}
	}
	return nil, false
}

// choice splits a formula that takes a step of one of its parts. The function rebuild returns it with other parts.
func (r *relabeller) choice(parts []ir.Expr, owner *ir.Apply, rebuild func([]ir.Expr) ir.Expr) (all []branch, _ bool) {
	kept, anyGiven := map[string][]ir.Expr{}, false
	for k, part := range parts {
		branches, given := r.split(part, owner)
		anyGiven = anyGiven || given
		for _, b := range branches {
			if kept[b.name] == nil {
				never := &ir.Literal{Node: ir.Node{At: part.Pos()}, Value: false}
				kept[b.name], all = slices.Repeat([]ir.Expr{never}, len(parts)), append(all, branch{name: b.name})
			}
			kept[b.name][k] = b.e
		}
	}
	for k, b := range all {
		all[k].e = rebuild(kept[b.name])
	}
	return all, anyGiven
}

// leaf returns the branch that takes a step of e and records the arguments of an application.
func (r *relabeller) leaf(name string, e ir.Expr, applied *ir.Apply) []branch {
	op := func(op ir.Op, args ...ir.Expr) ir.Expr {
		return &ir.Builtin{Node: ir.Node{At: e.Pos()}, Op: op, Args: args}
	}
	args := slices.DeleteFunc(slices.Clone(applied.Args), func(arg ir.Expr) bool {
		_, isOperator := arg.(*ir.Operator)
		return isOperator || r.levels.Level(arg) > ir.StateLevel
	})
	variable := &ir.VarRef{Node: ir.Node{At: e.Pos()}, Var: r.args}
	return []branch{{name, op(ir.And, e, op(ir.Eq, op(ir.Prime, variable), op(ir.Tuple, args...)))}}
}

// relabelledSession hides the variable that holds the arguments.
type relabelledSession struct {
	session
	blank uint64      // a value for that variable
	last  []expansion // by action
	args  map[uint64][]any
}

// expansion is a state and its successors, each with the additional variable.
type expansion struct{ from, to []uint64 }

func (s *relabelledSession) expand(action int, from []uint64) []uint64 {
	x, n := &s.last[action], s.ev.variables-1
	if action < len(s.actions) && (len(x.from) == 0 || !slices.Equal(x.from[:n], from[:n])) {
		state := append(append(x.from[:0], from[:n]...), s.blank)
		x.from = nil // in case the action fails
		x.to = s.session.Successors(x.to[:0], action, state)
		x.from = state
	}
	return x.to
}

func (s *relabelledSession) Successors(to []uint64, action int, from []uint64) []uint64 {
	for state := range slices.Chunk(s.expand(action, from), s.ev.variables) {
		to = append(to, state[:len(from)]...)
	}
	return to
}

func (s *relabelledSession) Args(action int, from []uint64) (all [][]any) {
	for state := range slices.Chunk(s.expand(action, from), s.ev.variables) {
		tuple := state[len(state)-1]
		args, known := s.args[tuple]
		if !known {
			args = texts(s.ev.lookUp(tuple).Vals())
			s.args[tuple] = args
		}
		all = append(all, args)
	}
	return all
}

func texts(values []value.Value) (all []any) {
	for _, v := range values {
		all = append(all, v.String())
	}
	return all
}
