package etcd

import (
	"io"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/tla"
)

// message is a record of Election.tla. The server s2 becomes the number 2.
type message struct {
	Type     string
	From, To uint64
}

// election is the part of the module's state that is compared.
type election struct {
	Role     map[uint64]string
	VotedFor map[uint64]uint64 // Nil becomes 0
	Messages map[message]bool
}

// disk is the storage of a server, which knows of the servers 1 to servers.
type disk struct {
	*raft.MemoryStorage
	servers int
}

func (d *disk) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	hard, _, err := d.MemoryStorage.InitialState()
	return hard, &raftpb.ConfState{Voters: []uint64{1, 2, 3}[:d.servers]}, err
}

func (d *disk) forgetVote() {
	if hard, _, _ := d.InitialState(); !raft.IsEmptyHardState(hard) {
		_ = d.SetHardState(&raftpb.HardState{Term: hard.Term, Commit: hard.Commit}) // never fails in memory
	}
}

// cluster is three servers, and the messages that they have sent.
type cluster struct {
	bug   string
	disks map[uint64]*disk
	nodes map[uint64]*raft.RawNode
	sent  map[message]*raftpb.Message
}

func driver(bug string) checktest.Driver[*cluster, election] {
	return checktest.Driver[*cluster, election]{
		New: func(testing.TB) *cluster {
			c := &cluster{bug, map[uint64]*disk{}, map[uint64]*raft.RawNode{}, map[message]*raftpb.Message{}}
			for id := uint64(1); id <= 3; id++ {
				c.disks[id] = &disk{MemoryStorage: raft.NewMemoryStorage(), servers: 3}
				c.start(id)
			}
			return c
		},
		Actions: map[string]any{
			"Stand":         func(c *cluster, id uint64) { c.ready(id, c.nodes[id].Campaign()) },
			"HandleRequest": (*cluster).deliver,
			"HandleVote":    (*cluster).deliver,
			"Lead":          checktest.Automatic, // etcd leads as soon as it has counted a majority
		},
		Read: func(c *cluster) election {
			e := election{map[uint64]string{}, map[uint64]uint64{}, map[message]bool{}}
			for id, node := range c.nodes {
				status := node.BasicStatus()
				e.Role[id] = strings.ToLower(strings.TrimPrefix(status.RaftState.String(), "State"))
				e.VotedFor[id] = status.GetVote()
			}
			for m := range c.sent {
				e.Messages[m] = true
			}
			return e
		},
		Refuses: []string{"HandleRequest", "HandleVote"}, // a late or repeated message must change nothing
	}
}

func (c *cluster) deliver(m message) {
	if sent := c.sent[m]; sent != nil {
		if c.nodes[m.To].BasicStatus().RaftState == raft.StateFollower {
			c.start(m.To) // a follower loses nothing in a restart, so the model need not know
		}
		c.ready(m.To, c.nodes[m.To].Step(sent))
	}
}

// start starts a server from its disk.
func (c *cluster) start(id uint64) {
	switch c.bug {
	case "forgotten-vote":
		c.disks[id].forgetVote()
	case "missing-members":
		c.disks[id].servers = int(id)
	}
	node, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: c.disks[id], MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 1,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	c.nodes[id] = node
	c.ready(id, err)
}

// ready stores and sends what a server has ready after a call. The model has only requests and granted votes.
func (c *cluster) ready(id uint64, err error) {
	if err != nil {
		panic(err)
	}
	for node := c.nodes[id]; node.HasReady(); {
		r := node.Ready()
		if !raft.IsEmptyHardState(r.HardState) {
			_ = c.disks[id].SetHardState(r.HardState) // never fails in memory
		}
		_ = c.disks[id].Append(r.Entries)
		for _, m := range r.Messages {
			if m.GetType() == raftpb.MsgVote {
				c.sent[message{"Request", id, m.GetTo()}] = m
			} else if m.GetType() == raftpb.MsgVoteResp && !m.GetReject() {
				c.sent[message{"Vote", id, m.GetTo()}] = m
			}
		}
		node.Advance(r)
	}
}

func TestElection(t *testing.T) {
	model, err := tla.Model("../election/Election.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if coverage := checktest.Drive(t, model, driver(os.Getenv("BUG"))); !coverage.Complete() {
		t.Error("some transitions were not tested")
	}
}

// TestElectionBugs runs TestElection with each bug of the application, and expects a shortest behaviour that shows it.
func TestElectionBugs(t *testing.T) {
	for bug, want := range map[string]string{
		"forgotten-vote":  "In step 4, the model does not enable the call, but the system's state changes",
		"missing-members": "In step 1, the system's state differs",
	} {
		t.Setenv("BUG", bug)
		out, err := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestElection$").CombinedOutput()
		if err == nil || !strings.Contains(string(out), want) {
			t.Errorf("%s: %v; expected a failure with %q in\n%s", bug, err, want, out)
		}
	}
}
