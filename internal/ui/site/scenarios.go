package main

import "strings"

// words splits a list of names or moves.
var words = strings.Fields

// constants reads a list such as "nodes=5 terms=8".
func constants(list string) map[string]string {
	all := map[string]string{}
	for _, pair := range words(list) {
		name, value, _ := strings.Cut(pair, "=")
		all[name] = value
	}
	return all
}

// scenarios returns those that the site opens on, without their steps.
func scenarios() []scenario {
	return append(raftScenarios(), otherScenarios()...)
}

func raftScenarios() []scenario {
	const five = "nodes=5 terms=8 log=4 crashes=3"
	return []scenario{{
		Name: "raft", Title: "Raft with five servers", Model: "raft", Constants: constants(five), free: true,
		About: "A cluster that runs by itself. Crash the leader, drop messages, or partition the network.",
		Acts: []act{{
			Say: "The servers elect a leader, which replicates its log. Partition the network, or click the " +
				"leader to crash it. The bar under a server is its election timer.",
			moves: []string{"Timeout(s1)", until("BecomeLeader"), "ClientRequest", settle, "ClientRequest"},
		}},
	}, {
		Name: "partition", Title: "A leader in the minority", Model: "raft", Constants: constants(five),
		About: "A partition leaves Raft with two leaders. Only one of them can commit.",
		Acts: []act{{
			Say:   "s1 wins the election for term 1.",
			moves: []string{"Timeout(s1)", until("BecomeLeader")},
		}, {
			Say: "The network splits. s1 still accepts an entry, but two copies out of five cannot commit it.",
			Cut: words("s1 s2"), moves: []string{"ClientRequest(s1)", "AppendEntries(s1, s3, 1)", settle},
		}, {
			Say: "The other three are a majority. They elect s3, which commits an entry of its own.",
			Cut: words("s1 s2"),
			moves: []string{
				"Timeout(s3)", until("BecomeLeader"), "ClientRequest(s3)", until("AdvanceCommitIndex"),
			},
		}, {
			Say:   "The network heals. s1 sees the newer term and steps down, and s3 overwrites the uncommitted entry.",
			moves: []string{settle},
		}, {
			Say: "All five logs agree, and no committed entry was lost. Click Run to go on from here.",
		}},
	}, {
		Name: "double-vote", Title: "A double vote during a partition", Model: "raft", Bug: "double-vote",
		Constants: constants("nodes=3 terms=1 log=0"), outcome: "ElectionSafety",
		About: "Why a Raft server may vote only once in a term.",
		Acts: []act{{
			Say: "s3 is cut off. s1 and s2 are a majority, and elect s1 for term 1.",
			Cut: words("s3"), moves: []string{"Timeout(s1)", until("BecomeLeader(s1)")},
		}, {
			Say: "Now s1 is cut off. s3 has missed the election and stands for the same term. s2 must refuse, " +
				"but with this bug it votes again.",
			Cut: words("s1"), moves: []string{"Timeout(s3)", until("BecomeLeader(s3)")},
		}, {
			Say: "Term 1 has two leaders. Any two majorities share a server, so one vote each would have prevented it.",
			Cut: words("s1"),
		}},
	}, {
		Name: "figure8", Title: "Figure 8 of the Raft paper", Model: "raft", Bug: "commit-old-term",
		Constants: constants("nodes=5 terms=4 log=1 crashes=2"), outcome: "LeaderCompleteness",
		About: "An entry is stored on a majority, and can still be overwritten.",
		Acts: []act{{
			Say:   "s1 wins the election for term 1.",
			moves: []string{"Timeout(s1)", until("BecomeLeader")},
		}, {
			Say: "(a) s1 appends an entry, which reaches only s2.",
			Cut: words("s1 s2"), moves: []string{"ClientRequest(s1)", until("HandleAppendEntriesRequest"), "Restart(s1)"},
		}, {
			Say: "(b) s1 has crashed. s3 and s4 elect s5, which appends a different entry and then crashes too.",
			Cut: words("s1 s2"), Down: words("s1"),
			moves: []string{"Timeout(s5)", until("BecomeLeader"), "ClientRequest(s5)", "Restart(s5)"},
		}, {
			Say: "(c) s1 is elected again and copies its old entry to s3. That makes a majority, and with this bug " +
				"s1 commits the entry although it is from an earlier term.",
			Cut: words("s4 s5"), Down: words("s5"),
			moves: []string{"Timeout(s1)", "Timeout(s1)", until("BecomeLeader"), until("AdvanceCommitIndex")},
		}, {
			Say: "(d) s1 is cut off and s5 returns. Its last entry has a later term than the others', so they elect it.",
			Cut: words("s1"), moves: []string{"Timeout(s5)", "Timeout(s5)", until("BecomeLeader")},
		}, {
			Say: "The new leader lacks a committed entry. This is why a leader counts replicas only for entries " +
				"of its own term.",
			Cut: words("s1"),
		}},
	}}
}

func otherScenarios() []scenario {
	return []scenario{{
		Name: "duel", Title: "Duelling proposers", Model: "paxos", Constants: constants("ballots=4"),
		About: "Paxos stays safe, but chooses nothing while each ballot overtakes the one before.",
		Acts: []act{{
			Say:   "The leader of ballot 0 collects promises from a majority, and proposes a value.",
			moves: []string{"Phase1a(0)", "Phase1b(a1, 0)", "Phase1b(a2, 0)", "Phase1b(a3, 0)", "Phase2a(0, v1"},
		}, {
			Say:   "Before the proposal arrives, a rival starts ballot 1. The acceptors promise to ignore ballot 0.",
			moves: []string{"Phase1a(1)", "Phase1b(a1, 1)", "Phase1b(a2, 1)", "Phase1b(a3, 1)", "Phase2a(1, v2"},
		}, {
			Say:   "The first proposer tries again with ballot 2, which overtakes ballot 1 in the same way.",
			moves: []string{"Phase1a(2)", "Phase1b(a1, 2)", "Phase1b(a2, 2)", "Phase1b(a3, 2)", "Phase2a(2, v1"},
		}, {
			Say:   "The rival answers with ballot 3.",
			moves: []string{"Phase1a(3)", "Phase1b(a1, 3)", "Phase1b(a2, 3)", "Phase1b(a3, 3)"},
		}, {
			Say: "Three proposals, and not one vote. This can go on for ever, so Paxos needs a single leader to " +
				"make progress. Click Run to let ballot 3 finish.",
		}},
	}, {
		Name: "forgotten-promise", Title: "An acceptor forgets its promise", Model: "paxos", Bug: "forget-promise",
		Constants: constants("ballots=2 crashes=1"), outcome: "Agreement",
		About: "Why Paxos writes a promise to disk before it replies.",
		Acts: []act{{
			Say:   "With this bug a restart erases a promise, so an acceptor can vote in a ballot that it promised to ignore.",
			moves: []string{shortest},
		}, {
			Say: "Two different values are chosen. The later leader relied on a promise that was not kept.",
		}},
	}, {
		Name: "blocked", Title: "Two-phase commit blocks", Model: "twopc",
		Constants: constants("coordinator-crashes=1"), outcome: "Blocked",
		About: "The coordinator crashes after the votes, and nobody else may decide.",
		Acts: []act{{
			Say:   "Each resource manager prepares and votes yes. From then on it may not abort on its own.",
			moves: []string{"RMPrepare(r1)", "RMPrepare(r2)", "RMPrepare(r3)", "TMRcv", "TMRcv", "TMRcv"},
		}, {
			Say:   "The coordinator has all votes, and crashes before it announces a decision.",
			moves: []string{"TMCrash"},
		}, {
			Say: "The resource managers cannot know whether it had decided, so they wait and keep their locks. " +
				"No safety property is violated, but the transaction never ends.",
		}},
	}, {
		Name: "false-suspicion", Title: "Three-phase commit suspects a live node", Model: "threepc",
		Constants: constants("rms=2 crashes=0 false-suspicions=3"), outcome: "TCConsistent",
		About: "It does not block, provided that a timeout always means a crash.",
		Acts: []act{{
			Say:   "Three-phase commit lets the survivors decide after a timeout. Here a node that seems dead is only slow.",
			moves: []string{shortest},
		}, {
			Say: "One participant has committed and another has aborted, although each followed the protocol.",
		}},
	}, {
		Name: "stale-read", Title: "A replaced primary answers a read", Model: "primarybackup", Bug: "local-read",
		Constants: constants(""), outcome: "Linearizable",
		About: "Why even a read has to go through the backup.",
		Acts: []act{{
			Say:   "With this bug the primary answers reads from its own copy. It cannot know that it has been replaced.",
			moves: []string{shortest},
		}, {
			Say: "The read has missed a write that was already complete.",
		}},
	}, {
		Name: "three-replicas", Title: "Three replicas and one liar", Model: "pbft", Bug: "too-few-replicas",
		Constants: constants("faults=1 views=1"), outcome: "Agreement",
		About: "Why PBFT needs four replicas to tolerate one Byzantine fault.",
		Acts: []act{{
			Say:   "With three replicas, two quorums may share only the faulty one. It tells each of the others its own story.",
			moves: []string{shortest},
		}, {
			Say: "Two correct replicas disagree. With four, any two quorums would have shared a correct replica.",
		}},
	}}
}
