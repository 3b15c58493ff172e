// Package dynamo models a store that takes every write, and keeps versions that contradict each other
// until a client has reconciled them, after DeCandia et al., "Dynamo: Amazon's Highly Available
// Key-value Store" (SOSP 2007), sections 4.4 to 4.6.
//
//	TLA+ operator | Go function | rule
//	Get           | get         | a read returns all versions that contradict each other
//	Put           | put         | a write takes the place of the versions that its client has read
//	Sync          | sync        | a home keeps what no other version supersedes
//	Hint          | hint        | what a home should have is kept elsewhere while it cannot be reached
//	HandOff       | handOff     | a hint is deleted when its home has the versions
//	Acknowledge   | acknowledge | a write is acknowledged when W nodes have it, hinted or not
//
// # Clocks and dots
//
// A vector clock with a counter for each server is not enough. Two clients that write at the same
// server, and have not read each other's write, get clocks of which one covers the other:
//
//	mcheck dynamo --bug no-dot
//
// So a version has a dot, which says which write it is, beside the clock of what its client had seen.
//
// # Abstractions, and why they lose nothing
//
// A message and its receipt are one step: a home that gets older versions late keeps what it has.
//
// There is one key, and one place for the hints of each home.
//
// A client that has written has forgotten what it had read. So its next write is like that of another client.
//
// # Left out, and why
//
// Which nodes are the homes of a key: see package hashring. Package merkle has the trees by which they compare many keys.
//
// # Limitations
//
// There is one key, and nodes never lose their data.
package dynamo
