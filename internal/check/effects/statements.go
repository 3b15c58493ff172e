package effects

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
)

func (f *frame) block(list []ast.Stmt) {
	for _, s := range list {
		f.exec(s)
	}
}

// branch runs statements that a condition controls. If they jump, it also controls those that follow.
func (f *frame) branch(condition value, optional bool, body func()) {
	control, doubt, jumps := f.control, f.doubt, f.jumps
	f.control = control.join(condition.effects())
	f.doubt = doubt || optional || condition.fixed() && condition.has(fromOutside)
	body()
	if f.jumps == jumps {
		f.control, f.doubt = control, doubt
	}
}

// breakable runs a loop or a switch, at whose end break and continue have no more influence.
func (f *frame) breakable(times int, body func()) {
	control, doubt, jumps, returns := f.control, f.doubt, f.jumps, f.returns
	for range times {
		exits := f.exits
		body()
		if times > 1 && f.exits == exits && f.returns == returns { // continue decides nothing about the next round
			f.control = control
		}
	}
	if f.returns == returns {
		f.control, f.doubt, f.jumps = control, doubt, jumps
	}
}

// fixed reports whether v depends neither on the state nor on an effect, so that it may be the same in every step.
func (v value) fixed() bool { return len(v.effects()) == 0 && !v.data().has(fromState) }

// switched reports whether a condition has a part that a constant of the model may decide.
func (f *frame) switched(condition ast.Expr) bool {
	if e, ok := ast.Unparen(condition).(*ast.BinaryExpr); ok && (e.Op == token.LAND || e.Op == token.LOR) {
		return f.switched(e.X) || f.switched(e.Y)
	}
	return f.info.Types[condition].Value == nil && f.eval(condition).fixed() || f.injected(condition)
}

// injected reports whether a condition may ask if something is set, as before the use of a default clock: it tests for
// nil, or it reads nothing but the arguments of a helper, which all callers may give alike.
func (f *frame) injected(condition ast.Expr) bool {
	if test, ok := ast.Unparen(condition).(*ast.BinaryExpr); ok && f.info.Types[test.Y].IsNil() {
		return !isError(f.info.TypeOf(test.X))
	}
	parameters := 0
	for n := range ast.Preorder(condition) {
		name, _ := n.(*ast.Ident)
		if v, ok := f.info.Uses[name].(*types.Var); ok && !v.IsField() {
			if v.Kind() != types.ParamVar && v.Kind() != types.RecvVar || f.refers(name) && f.variable(v).has(isState) {
				return false
			}
			parameters++
		}
	}
	helper := !slices.ContainsFunc(f.entries, func(e entry) bool { return e.fn == f.fn })
	return helper && parameters > 0 && len(f.eval(condition).effects()) == 0
}

func (f *frame) exec(s ast.Stmt) {
	switch s := s.(type) {
	case *ast.BlockStmt:
		f.block(s.List)
	case *ast.LabeledStmt:
		f.exec(s.Stmt)
	case *ast.ExprStmt:
		f.eval(s.X)
	case *ast.DeferStmt:
		f.eval(s.Call)
	case *ast.GoStmt:
		f.later(mark{kind: goroutine, call: "the go statement", pos: s.Pos()}, func() { f.eval(s.Call) })
	case *ast.IncDecStmt:
		f.assign(s.X, nil)
	case *ast.SendStmt:
		f.send(s)
	case *ast.AssignStmt:
		f.assignAll(s.Lhs, s.Rhs, s.Tok == token.ASSIGN || s.Tok == token.DEFINE)
	case *ast.DeclStmt:
		for _, one := range s.Decl.(*ast.GenDecl).Specs {
			if d, ok := one.(*ast.ValueSpec); ok {
				for k, v := range f.values(d.Values, len(d.Names))[:len(d.Names)] {
					f.assign(d.Names[k], v)
				}
			}
		}
	case *ast.ReturnStmt:
		f.leave(s)
	case *ast.BranchStmt:
		f.jumps++
		if s.Tok != token.CONTINUE || s.Label != nil {
			f.exits++
		}
	case *ast.IfStmt:
		f.exec(s.Init)
		known := f.info.Types[s.Cond].Value
		condition := f.eval(s.Cond)
		if f.decided == token.NoPos && len(condition.effects()) > 0 && len(f.control) == 0 {
			f.decided = s.Pos()
		}
		f.branch(condition, f.switched(s.Cond), func() {
			if known == nil || constant.BoolVal(known) {
				f.exec(s.Body)
			}
			if known == nil || !constant.BoolVal(known) {
				f.exec(s.Else)
			}
		})
	case *ast.ForStmt:
		f.exec(s.Init)
		f.breakable(2, func() {
			f.branch(f.eval(s.Cond).effects(), false, func() { f.block([]ast.Stmt{s.Body, s.Post}) })
		})
	case *ast.RangeStmt:
		f.loop(s)
	case *ast.SwitchStmt:
		f.exec(s.Init)
		f.clauses(f.eval(s.Tag), s.Body)
	case *ast.TypeSwitchStmt:
		f.exec(s.Init)
		v := f.operand(s.Assign)
		for _, clause := range s.Body.List {
			if o := f.info.Implicits[clause]; o != nil {
				f.set(o, v)
			}
		}
		f.clauses(v.data().edit(func(m *mark) bool { return m.kind < clock }).join(v.choice().doubted(true)), s.Body)
	case *ast.SelectStmt:
		f.clauses(choice(s), s.Body)
	}
}

// choice returns the mark of a select with several channels, among which Go chooses at random if they are ready.
func choice(s *ast.SelectStmt) value {
	isDefault := func(clause ast.Stmt) bool { return clause.(*ast.CommClause).Comm == nil }
	if len(slices.DeleteFunc(slices.Clone(s.Body.List), isDefault)) < 2 {
		return nil
	}
	return value{{kind: random, call: "the select statement", pos: s.Pos(), doubt: true}}
}

// send also treats a channel from outside the step as the way to a goroutine, which may use what it receives.
func (f *frame) send(s *ast.SendStmt) {
	v := f.eval(s.Value)
	f.write(s.Chan, v)
	if !f.eval(s.Chan).has(fromOutside) {
		return
	}
	f.later(mark{kind: goroutine, call: "the receiver of the channel", pos: s.Pos(), doubt: true}, func() {
		if slices.ContainsFunc(v, func(m mark) bool { return m.kind == isState }) && f.refers(s.Value) {
			f.change(nil)
		}
		f.apply(v.edit(func(m *mark) bool { return m.kind == isFunction }), &site{pos: s.Pos()})
	})
}

func (f *frame) assignAll(left, right []ast.Expr, replaces bool) {
	for k, v := range f.values(right, len(left))[:len(left)] {
		if replaces {
			f.replace(left[k])
		}
		if !f.assign(left[k], v) || len(left) != len(right) {
			continue
		}
		if name, ok := right[k].(*ast.Ident); ok && f.refers(name) { // the state now shares what it refers to
			f.assign(name, value{{kind: isState}})
		}
	}
}

func (f *frame) leave(s *ast.ReturnStmt) {
	f.jumps++
	f.returns++
	for k, v := range f.values(s.Results, len(f.results))[:len(f.results)] {
		decided := f.control.edit(func(m *mark) bool { return m.kind != goroutine }).doubted(f.returnsAlike())
		f.results[k] = f.results[k].join(v.doubted(f.doubt), decided)
	}
}

// returnsAlike reports whether all return statements after the first condition with an effect have the same text.
func (f *frame) returnsAlike() bool {
	if f.decided == token.NoPos || f.fn == nil {
		return false
	}
	results := map[string]bool{}
	for n := range ast.Preorder(f.fn.body) {
		if s, ok := n.(*ast.ReturnStmt); ok && s.Pos() > f.decided {
			results[types.ExprString(&ast.CallExpr{Fun: ast.NewIdent("return"), Args: s.Results})] = true
		}
	}
	return len(results) == 1
}

func (f *frame) loop(s *ast.RangeStmt) {
	v := f.eval(s.X)
	iterator := v.has(isFunction)
	if iterator {
		body := new(frame)
		f.apply(v, &site{args: []value{{{kind: isYield, env: body}}}})
		v = v.data().join(body.yielded)
	}
	count := v.choice()
	f.breakable(2, func() {
		f.branch(count, false, func() {
			f.assign(s.Key, v.part(elements).edit(func(m *mark) bool { return m.in == nil || s.Value == nil }).
				doubted(f.refers(s.X) && len(count) == 0 && !iterator))
			f.assign(s.Value, v.part(elements))
			f.exec(s.Body)
		})
	})
}

// operand returns the value that the header of a type switch or a case of a select is about.
func (f *frame) operand(s ast.Stmt) value {
	switch s := s.(type) {
	case *ast.ExprStmt:
		return f.eval(s.X)
	case *ast.AssignStmt:
		return f.eval(s.Rhs[0])
	}
	return nil
}

// clauses runs the cases of a switch or a select.
func (f *frame) clauses(condition value, body *ast.BlockStmt) {
	var list []ast.Stmt
	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			condition, list = condition.join(f.values(clause.List, 0)...), append(list, clause.Body...)
		case *ast.CommClause:
			condition = condition.join(f.operand(clause.Comm))
			list = slices.Concat(list, []ast.Stmt{clause.Comm}, clause.Body)
		}
	}
	f.breakable(1, func() { f.branch(condition, condition.fixed(), func() { f.block(list) }) })
	continues := func(s ast.Stmt) bool {
		jump, ok := s.(*ast.BranchStmt)
		return ok && jump.Tok == token.CONTINUE
	}
	if slices.ContainsFunc(list, continues) {
		f.control, f.jumps = f.control.join(condition.effects()), f.jumps+1
	}
}

// later runs code that a timer or a goroutine runs.
func (f *frame) later(cause mark, body func()) {
	control := f.control
	cause.doubt = cause.doubt || f.doubt
	f.control = control.join(value{cause})
	body()
	f.control = control
}
