// Package explorer visits the reachable states of a model and checks its properties.
//
// [Check] does that for a model of package spec, and chooses the reductions. Its [Result] has the verdict, the
// counterexamples, and the [Ledger]: the scope and assumptions of the verdict. [Run] searches a machine from
// [Compile] as it is. A [Navigator] takes single steps, which a user chooses or a trace names.
//
// The names for users are those above, [CheckOptions], [Options], [CompileOptions], [Machine], [Replay], [Replayed],
// and what a Result holds, such as [Behaviour], [Step] and [Value]. The others serve the command, and may change.
//
// # The search
//
// There is one search loop (search.go). It works in rounds: workers take blocks of states
// from the frontier and expand them, then they find out which successors are new, make
// those, check them, and put them into the frontier. Breadth-first search, depth-first
// search and simulation differ only in which blocks the frontier returns, and in which
// successors count as new.
//
// Counts, verdict and the reported trace do not depend on the number of workers. The
// README of the package says why.
//
// # Counting
//
// The search counts as TLC does. Generated is the number of initial states plus every
// successor, repetitions and self-loops included. Depth is the number of states on the
// longest shortest path; an initial state has depth 1. A successor that a constraint
// excludes is generated and checked, and is neither distinct nor expanded.
//
// # Temporal properties
//
// If the machine has temporal properties, the search records its state graph. They are
// decided on that graph when all states are known, unless a safety property is violated. A
// counterexample is a lasso: a trace with a state to which the behaviour returns.
package explorer
