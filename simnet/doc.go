// Package simnet runs distributed code, unchanged, on a network and a clock that
// are simulated, and tells what happened as events.
//
// The names for users are [Test] with its options, [Bubble], [Cluster], [Network], [Node], [Disk], [System], [Limits],
// [Conditions], [Plan], [Step], [Event], and the others that the manual shows. The rest serve mcheck sim and mcheck
// lab, and may change.
//
// It imports the standard library only, since mcheck compiles it into the modules
// of others, too.
package simnet
