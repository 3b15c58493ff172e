package eval

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Limits of the evaluator. Exceeding one is an Error with Unsupported set.
const (
	// MaxDepth limits the nesting of recursive calls.
	MaxDepth = 20_000
	// MaxSuccessors limits the steps that one action generates from one state, including duplicates.
	MaxSuccessors = 1 << 22
)

const lenientHint = "; --lenient makes such values unequal"

// Error is a failure to evaluate an expression.
type Error struct {
	Pos     source.Pos
	Message string // one line that includes the offending values
	// Unsupported reports a limit of mcheck, as opposed to a fault in the specification.
	Unsupported bool
	// Assertion reports that Assert failed.
	Assertion bool
	// Exit reports that the specification ends the run.
	Exit bool
	// Mixed reports that Options.Lenient would have avoided the error.
	Mixed bool
	// Stack lists the operators that were being evaluated, the innermost first. A recursive one appears once.
	Stack []Frame

	tooDeep bool
	located bool // Pos and Stack are final
}

// Frame is an application of an operator.
type Frame struct {
	Name     string     // empty for an expression outside any operator
	At       source.Pos // of the application
	Bindings []Binding  // the parameters and bound identifiers whose values are known

	root bool // the configuration applies the operator, so At is its definition
}

// Binding is an identifier and the text of its value.
type Binding struct{ Name, Value string }

// Error returns one line: the position and the message.
func (e *Error) Error() string {
	return (&source.Error{Pos: e.Pos, Message: e.Message}).Error()
}

// Detail returns Stack as lines of text.
func (e *Error) Detail() []string {
	var lines []string
	for _, f := range e.Stack {
		var parts, values []string
		if f.Name != "" {
			parts = append(parts, "in "+f.Name)
		}
		if f.At.File != nil && !f.root {
			parts = append(parts, "used at "+f.At.String())
		}
		for _, b := range f.Bindings {
			values = append(values, b.Name+" = "+b.Value)
		}
		if values != nil {
			parts = append(parts, "with "+strings.Join(values, ", "))
		}
		lines = append(lines, strings.Join(parts, ", "))
	}
	return lines
}

func failure(format string, args ...any) *Error { return &Error{Message: fmt.Sprintf(format, args...)} }

func tooDeep(what string) *Error {
	e := failure("the recursion of %s is more than %d calls deep, which is the limit; check that it ends", what, MaxDepth)
	e.Unsupported, e.tooDeep = true, true
	return e
}

// mark is an expression on the trail of a traced unit.
type mark struct {
	expr  ir.Expr
	scope *scope
}

// trace makes a traced unit keep e on the trail while f runs. A failure leaves the trail as it is.
func trace[T any](u *compiler, e ir.Expr, v env, f func(*Context) T) func(*Context) T {
	if !u.traced || f == nil {
		return f
	}
	m := &mark{e, v.scope}
	return func(c *Context) T {
		c.trail, *c.active = append(c.trail, m), c
		result := f(c)
		c.trail, *c.active = c.trail[:len(c.trail)-1], c
		return result
	}
}

// explain turns the argument of a panic into an error, which it locates if there is a trail.
func (c *Context) explain(r any) *Error {
	var e *Error
	switch r := r.(type) {
	case *Error:
		e = new(*r)
	case *value.Error:
		e = &Error{Message: r.Message, Unsupported: r.Limit || r.Unsupported, Assertion: r.Assertion, Mixed: r.Mixed}
		if e.Exit = r.Exit; r.Mixed {
			e.Message += lenientHint
		}
	default:
		panic(r)
	}
	if c.active != nil {
		c = *c.active
	}
	if e.located || len(c.trail) == 0 {
		return e
	}
	e.located = true
	i := len(c.trail) - 1
	if e.Pos.File == nil {
		e.Pos = c.trail[i].expr.Pos()
	}
	// The trail also holds earlier conjuncts and the users of arguments, so follow the owners of the scopes.
	seen := map[*ir.Def]bool{}
	for i >= 0 {
		s := c.trail[i].scope
		var f Frame
		if s.owner != nil {
			f.Name = s.owner.Prefix + s.owner.Name
		}
		for i--; i >= 0; i-- {
			if s.owner != nil && c.trail[i].applies(s.owner) {
				f.At = c.trail[i].expr.Pos()
				f.root = f.At == s.owner.At
				break
			}
		}
		if seen[s.owner] {
			continue
		}
		seen[s.owner] = true
		if f.Bindings = c.bindings(s); f.Name != "" || f.Bindings != nil {
			e.Stack = append(e.Stack, f)
		}
	}
	// Point to the user's own text rather than into a built-in module.
	for _, f := range e.Stack {
		if !slices.Contains(c.program.spec.Files, e.Pos.File) && f.At.File != nil {
			e.Pos = f.At
		}
	}
	return e
}

// applies reports whether the marked expression applies d.
func (m *mark) applies(d *ir.Def) bool {
	switch e := m.expr.(type) {
	case *ir.Apply:
		return e.Def == d
	case *ir.ParamRef:
		b := m.scope.param(e.Param)
		return b != nil && b.def == d
	case *ir.Builtin:
		if e.Op == ir.Index {
			return (&mark{e.Args[0], m.scope}).applies(d)
		}
	}
	return false
}

// bindings returns the identifiers of a scope whose values are at hand, the outermost first.
func (c *Context) bindings(s *scope) []Binding {
	var list []Binding
	for ; s != nil; s = s.parent {
		if s.name == nil || s.name.Name == "" {
			continue
		}
		if v := s.binding.known(c); !v.IsZero() {
			list = append(list, Binding{s.name.Name, v.Brief()})
		}
	}
	slices.Reverse(list)
	return list
}

// known returns the value of an identifier, or the zero Value if it has not been computed.
func (b *binding) known(c *Context) value.Value {
	switch {
	case b.def != nil:
		return value.Value{}
	case b.expr == nil:
		return c.slots[b.slot]
	case b.peek != nil:
		return b.peek(c)
	}
	if r, ok := b.expr.(*ir.ParamRef); ok && r.Args == nil {
		if outer := b.scope.param(r.Param); outer != nil {
			return outer.known(c)
		}
	}
	return value.Value{}
}
