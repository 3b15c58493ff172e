package smt

import (
	"context"
	"errors"
)

// ErrNoSolver is returned if no solver is installed.
var ErrNoSolver = errors.New("no SMT solver found on the PATH; install z3 (apt install z3, or brew install z3) or cvc5")

// Prove decides the obligations of a problem. A construct outside the fragment is a *source.Error.
func Prove(context.Context, Problem, Options) (*Result, error) {
	return nil, errors.New("the translation to SMT-LIB is not implemented")
}
