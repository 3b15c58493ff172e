// Package chord models how the ring of Chord, a distributed hash table, is kept together while nodes join and fail, after Ion Stoica
// et al., "Chord: A Scalable Peer-to-Peer Lookup Protocol for Internet Applications", IEEE/ACM Transactions on Networking 11(1),
// 2003, in the form in which it is correct, after Pamela Zave, "Reasoning about Identifier Spaces: How to Make Chord Correct", IEEE
// Transactions on Software Engineering 43(12), 2017.
//
//	TLA+ operator            | Go function              | rule
//	Join                     | join                     | a node joins between a member and its successor
//	Fail                     | fail                     | members fail, but those of the base stay
//	StabilizeFromSuccessor   | stabilizeFromSuccessor   | a member asks its successor for its list, and for its predecessor
//	StabilizeFromPredecessor | stabilizeFromPredecessor | if that is up and nearer, it is the successor
//	Rectify                  | rectify                  | a member that hears of a nearer predecessor, or whose own has failed, takes the new one
//
// # What it shows
//
// Chord was published in 2001, with a proof. In 2012 Zave modelled it in Alloy, and found that no published version is correct.
// Her remedy is a base of members that stay. The bug no-base does without. Then a ring falls apart, and need not come together again:
//
//	mcheck chord --bug no-base
//	mcheck chord --bug no-base --nodes 4 --changes 4 --property Ideal
//
// Her proof needs one more member in the base than there are successors in a list, which is the default here. In rings as small
// as these mcheck finds no violation with a base of one, either.
//
// # Abstractions, and why they lose nothing
//
// A member asks one other node in one step, in which the answer comes at once, or the time-out does. Nothing that it does depends on what
// it has asked before, except for the member that it has heard of, which is part of its state.
//
// A node that joins may get a successor that has failed. It goes on to the next one, as members do whose successor fails.
//
// The base contains the first identifier. Any other one can be turned into such a base.
//
// # Left out, and why
//
// Keys, and how they are looked up: that works if the ring does. Lists of more than two successors.
//
// # Limitations
//
// Successor lists have two entries, and there are no keys.
package chord
