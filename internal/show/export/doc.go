// Package export writes counterexamples in the formats of other tools: traces for Apalache and Quint, for TLC and for
// ShiViz, sequence diagrams for Mermaid and PlantUML, a Go test, and a schedule for a simulated network.
//
// # ITF and TLA+
//
// ITF is defined in https://apalache-mc.org/docs/adr/015adr-trace.html. In both formats, elements of index types and
// enumerations are strings, and "no element" is "nil". A bag maps each element to its count. A Go array is a list in
// ITF, and a function with indexes from 0 in TLA+. Every integer in ITF is a #bigint. Its varTypes are inferred from
// the trace, so the elements of a collection that is always empty have the type Str. They omit a variable whose values
// have no common type, such as records with different fields, or a tuple of a string and a number.
//
// The TLA+ module has the model's variables, plus action (the step's label) and step. It contains its configuration,
// with an invariant that is false in the last state. The flag --out Trace.tla also writes that to Trace.cfg, unless the
// file exists, and TLC 1.7.4 or 1.8 then prints the trace, with states numbered from 1.
//
// # ShiViz
//
// The file starts with the parser expression and an empty execution delimiter, so it can be uploaded unchanged. Events
// are ordered only by message delivery and by program order on each node.
//
// # Go
//
// The test calls checktest.Replay with each step's label and changes, so it fails once the model is fixed.
// Entry.Symbol must be set, and the trace must be finite.
//
// # Schedules
//
// A schedule is a JSON object whose format is "mcheck schedule 1". Its other keys are:
//
//   - nodes: the names of the nodes.
//   - steps: the steps to perform, one at a time, each with step (its number), node, action, kind, and the expected
//     changes.
//   - messages: in the order sent, each with id, from, to, message, the step in which it is sent, the steps in which it
//     is delivered, fate, and delay (the steps until the first delivery). The model must set Network or InFlight.
//   - partitions: for networks that cannot hold back single messages. From step first to step last, no message passes
//     between the groups.
//   - repeat: for a liveness violation, the step at which the schedule resumes after the last one, forever.
//
// The kind of a step tells the harness what to do:
//
//   - deliver: deliver the messages listed in delivered to the node.
//   - local: let the node take a step of its own, such as sending messages.
//   - timeout, request: fire a timer of the node, or submit a client request.
//   - crash, recover, restart: stop the node, start it from its persistent state, or do both.
//   - loss, fault: drop a message, or let a faulty node deviate from the protocol.
//
// The fate of a message is deliver, duplicate, drop (never delivered) or forge (received but never sent).
package export
