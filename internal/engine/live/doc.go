// Package live decides linear temporal properties under fairness on a finite
// state graph.
//
// A Graph holds, for each state, the atoms that are true there and its steps to
// other states. A step carries a class: which actions of interest it is a step of.
// Staying in a state is always possible, and is a step of no action: that is how
// behaviours stutter.
//
// Query.Find looks for a fair behaviour that violates a formula: a path to a
// component of the product of the graph and an automaton in which everything that
// must happen again and again can happen. Weak fairness and the marks of the
// automaton are conditions on a component. If an action with strong fairness is
// enabled in a component and never taken there, the component is not fair. But a
// part of it may be: the search removes the states that enable the action, and
// examines the components of the rest. Each removal settles a condition for good,
// so the work does not grow exponentially with the number of conditions.
package live
