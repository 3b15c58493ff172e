package figure2

// The messages of Figure 2 (and of Figure 13, for snapshots), as they were read from
// those of an implementation: the Value of a simnet.Event that is about a message.
// The sender is the event's Node, never a field. A message whose Value is none of
// these is not one of Raft's, or could not be read; judges pass over it.
//
// Terms and indexes are the implementation's own. After Align the first entry of the log has
// index 1, and index 0 stands before it.
type (
	// RequestVote asks for a vote.
	RequestVote struct {
		Term         int
		LastLogIndex int
		LastLogTerm  int
		TermOnly     bool // the other fields were not found in the message
	}

	// RequestVoteReply answers it.
	RequestVoteReply struct {
		Term        int
		VoteGranted bool
		TermOnly    bool
	}

	// AppendEntries replicates entries, or none as a heartbeat. The first of
	// Entries has index PrevLogIndex + 1.
	AppendEntries struct {
		Term         int
		PrevLogIndex int
		PrevLogTerm  int
		Entries      []Entry
		LeaderCommit int
		TermOnly     bool
		Read         Parts `json:",omitempty"` // with TermOnly: those that were found nevertheless
		NoCommit     bool  `json:",omitempty"` // LeaderCommit was not found
	}

	// AppendEntriesReply answers it.
	AppendEntriesReply struct {
		Term     int
		Success  bool
		TermOnly bool
	}

	// InstallSnapshot replaces a log up to and with LastIncludedIndex.
	InstallSnapshot struct {
		Term              int
		LastIncludedIndex int
		LastIncludedTerm  int
		TermOnly          bool
		Entries           int `json:",omitempty"` // how many come with it, which Figure 13 does not provide for
	}

	// InstallSnapshotReply answers it.
	InstallSnapshotReply struct {
		Term int
	}

	// Entry is an entry of a log. Two commands are the same if and only if their
	// texts are.
	Entry struct {
		Term    int
		Command string
	}
)

// What a server does that its service or its disk sees: the Value of a simnet.Event
// of kind Effect.
type (
	// Proposed says that a client gave Command to a server, which took itself for
	// the leader of Term and answered that the command would be at Index.
	Proposed struct {
		Index   int
		Term    int
		Command string
	}

	// Applied says that a server handed a committed command to its service.
	Applied struct {
		Index   int
		Command string
	}

	// SnapshotTaken says that the service gave its server a snapshot of all commands
	// up to and with Index, which the log need not hold any longer.
	SnapshotTaken struct {
		Index    int
		Snapshot string // a digest of its bytes
	}

	// SnapshotApplied says that a server handed a snapshot, which a leader had
	// sent, to its service: the next command to apply is at Index + 1. If it was only
	// Offered, the service has asked the server then whether to install it.
	SnapshotApplied struct {
		Index    int
		Term     int
		Snapshot string // a digest of its bytes
		Offered  bool
	}

	// Persisted says that a server wrote to its disk. State is a digest: equal for
	// equal bytes, and nothing else can be concluded from it.
	Persisted struct {
		State    string
		Snapshot string // empty if there is none
	}

	// Healed says that all faults have ended. It belongs to no server.
	Healed struct{}

	// Expired says that the servers have not recovered in time after Healed, or that a test has failed.
	Expired struct {
		Test bool
	}

	// Variables are those of a server's own code, for people. Judges do not look at
	// them.
	Variables []Variable

	// TimerSet says that a server has set or stopped the timer in its field Name. Judges do not look at it.
	TimerSet struct {
		Name    string
		Stopped bool
	}

	// Variable is a number or a text, or a slice of these.
	Variable struct {
		Name  string
		Text  string
		Slice bool
		Items []string
	}
)

// Annotation implements simnet.Annotation.
func (Variables) Annotation() {}

// Annotation implements simnet.Annotation.
func (TimerSet) Annotation() {}
