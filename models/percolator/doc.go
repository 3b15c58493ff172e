// Package percolator models transactions over keys that have no coordinator, after section 2.2 of Peng
// and Dabek, "Large-scale Incremental Processing Using Distributed Transactions and Notifications"
// (OSDI 2010).
//
//	TLA+ operator      | Go function        | rule
//	Begin              | begin              | a transaction has a timestamp, and one of its keys is the primary
//	Read               | read               | a read waits for an older lock
//	Prewrite           | prewrite           | a key is locked, the primary first, unless it was written since the transaction began
//	GetCommitTimestamp | getCommitTimestamp | a transaction gets its commit timestamp when all keys are locked
//	Commit             | commit             | a transaction is committed when its primary is, which has to be locked still
//	Resolve            | resolve            | whoever finds a lock asks the primary what became of the transaction
//
// # Snapshot isolation is not serializability
//
// Two transactions may each read what the other writes, and both commit:
//
//	mcheck percolator --show WriteSkew
//
// The three safety properties together are snapshot isolation. The tests also let package history judge what the committed
// transactions have read and written, and it agrees.
//
// # Abstractions, and why they lose nothing
//
// A client that has crashed takes no more steps. Others cannot tell it from one that is slow, and may
// abort its transaction at any time.
//
// When the primary is committed, the client does with the other keys what anybody else may do: this is
// one action.
//
// Values are the transactions that wrote them.
//
// # Left out, and why
//
// Notifications, the other half of the paper: they start transactions.
//
// # Limitations
//
// Transactions that wait for each other's locks stop.
package percolator
