// Package eval compiles resolved TLA+ to closures, and evaluates expressions, initial predicates and actions as TLC
// does (Specifying Systems, chapter 14).
package eval

import (
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/source"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Program compiles the expressions of one specification. The configuration must be bound before it is created.
// Its methods are safe for concurrent use, also while contexts evaluate.
type Program struct{}

// Options configures a Program.
type Options struct {
	// Names makes the strings and model values. If it is nil, Spec.Strings gives their order.
	Names *value.Names
	// Table, unless it is nil, receives the values of initial states and successors, which then hold its copies.
	Table *value.Table
	// Print, unless it is nil, receives the output of Print and PrintT. It must be safe for concurrent use.
	Print func(line string)
	// NoCache turns off the caches of results that are keyed by the hashes of variables.
	NoCache bool
}

// New returns the program of a specification.
func New(spec *ir.Spec, opts Options) *Program { return &Program{} }

// State holds the value of each variable, indexed by ir.Var.Index.
type State = []value.Value

// Expr is a compiled expression of constant, state or action level.
type Expr struct{}

// Compile compiles a closed expression. ENABLED A is compiled like any other, as an ir.Enabled. The error is a
// *source.Error.
func (p *Program) Compile(e ir.Expr) (*Expr, error) { panic("not yet") }

// Init is a compiled initial predicate.
type Init struct{}

// CompileInit compiles an initial predicate.
func (p *Program) CompileInit(e ir.Expr) (*Init, error) { panic("not yet") }

// Action holds the disjuncts of a next-state relation that belong to one operator.
type Action struct {
	Name   string      // with the prefix of an instance; "Next" if no operator encloses the disjuncts
	Def    *ir.Def     // nil if no operator encloses the disjuncts
	Params []*ir.Param // the parameters of Def that are not operators, in the order of Successor.Args
	At     source.Pos
}

// CompileNext splits a next-state relation into actions, in the order of their first appearance.
func (p *Program) CompileNext(e ir.Expr) ([]*Action, error) { panic("not yet") }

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

// Context holds the stack and the caches of one goroutine. It is expensive, so keep it. The errors of its methods
// are of type *Error, and leave it usable.
type Context struct{}

// NewContext returns a context, which can evaluate everything that p has compiled or will compile.
func (p *Program) NewContext() *Context { return &Context{} }

// Value evaluates an expression. It takes nil for next unless e is an action, and also for cur if e is
// a constant.
func (c *Context) Value(e *Expr, cur, next State) (value.Value, error) { panic("not yet") }

// Holds evaluates a predicate on the same terms as Value.
func (c *Context) Holds(e *Expr, cur, next State) (bool, error) { panic("not yet") }

// Initial calls yield for each initial state, including duplicates, until it returns false. The state is valid only
// during the call. Yield may call Value and Holds.
func (c *Context) Initial(init *Init, yield func(State) bool) error { panic("not yet") }

// Successors returns the steps that an action can take from cur, including duplicates, in a fixed order. The result
// must not be modified, and is valid until the next call of Successors or Steps.
func (c *Context) Successors(a *Action, cur State) ([]Successor, error) { panic("not yet") }

// Steps returns the same steps as Successors in the same order, with their arguments. It is not cached, and the
// caller owns the result.
func (c *Context) Steps(a *Action, cur State) ([]Successor, error) { panic("not yet") }

// Error is a failure to evaluate an expression.
type Error struct {
	Pos     source.Pos
	Message string // one line that includes the offending values
	// Unsupported reports a limit of mcheck, as opposed to a fault in the specification.
	Unsupported bool
	// Assertion reports that Assert failed.
	Assertion bool
	// Stack lists the operators that were being evaluated, the innermost first.
	Stack []Frame
}

// Frame is an application of an operator.
type Frame struct {
	Name     string
	At       source.Pos // of the application
	Bindings []Binding  // the parameters and bound identifiers whose values are known
}

// Binding is an identifier and the text of its value.
type Binding struct{ Name, Value string }

// Error returns one line: the position and the message.
func (e *Error) Error() string {
	return (&source.Error{Pos: e.Pos, Message: e.Message}).Error()
}

// Detail returns Stack as lines of text.
func (e *Error) Detail() []string { panic("not yet") }
