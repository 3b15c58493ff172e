package eval

import (
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// native compiles the application of an operator that package library implements.
func (u *compiler) native(e ir.Expr, d *ir.Def, op *library.Operator, args []ir.Expr, v env) code {
	if k, ok := u.intrinsic(d, args, v); ok {
		return k
	}
	switch {
	case op.Refused != "":
		return u.refuse(source.Unsupported(e.Pos(), op.Refused))
	case op.F1 != nil:
		return u.unary(op.F1, args[0], v)
	case op.F2 != nil:
		return u.binary(op.F2, args[0], args[1], v)
	}
	u.volatile = u.volatile || op.Effect
	prepare := u.prepare(e, op, v)
	var values []operand
	var operators []func(*Context) library.Op
	for i, a := range args {
		if arity := d.Params[i].Arity; arity > 0 {
			operators = append(operators, u.callback(a, arity, v))
		} else {
			values = append(values, u.operand(a, v))
		}
	}
	return code{fn: func(c *Context) value.Value {
		base := c.pushAll(values)
		var ops []library.Op
		for _, o := range operators {
			ops = append(ops, o(c))
		}
		c.work += 4
		if prepare != nil {
			prepare(c)
		}
		result := op.F(&c.library, c.stack[base:len(c.stack):len(c.stack)], ops)
		c.pop(base)
		return result
	}}
}

// callback compiles an operator that is passed to a native one.
func (u *compiler) callback(e ir.Expr, arity int, v env) func(*Context) library.Op {
	b := u.argument(e, v.scope)
	r, slots, args := u.newRegion(), make([]int, arity), make([]ir.Expr, arity)
	for i := range slots {
		name := &ir.Param{}
		slots[i], args[i] = u.newSlot(r), &ir.ParamRef{Node: ir.Node{At: e.Pos()}, Param: name}
		v.scope = v.scope.bind(name, &binding{slot: slots[i], region: r})
	}
	v.loop, v.folded = r, false
	body := u.apply(e, b, args, v).operand()
	return func(c *Context) library.Op {
		return func(args ...value.Value) value.Value {
			for i, slot := range slots {
				c.slots[slot] = args[i]
			}
			r.reset(c)
			c.work += 2
			return body.get(c)
		}
	}
}

// intrinsic compiles the operators that are worth a closure of their own, and those that need the evaluator.
func (u *compiler) intrinsic(d *ir.Def, args []ir.Expr, v env) (code, bool) {
	switch d.Module {
	case "Naturals":
		if build := arithmetic[d.Name]; build != nil {
			return build(u.operand(args[0], v), u.operand(args[1], v)), true
		}
	case "FiniteSets":
		if d.Name != "Cardinality" {
			break
		}
		if f, ok := args[0].(*ir.Binder); ok && f.Kind == ir.Filter {
			return u.cached(u.count(f, v), u.depsOf(f, v), v, site{}), true
		}
	case "Json":
		if d.Name != "ToJsonObject" {
			break
		}
		// TLC writes a tuple as an object, but a function on 1..n as an array.
		e, _ := u.resolve(args[0], v)
		if f, ok := e.(*ir.Binder); ok && f.Kind == ir.Function {
			write := library.Native(d.Module, "ToJson").F
			arg := u.operand(args[0], v)
			return code{fn: func(c *Context) value.Value { return write(&c.library, []value.Value{arg.get(c)}, nil) }}, true
		}
	case "TLC":
		if d.Name == "Assert" {
			return code{test: assertion(u.pred(args[0], v), u.operand(args[1], v))}, true
		}
	}
	return code{}, false
}

func assertion(holds pred, message operand) pred {
	return func(c *Context) bool {
		if !holds(c) {
			panic(&Error{Message: "assertion failed: " + message.get(c).String(), Assertion: true})
		}
		return true
	}
}

// count compiles Cardinality({x \in S : P}).
func (u *compiler) count(e *ir.Binder, v env) code {
	run := u.loop(e.Bounds, conditions(e), v, true, func(w env) pred {
		test := u.pred(e.Body, w)
		return func(c *Context) bool {
			if test(c) {
				top := &c.stack[len(c.stack)-1]
				*top = value.Int(top.Int() + 1)
			}
			return false
		}
	})
	return code{fn: func(c *Context) value.Value {
		base := len(c.stack)
		c.push(value.Int(0))
		run(c)
		return c.pop(base)[0]
	}}
}

var arithmetic = map[string]func(a, b operand) code{
	"+": func(a, b operand) code {
		return code{fn: func(c *Context) value.Value { return value.Add(a.get(c), b.get(c)) }}
	},
	"-": func(a, b operand) code {
		return code{fn: func(c *Context) value.Value { return value.Sub(a.get(c), b.get(c)) }}
	},
	"<": func(a, b operand) code {
		return code{test: func(c *Context) bool { return a.get(c).Int() < b.get(c).Int() }}
	},
	">": func(a, b operand) code {
		return code{test: func(c *Context) bool { return a.get(c).Int() > b.get(c).Int() }}
	},
	`\leq`: func(a, b operand) code {
		return code{test: func(c *Context) bool { return a.get(c).Int() <= b.get(c).Int() }}
	},
	`\geq`: func(a, b operand) code {
		return code{test: func(c *Context) bool { return a.get(c).Int() >= b.get(c).Int() }}
	},
}
