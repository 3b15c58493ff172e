// Package steps enumerates the steps of a model: all instances of all actions in a state, in one
// place. Searches, reductions, refinements and law checks use it.
//
// Nothing here is generic. The types of states, nodes, messages and parameters end at the functions
// that an Action and a Network hold; a state is memory of which package codec knows the layout. So
// this package and those above it are compiled once, and not once for each model. Memory for states
// comes from codec.Layout.New, which tells the garbage collector where their pointers are.
package steps
