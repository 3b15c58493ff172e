// Package etcdraft models Raft as etcd's library has it (go.etcd.io/raft), and explains the traces that it writes if it is
// built with the tag with_tla, for its own TLA+ specification:
//
//	mcheck follow etcdraft trace.ndjson
//
// It differs from the paper's Raft, which package raft models, in these. A request has any number of entries, and a snapshot
// may come instead. A server is its own voter and its own follower: it counts its vote and its log when it hears from itself
// that they are stored. The members change by one at a time, and a change counts on a server from when that has applied
// it, not from when it is in the log.
//
// # Simplifications
//
//   - The model is intended mainly for trace validation. A leader may send any part of its log at any time, which
//     includes everything that the library's progress tracking does, so only very small constants can be searched
//     exhaustively.
//   - The bugs two-pending, campaign-unapplied and commit-old-term neither elect two leaders nor lose a committed
//     entry at the default constants. They are detected by three properties on which the safety argument
//     rests: OnePendingChange (from --log 2), and CandidateApplied and CommitOwnTerm (from --terms 2 --log 1), which
//     restate their rules. That these properties suffice for safety with more servers is not checked here. For
//     the consequences, see the bugs commit-old-term in package raft and overlapping-changes in package membership.
//   - The bug vote-by-length loses a committed entry with three members and three terms, which is too large to search.
//     At the default constants it violates CommitDefended, a step in the proof of LeaderCompleteness that applies the
//     voter's comparison to the log of every other server.
//   - A new leader is not required to append an empty entry. PreVote, ReadIndex and leadership transfer are not
//     modelled, and CheckQuorum is only a leader that may step down at any time.
//   - There are no learners or joint configurations, and traces that contain them are rejected. A trace must begin
//     when the cluster starts.
//   - Servers crash only where a trace records it. Package raft checks crashes.
//
// # Actions
//
//	TLA+ operator               | Go function                 | rule
//	Timeout                     | timeout                     | raft.go, hup and becomeCandidate
//	RequestVote                 | requestVote                 | raft.go, campaign
//	BecomeLeader                | becomeLeader                | raft.go, stepCandidate: the vote is won
//	StepDown                    | stepDown                    | raft.go, stepCandidate: the vote is lost; stepLeader: MsgCheckQuorum
//	ClientRequest               | clientRequest               | raft.go, stepLeader: MsgProp
//	ChangeConfig                | changeConfig                | raft.go, stepLeader: MsgProp with a change
//	AppendEntries               | appendEntries               | raft.go, maybeSendAppend
//	Heartbeat                   | heartbeat                   | raft.go, sendHeartbeat
//	SendSnapshot                | sendSnapshot                | raft.go, maybeSendSnapshot
//	AcknowledgeOwn              | acknowledgeOwn              | raft.go, appendEntry: a leader acknowledges its own entries
//	AdvanceCommitIndex          | advanceCommitIndex          | raft.go, maybeCommit
//	ApplyConfChange             | applyConfChange             | raft.go, applyConfChange
//	UpdateTerm                  | updateTerm                  | raft.go, Step: a message of a higher term
//	HandleRequestVoteRequest    | handleRequestVoteRequest    | raft.go, Step: MsgVote
//	HandleRequestVoteResponse   | handleRequestVoteResponse   | raft.go, stepCandidate: MsgVoteResp
//	HandleAppendEntriesRequest  | handleAppendEntriesRequest  | raft.go, handleAppendEntries
//	HandleHeartbeat             | handleHeartbeat             | raft.go, handleHeartbeat
//	HandleSnapshot              | handleSnapshot              | raft.go, handleSnapshot and restore
//	HandleAppendEntriesResponse | handleAppendEntriesResponse | raft.go, stepLeader: MsgAppResp
//
// EtcdRaft.tla beside this file says the same in TLA+; both find the same numbers of states (spaces.txt).
package etcdraft
