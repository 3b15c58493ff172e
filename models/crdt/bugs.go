package crdt

import (
	"github.com/mcheck/mcheck/catalog"
)

// The names of the bugs.
const (
	MergeAdds      = "merge-adds"
	LargerWins     = "larger-wins"
	QueryMax       = "query-max"
	UpAndDown      = "up-and-down"
	Overwrite      = "overwrite"
	MergeToggles   = "merge-toggles"
	ReAdd          = "re-add"
	NoTags         = "no-tags"
	NoTombstones   = "no-tombstones"
	LocalTies      = "local-ties"
	OwnClock       = "own-clock"
	TickOnMerge    = "tick-on-merge"
	NoSkip         = "no-skip"
	SkipEarlier    = "skip-earlier"
	ToFront        = "to-front"
	AssignTotal    = "assign-total"
	DeliverTwice   = "deliver-twice"
	PlainBroadcast = "plain-broadcast"
	FIFOOnly       = "fifo-only"
	RemoveAll      = "remove-all"
	RemoveAtOnce   = "remove-at-once"
	OverwriteAll   = "overwrite-all"
	LastArrival    = "last-arrival"
	UnfairGossip   = "unfair-gossip"
)

var bugs = []catalog.Bug{
	{
		Name: UnfairGossip, Doc: "a payload that was sent may never be received",
		Rule: "RR-7506, section 2.2: every payload that is sent arrives eventually", Violates: "Convergence",
		Exposed: at("or-set", 2, 1),
	},
	{
		Name: MergeAdds, Doc: "counts are merged by addition, so a duplicated payload counts twice",
		Rule: "G-Counter: merge takes the element-wise maximum", Violates: "MergeIdempotent",
		Exposed: at("g-counter", 2, 2),
	},
	{
		Name: LargerWins, Doc: "the larger of two payloads is treated as newer and replaces the other",
		Rule: "RR-7506, section 2.3: merge is the least upper bound", Violates: "MergeAssociates",
		Exposed: at("g-counter", 2, 3),
	},
	{
		Name: QueryMax, Doc: "the value is the largest count",
		Rule: "G-Counter: the value is the sum of the counts", Violates: "QueryMeetsSpec",
		Exposed: at("g-counter", 2, 2),
	},
	{
		Name: UpAndDown, Doc: "a decrement subtracts one from the increment count",
		Rule: "PN-Counter: decrements are counted separately", Violates: "UpdateInflates",
		Exposed: at("pn-counter", 2, 2),
	},
	{
		Name: Overwrite, Doc: "an incoming payload replaces the local one",
		Rule: "RR-7506, section 2.3: merge is the least upper bound", Violates: "MergeCommutes",
		Exposed: at("g-set", 2, 2),
	},
	{
		Name: MergeToggles, Doc: "sets are merged with exclusive or",
		Rule: "G-Set: merge is union", Violates: "MergeIdempotent",
		Exposed: at("g-set", 2, 2),
	},
	{
		Name: ReAdd, Doc: "adding an element deletes it from the removed set",
		Rule: "2P-Set: a removed element stays removed", Violates: "RemoveWins",
		Exposed: at("2p-set", 2, 3),
	},
	{
		Name: NoTags, Doc: "all additions of a replica have the same tag",
		Rule: "OR-Set: the tag of an addition is unique", Violates: "AddWins",
		Exposed: at("or-set", 2, 3),
	},
	{
		Name: NoTombstones, Doc: "a removal forgets the tags",
		Rule: "OR-Set: removed tags are remembered", Violates: "UpdateInflates",
		Exposed: at("or-set", 2, 2),
	},
	{
		Name: LocalTies, Doc: "a replica keeps its own write when two writes have the same time",
		Rule: "LWW-Register: timestamps are totally ordered", Violates: "MergeCommutes",
		Exposed: at("lww-register", 2, 2),
	},
	{
		Name: OwnClock, Doc: "a replica's clock counts only its own writes",
		Rule: "LWW-Register: a new timestamp is later than all timestamps seen so far", Violates: "LastWriterWins",
		Exposed: at("plain-register", 2, 2),
	},
	{
		Name: TickOnMerge, Doc: "receiving a write advances the write's timestamp instead of the receiver's clock",
		Rule: "LWW-Register: a write keeps its timestamp", Violates: "MergeIdempotent",
		Exposed: at("lww-register", 2, 2),
	},
	{
		Name: NoSkip, Doc: "an insertion is placed directly after its predecessor, ignoring other insertions there",
		Rule: "RGA: later insertions come first", Violates: "MergeCommutes",
		Exposed: at("rga", 2, 2),
	},
	{
		Name: SkipEarlier, Doc: "an insertion is placed after earlier insertions at the same position",
		Rule: "RGA: later insertions come first", Violates: "OrderKept",
		Exposed: at("rga", 2, 2),
	},
	{
		Name: ToFront, Doc: "an incoming element is placed first, regardless of its predecessor",
		Rule: "RGA: an element comes after its predecessor", Violates: "MergeIdempotent",
		Exposed: at("rga", 2, 2),
	},
	{
		Name: AssignTotal, Doc: "a replica broadcasts the new total, which overwrites the old one",
		Rule: "counter: a replica broadcasts the increment, which commutes", Violates: "EffectsCommute",
		Exposed: at("causal-counter", 3, 2),
	},
	{
		Name: DeliverTwice, Doc: "an operation can be delivered more than once",
		Rule: "reliable broadcast delivers a message once", Violates: "StrongConvergence",
		Exposed: at("plain-counter", 2, 2),
	},
	{
		Name: PlainBroadcast, Doc: "operations are delivered in any order, so a removal can precede its addition",
		Rule: "OR-Set, operation-based: additions are delivered before their removals", Violates: "EffectsCommute",
		Exposed: at("causal-set", 2, 2),
	},
	{
		Name: FIFOOnly, Doc: "only the source's own entry of a vector clock is compared",
		Rule:     "causal broadcast: no entry of the message's clock may be ahead of the receiver's clock",
		Violates: "CausalDelivery",
		Exposed:  at("causal-counter", 3, 2),
	},
	{
		Name: RemoveAll, Doc: "a removal deletes all of the element's tags at the replica where it is delivered",
		Rule: "OR-Set: a removal removes the tags that its source has seen", Violates: "AddWins",
		Exposed: at("causal-set", 2, 3),
	},
	{
		Name: RemoveAtOnce,
		Doc:  "a removal deletes the tags that are present but does not remember tags that have yet to arrive",
		Rule: "OR-Set, over plain broadcast: removed tags are remembered", Violates: "EffectsCommute",
		Exposed: at("plain-set", 2, 2),
	},
	{
		Name: OverwriteAll, Doc: "a write replaces all values at the replica where it is delivered",
		Rule: "MV-Register: a write replaces the values that its source has seen", Violates: "QueryMeetsSpec",
		Exposed: at("causal-register", 2, 2),
	},
	{
		Name: LastArrival, Doc: "the write that arrives last wins",
		Rule: "LWW-Register: the latest timestamp wins", Violates: "EffectsCommute",
		Exposed: at("plain-register", 3, 2),
	},
}

// at is where a bug is exposed.
func at(typ string, replicas, updates int) map[string]int {
	return map[string]int{"type": typeNamed(typ), "replicas": replicas, "updates": updates}
}
