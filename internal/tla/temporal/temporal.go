// Package temporal splits the temporal formulas of a configuration into parts that the engine checks.
package temporal

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/source"
)

// Evaluator evaluates closed expressions. The configuration must be bound.
type Evaluator interface {
	// Elements returns the elements of a constant set. Each is a value for ir.Literal and prints as TLA+.
	Elements(set ir.Expr) ([]any, error)
	// Truth returns the value of a constant predicate.
	Truth(e ir.Expr) (bool, error)
	// State compiles a state predicate. The result is safe for concurrent use.
	State(e ir.Expr) (func(s unsafe.Pointer) bool, error)
	// Step compiles an action as a predicate on steps. The result is safe for concurrent use.
	Step(e ir.Expr) (func(old, new unsafe.Pointer) bool, error)
}

// Spec is a specification, split into its conjuncts. For INIT and NEXT, set Init and Next only.
type Spec struct {
	Init ir.Expr // the conjunction of the initial predicates
	Next ir.Expr // of [][Next]_Sub
	Sub  ir.Expr
}

// Split splits the formula that SPECIFICATION names.
func Split(def *ir.Def, ev Evaluator) (*Spec, error) {
	return nil, source.Unsupported(def.At, "SPECIFICATION")
}

// Add appends the properties, which PROPERTY names, to model.Properties, and the fairness of the specification to
// model.Fairness. It returns notes for the ledger. Call it even if there are no properties.
func (s *Spec) Add(model *machine.Model, properties []*ir.Def, ev Evaluator) (notes []string, err error) {
	if len(properties) > 0 {
		return nil, source.Unsupported(properties[0].At, "PROPERTY")
	}
	return nil, nil
}
