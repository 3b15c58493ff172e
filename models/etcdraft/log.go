package etcdraft

import (
	"fmt"
	"iter"
	"maps"
	"strconv"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// log reads the traces that etcd's Raft writes if it is built with the tag with_tla.
var log = &catalog.Log{
	Consensus: &catalog.Consensus{
		Candidacy: "Timeout", Vote: "HandleRequestVoteRequest", Victory: "BecomeLeader",
		Relevant: `(?i)vot|elect|candid|leader|append|commit`, Voting: `(?i)vot`,
	},
	New: func(k catalog.Constants) (spec.Checkable, error) { return follower(&sent{})(k) },
	Told: func(lines []map[string]string) func(catalog.Constants) (spec.Checkable, error) {
		return follower(told(lines))
	},
	Nodes:  "nodes",
	Raises: map[string]string{"Timeout": "terms", "ClientRequest": "log", "ChangeConfig": "log"},
	Greatest: map[string][]string{
		"terms": {"currentTerm+1"}, // one that the log does not tell
		"log":   {"log"},
	},
	Patterns: `
# who, and the state of that server. Proposals tell the one before all of them
"name":"(?:Become[CL]|Change|Commit|Init|Re|Send)\w*","nid":"(?<node>\d+)"
"name":"ApplyConfChange","nid":"(?<node>\d+)".*"newconf"
"name":"(?:Become[CL]|Commit|Ready|Receive|Send)\w*","nid":"\d+","state":\{"term":(?<currentTerm>\d+),"vote":"(?<votedFor>\d+)","commit":(?<commitIndex>\d+)\},"role":"State(?:(?<role>[FCL])\w+|PreCandidate)","log":(?<log>\d+),"conf":\[(?<config>\[[^\]]*\])

"name":"InitState".*"log":(?<log>\d+)  => Start
"name":"Ready"              => Ready
"name":"BecomeCandidate"    => Timeout
"name":"BecomeLeader"       => BecomeLeader
"name":"Replicate"          => ClientRequest
"name":"Commit"             => AdvanceCommitIndex
"name":"ChangeConf".*(?<beyond>AddLearner|\},\{)  => ChangeConfig
"name":"ApplyConfChange".*"term":0,.*"log":0,.*(?<beyond>"newconf")  => ApplyConfChange
"name":"ChangeConf".*"changes":\[\{"nid":"(?<server>\d+)","action":"AddNewServer"\}\]  => ChangeConfig member=true
"name":"ChangeConf".*"changes":\[\{"nid":"(?<server>\d+)","action":"RemoveServer"\}\]  => ChangeConfig member=false
"name":"ApplyConfChange".*"newconf":(?<config>\[[^\]]*\]) => ApplyConfChange | AddPeer | HandleSnapshot | RestoreConfig
"name":"SendRequestVoteRequest".*"to":"(?<to>\d+)".*"logTerm":(?<lastLogTerm>\d+),"index":(?<lastLogIndex>\d+)  => RequestVote
"name":"SendRequestVoteResponse".*"to":"(?<from>\d+)".*"reject":false  => HandleRequestVoteRequest granted=true
"name":"SendRequestVoteResponse".*"to":"(?<from>\d+)".*"reject":true   => HandleRequestVoteRequest granted=false | RefuseVote granted=false
"name":"ReceiveRequestVoteResponse".*"term":(?<term>\d+),"from":"(?<from>\d+)".*"reject":false  => HandleRequestVoteResponse granted=true
"name":"ReceiveRequestVoteResponse".*"term":(?<term>\d+),"from":"(?<from>\d+)".*"reject":true   => HandleRequestVoteResponse granted=false
"name":"SendAppendEntriesRequest".*"MsgApp".*"to":"(?<to>\d+)","entries":(?<entries>\d+),"logTerm":(?<prevLogTerm>\d+),"index":(?<prevLogIndex>\d+),"commit":(?<leaderCommit>\d+)  => AppendEntries
"name":"SendAppendEntriesRequest".*"MsgHeartbeat".*"to":"(?<to>\d+)".*"commit":(?<leaderCommit>\d+)  => Heartbeat
"name":"SendAppendEntriesRequest".*"MsgSnap".*"to":"(?<to>\d+)","entries":(?<entries>\d+)  => SendSnapshot
"name":"SendAppendEntriesResponse".*"StateLeader".*"index":(?<index>[1-9]\d*)  => AcknowledgeOwn
"name":"SendAppendEntriesResponse".*"MsgHeartbeatResp".*"to":"(?<from>\d+)"  => HandleHeartbeat
"name":"SendAppendEntriesResponse".*"to":"(?<from>\d+)".*"index":(?<index>\d+).*"reject":false  => HandleAppendEntriesRequest success=true | HandleSnapshot success=true
"name":"SendAppendEntriesResponse".*"to":"(?<from>\d+)".*"index":(?<index>\d+).*"reject":true   => HandleAppendEntriesRequest success=false
"name":"ReceiveAppendEntriesResponse".*"MsgAppResp","term":(?<term>\d+),"from":"(?<from>\d+)".*"index":(?<index>\d+).*"reject":false  => HandleAppendEntriesResponse success=true
"name":"ReceiveAppendEntriesResponse".*"MsgAppResp","term":(?<term>\d+),"from":"(?<from>\d+)".*"index":(?<index>\d+).*"reject":true   => HandleAppendEntriesResponse success=false
"name":"Receive            => Stay

# the default text log, of which only statements are checked
\b(?<node>[0-9a-f]+) became leader at term (?<term>\d+)     => states leader
\b(?<node>[0-9a-f]+) became candidate at term (?<term>\d+)  => states candidate
\b(?<node>[0-9a-f]+) became (?:follower|pre-candidate) at term (?<term>\d+)  => states term
\b(?<node>[0-9a-f]+) \[.*\] cast MsgVote for (?<from>[0-9a-f]+) \[.*\] at term (?<term>\d+)  => states vote
\b(?<from>[0-9a-f]+) received MsgVoteResp from (?<about>[0-9a-f]+) at term (?<term>\d+)     => states vote
raft\.node: \w+ (?:elected leader|changed leader from \w+ to) (?<about>\w+) at term (?<term>\d+)  => states leader
newRaft (?<node>[0-9a-f]+) \[peers: \[.*\], term: 0,  => states start
\bMsg(?:Pre)?Vote|switched to configuration|raft\.node: \w+ lost leader  =>
`,
}

// follower returns the model that follows a log.
func follower(sent *sent) func(catalog.Constants) (spec.Checkable, error) {
	return func(k catalog.Constants) (spec.Checkable, error) {
		if sent.beyond != "" {
			return nil, fmt.Errorf("the log contains %s; expected a log that begins at cluster start (raft.StartNode) "+
				"and has no learners or joint configurations", sent.beyond)
		}
		c := config(k)
		c.sent = sent
		return c.Model(), nil
	}
}

// sent is what leaders sent, as a log tells it. A leader could send any part of its log, which are too many to try them all.
type sent struct {
	entries   map[Entries]map[uint8]bool // by leaderCommit
	snapshots map[uint8]bool             // by their last index
	beyond    string                     // what the log tells that the model has not
}

// told reads the messages in the lines of a log.
func told(lines []map[string]string) *sent {
	s, begun := &sent{entries: map[Entries]map[uint8]bool{}, snapshots: map[uint8]bool{}}, map[string]bool{}
	number := func(text string) uint8 {
		n, _ := strconv.Atoi(text)
		return uint8(min(n, 255))
	}
	for _, line := range lines {
		node := line["node"]
		switch {
		case line["beyond"] == "AddLearner":
			s.beyond = "a learner"
		case line["beyond"] == `"newconf"`:
			s.beyond = "members that are in storage before any entries"
		case line["beyond"] != "":
			s.beyond = "a joint configuration"
		case !begun[node] && line["log"] != "0":
			s.beyond = "server " + node + " after the cluster has started"
		}
		begun[node] = true
		entries, ok := line["entries"]
		if !ok {
			continue
		}
		prev, ok := line["prevLogIndex"]
		if !ok {
			s.snapshots[number(entries)] = true
			continue
		}
		part := Entries{number(prev), number(prev) + number(entries)}
		if s.entries[part] == nil {
			s.entries[part] = map[uint8]bool{}
		}
		s.entries[part][number(line["leaderCommit"])] = true
	}
	return s
}

func (t *sent) has(part Entries, commit uint8) bool { return t == nil || t.entries[part][commit] }

// parts are the parts of a log that a leader may send.
func (c *Config) parts() iter.Seq[Entries] {
	if c.sent != nil {
		return maps.Keys(c.sent.entries)
	}
	return func(yield func(Entries) bool) {
		for after := range uint8(c.MaxLog) + 1 {
			for last := after; int(last) <= c.MaxLog; last++ {
				if !yield(Entries{after, last}) {
					return
				}
			}
		}
	}
}

func (c *Config) snapshots() iter.Seq[uint8] {
	if c.sent != nil {
		return maps.Keys(c.sent.snapshots)
	}
	return func(yield func(uint8) bool) {
		for last := range uint8(c.MaxLog) {
			if !yield(last + 1) {
				return
			}
		}
	}
}

// told are steps that only logs have.
func (c *Config) told(net *spec.Network[State, Server, ServerState, Message]) []spec.Action[State] {
	servers := c.Servers.All()
	return []spec.Action[State]{
		spec.ForAll2("AddPeer", spec.Product(servers, servers), c.addPeer),
		spec.ForAll("Ready", servers, c.ready),
		spec.ForAll("Start", servers, c.start),
		spec.ForAll2("RestoreConfig", spec.Product(servers, spec.Range(1, c.MaxLog)), c.restoreConfig),
		spec.ForAll("Stay", servers, func(*State, Server) bool { return true }),
		spec.Handle("RefuseVote", net, refuseVote),
	}
}

// addPeer: StartNode begins the log of i with an entry for each member that there is, and the configuration with all of
// them. They are applied again afterwards.
func (c *Config) addPeer(s *State, i, j Server) bool {
	n := s.Server.At(i)
	if n.CurrentTerm > 1 || n.Applied > 0 || n.Config.Has(j) || n.Config.Len() != n.Log.Len() {
		return false
	}
	n.CurrentTerm = 1
	n.Log.Grow(Entry{1, Change{Server: j}})
	n.Config.Add(j)
	n.CommitIndex++
	return true
}

// ready: i stores what it has to before it sends messages. Those are sent already here, which allows more.
func (c *Config) ready(s *State, i Server) bool {
	n := s.Server.At(i)
	n.Disk.Truncate(0)
	n.Disk.Append(Stored{n.CurrentTerm, n.VotedFor, n.Log, n.CommitIndex})
	return true
}

// start: i starts, perhaps again.
func (c *Config) start(s *State, i Server) bool {
	n := s.Server.At(i)
	*n = ServerState{Disk: n.Disk}
	for stored := range n.Disk.Values() {
		n.CurrentTerm, n.VotedFor, n.Log, n.CommitIndex = stored.CurrentTerm, stored.VotedFor, stored.Log, stored.CommitIndex
	}
	return true
}

// refuseVote: a server that follows a leader votes for no other in that term, even if it has not voted.
func refuseVote(n *ServerState, m Message, out *spec.Outbox[Message]) bool {
	if m.Type != RequestVoteRequest || m.Term != n.CurrentTerm {
		return false
	}
	out.Send(Message{Type: RequestVoteResponse, From: m.To, To: m.From, Term: n.CurrentTerm})
	return true
}

// restoreConfig: when i starts again it may have stored the configuration that it had at an index.
func (c *Config) restoreConfig(s *State, i Server, k int) bool {
	n := s.Server.At(i)
	if !n.Config.Empty() || k > int(n.CommitIndex) || !n.Log.Get(k).changes() {
		return false
	}
	for int(n.Applied) < k {
		n.apply()
	}
	return true
}
