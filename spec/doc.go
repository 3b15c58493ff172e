// Package spec is the language in which a protocol is written as a state machine:
// what a TLA+ module says, in Go.
//
// The first example of this package, in example_test.go, is a complete model in 15 lines,
// of two jugs. The second, in example_lock_test.go, has processes: a lock that is tested in
// one step and taken in the next. These are the parts of a model:
//
// The state is a plain Go value, here the struct mutex; its fields are the
// module's VARIABLES. Structs, arrays, slices, strings and integers will do,
// and the collections of this package: Set, Seq, Bag, Bits, and Vec, a sequence
// of limited length. So will maps, pointers and interfaces, which are slower.
// Functions and channels are refused when the model is compiled. No model writes a hash or an
// equality: the engine derives both from the type.
//
// Processes, servers, replicas are elements of an index type, here process, which
// embeds Index. A Domain is the finite set of them, a CONSTANT; Subset is a set of
// elements, Fn a function from them. An element can be compared for equality with
// another and no more, so that a model cannot tell its servers apart, and can
// declare in Model.Symmetry that their names do not matter.
//
// An action is one disjunct of Next: a guard, and an update in place of a private
// copy of the state. It returns false, having changed nothing, where it is not
// enabled. What it does not touch is UNCHANGED. Do makes an action without
// parameters; ForAll quantifies over a domain, as \E p \in Process : Enter(p)
// does; ForEach over a domain that depends on the state. An action that could go on
// forever gets a Bound, which refuses steps without being a part of the algorithm.
//
// A property is an Invariant of all states, a StepInvariant of all steps (or of the
// actions that Property.OfActions names): a function that returns an error, which says
// which processes violate it. Reachable is a witness: a search that finds no state for
// which it is true reports that, since otherwise invariants could hold only because nothing
// happens. Temporal properties are about whole behaviours: Eventually, AlwaysEventually,
// EventuallyAlways, or Temporal with any formula, such as LeadsTo makes. They need
// Model.Fairness, which says which steps must be taken eventually. Begin with Fair: a process
// that can take a step takes one. WF and SF are about an action, WFEach and SFEach about each
// of its instances.
//
// A property may ask what has happened before a state. WithHistory adds variables that record it, also to the
// models that come with mcheck.
//
// Protocols that send messages need two things more. A network is a field of the
// state: Messages, a growing set; MessageBag, or FIFO. And Handle makes the action
// of receiving a message, which sees the receiver's local state, the message and
// an Outbox, and nothing else; a Network says where to find them. Its Reductions declare which
// messages can no longer make a difference. A search uses such a reduction only with a
// certificate that it changes no verdict.
//
// Package checktest checks a Model under go test, package cli on a command line, where an Entry of
// package catalog describes its constants and its deliberate bugs. Both call package explorer.
package spec
