package inside

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
)

// A request is a vote like any other if it could have asked for a pre-vote, and does not.
func TestPreVote(t *testing.T) {
	type args struct {
		Term, LastLogIndex, LastLogTerm int
		PreVote                         bool
	}
	for _, c := range []struct {
		args
		want any
	}{
		{args{3, 2, 1, false}, figure2.RequestVote{Term: 3, LastLogIndex: 2, LastLogTerm: 1}},
		{args{3, 2, 1, true}, nil},
	} {
		if got := Describe("Raft.RequestVote", false, reflect.ValueOf(&c.args)); got != c.want {
			t.Errorf("%+v is %+v, want %+v", c.args, got, c.want)
		}
	}
	for _, is := range []bool{false, true} {
		request := struct {
			Term, LastLogIndex, LastLogTerm int
			IsRealVote                      bool
		}{3, 2, 1, is}
		if got := Describe("Raft.RequestVote", false, reflect.ValueOf(&request)); (got != nil) != is {
			t.Errorf("%+v is %+v", request, got)
		}
	}
	kinds := struct{ Term, LastLogIndex, LastLogTerm, Kind int }{3, 2, 1, 0}
	if got := Describe("Raft.RequestVote", false, reflect.ValueOf(&kinds)); got != nil {
		t.Errorf("%+v is %+v, and may ask for a pre-vote", kinds, got)
	}
}

type header struct{ Term int }

// Fields are found by names that are like those of Figure 2. If several are, none is taken.
func TestNames(t *testing.T) {
	type entry struct {
		Command  any
		LogTerm  int
		LogIndex int
	}
	for _, c := range []struct {
		method string
		reply  bool
		args   any
		want   any
	}{
		{"RequestVote", true, struct {
			FollowerTerm int
			Vote_Granted bool
		}{2, true}, figure2.RequestVoteReply{Term: 2, VoteGranted: true}},
		{"RequestVote", true, struct {
			LeaderTerm, FollowerTerm int
			VoteGranted              bool
		}{1, 2, true}, figure2.RequestVoteReply{VoteGranted: true}},
		{"RequestVote", false, struct{ CandidateTerm, LastLogIdx, LastLogTerm int }{3, 2, 1}, figure2.RequestVote{Term: 3, LastLogIndex: 2, LastLogTerm: 1}},
		{"RequestVote", false, struct{ Epoch, LastLogIndex, LastLogTerm int }{3, 2, 1}, nil},
		{"AppendEntries", true, struct {
			CurrentTerm, ConflictTerm int
			IsSuccess                 bool
		}{3, 2, true}, figure2.AppendEntriesReply{Term: 3, Success: true}},
		{"AppendEntries", false, struct {
			LeaderTerm, PrevLogIdx, PervLogTerm, CommittedIndex int
			LogEntries                                          []*entry
		}{3, 2, 1, 2, []*entry{{"x", 3, 3}}}, figure2.AppendEntries{Term: 3, PrevLogIndex: 2, PrevLogTerm: 1, LeaderCommit: 2, Entries: []figure2.Entry{{Term: 3, Command: "x"}}}},
		{"AppendEntries", false, struct {
			Term, Before, PrevLogTerm, LeaderCommit int
			Entries                                 []entry
		}{3, 2, 1, 2, []entry{{"x", 3, 3}}}, figure2.AppendEntries{
			Term: 3, PrevLogTerm: 1, LeaderCommit: 2, Entries: []figure2.Entry{{Term: 3, Command: "x"}},
			TermOnly: true, Read: figure2.AllParts &^ figure2.PrevIndex,
		}},
		{"AppendEntries", false, struct {
			Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
			Entries                                       []entry
		}{3, 2, 1, 2, []entry{{"x", 3, 2}}}, figure2.AppendEntries{
			Term: 3, PrevLogIndex: 2, PrevLogTerm: 1, LeaderCommit: 2, Entries: []figure2.Entry{{Term: 3, Command: "x"}},
			TermOnly: true, Read: figure2.EntryTerms | figure2.EntryCommands,
		}},
		{"InstallSnapshot", false, struct{ TermNumber, LastIncludedCommandIndex, LastIncludedLogIndex, SnapshotTerm int }{3, 1, 2, 1}, figure2.InstallSnapshot{Term: 3, LastIncludedIndex: 2, LastIncludedTerm: 1}},
		{"RequestVote", false, struct {
			header
			LastLogIndex, LastLogTerm int
		}{header{3}, 2, 1}, figure2.RequestVote{Term: 3, LastLogIndex: 2, LastLogTerm: 1}},
		{"AE", false, struct {
			Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
			Logs                                          []entry
		}{3, 2, 1, 2, nil}, figure2.AppendEntries{Term: 3, PrevLogIndex: 2, PrevLogTerm: 1, LeaderCommit: 2}},
		{"AE", true, struct {
			Term    int
			Success bool
		}{3, true}, figure2.AppendEntriesReply{Term: 3, Success: true}},
		{"IS", false, struct {
			Term, LastIncludedIndex, LastIncludedTerm int
			Data                                      []byte
		}{3, 2, 1, nil}, figure2.InstallSnapshot{Term: 3, LastIncludedIndex: 2, LastIncludedTerm: 1}},
		{"InstallSnapshot", false, struct {
			Term, LastIncludedIndex, LastIncludedTerm int
			Data                                      []byte
			Rest                                      []entry
		}{3, 2, 1, []byte("abc"), make([]entry, 2)}, figure2.InstallSnapshot{
			Term: 3, LastIncludedIndex: 2, LastIncludedTerm: 1, Entries: 2,
		}},
		{"Ask", false, struct{ Term, LastIncludedIndex, LastIncludedTerm int }{3, 2, 1}, nil},
		{"AppendEntriesResponse", false, struct {
			Term    int
			Success bool
		}{3, true}, nil}, // a follower answers in a call of its own
		{"RequestSnapshot", false, struct{ Term, From int }{3, 1}, nil},
		{"InstallSnapshot", false, struct{ Term, Upto int }{3, 1}, figure2.InstallSnapshot{Term: 3, TermOnly: true}},
	} {
		if got := Describe("Raft."+c.method, c.reply, reflect.ValueOf(c.args)); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%+v is %+v, want %+v", c.args, got, c.want)
		}
	}
}

// A field that --field takes is one that is looked for.
func TestFields(t *testing.T) {
	if got := slices.Sorted(maps.Keys(names)); !slices.Equal(got, task.Fields) {
		t.Errorf("names has %q, task.Fields %q", got, task.Fields)
	}
}

// A leader has a command as it was given, and its followers as they received it.
func TestText(t *testing.T) {
	type op struct {
		Groups []int
		own    int
	}
	if given, received := Text(op{Groups: []int{}, own: 1}), Text(op{}); given != received {
		t.Errorf("the leader has %s, a follower %s", given, received)
	}
	if text := Text(&op{Groups: []int{7}}); text != `{"Groups":[7]}` {
		t.Errorf("a pointer to a command is %s", text)
	}
}

// Only leaders append to the logs of others, whatever else servers call by that name.
func TestRequestsOfFollowers(t *testing.T) {
	for _, c := range []struct {
		method string
		args   any
	}{
		{"AppendCommand", struct {
			Term    int
			Command any
		}{3, "x"}},
		{"ForwardAppend", struct{ Term, Data int }{3, 1}},
		{"AppendAck", struct{ Term, From, MatchIndex int }{3, 1, 7}},
		{"HeartbeatAck", struct{ Term, From int }{3, 1}},
	} {
		if got := Describe("Raft."+c.method, false, reflect.ValueOf(c.args)); got != nil {
			t.Errorf("%s is %+v", c.method, got)
		}
	}
}

func TestNestedFields(t *testing.T) {
	type position struct{ Index, Term int }
	for _, c := range []struct {
		method     string
		args, want any
	}{
		{"RequestVote", struct {
			Term int
			Last position
		}{3, position{2, 1}}, figure2.RequestVote{Term: 3, LastLogIndex: 2, LastLogTerm: 1}},
		{"AppendEntries", struct {
			Term, LeaderCommit int
			Prev               position
			Entries            []figure2.Entry
		}{3, 4, position{2, 1}, nil}, figure2.AppendEntries{Term: 3, PrevLogIndex: 2, PrevLogTerm: 1, LeaderCommit: 4}},
		{"RequestVote", struct { // the paper's names come first
			Term, LastLogIndex, LastLogTerm int
			Last                            position
		}{3, 2, 1, position{8, 9}}, figure2.RequestVote{Term: 3, LastLogIndex: 2, LastLogTerm: 1}},
		{"RequestVote", struct { // neither of two is taken
			Term            int
			Last, LastEntry position
		}{3, position{2, 1}, position{8, 9}}, figure2.RequestVote{Term: 3, TermOnly: true}},
	} {
		if got := Describe("Raft."+c.method, false, reflect.ValueOf(c.args)); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%+v is %+v, want %+v", c.args, got, c.want)
		}
	}
}

func TestVoteNamedOK(t *testing.T) {
	type onlyOK struct {
		Term int
		OK   bool
	}
	type handledAndAgreed struct {
		Term           int
		Success, Agree bool
	}
	type handledAndDenied struct {
		Term       int
		OK, Denied bool
	}
	for reply, want := range map[any]figure2.RequestVoteReply{
		onlyOK{3, true}:                  {Term: 3, VoteGranted: true},
		onlyOK{3, false}:                 {Term: 3},
		handledAndAgreed{3, true, false}: {Term: 3},
		handledAndDenied{3, true, true}:  {Term: 3, TermOnly: true},
	} {
		if got := Describe("Raft.RequestVote", true, reflect.ValueOf(reply)); got != want {
			t.Errorf("%#v is %+v, want %+v", reply, got, want)
		}
	}
}

func TestFullyReadMessages(t *testing.T) {
	type bareVote struct{ Term, CandidateID int }
	type bareHeartbeat struct {
		Term, Leader int
		IsHeartbeat  bool
	}
	type oddVote struct{ Term, Candidate, Length, Newest int }
	type oddAppend struct{ Term, Index int }
	type flaggedReply struct {
		Term    int
		Refused bool
	}
	type wordyReply struct {
		Term    int
		Success string
	}
	for _, c := range []struct {
		method      string
		reply, want bool
		args        any
	}{
		{"RequestVote", false, true, bareVote{}},
		{"AppendEntries", false, true, bareHeartbeat{}},
		{"RequestVote", false, false, oddVote{}},
		{"AppendEntries", false, false, oddAppend{}},
		{"AppendEntries", true, false, flaggedReply{}},
		{"AppendEntries", true, false, wordyReply{}},
	} {
		Describe("Raft."+c.method, c.reply, reflect.ValueOf(c.args))
		if got := slices.Contains(fullyRead(), reflect.TypeOf(c.args).Name()); got != c.want {
			t.Errorf("%T is fully read: %t", c.args, got)
		}
	}
}
