// Package history decides whether what the clients of a system saw can be explained: whether their operations
// could have taken effect one after the other, as a specification says.
//
// The specification is a model, as everywhere else: the state of one object, and an action for each operation.
// An action that is enabled is an operation that succeeds, and Call makes one that has an answer:
//
//	type Queue struct{ Items []string }
//
//	var queue = spec.Model[Queue]{
//		Name: "queue", Doc: "first in, first out", Init: spec.Only(Queue{}),
//		Actions: []spec.Action[Queue]{
//			spec.ForAll("enqueue", spec.Only("a", "b"), func(q *Queue, item string) bool {
//				q.Items = append(q.Items, item)
//				return true
//			}),
//			history.Call("dequeue", nil, func(q *Queue, _ struct{}) (first string) {
//				if len(q.Items) > 0 {
//					first, q.Items = q.Items[0], q.Items[1:]
//				}
//				return first
//			}),
//		},
//	}
//
// If the server may choose among several answers, declare the operation with Judge.
//
// The values over which an action is quantified matter where the model itself is checked. A history brings its
// own: what a client asked for is read, as JSON, into the type of the action's parameter.
//
// Histories are read from files (Read) or recorded by a program (Recorder). An operation without an answer may
// have taken effect or not, at any time after it was called.
//
// The names for users are [Check], [Read], [Recorder], [Operation], [Options], [Result], [Of], [Call], [Judge], and
// the ready-made specifications, such as [Register] and [Queue]. The others serve the mcheck command, and may change.
//
// # How it is decided
//
// Transactions on lists, and on registers with unique writes, are checked through their dependency graph, in about
// linear time (see Anomaly). Single operations on registers, queues, growing sets, counters and identifiers have direct
// methods (direct). What those leave open is decided by a search, without the updates that nobody observed (prune).
//
// The search (findOrder) looks for an order of operations, between their calls and returns, in
// which each is possible in the state that it comes to. Most other consistency models are reduced to that question:
// all operations are under way at the same time, and the state also says whose turn it is (lines), or which
// transactions have taken their snapshots (isolation). Only causal and eventual consistency have searches of their
// own (causal, rest).
//
// Three things keep a search short. States that no client can tell apart any more are merged (Forgetful). An
// operation that changes nothing goes first as soon as it is possible (lines.urgent). And the search gives up an
// order when some answer has become impossible for good (lines.stuck).
//
// To find a conflict, the search releases operations as long as the rest is still a violation. A released operation
// is not removed, since a read may need its write: it may take effect several times, or never. So the rest
// contradicts itself whatever became of the others.
package history
