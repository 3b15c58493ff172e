// Package ring models the election of a leader on a ring, in which messages go one way round, after Ernest
// Chang and Rosemary Roberts, "An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations
// of Processes", CACM 22(5), 1979.
//
//	TLA+ operator | Go function | rule
//	Start         | start       | an initiator sends its identifier to its successor
//	Receive       | receive     | a candidate passes on smaller identifiers, and no greater ones
//
// # How many messages
//
// An identifier goes on until it meets a smaller one, or its owner. With --nodes n and identifiers that
// ascend, --any-order=false, identifier i takes n - i + 1 messages, and all together n(n + 1)/2: that is the worst order. If they
// descend, all but the smallest stop at once, which makes 2n - 1. The mean over all orders is n(1 + 1/2 + ... + 1/n),
// as the paper shows.
//
// # Abstractions, and why they lose nothing
//
// The paper elects the greatest identifier. The smallest is what Stephan Merz's TLA+ module elects,
// whose numbers of states this model has.
//
// Messages are not lost, and nodes do not stop: either would end the election without a leader.
//
// # Limitations
//
// No process fails and no message is lost, as the paper assumes.
package ring
