package resolve

import (
	"fmt"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// symbol is what a name stands for. Exactly one field of the second group is set.
type symbol struct {
	at       source.Pos
	arities  []int // of its parameters, without those of instances
	hidden   int   // how many parameters of the enclosing instances it takes before them
	declared bool  // by CONSTANT or VARIABLE
	used     bool
	shared   bool     // it belongs to a closed module
	instance *context // that provides it

	def      *ir.Def
	param    *ir.Param
	slot     int                // a parameter of an instance: its position among the hidden ones, counted from 1
	variable *ir.Var            // with target, if it belongs to an instantiated module
	alias    *symbol            // a constant of an instantiated module
	members  map[string]*symbol // a named instance
	builtin  func(at ir.Node, args []ir.Expr) ir.Expr

	target *symbol
}

// scope holds the names of a module.
type scope struct {
	names   map[string]*symbol // all that are visible in it
	exports map[string]*symbol
	modules map[string]*module // inner modules
	extends []*scope
	assumes []ir.Assume
}

// binding is a list of the names that are local to an expression, innermost first.
type binding struct {
	name   string
	symbol *symbol
	next   *binding
}

// env is the place at which something is resolved. It is passed by value.
type env struct {
	*resolver
	context *context
	module  *module
	scope   *scope
	locals  *binding
	hidden  []*ir.Param // the current definition's copies of the parameters of instances
	let     *ir.Let     // receives the definitions, unless they are at the level of a module
	visible labels      // receives the labels
	// defining is the innermost definition around the place.
	defining *syntax.Unit
	// binding is the innermost expression in one of whose sets the place is.
	binding *syntax.Expr
}

func (v env) lookup(name string) *symbol {
	for b := v.locals; b != nil; b = b.next {
		if b.name == name {
			return b.symbol
		}
	}
	if s := v.scope.names[name]; s != nil {
		return s
	}
	return builtins[name]
}

// checkNew reports a name that is in use: TLA+ has no shadowing. The exception is an operator of a built-in community
// module, because what those export differs between their releases.
func (v env) checkNew(id syntax.Ident) {
	if old := v.lookup(id.Name); old != nil && !old.fromCommunity() {
		fail(id.At, "%s is already defined %s; choose another name", shown(id), v.where(old))
	}
}

func (s *symbol) fromCommunity() bool {
	if s.def == nil || !s.def.Library {
		return false
	}
	_, standard := tlcWords[s.def.Module]
	return !standard
}

// where tells where a symbol is defined.
func (v env) where(s *symbol) string {
	switch {
	case s.builtin != nil:
		return "by TLA+ itself"
	case s.def != nil && s.def.Library:
		return "in module " + s.def.Module
	}
	return fmt.Sprint("at ", s.at)
}

// bind adds a local name.
func (v *env) bind(id syntax.Ident, s *symbol) {
	v.checkNew(id)
	v.spend(1, id.At)
	v.locals = &binding{id.Name, s, v.locals}
}

// bindParam adds a parameter or a bound identifier.
func (v *env) bindParam(id syntax.Ident, arity int) *ir.Param {
	p := &ir.Param{Name: id.Name, Arity: arity, At: id.At}
	v.bind(id, &symbol{at: id.At, arities: make([]int, arity), param: p})
	return p
}

// add enters a name in the current LET or module.
func (v *env) add(id syntax.Ident, s *symbol, local bool) {
	if v.let != nil {
		v.bind(id, s)
		return
	}
	v.checkNew(id)
	v.scope.names[id.Name] = s
	if !local {
		v.scope.exports[id.Name] = s
	}
}

func aritiesOf(decls []syntax.Decl) []int {
	arities := make([]int, len(decls))
	for i, d := range decls {
		arities[i] = d.Arity
	}
	return arities
}

// hiddenArgs returns the parameters of the enclosing instances as arguments.
func (v env) hiddenArgs(at ir.Node) []ir.Expr {
	args := make([]ir.Expr, len(v.hidden))
	for i, p := range v.hidden {
		if args[i] = (&ir.ParamRef{Node: at, Param: p}); p.Arity > 0 {
			args[i] = v.wrap(at, p.Arity, func(args []ir.Expr) ir.Expr { return &ir.ParamRef{Node: at, Param: p, Args: args} })
		}
	}
	v.spend(len(args), at.At)
	return args
}

// apply returns the application of s. The arguments of instances that it needs are a prefix of hidden.
func (s *symbol) apply(at ir.Node, hidden, args []ir.Expr) ir.Expr {
	switch {
	case s.builtin != nil:
		return s.builtin(at, args)
	case s.alias != nil:
		return s.alias.apply(at, hidden, args)
	case s.param != nil:
		return &ir.ParamRef{Node: at, Param: s.param, Args: args}
	case s.slot > 0:
		if op, ok := hidden[s.slot-1].(*ir.Operator); ok {
			return ir.Expand(&ir.Apply{Node: at, Def: op.Def, Args: args})
		}
		return hidden[s.slot-1]
	case s.target != nil:
		return &ir.Mapped{Node: at, Var: s.variable, Expr: s.target.apply(at, hidden, nil)}
	case s.variable != nil:
		return &ir.VarRef{Node: at, Var: s.variable}
	}
	s.used = true
	return &ir.Apply{Node: at, Def: s.def, Args: append(hidden[:s.hidden:s.hidden], args...)}
}

// wrap returns an anonymous operator whose body is made by body from its parameters.
func (v env) wrap(at ir.Node, arity int, body func([]ir.Expr) ir.Expr) *ir.Operator {
	d := &ir.Def{Name: ir.Lambda, Module: v.module.Name, At: at.At, Nested: true, Params: placeholders(arity, at.At)}
	args := make([]ir.Expr, arity)
	for i, p := range d.Params {
		args[i] = &ir.ParamRef{Node: at, Param: p}
	}
	v.spend(arity, at.At)
	d.Body = body(args)
	return &ir.Operator{Node: at, Def: d}
}

// placeholders returns parameters for an operator whose own have no names.
func placeholders(arity int, at source.Pos) []*ir.Param {
	params := make([]*ir.Param, arity)
	for i := range params {
		params[i] = &ir.Param{Name: fmt.Sprint("_", i+1), At: at}
	}
	return params
}

// builtins holds the names that TLA+ itself defines.
var builtins = func() map[string]*symbol {
	m := map[string]*symbol{}
	add := func(name string, arity int, f func(ir.Node, []ir.Expr) ir.Expr) {
		m[name] = &symbol{arities: make([]int, arity), builtin: f}
	}
	for arity, ops := range []map[string]ir.Op{
		{"BOOLEAN": ir.Booleans, "STRING": ir.Strings},
		{
			`\lnot`: ir.Not, "SUBSET": ir.PowerSet, "UNION": ir.Union, "DOMAIN": ir.Domain, "'": ir.Prime,
			"UNCHANGED": ir.Unchanged, "[]": ir.Always, "<>": ir.Eventually,
		},
		{
			`\land`: ir.And, `\lor`: ir.Or, "=>": ir.Implies, `\equiv`: ir.Equiv, "=": ir.Eq, "/=": ir.Ne, `\in`: ir.In,
			`\notin`: ir.NotIn, `\subseteq`: ir.SubsetEq, `\union`: ir.Cup, `\intersect`: ir.Cap, `\`: ir.Minus,
			`\times`: ir.Product, `\cdot`: ir.Compose, "~>": ir.LeadsTo,
		},
	} {
		for name, op := range ops {
			add(name, arity, func(at ir.Node, args []ir.Expr) ir.Expr { return &ir.Builtin{Node: at, Op: op, Args: args} })
		}
	}
	for name, value := range map[string]bool{"TRUE": true, "FALSE": false} {
		add(name, 0, func(at ir.Node, _ []ir.Expr) ir.Expr { return &ir.Literal{Node: at, Value: value} })
	}
	add("ENABLED", 1, func(at ir.Node, args []ir.Expr) ir.Expr { return &ir.Enabled{Node: at, Action: args[0]} })
	add("-+->", 2, func(at ir.Node, _ []ir.Expr) ir.Expr { return refuse(at, "the operator -+->", ir.TemporalLevel) })
	return m
}()

func refuse(at ir.Node, what string, level ir.Level) ir.Expr {
	return &ir.Refused{Node: at, Err: source.Unsupported(at.At, what), Level: level}
}
