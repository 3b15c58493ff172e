// Package datatype tells searches and reports what they need to know about a model of package replicated.
package datatype

import "github.com/mcheck/mcheck/catalog"

// The names of the model's constants, and of the actions that other packages refer to.
const (
	Replicas     = "replicas"
	Updates      = "updates"
	UpdateAction = "Update"
	ReadAction   = "Read"
)

// Model is the model of a user's replicated data type. Its states refer to values in the memory of this process.
type Model struct {
	catalog.Checkable
	Code Code
	Size string // such as "3 replicas and 4 updates"

	// Notes returns what the verdict of an exhaustive search assumes.
	Notes func() []string
	// Idle has a clause for each operation that has never changed its replica in that search.
	Idle func() []string
	// Setting returns what a violation may be due to, given the operations in its run.
	Setting func(ops []string) []string
	// Stricter returns the models in which the network or the clock guarantees more, the least demanding one first.
	Stricter func() []Alternative
	// WithWallClock returns the model with clocks that tie and lag. It returns nil if the user has chosen a clock, or
	// if no operation has depended on the time. Call it after an exhaustive search.
	WithWallClock func() *Alternative
}

// Code locates the user's type and functions. A function that is not set has the address 0.
type Code struct {
	Type                   string // the name of the Go type
	New, Merge, Read, Want uintptr
	Ops                    []uintptr
}

// Alternative is the model of the same type under another assumption.
type Alternative struct {
	Model   catalog.Checkable
	Setting string // what selects it in a description, such as "Clock: replicated.LamportClock"
	Note    string // what to tell the user if it holds
}

// Of returns the data type that a model checks, or nil.
func Of(model catalog.Checkable) *Model {
	if adapted, ok := model.(interface{ Unwrap() catalog.Checkable }); ok {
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
