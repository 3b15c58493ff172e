// Package machine compiles the models of package spec and runs them for the engines, which see states
// as bytes, and actions and properties as numbers.
//
// A Model is a model of package spec without its types: see package steps. A Machine is a Model that is
// well formed, with the properties and reductions that the options name. A Worker interprets a Machine in
// one goroutine: it loads a state, expands it, makes the result of a step current, evaluates properties,
// and encodes.
package machine
