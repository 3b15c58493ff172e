package tla

// IOEnv has only the variables that a specification names. This file refuses uses that could notice the difference.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// origins tells where values come from, regardless of which call passes them.
type origins struct {
	arguments map[*ir.Param][]ir.Expr
	sets      map[*ir.Param]ir.Expr // of bound identifiers
	passed    map[*ir.Param]bool    // the parameters of operators that are arguments
}

// of returns the expressions whose value e may have. The two sides of f @@ g count as such.
func (o *origins) of(e ir.Expr, seen map[ir.Expr]bool) (all []ir.Expr) {
	if e == nil || seen[e] {
		return nil
	}
	seen[e] = true
	var from []ir.Expr
	switch e := e.(type) {
	case *ir.Apply:
		if d, op := nativeOf(e); op == nil {
			from = []ir.Expr{e.Def.Body}
		} else if d.Name == "@@" {
			from = e.Args
		}
	case *ir.ParamRef:
		from = o.arguments[e.Param]
		if o.passed[e.Param] {
			all = append(all, e)
		}
	case *ir.Let:
		from = []ir.Expr{e.Body}
	case *ir.Except:
		from = []ir.Expr{e.Base}
	case *ir.Case:
		from = append(slices.Clone(e.Values), e.Other)
	case *ir.Builtin:
		if e.Op == ir.If {
			from = e.Args[1:]
		}
	}
	if from == nil {
		return []ir.Expr{e}
	}
	for _, x := range from {
		all = append(all, o.of(x, seen)...)
	}
	return all
}

func (o *origins) some(e ir.Expr, test func(ir.Expr) bool) bool {
	return slices.ContainsFunc(o.of(e, map[ir.Expr]bool{}), test)
}

func (o *origins) environment(e ir.Expr) bool {
	return o.some(e, func(e ir.Expr) bool {
		d, op := nativeOf(e)
		return op != nil && d.Name == "IOEnv"
	})
}

// computed reports whether e may be a name that the specification does not spell out.
func (o *origins) computed(e ir.Expr) bool {
	return o.some(e, func(e ir.Expr) bool {
		if p, ok := e.(*ir.ParamRef); ok && o.sets[p.Param] != nil {
			return o.hasComputed(o.sets[p.Param])
		}
		return isNot[*ir.Literal](e)
	})
}

func isNot[T ir.Expr](e ir.Expr) bool {
	_, is := e.(T)
	return !is
}

// hasComputed reports whether a set may have such a name. The fields of a record are spelled out.
func (o *origins) hasComputed(set ir.Expr) bool {
	return o.some(set, func(e ir.Expr) bool {
		b, ok := e.(*ir.Builtin)
		if ok && b.Op == ir.Domain {
			return o.some(b.Args[0], isNot[*ir.Record])
		}
		return !ok || b.Op != ir.Set || slices.ContainsFunc(b.Args, func(e ir.Expr) bool {
			return o.some(e, isNot[*ir.Literal])
		})
	})
}

func originsOf(all []ir.Expr) *origins {
	o := &origins{map[*ir.Param][]ir.Expr{}, map[*ir.Param]ir.Expr{}, map[*ir.Param]bool{}}
	for _, e := range all {
		switch e := e.(type) {
		case *ir.Apply:
			for k, arg := range e.Args {
				o.arguments[e.Def.Params[k]] = append(o.arguments[e.Def.Params[k]], arg)
			}
		case *ir.Operator:
			for _, p := range e.Def.Params {
				o.passed[p] = true
			}
		case *ir.Binder:
			for _, b := range e.Bounds {
				o.sets[b.Params[0]] = b.Set
			}
		}
	}
	return o
}

// checkEnvironment returns an error unless the expressions only look up names in IOEnv that they spell out.
func checkEnvironment(roots []ir.Expr) error {
	var all []ir.Expr // each before its parts
	for _, root := range roots {
		ir.Reach(root, func(e ir.Expr) bool {
			all = append(all, e)
			return true
		})
	}
	o, asked := originsOf(all), map[ir.Expr]bool{} // the sets in which only given names are sought
	for _, e := range all {
		var whole bool
		switch e := e.(type) {
		case *ir.Apply:
			d, op := nativeOf(e)
			whole = op != nil && !slices.Contains([]string{"@@", "Print", "PrintT"}, d.Name) &&
				slices.ContainsFunc(e.Args, o.environment)
		case *ir.Builtin:
			switch e.Op {
			case ir.In, ir.NotIn:
				asked[e.Args[1]] = !o.computed(e.Args[0])
			case ir.SubsetEq:
				asked[e.Args[1]] = !o.hasComputed(e.Args[0])
			case ir.Domain:
				whole = !asked[e] && o.environment(e.Args[0])
			case ir.Index:
				whole = o.environment(e.Args[0]) && o.computed(e.Args[1])
			case ir.Eq, ir.Ne:
				whole = slices.ContainsFunc(e.Args, o.environment)
			}
		}
		if whole {
			return source.Unsupported(e.Pos(), "using all of IOEnv, or a computed name in it,")
		}
	}
	return nil
}
