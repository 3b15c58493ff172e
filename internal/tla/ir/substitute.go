package ir

// Substitute returns a copy of e in which each parameter that is a key of with is replaced. The replacement of an
// operator parameter must be an *Operator. Identifiers and definitions that e itself introduces are copied too, so
// nothing is captured. Definitions outside e are shared and must not use the replaced parameters.
func Substitute(e Expr, with map[*Param]Expr) Expr {
	c := copier{with: with, params: map[*Param]*Param{}, defs: map[*Def]*Def{}}
	return c.expr(e)
}

// Expand returns the body of the operator that a applies, with the arguments in place of the parameters. It returns
// nil if the operator has no body.
func Expand(a *Apply) Expr {
	if len(a.Args) == 0 {
		return a.Def.Body
	}
	with := make(map[*Param]Expr, len(a.Args))
	for i, p := range a.Def.Params {
		with[p] = a.Args[i]
	}
	return Substitute(a.Def.Body, with)
}

type copier struct {
	with   map[*Param]Expr
	params map[*Param]*Param
	defs   map[*Def]*Def
}

func (c *copier) list(list []Expr) []Expr {
	if list == nil {
		return nil
	}
	out := make([]Expr, len(list))
	for i, e := range list {
		out[i] = c.expr(e)
	}
	return out
}

func (c *copier) bind(params ...*Param) []*Param {
	out := make([]*Param, len(params))
	for i, p := range params {
		if p != nil {
			out[i] = new(*p)
			c.params[p] = out[i]
		}
	}
	return out
}

func (c *copier) define(defs ...*Def) []*Def {
	out := make([]*Def, len(defs))
	for i, d := range defs {
		out[i] = new(*d)
		c.defs[d] = out[i]
	}
	for _, d := range out {
		d.Params = c.bind(d.Params...)
		d.Body = c.expr(d.Body)
	}
	return out
}

func (c *copier) def(d *Def) *Def {
	if copied := c.defs[d]; copied != nil {
		return copied
	}
	return d
}

func (c *copier) paramRef(e *ParamRef) Expr {
	if p := c.params[e.Param]; p != nil {
		return &ParamRef{e.Node, p, c.list(e.Args)}
	}
	x, replaced := c.with[e.Param]
	if !replaced {
		return &ParamRef{e.Node, e.Param, c.list(e.Args)}
	}
	op, isOperator := x.(*Operator)
	switch {
	case !isOperator:
		return x
	case op.Def.Name != Lambda:
		return &Apply{e.Node, op.Def, c.list(e.Args)}
	}
	lambda := Substitute(op, nil).(*Operator).Def
	return &Let{e.Node, []*Def{lambda}, &Apply{e.Node, lambda, c.list(e.Args)}}
}

func (c *copier) expr(e Expr) Expr {
	switch e := e.(type) {
	case *Mapped:
		return &Mapped{e.Node, e.Var, c.expr(e.Expr)}
	case *ParamRef:
		return c.paramRef(e)
	case *Apply:
		return &Apply{e.Node, c.def(e.Def), c.list(e.Args)}
	case *Operator:
		if e.Def.Name == Lambda {
			return &Operator{e.Node, c.define(e.Def)[0]}
		}
		return &Operator{e.Node, c.def(e.Def)}
	case *Builtin:
		return &Builtin{e.Node, e.Op, c.list(e.Args)}
	case *Binder:
		bounds := make([]Bound, len(e.Bounds))
		for i, b := range e.Bounds {
			bounds[i] = Bound{Tuple: b.Tuple, Set: c.expr(b.Set), Params: c.bind(b.Params...)}
		}
		return &Binder{e.Node, e.Kind, bounds, c.expr(e.Body)}
	case *Record:
		return &Record{e.Node, e.Set, e.Fields, c.list(e.Values)}
	case *Except:
		updates := make([]Update, len(e.Updates))
		for i, u := range e.Updates {
			updates[i] = Update{Path: c.list(u.Path), Old: c.bind(u.Old)[0], Value: c.expr(u.Value)}
		}
		return &Except{e.Node, c.expr(e.Base), updates}
	case *Case:
		return &Case{e.Node, c.list(e.Guards), c.list(e.Values), c.expr(e.Other)}
	case *Let:
		return &Let{e.Node, c.define(e.Defs...), c.expr(e.Body)}
	case *Enabled:
		return &Enabled{e.Node, c.expr(e.Action), e.Over}
	case *Fair:
		return &Fair{e.Node, e.Strong, c.expr(e.Sub), c.expr(e.Action), e.Over}
	}
	return e
}
