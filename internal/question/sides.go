package question

// This file finds the sides of a partition that cannot affect a goal. No message leaves a side, so if each step reads
// and writes one node, a run without the steps of those sides is also a run, and gives the goal the same value.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// narrow keeps blocked messages out of a collection, and the nodes of the sides that a goal does not read.
func (s *severance) narrow(l *locals, goal *predicate) {
	l.blocked = s.crossing(l.net)
	start := uintptr(l.net.Local(l.first, 1)) - uintptr(l.first)
	inNode := func(p govalue.Span) bool { return p.Offset < start+l.net.Node.Size() && start < p.Offset+p.Size }
	names, known := goal.x.subscripts()
	if !known || !slices.ContainsFunc(goal.spans, inNode) { // any node may write another variable
		return
	}
	for i := range l.nodes {
		side := s.Side(codec.Name(l.net.NameOf(i + 1)))
		l.nodes[i].idle = !slices.ContainsFunc(names, func(name string) bool { return s.Side(name) == side })
	}
}

// subscripts returns the constants at which an expression reads its only variable, such as s1 in server[s1].role.
// It returns false if the expression may read anything else.
func (x *expression) subscripts() (names []string, known bool) {
	u := uses{variables: map[*ir.Var]bool{}, values: map[*ir.Param][]ir.Expr{}}
	ir.Reach(x.body, u.visit)
	if u.unclear || len(u.variables) != 1 {
		return nil, false
	}
	for todo := u.subscripts; len(todo) > 0; todo = todo[1:] {
		if ref, ok := todo[0].(*ir.ParamRef); ok && u.values[ref.Param] != nil {
			todo = append(todo, u.values[ref.Param]...)
		} else if name, ok := todo[0].(*ir.Apply); ok && slices.Contains(x.spec.Constants, name.Def) {
			names = append(names, name.Def.Name)
		} else {
			return nil, false
		}
	}
	return names, true
}

// uses collects how an expression reads variables.
type uses struct {
	variables  map[*ir.Var]bool
	subscripts []ir.Expr
	values     map[*ir.Param][]ir.Expr // all that a parameter can stand for, if they are written out
	unclear    bool
}

func (u *uses) visit(e ir.Expr) bool {
	switch e := e.(type) {
	case *ir.VarRef, *ir.Operator: // a whole variable, or an operator with unknown arguments
		u.unclear = true
	case *ir.Apply: // checkTypes has rejected recursion
		for k, p := range e.Def.Params {
			u.values[p] = append(u.values[p], e.Args[k])
		}
	case *ir.Binder:
		for _, b := range e.Bounds {
			if set, ok := b.Set.(*ir.Builtin); ok && set.Op == ir.Set && !b.Tuple {
				u.values[b.Params[0]] = set.Args
			}
		}
	case *ir.Builtin:
		if e.Op != ir.Index {
			break
		}
		if ref, ok := e.Args[0].(*ir.VarRef); ok {
			u.variables[ref.Var] = true
			u.subscripts = append(u.subscripts, e.Args[1])
			return false
		}
	}
	return true
}
