// Package config reads the configuration files of TLC and binds their constants to a specification.
package config

import (
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// Config is a configuration. A Name with an empty Text stands for a statement that is absent.
type Config struct {
	File *source.File

	Specification, Init, Next Name
	Symmetry, View, Alias     Name

	Invariants, Properties         []Name
	Constraints, ActionConstraints []Name

	Postconditions, Possible []Name

	Constants []Binding // in the order of the file
	// CheckDeadlock is true unless the file has CHECK_DEADLOCK FALSE.
	CheckDeadlock bool
	// Strings lists the strings and model values in the order in which they occur.
	Strings []string

	statements map[string]source.Pos // the last one of each keyword
}

// Name is an identifier in a configuration.
type Name struct {
	Text string
	At   source.Pos
}

// Binding is Name = Value, Name(Args) = Value, or the override Name <- By. Module is the M of Name <- [M] By or of
// Name = [M] Value.
type Binding struct {
	Name, Module, By Name
	Args             []ir.Expr
	Value            ir.Expr // nil for an override
	// Text is the source text after the = or the <-.
	Text string
	At   source.Pos // of the whole binding
}
