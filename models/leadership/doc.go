// Package leadership models how a leader of Raft stays one, and how it hands over, after Ongaro,
// "Consensus: Bridging Theory and Practice" (2014). With PreVote (section 9.6) a server that was cut
// off and comes back does not depose the leader. A leader that cannot reach a majority steps down
// (section 6.2), and one that is asked to hand over tells another to stand for election (3.10).
//
// # Simplifications
//
//   - There are links instead of messages, because the claims assume that communication is faster than any timer.
//     Linked servers respond to each other in one step, and a follower that is linked to its leader never times out.
//     StaysLeader depends on this: if a reply could be as slow as a timer, a vote promised before there was a leader
//     could depose it.
//   - A pre-vote and the election that follows it are one step, so candidates never compete. A follower copies the
//     leader's whole log in one step.
//   - By default, partitions divide the servers into groups. Links that are not transitive need --partial. Links are
//     always symmetric, and servers do not crash.
//   - There is no commit index. LeaderCompleteness covers an entry only while a majority that stores it is still in
//     the entry's term, so in effect at the next election. Package raft checks it for all later terms.
//   - A pre-vote and its election ask the same servers, so no property fails if only one of them checks the log.
//   - No safety property requires a leader to step down when a reply has a later term. Only Available, which
//     --liveness checks, fails without that rule.
//
// # Actions
//
//	TLA+ operator      | Go function        | rule
//	AppendEntries      | appendEntries      | section 3.3: a follower hears from its leader; a leader that hears of a later term steps down
//	ClientRequest      | clientRequest      | section 3.5: a leader appends a command to its log
//	LoseLeader         | loseLeader         | section 3.9: an election timeout passes without a heartbeat
//	CheckQuorum        | checkQuorum        | section 6.2: a leader that cannot reach a majority steps down
//	Timeout            | timeout            | section 9.6: a server asks who would vote for it before it raises its term
//	TransferLeadership | transferLeadership | section 3.10: a leader stops accepting requests, and sends TimeoutNow
//	TimeoutNow         | timeoutNow         | section 3.10: the target starts an election at once
//	ChangeNetwork      | changeNetwork      | servers are cut off, or can be reached again
//
// # What these mistakes do not do
//
// Apart from no-log-check, minority-elects and double-vote, which break the election itself, none loses an entry.
// PreVote and TimeoutNow only decide when a server stands for election,
// and in package raft each may do so at any time. A server that is told to take over before it has all
// entries, or while the leader accepts more, is not elected, or is elected rightly; in the meantime
// there is no leader.
//
// # Left out, and why
//
// A leader that gives up handing over, and accepts requests again: a late TimeoutNow is then an
// election as any other. Commitment, which package raft is about.
package leadership
