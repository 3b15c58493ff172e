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
//
// # What no property notices
//
// A leader may send any part of its log, so that only small constants can be explored. At those that take seconds some rules
// could be left out, and nothing would be violated: that a leader commits only with an entry of its own term, and that the
// members change by one at a time. Package raft has the bug commit-old-term, and package membership overlapping-changes, which
// show what these rules are for.
//
// # Left out, and why
//
// How a leader finds out which entries a follower lacks: it may send any part of its log at any time, which allows all that the
// library does. Learners and joint configurations, also in traces. Crashes, but for those that a trace tells: package raft has them.
//
// # Limitations
//
// The model has no learners or joint configurations. Trace validation needs a log that begins when the cluster
// starts.
package etcdraft
