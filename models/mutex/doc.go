// Package mutex models mutual exclusion among processes that have no common memory, after Leslie
// Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 21(7), 1978,
// pages 560 and 561: the algorithm for which logical clocks were invented.
//
//	TLA+ operator  | Go function    | rule
//	Request        | request        | rule 1: a process sends its request to all others, and puts it on its queue
//	ReceiveRequest | receiveRequest | rule 2: the others put it on their queues, and acknowledge
//	ReceiveAck     | receiveAck     | rule 5: a process waits until it has heard from all others
//	Enter          | enter          | rule 5: the first in the queue enters
//	Exit           | exit           | rule 3: a process that leaves tells all others
//	ReceiveRelease | receiveRelease | rule 4: the others take the request off their queues
//
// # Abstractions, and why they lose nothing
//
// Only requests carry a timestamp. The paper has them on all messages, and a process enters when it
// has a later message from each other process. Since messages of a link arrive in the order sent,
// and only an acknowledgement answers a request, it is enough to count acknowledgements.
//
// Links lose nothing, and neither do processes stop: the paper assumes both. That a link keeps the order
// is an assumption, too, and the bug overtake tells what it is good for.
//
// # Limitations
//
// No process fails and no message is lost, as the paper assumes.
package mutex
