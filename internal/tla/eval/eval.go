// Package eval compiles resolved TLA+ to closures, and evaluates expressions, initial predicates and actions as TLC
// does (Specifying Systems, chapter 14). README.md describes how.
package eval

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Program compiles the expressions of one specification. The configuration must be bound before it is created.
// Its methods are safe for concurrent use, also while contexts evaluate.
type Program struct {
	spec  *ir.Spec
	opts  Options
	spare sync.Pool // of *Context, for constants and lazy values
	// warned holds the source.Pos of each warning that was printed. It is a *sync.Map, which every importer would
	// compile again if the field had that type.
	warned interface {
		Range(func(key, value any) bool)
		LoadOrStore(key, value any) (any, bool)
	}
	// storesSymbolic reports that TLC may hold a variable in the form symbolic.
	storesSymbolic atomic.Bool
	fieldNames     fieldNames // empty if the comparison is lenient

	mu        sync.Mutex // held while compiling
	analysis  ir.Analysis
	weights   map[ir.Expr]int
	branching map[ir.Expr]bool
	constants map[ir.Expr]*constant
	defining  map[*ir.Binder]int // the functions whose bodies are being compiled
	salts     map[ir.Expr]uint64
	units     int
	sites     uint64
}

// Options configures a Program.
type Options struct {
	// Names makes the strings and model values. If it is nil, Spec.Strings gives their order.
	Names *value.Names
	// Table, unless it is nil, receives the values of initial states and successors, which then hold its copies.
	Table *value.Table
	// Print, unless it is nil, receives the output of Print and PrintT, and warnings. It must be safe for concurrent use.
	Print func(line string)
	// NoCache turns off the caches of results that are keyed by the hashes of variables.
	NoCache bool
	// Lenient makes values of different types unequal inside sets and functions, where TLC reports an error.
	Lenient bool
	// Run, unless it is nil, has the registers and the inputs. Random allows random choices, with its seed.
	Run    *library.Run
	Random bool
	// Picked, unless it is nil, is called for each CHOOSE that may have picked one of several candidates by the order of
	// model values, but only the first time. It must be safe for concurrent use.
	Picked func(source.Pos)
}

// New returns the program of a specification.
func New(spec *ir.Spec, opts Options) *Program {
	if opts.Names == nil {
		opts.Names = value.NewNames(spec.Strings)
	}
	p := &Program{
		spec: spec, opts: opts, weights: map[ir.Expr]int{}, branching: map[ir.Expr]bool{},
		constants: map[ir.Expr]*constant{}, defining: map[*ir.Binder]int{}, salts: map[ir.Expr]uint64{},
		warned: new(sync.Map),
	}
	p.analysis = library.Analysis()
	if !opts.Lenient {
		p.fieldNames = fieldNamesOf(spec)
	}
	p.spare.New = func() any { return p.NewContext() }
	return p
}

func (p *Program) comparison() value.Comparison { return value.Comparison(!p.opts.Lenient) }

// native returns the native implementation of an operator, or nil.
func native(d *ir.Def) *library.Operator {
	if !d.Library {
		return nil
	}
	return library.Native(d.Module, d.Name)
}

// State holds the value of each variable, indexed by ir.Var.Index.
type State = []value.Value

// Expr is a compiled expression of constant, state or action level.
type Expr struct{ entry *entry }

// Compile compiles a closed expression. ENABLED A is compiled like any other, as an ir.Enabled. The error is a
// *source.Error.
func (p *Program) Compile(e ir.Expr) (*Expr, error) {
	en, err := p.newEntry(e.Pos(), func(u *compiler) pred { return u.expression(e) })
	if err != nil {
		return nil, err
	}
	return &Expr{en}, nil
}

// Init is a compiled initial predicate.
type Init struct{ entry *entry }

// CompileInit compiles an initial predicate.
func (p *Program) CompileInit(e ir.Expr) (*Init, error) {
	en, err := p.newEntry(e.Pos(), func(u *compiler) pred { return u.initial(e) })
	if err != nil {
		return nil, err
	}
	return &Init{en}, nil
}

// Action holds the disjuncts of a next-state relation that belong to one operator.
type Action struct {
	Name   string      // with the prefix of an instance; "Next" if no operator encloses the disjuncts
	Def    *ir.Def     // nil if no operator encloses the disjuncts
	Params []*ir.Param // the parameters of Def that are not operators, in the order of Successor.Args
	At     source.Pos

	Disjuncts []ir.Expr

	plain, withArgs, withChoices *entry
}

// CompileNext splits a next-state relation into actions, in the order of their first appearance.
func (p *Program) CompileNext(e ir.Expr) (actions []*Action, err error) {
	parts := splitter{}.split(e, nil)
	if len(parts) == 0 {
		return nil, source.Errorf(e.Pos(), "the next-state relation refers to itself; check whether the configuration "+
			"replaces an operator by one that uses it")
	}
	for _, part := range parts {
		d := part.owner
		if k := slices.IndexFunc(actions, func(a *Action) bool { return a.Def == d }); k >= 0 {
			actions[k].Disjuncts = append(actions[k].Disjuncts, part.formula)
			continue
		}
		a := &Action{Name: "Next", Def: d, At: e.Pos(), Disjuncts: []ir.Expr{part.formula}}
		if d != nil {
			a.Name, a.At = d.Prefix+d.Name, d.At
			a.Params = slices.DeleteFunc(slices.Clone(d.Params), func(p *ir.Param) bool { return p.Arity > 0 })
		}
		if a.plain, err = p.newEntry(a.At, func(u *compiler) pred { return u.next(e, a, false) }); err != nil {
			return nil, err
		}
		a.withArgs = p.lazyEntry(a.At, func(u *compiler) pred { return u.next(e, a, true) })
		a.withChoices = p.lazyEntry(a.At, func(u *compiler) pred {
			u.recording = true
			return u.next(e, a, true)
		})
		actions = append(actions, a)
	}
	return actions, nil
}

// Successor is a step from a state.
type Successor struct {
	// Changes lists the variables that the step assigns, by increasing index, except those that it is known to leave
	// unchanged. A listed value may equal the current one.
	Changes []Change
	// Args holds the arguments of the action. Only Steps sets it. An argument that cannot be evaluated is given as
	// a string of its source text.
	Args []value.Value
}

// Change is the next value of a variable.
type Change struct {
	Var   int
	Value value.Value
}

// Value evaluates an expression. It takes nil for next unless e is an action, and also for cur if e is a constant.
func (c *Context) Value(e *Expr, cur, next State) (value.Value, error) {
	if err := c.run(e.entry, cur, next); err != nil {
		return value.Value{}, err
	}
	return c.result, nil
}

// Holds evaluates a predicate on the same terms as Value.
func (c *Context) Holds(e *Expr, cur, next State) (bool, error) {
	if err := c.run(e.entry, cur, next); err != nil {
		return false, err
	}
	if c.result.Kind() != value.KindBool {
		return false, &Error{Pos: e.entry.at, Message: "expected a Boolean, found " + c.result.Brief()}
	}
	return c.result.Bool(), nil
}

// Initial calls yield for each initial state, including duplicates, until it returns false. The state is valid only
// during the call. Yield may use c.
func (c *Context) Initial(init *Init, yield func(State) bool) error {
	own := c.program.NewContext()
	own.yield = yield
	return own.run(init.entry, nil, nil)
}

// Successors returns the steps that an action can take from cur, including duplicates, in a fixed order. The result
// must not be modified, and is valid until the next call of Successors or Steps.
func (c *Context) Successors(a *Action, cur State) ([]Successor, error) {
	if u := a.plain.fast; u.cacheable {
		return c.cachedSuccessors(a.plain, u, cur)
	}
	return c.successors(a.plain, cur)
}

// Steps returns the same steps as Successors in the same order, with their arguments. It is not cached, and the
// caller owns the result.
func (c *Context) Steps(a *Action, cur State) ([]Successor, error) {
	list, err := c.successors(a.withArgs, cur)
	return cloneSuccessors(list), err
}
