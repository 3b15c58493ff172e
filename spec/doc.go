// Package spec is the language in which you describe a protocol, so that mcheck can try every order of its steps. A
// [Model] has a state, actions that change the state, and properties that must hold. The examples of this package are
// complete models, and docs/tutorials/first-model.md explains one step by step.
//
// # The state
//
// The state is one Go struct with the variables of all nodes, and with the messages that are in flight:
//
//	type State struct {
//		Asked, Granted [2]bool // by client
//		Owner          string  // at the server
//		Network        spec.MessageBag[Message]
//	}
//
// It can hold numbers, strings, structs, arrays, slices, maps, pointers and interfaces, and collections such as [Set].
// Arrays are the fastest, and maps and pointers are the slowest. You write no hash or equality function.
//
// # Actions
//
// An action is a function that describes one kind of event. If the event is possible, it changes the state and returns
// true. Otherwise it changes nothing and returns false. It must be deterministic, so every choice is a parameter, and
// mcheck tries each value of that parameter:
//
//	spec.Do("Expire", expire)                    // func(*State) bool
//	spec.ForAll("Ask", spec.Range(0, 1), ask)    // func(*State, int) bool, with the same values in every state
//	spec.ForEach("Revoke", holders, revoke)      // with the values that holders(state) yields
//	spec.Receive("Grant", network, grant)        // func(*State, Message) bool, with each message that can arrive
//
// See [Do], [ForAll], [ForEach] and [Receive]. The number of states must be finite, so give a limit to an action that
// could count forever, with [Action1.Bound]. List timeouts, requests and crashes in Model.Environment, because they may
// happen but need not.
//
// # Messages
//
// An action sends a message with s.Network.Send(m). The message's method Ends returns its sender and its receiver. The
// type of the network decides what can happen: a [MessageBag] delivers each message at most once and in any order, a
// [FIFO] delivers in the order of sending, and [Messages] can also deliver a message many times.
//
// Write a goroutine or other sequential code as a [Process], which has one action for each of its labels.
//
// # Properties
//
// An [Invariant] must hold in every reachable state, and a [StepInvariant] in every step. Package
// [github.com/mcheck/mcheck/invariants] has the usual ones, such as agreement, at most one leader in a term, and
// linearizability. Add a [Reachable] property for something that the protocol should achieve, because every invariant
// holds in a model in which nothing happens.
//
// [Eventually] and [LeadsTo] claim that the protocol makes progress. They need Model.Fairness, which says which steps
// must be taken at some time. Begin with [Fair]: a process that can take a step takes one.
//
// # Checking a model
//
// Package [github.com/mcheck/mcheck/checktest] checks a model under go test, and prints a shortest run that violates
// a property. For each property, also write a test that breaks the model on purpose and calls checktest.Fixes. That
// test shows that the property can fail.
//
// # What you can leave for later
//
// If a search is too large, [Index] and Model.Symmetry make nodes interchangeable, and [Handle] with a [Network] lets
// mcheck discard messages that no longer matter. A name that only proofs by induction or the built-in models need says
// so at the start of its comment.
package spec
