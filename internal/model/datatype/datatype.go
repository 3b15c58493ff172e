// Package datatype tells searches and reports what they need to know about a model of package replicated.
package datatype

import "github.com/mcheck/mcheck/spec"

// The names of the model's constants, and of the actions that other packages refer to.
const (
	Replicas     = "replicas"
	Updates      = "updates"
	UpdateAction = "Update"
	ReadAction   = "Read"
)

// Model is the model of a user's replicated data type. Its states refer to values in the memory of this process.
type Model struct {
	spec.Checkable
	Type  string          // the name of the Go type
	Merge uintptr         // the code of the user's Merge or Apply
	Notes func() []string // what qualifies the verdict of an exhaustive search
}

// Of returns the data type that a model checks, or nil.
func Of(model spec.Checkable) *Model {
	if adapted, ok := model.(interface{ Unwrap() spec.Checkable }); ok {
		return Of(adapted.Unwrap())
	}
	m, _ := model.(*Model)
	return m
}

// Fault says why a function of the user's cannot be checked. The model panics with it.
type Fault string

func (f Fault) Error() string { return string(f) }

// Constraint names the limit that keeps the search of a type finite.
const Constraint = "at most one read or redundant message that changed a replica"
