package ir

// Children calls f with each direct subexpression of e. The bodies of the definitions of a Let and the body of a
// LAMBDA count as subexpressions; the bodies of operators that e merely refers to do not.
func Children(e Expr, f func(Expr)) {
	each := func(list ...Expr) {
		for _, x := range list {
			if x != nil {
				f(x)
			}
		}
	}
	switch e := e.(type) {
	case *Mapped:
		each(e.Expr)
	case *ParamRef:
		each(e.Args...)
	case *Apply:
		each(e.Args...)
	case *Operator:
		if e.Def.Name == Lambda {
			each(e.Def.Body)
		}
	case *Builtin:
		each(e.Args...)
	case *Binder:
		for _, b := range e.Bounds {
			each(b.Set)
		}
		each(e.Body)
	case *Record:
		each(e.Values...)
	case *Except:
		each(e.Base)
		for _, u := range e.Updates {
			each(u.Path...)
			each(u.Value)
		}
	case *Case:
		for i := range e.Guards {
			each(e.Guards[i], e.Values[i])
		}
		each(e.Other)
	case *Let:
		for _, d := range e.Defs {
			each(d.Body)
		}
		each(e.Body)
	case *Enabled:
		each(e.Action)
	case *Fair:
		each(e.Sub, e.Action)
	}
}

// Walk calls visit with e and, if it returns true, walks the Children of e.
func Walk(e Expr, visit func(Expr) bool) {
	if e != nil && visit(e) {
		Children(e, func(x Expr) { Walk(x, visit) })
	}
}

// Reach is like Walk, but visits what the value of e may depend on: it enters the body of each operator that is
// referred to, once, and skips unused definitions of a Let.
func Reach(e Expr, visit func(Expr) bool) {
	seen := map[*Def]bool{}
	var reach func(Expr)
	enter := func(d *Def) {
		if !seen[d] {
			seen[d] = true
			reach(d.Body)
		}
	}
	reach = func(e Expr) {
		if e == nil || !visit(e) {
			return
		}
		switch e := e.(type) {
		case *Let:
			reach(e.Body)
		case *Operator:
			enter(e.Def)
		case *Apply:
			enter(e.Def)
			Children(e, reach)
		default:
			Children(e, reach)
		}
	}
	reach(e)
}
