package figure2

// Judge never reports these mistakes, because messages do not distinguish them from others. Package lab does, by the
// variables of the servers.
var (
	UnrecordedVote = Mistake{
		Name: "vote not recorded",
		Rule: `Figure 2, State: votedFor is the "candidateId that received vote in current term"`,
		Bug:  SecondVote.Bug,
	}
	LoweredTerm = Mistake{
		Name: "term decreases",
		Rule: `Figure 2, State: currentTerm "increases monotonically"`,
	}
	Unelected = Mistake{
		Name: "leader without an election",
		Rule: NoMajority.Rule,
	}
	LostEntries = Mistake{
		Name: "acknowledged entries lost",
		Rule: `Section 5.3: a follower deletes only entries that conflict with those of its leader`,
	}
	Overlooked = Mistake{
		Name: "stored entry overlooked",
		Rule: `Figure 2: lastLogIndex is the "index of candidate's last log entry", and AppendEntries fails only ` +
			`"if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"`,
	}
	LateReply = Mistake{
		Name: "reply to a request of an older term counted",
		Rule: `Figure 2, State: matchIndex[] is the "index of highest log entry known to be replicated on server"; ` +
			`a reply shows that only for the term of its request`,
	}
	Uncommitted = Mistake{
		Name: "entry applied beyond commitIndex",
		Rule: OutOfOrder.Rule,
	}
	EarlyElection = Mistake{
		Name: "no stable leader: elections start soon after AppendEntries",
		Rule: timerRule,
	}
	Lagging = Mistake{
		Name: "a follower does not catch up",
		Rule: StuckFollower.Rule,
	}
)
