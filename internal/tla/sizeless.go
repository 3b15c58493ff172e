package tla

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Sizeless returns a model that has the behaviours of the module for all values of its numeric constants and limits,
// and usually more. Conditions that depend on these are true in it, and variables that do are always 0. Unless
// counters is set, that includes whatever depends on arithmetic. Hidden names these constants and variables.
//
// What is left of the size are the listed sets, whose elements are only copied and compared. Each gains the number of
// elements that more gives for its name.
func (m *Module) Sizeless(counters bool, more map[string]int) (model *machine.Model, hidden, sets []string, err error) {
	opts := Options{Config: filepath.Base(m.Config.File.Name), Lenient: true, Legacy: m.legacy}
	if m, err = Load(m.Sources(), filepath.Base(m.Files[0].Name), opts); err != nil {
		return nil, nil, nil, err
	}
	s := &eraser{m: m, counters: counters, origins: map[any]origin{}, listed: map[ir.Expr][]value.Value{}}
	s.ev = newEvaluator(m.Program, m.values, len(m.Spec.Variables))
	for s.changed = true; s.changed; {
		s.changed = false
		s.pass()
	}
	if s.indirect {
		return nil, nil, nil, errors.New("the module has an empty range, or primes more than a variable")
	}
	s.erase = true
	init, next := s.pass()
	hidden = s.sizes
	for _, v := range m.Spec.Variables {
		if s.origins[v] == sized {
			hidden = append(hidden, v.Name)
		}
	}
	for e, elems := range s.listed {
		if elems != nil {
			sets = append(sets, s.enlarge(e, elems, more))
		}
	}
	slices.Sort(sets)
	m.Spec.Assumes, m.Spec.Names["$init"], m.Spec.Names["$next"] = nil, init, next
	m.Config = &config.Config{
		File: m.Config.File, Strings: m.Config.Strings, Constants: m.Config.Constants,
		Init: config.Name{Text: "$init"}, Next: config.Name{Text: "$next"},
	}
	err = m.compile(opts, true)
	return m.model, hidden, slices.Compact(sets), err
}

// origin says where the numbers in a value may come from.
type origin uint8

const (
	chosen  origin             = 1 << iota // a listed set, or a literal other than 0, 1 and -1
	counted                                // arithmetic
	sized   = chosen | counted             // both, or a constant: another size may give any other value
)

// eraser removes from a module what depends on its sizes.
type eraser struct {
	m        *Module
	ev       *evaluator
	levels   ir.Analysis
	counters bool
	origins  map[any]origin            // of variables, parameters and definitions
	listed   map[ir.Expr][]value.Value // the elements of constant sets; nil for other sets
	sizes    []string                  // the names that stand for sizes
	seen     map[visit]bool            // in this pass
	changed  bool                      // some origin has grown in this pass
	indirect bool                      // an assignment may have been overlooked
	erase    bool                      // the origins are complete, and this pass changes the module
}

type visit struct {
	def     *ir.Def
	formula bool
}

func (s *eraser) pass() (init, next *ir.Def) {
	s.seen = map[visit]bool{}
	define := func(name string, e ir.Expr) *ir.Def { return &ir.Def{Name: name, At: e.Pos(), Body: s.formula(e)} }
	return define("Init", s.m.init), define("Next", s.m.next)
}

func (s *eraser) flow(to any, from origin) {
	s.changed = s.changed || from&^s.origins[to] != 0
	s.origins[to] |= from
}

func (s *eraser) enters(v visit) bool {
	seen := s.seen[v]
	s.seen[v] = true
	return !seen
}

// or returns a literal instead of an expression that depends on a size.
func (s *eraser) or(e ir.Expr, instead any) ir.Expr {
	if s.origin(e) == sized && s.erase {
		return &ir.Literal{Node: ir.Node{At: e.Pos()}, Value: instead}
	}
	return e
}

// formula weakens a part of the initial predicate or of an action.
func (s *eraser) formula(e ir.Expr) ir.Expr {
	node := ir.Node{At: e.Pos()}
	switch e := e.(type) {
	case *ir.Let:
		e.Body = s.formula(e.Body)
		return e
	case *ir.Apply:
		if e.Def.Library || e.Def.Recursive || s.levels.Def(e.Def).Level == ir.ConstantLevel {
			break
		}
		for k, arg := range e.Args {
			s.flow(e.Def.Params[k], s.origin(arg))
			e.Args[k] = s.or(arg, int64(0))
		}
		if s.enters(visit{e.Def, true}) {
			e.Def.Body = s.formula(e.Def.Body)
		}
		return e
	case *ir.Binder:
		if e.Kind != ir.Exists {
			break
		}
		s.bind(e)
		for k, b := range e.Bounds {
			if s.erase && b.Set != nil && s.origin(b.Set) == sized {
				e.Bounds[k].Set = &ir.Builtin{Node: node, Op: ir.Set, Args: []ir.Expr{s.or(b.Set, int64(0))}}
			}
		}
		e.Body = s.formula(e.Body)
		return e
	case *ir.Case:
		if e.Other != nil {
			e.Other = s.formula(e.Other)
			return s.branches(e, e.Guards, e.Values, e.Other)
		}
		return s.branches(e, e.Guards, e.Values)
	case *ir.Builtin:
		switch e.Op {
		case ir.Unchanged:
			return e
		case ir.And, ir.Or:
			return s.branches(e, nil, e.Args)
		case ir.If:
			return s.branches(e, e.Args[:1], e.Args[1:])
		case ir.Eq, ir.In:
			v := variableOf(e.Args[0])
			if v == nil {
				break
			}
			s.list(e.Args[1], 1)
			s.flow(v, s.origin(e.Args[1]))
			if s.erase && s.origins[v] == sized {
				return &ir.Builtin{Node: node, Op: ir.Eq, Args: []ir.Expr{e.Args[0], s.or(e.Args[0], int64(0))}}
			}
		}
	}
	return s.or(e, true)
}

// branches weakens the parts of a formula. If a size selects among them, any of them may apply.
func (s *eraser) branches(e ir.Expr, guards, parts []ir.Expr, other ...ir.Expr) ir.Expr {
	for k, part := range parts {
		parts[k] = s.formula(part)
	}
	if slices.ContainsFunc(guards, func(g ir.Expr) bool { return s.or(g, true) != g }) {
		return &ir.Builtin{Node: ir.Node{At: e.Pos()}, Op: ir.Or, Args: slices.Concat(parts, other)}
	}
	return e
}

// variableOf returns the variable that an expression is, with or without a prime, or nil.
func variableOf(e ir.Expr) *ir.Var {
	switch e := e.(type) {
	case *ir.VarRef:
		return e.Var
	case *ir.Mapped:
		return variableOf(e.Expr)
	case *ir.Builtin:
		if e.Op == ir.Prime {
			return variableOf(e.Args[0])
		}
	}
	return nil
}

func (s *eraser) bind(e *ir.Binder) {
	for _, b := range e.Bounds {
		for _, p := range b.Params {
			if b.Set != nil {
				s.list(b.Set, 1)
				s.flow(p, s.origin(b.Set))
			}
		}
	}
}

// origin returns the origin of a value, as far as it is known. What it does not understand is sized.
func (s *eraser) origin(e ir.Expr) (o origin) {
	if elems := s.list(e, 2); elems != nil {
		if elems[0].IsInt() && !s.isPair(elems) {
			return chosen
		}
		return 0
	}
	switch e := e.(type) {
	case *ir.Literal:
		if n, ok := e.Value.(int64); ok && n > 1 {
			return chosen
		} else if _, computed := e.Value.(value.Value); computed {
			return sized
		}
	case *ir.VarRef:
		return s.origins[e.Var]
	case *ir.ParamRef:
		o = s.origins[e.Param]
	case *ir.Operator, *ir.Refused:
		return sized
	case *ir.Let:
		return s.origin(e.Body)
	case *ir.Binder:
		s.bind(e)
	case *ir.Except:
		for _, u := range e.Updates {
			s.flow(u.Old, s.origin(e.Base))
		}
	case *ir.Builtin:
		if e.Op == ir.Tuple && len(e.Args) > 0 && !slices.ContainsFunc(e.Args, isComputed) {
			return sized // a sequence that is written out may be longer
		}
		s.indirect = s.indirect || e.Op == ir.Prime && variableOf(e) == nil
		if (e.Op == ir.Eq || e.Op == ir.In) && s.levels.Level(e.Args[0]) == ir.ActionLevel {
			s.flow(variableOf(e.Args[0]), s.origin(e.Args[1]))
		}
	case *ir.Apply:
		if isQuorumTest(e) {
			return s.quorum(e)
		}
		o = s.applied(e)
	}
	ir.Children(e, func(x ir.Expr) { o |= s.origin(x) })
	return o
}

var orders = []string{"<", ">", "<=", ">=", "=<", `\leq`, `\geq`}

// applied returns what an operator adds to the origin of its arguments.
func (s *eraser) applied(e *ir.Apply) origin {
	d := e.Def
	configured := slices.ContainsFunc(s.m.Config.Constants, func(b config.Binding) bool { return b.Name.Text == d.Name })
	if d.Library && !configured {
		return s.library(e)
	}
	for k, arg := range e.Args {
		s.flow(d.Params[k], s.origin(arg))
	}
	if s.enters(visit{d, false}) {
		if len(d.Params) == 0 && s.list(d.Body, 1) == nil && s.isSize(e, configured) {
			s.flow(d, sized)
			if !slices.Contains(s.sizes, d.Name) {
				s.sizes = append(s.sizes, d.Name)
			}
		}
		s.flow(d, s.origin(d.Body))
	}
	return s.origins[d]
}

// isSize reports whether a name stands for a number, or for a configured structure such as a quorum system.
func (s *eraser) isSize(e *ir.Apply, configured bool) bool {
	v, ok := s.constant(e)
	if !ok || v.IsInt() {
		return configured || ok && v.Int() != 0
	}
	return configured && !isName(v) && v.Kind() != value.KindBool && !s.isAlias(e.Def)
}

// isAlias reports whether a constant is replaced by a definition that is a listed set.
func (s *eraser) isAlias(d *ir.Def) bool {
	a, ok := d.Body.(*ir.Apply)
	return ok && a.Def.Body != nil && s.list(a.Def.Body, 1) != nil
}

// library is like applied, for an operator of a standard module.
func (s *eraser) library(e *ir.Apply) origin {
	switch name := e.Def.Name; {
	case slices.Contains([]string{"Append", "Head", "Tail", `\o`, ":>", "@@", "-."}, name):
		return 0
	case slices.Contains(orders, name):
		for _, arg := range e.Args {
			if l, ok := arg.(*ir.Literal); ok && l.Value != int64(0) {
				return sized
			} else if ok {
				return counted
			}
		}
		return 0
	case s.counters && slices.Contains([]string{"+", "-", "Len", ".."}, name):
		return counted
	}
	return sized
}

// isQuorumTest reports whether an expression compares the cardinalities of sets with each other.
func isQuorumTest(e *ir.Apply) bool {
	return e.Def.Library && slices.Contains(orders, e.Def.Name) && !slices.ContainsFunc(e.Args, func(arg ir.Expr) bool {
		found := false
		ir.Walk(arg, func(x ir.Expr) bool {
			a, ok := x.(*ir.Apply)
			found = found || ok && a.Def.Name == "Cardinality"
			return !found
		})
		return !found
	})
}

// quorum returns the origin of the sets in a quorum test. Its literals are proportions.
func (s *eraser) quorum(e ir.Expr) (o origin) {
	switch a, ok := e.(*ir.Apply); {
	case ok && a.Def.Library && len(a.Args) > 0:
		ir.Children(e, func(x ir.Expr) { o |= s.quorum(x) })
	case isComputed(e):
		o = s.origin(e)
	}
	return o
}

func isComputed(e ir.Expr) bool {
	_, literal := e.(*ir.Literal)
	return !literal
}

func isName(v value.Value) bool { return v.Kind() == value.KindString || v.Kind() == value.KindModel }

// isPair reports whether a set is that of the nodes 0 and 1, as in an algorithm for two processes.
func (s *eraser) isPair(elems []value.Value) bool {
	return fmt.Sprint(elems) == "[0 1]" && slices.Equal(s.m.model.Interpreted.Nodes(), []string{"0", "1"}) &&
		!slices.ContainsFunc(s.m.Spec.Constants, func(d *ir.Def) bool {
			v, ok := s.constant(reference(d))
			return !ok || !isName(v)
		})
}

// constant returns the value of an expression, if it has one.
func (s *eraser) constant(e ir.Expr) (v value.Value, ok bool) {
	defer func() { ok = recover() == nil && ok }() // it has free parameters
	if s.levels.Level(e) != ir.ConstantLevel {
		return v, false
	}
	v, err := s.ev.value(e, nil, nil)
	return v, err == nil
}

// list returns the elements of a constant interval, or of a set that enumerates enough numbers or names, or else nil.
func (s *eraser) list(e ir.Expr, least int) []value.Value {
	set, enumerated := e.(*ir.Builtin)
	call, interval := e.(*ir.Apply)
	if elems, known := s.listed[e]; known || s.erase ||
		!(enumerated && set.Op == ir.Set && len(set.Args) >= least || interval && call.Def.Name == "..") {
		return elems
	}
	var elems []value.Value
	v, ok := s.constant(e)
	s.listed[e] = nil
	alike := func(x value.Value) bool { return x.Kind() == elems[0].Kind() && (isName(x) || x.IsInt()) }
	if ok && value.Try(func() { elems = v.Elems() }) == nil && len(elems) > 0 && all(elems, alike) {
		s.listed[e] = elems
	} else if ok && interval {
		s.indirect = true // an empty interval may have any elements at another size
	}
	return s.listed[e]
}

// enlarge adds elements to a listed set, and returns its name. Sets of numbers that end alike have the same name.
func (s *eraser) enlarge(e ir.Expr, elems []value.Value, more map[string]int) string {
	literal := func(v any) ir.Expr { return &ir.Literal{Node: ir.Node{At: e.Pos()}, Value: v} }
	set, enumerated := e.(*ir.Builtin)
	last := elems[len(elems)-1]
	if !last.IsInt() {
		name := fmt.Sprintf("set {..., %v}", last)
		for k := range more[name] {
			fresh := fmt.Sprintf("%s_%d", nodeName(last), k)
			if last.Kind() == value.KindModel {
				set.Args = append(set.Args, literal(ir.ModelValue(fresh)))
			} else {
				set.Args = append(set.Args, literal(fresh))
			}
			if slices.Contains(s.m.Config.Strings, nodeName(last)) { // only configured strings are taken for nodes
				s.m.Config.Strings = append(s.m.Config.Strings, fresh)
			}
		}
		return name
	}
	name := fmt.Sprintf("range ..%v", last)
	switch n := int64(more[name]); {
	case n == 0, s.isPair(elems):
	case enumerated:
		for k := range n {
			set.Args = append(set.Args, literal(last.Int()+k+1), literal(min(elems[0].Int()+k+1, last.Int())))
		}
	default:
		call := e.(*ir.Apply)
		call.Args[len(call.Args)-1] = literal(last.Int() + n)
	}
	return name
}
