// Package merkle models anti-entropy: two replicas find the keys in which they differ by comparing
// Merkle trees, after DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007),
// section 4.7. The name is that of Demers et al., "Epidemic Algorithms for Replicated Database
// Maintenance" (PODC 1987).
//
//	TLA+ operator | Go function | rule
//	Write         | write       | a replica updates its tree when a key changes
//	Delete        | delete      | a replica keeps a tombstone of a key that is deleted
//	Forget        | forget      | a replica forgets a tombstone when no other has an older version
//	Start         | start       | two replicas exchange the roots of their trees
//	Skip          | skip        | where hashes agree, the keys below need no comparison
//	Descend       | descend     | where hashes differ, the hashes of the children are compared
//	Exchange      | exchange    | where leaves differ, both replicas keep the newer version
//
// # Writes during a session
//
// Nothing is locked. A write below a node that was compared already is left to the next session:
//
//	mcheck merkle --show Missed
//
// A write that is missing in the tree is left to all sessions, and the replicas never agree:
//
//	mcheck merkle --bug stale-tree --property Converged
//
// It does no harm that only the replica that is asked takes newer versions, as long as each is asked
// again and again (OneWay in the tests).
//
// # Tombstones
//
// A key that is absent says nothing about when it was deleted. So a replica keeps a tombstone, until no
// other has an older version. How it knows is left open: Demers et al. let it wait for a long time.
//
//	mcheck merkle --bug forget-early
//
// # Abstractions, and why they lose nothing
//
// Hashes do not collide: the hash of a node is a pair, that of its children's.
//
// A hash may be old when it arrives. The sender's writes since then might as well have come after the
// comparison.
//
// # Left out, and why
//
// Sessions at the same time. Each of them gives replicas newer versions only.
//
// Versions that contradict each other: here the later write is newer. Package dynamo has them.
//
// # Limitations
//
// Each tree has four keys, and only one session runs at a time.
package merkle
