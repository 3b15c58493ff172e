// Package membership models how the servers of a Raft cluster are changed, one at a time,
// after Ongaro, "Consensus: Bridging Theory and Practice" (2014), sections 4.1 and 4.2, and
// the rule that he added in 2015: a leader changes the configuration only after an entry of
// its own term is committed. With --joint any number of servers are changed at once, by the
// joint consensus of section 4.3, which has many more states: half a minute at four servers, and
// seconds with --nodes 3.
//
// # Simplifications
//
//   - There are no messages. An election is one step, and so is committing a log, so split votes and delayed requests
//     do not occur. Servers do not track a commit index: a leader knows at once what is committed.
//   - A server votes only for members of its own configuration, and a leader cannot propose its own removal. The
//     dissertation allows both for availability (sections 4.1 and 4.2.2); their safety is not checked here. With
//     --joint, a leader can complete an earlier leader's change that removes it.
//   - New servers have no catch-up phase (section 4.2.1), and disruptive servers (section 4.2.3) are not treated.
//     Availability is not checked.
//   - LeaderCompleteness is checked only with --property LeaderCompleteness.
//
// # One server at a time
//
// Single-server changes are safe because majorities of consecutive configurations intersect. QuorumOverlap checks this
// at every change, except with --joint. The bug add-all violates it with three servers, while ElectionSafety still
// holds at the default constants.
//
// # The rule of 2015
//
// Why is the rule of 2015 necessary?
//
//	mcheck membership --bug change-before-commit --png why.png
//
// Two leaders of different terms each remove a server from the same four, the first without
// knowing of the second. A majority of the one configuration and a majority of the other then
// need not have a server in common, and each elects a leader of the same term. Had the second
// leader committed an entry first, all but the first leader would store it, and none of them
// would vote for the first leader, whose log ends in an older term.
//
// Joint consensus does not need that rule, and the model does without it: until a joint
// configuration is committed, leaders need a majority of the old servers, whatever change they
// have begun. It holds where single servers need the rule, and with a longer log, where the new
// servers elect leaders by themselves:
//
//	mcheck membership --joint --from-leader --terms 3 --log 2
//	mcheck membership --joint --from-leader --terms 3 --nodes 3
//
// # Actions
//
//	TLA+ operator      | Go function        | rule
//	AppendEntries      | appendEntries      | section 3.5: a follower appends the entry after the one that matches
//	DeleteConflict     | deleteConflict     | section 3.5: a follower deletes what conflicts
//	UpdateTerm         | updateTerm         | section 3.3: a later term is adopted
//	BecomeLeader       | becomeLeader       | sections 3.4 and 4.1: votes from a majority of the latest configuration
//	ClientRequest      | clientRequest      | section 3.5: a leader appends a command
//	AdvanceCommitIndex | advanceCommitIndex | section 3.6.2: a majority stores an entry of the leader's own term
//	AddServer          | addServer          | section 4.1, and the rule of 2015
//	RemoveServer       | removeServer       | section 4.1, and the rule of 2015
//	EnterJoint         | enterJoint         | section 4.3: a majority of the old servers, and one of the new
//	LeaveJoint         | leaveJoint         | section 4.3: the new servers remain, when the joint configuration is committed
//
// Membership.tla beside this file says the same in TLA+; both find the same numbers of states
// (spaces.txt).
//
// # Abstractions
//
// A server reads the variables of another in the step that would receive them in a message.
//
// A follower takes entries from any member of its configuration, even of an older term. With
// --from-leader it takes them from the leader of its term only, as in Raft. These steps are among
// those of the default, so that what is safe there is safe with --from-leader. The bugs are
// shown with it: their counterexamples are behaviours of Raft.
//
// A leader can become leader again: it has restarted, which changes nothing else here.
package membership
