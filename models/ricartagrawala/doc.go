// Package ricartagrawala models mutual exclusion with two messages for each other process, after Glenn
// Ricart and Ashok K. Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks", CACM 24(1),
// 1981. Lamport's algorithm, which package mutex models, takes three, and needs links that keep the order.
//
//	TLA+ operator | Go function   | rule
//	Request       | request       | a process chooses a number above all it has seen, and asks all others
//	HandleRequest | handleRequest | the others reply, unless their own request comes first
//	HandleReply   | handleReply   | a process waits for the replies of all others
//	Enter         | enter         | a process enters when all others have replied
//	Exit          | exit          | a process that leaves replies to those that it made wait
//
// # Abstractions, and why they lose nothing
//
// The paper's process counts the replies that are still to come. Here it knows who has replied, which
// is easier to read in a trace, and the same: each process replies once to a request.
//
// Messages are not lost or repeated, and no process stops, which the paper assumes as well. They can
// overtake each other.
//
// # Limitations
//
// No process fails and no message is lost, as the paper assumes.
package ricartagrawala
