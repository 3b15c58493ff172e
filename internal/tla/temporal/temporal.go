// Package temporal splits the temporal formulas of a configuration into parts that the engine checks.
//
// A SPECIFICATION is split into an initial predicate, a next-state relation, fairness conditions and assumptions. A
// PROPERTY is split into initial predicates, invariants, step invariants and liveness formulas.
package temporal

import (
	"fmt"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Evaluator evaluates closed expressions. The configuration must be bound. A state is an array with the hash of each
// variable's value.
type Evaluator interface {
	// Elements returns the elements of a constant set, each a value.Value.
	Elements(set ir.Expr) ([]any, error)
	// Truth returns the value of a constant predicate.
	Truth(e ir.Expr) (bool, error)
	// State compiles a state predicate. The result is safe for concurrent use.
	State(e ir.Expr) (func(s unsafe.Pointer) bool, error)
	// Step compiles an action as a predicate on steps. The result is safe for concurrent use.
	Step(e ir.Expr) (func(old, next unsafe.Pointer) bool, error)
	// Explain returns an error that names the part of a false predicate that makes it false. next is nil unless the
	// predicate is an action.
	Explain(e ir.Expr, old, next unsafe.Pointer) error
	// Runtime returns the program, and the table that has the values of all states.
	Runtime() (*eval.Program, *value.Table)
}

// Spec is a specification, split into its conjuncts. For INIT and NEXT, set Init and Next only.
type Spec struct {
	// InOrder makes Add list in Ordered the predicates on states that have effects. Observers then leave them out.
	InOrder bool
	Ordered []*machine.Atom

	Init ir.Expr // the conjunction of the initial predicates
	Next ir.Expr // of [][Next]_Sub
	Sub  ir.Expr

	Initial []ir.Expr // the conjuncts of Init, if Split has made it

	fair    []term // each is an *ir.Fair
	assumed []term // the other temporal conjuncts
}

// Split splits the formula that SPECIFICATION names.
func Split(def *ir.Def, ev Evaluator) (*Spec, error) {
	s, x := &Spec{}, newExpander(ev)
	err := x.conjuncts(whole(def), true, func(t term) error {
		switch level := x.Level(t.e); {
		case level <= ir.StateLevel:
			s.Initial = append(s.Initial, t.closed())
			return nil
		case level == ir.ActionLevel:
			return notTemporal(t)
		}
		return s.addTemporal(x, t)
	})
	switch {
	case err != nil:
		return nil, err
	case s.Next == nil:
		return nil, source.Errorf(def.At, "specification %s has no conjunct of the form [][Next]_vars", def.Name)
	case s.Initial == nil:
		return nil, source.Errorf(def.At, "specification %s has no initial predicate", def.Name)
	}
	if s.Init = s.Initial[0]; len(s.Initial) > 1 {
		s.Init = builtin(ir.And, s.Initial...)
	}
	return s, nil
}

// addTemporal adds a conjunct of temporal level.
func (s *Spec) addTemporal(x *expander, t term) error {
	switch e := t.e.(type) {
	case *ir.Refused:
		return e.Err
	case *ir.Fair:
		s.fair = append(s.fair, t)
		return nil
	}
	if !is(t.e, ir.Always) {
		s.assumed = append(s.assumed, t)
		return nil
	}
	body := t.arg(0)
	switch x.Level(body.e) {
	case ir.TemporalLevel:
		return s.addAlways(x, t)
	case ir.ActionLevel:
	default:
		return unsupported(t.e, "a conjunct []P in a specification", "use CONSTRAINT, or add P to Init and P' to Next")
	}
	square, err := x.subscripted(body, ir.Square)
	if err != nil {
		return err
	}
	if s.Next != nil {
		return unsupported(t.e, "a second conjunct [][A]_v in a specification",
			"conjoin the actions, or use ACTION_CONSTRAINT")
	}
	s.Next, s.Sub = square.arg(0).closed(), square.arg(1).closed()
	return nil
}

// addAlways adds []F. If F is a conjunction of fairness conditions, that is equivalent to F.
func (s *Spec) addAlways(x *expander, t term) error {
	var fair []term
	only := true
	err := x.conjuncts(t.arg(0), true, func(c term) error {
		_, ok := c.e.(*ir.Fair)
		fair, only = append(fair, c), only && ok
		return nil
	})
	if only {
		s.fair = append(s.fair, fair...)
	} else {
		s.assumed = append(s.assumed, t)
	}
	return err
}

// notes returns what the ledger says about the specification.
func (s *Spec) notes(x *expander, variables []string) (notes []string) {
	if s.Sub != nil {
		var missing []string
		for k, name := range variables {
			if !x.Info(s.Sub).Reads.Has(k) {
				missing = append(missing, name)
			}
		}
		if missing != nil {
			notes = append(notes, fmt.Sprintf("the subscript of the next-state relation omits %s; as in TLC, a "+
				"stuttering step is taken to change no variable", strings.Join(missing, ", ")))
		}
	}
	seen := map[source.Pos]bool{}
	for _, t := range s.assumed {
		if at := t.e.Pos(); !seen[at] {
			seen[at] = true
			notes = append(notes, fmt.Sprintf("the specification's conjunct %s is assumed for liveness properties only",
				abbreviate(rewrite(at.Text(), nil))))
		}
	}
	return notes
}

func unsupported(e ir.Expr, what, advice string) error {
	err := source.Unsupported(e.Pos(), what)
	err.Message += "; " + advice
	return err
}

func notTemporal(t term) error {
	return source.Errorf(t.e.Pos(), "%s is an action; a temporal formula may contain an action only as [][A]_v, "+
		"<><<A>>_v, WF_v(A) or SF_v(A)", t.text())
}
