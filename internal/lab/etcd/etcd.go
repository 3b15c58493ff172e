// Package etcd runs etcd's Raft (go.etcd.io/raft), as it is, on a simulated network, and lets
// mcheck judge it by the rules of Raft's paper. It tests that those rules accept a Raft
// that is in production.
package etcd

import (
	"fmt"
	"io"
	"log"
	"math"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

const tick = 50 * time.Millisecond

// System returns servers of etcd's Raft on a network. Mistaken applications forget on restart
// the candidate that a server has voted for: etcd's Raft leaves it to them to store that.
func System(n *simnet.Network, servers int, mistaken bool) simnet.System {
	n.Describe = describe
	disks := make([]atomic.Pointer[saved], servers)
	running := make([]*server, servers)
	return simnet.System{
		Start: func(node *simnet.Node) {
			disk := open(&disks[node.ID()], servers)
			if mistaken {
				disk.forgetVote()
			}
			running[node.ID()] = start(node, disk)
		},
		Crash: func(*simnet.Node) {}, // the disk is all that is left
		Request: func(i int) {
			for _, s := range running {
				go s.do(func() {
					if s.raft.BasicStatus().RaftState == raft.StateLeader {
						_ = s.raft.Propose(fmt.Appendf(nil, "%d%d", i, s.node.ID())) // no two servers take the same command
					}
				})
			}
		},
	}
}

// disk is the storage of a server, which knows the members of the cluster from the start.
type disk struct {
	*raft.MemoryStorage
	servers int
	durable *atomic.Pointer[saved]
}

// saved is what survives a crash. Each life of a server works on a copy, because its goroutine may be stalled in the
// middle of a write and continue after the next life has begun.
type saved struct {
	hard    *raftpb.HardState
	entries []*raftpb.Entry
}

func open(durable *atomic.Pointer[saved], servers int) *disk {
	d := &disk{raft.NewMemoryStorage(), servers, durable}
	if s := durable.Load(); s != nil {
		_ = d.SetHardState(s.hard) // never fails in memory
		_ = d.Append(s.entries)
	}
	return d
}

// sync makes all writes durable at once, unless the node has crashed.
func (d *disk) sync(node *simnet.Node) {
	hard, _, _ := d.MemoryStorage.InitialState()
	last, _ := d.LastIndex()
	entries, _ := d.Entries(1, last+1, math.MaxUint64) // an error means an empty log
	if node.Up() {
		d.durable.Store(&saved{hard, entries})
	}
}

// InitialState is that of raft.Storage.
func (d *disk) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	hard, _, err := d.MemoryStorage.InitialState()
	voters := &raftpb.ConfState{}
	for i := range d.servers {
		voters.Voters = append(voters.Voters, uint64(i+1))
	}
	return hard, voters, err
}

func (d *disk) forgetVote() {
	if hard, _, _ := d.InitialState(); !raft.IsEmptyHardState(hard) {
		hard = proto.Clone(hard).(*raftpb.HardState)
		hard.Vote = nil
		_ = d.SetHardState(hard) // never fails in memory
	}
}

// server is one life of a server. One goroutine runs its Raft.
type server struct {
	node  *simnet.Node
	disk  *disk
	raft  *raft.RawNode
	tasks chan func()
	reply *raftpb.Message // to what is handled now
}

func start(node *simnet.Node, d *disk) *server {
	r, err := raft.NewRawNode(&raft.Config{
		ID: uint64(node.ID() + 1), ElectionTick: 10, HeartbeatTick: 2, Storage: d,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16, DisableProposalForwarding: true,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	if err != nil {
		panic(err)
	}
	s := &server{node: node, disk: d, raft: r, tasks: make(chan func())}
	node.Handle(s.handle)
	go func() {
		defer func() { _ = recover() }() // Do has recorded it: the others go on without this server
		node.Do(s.run)
	}()
	return s
}

func (s *server) run() {
	clock := time.NewTicker(tick)
	for s.node.Up() {
		select {
		case <-clock.C:
			s.raft.Tick()
			s.ready()
		case task := <-s.tasks:
			task()
		}
	}
}

// do lets the server's goroutine run a task, and then do what its Raft asks for.
func (s *server) do(task func()) {
	done := make(chan bool)
	s.tasks <- func() {
		task()
		s.ready()
		close(done)
	}
	<-done
}

// answer is a reply, with the last index of the request. Etcd's Raft may acknowledge less than
// that: only what is committed already.
type answer struct {
	*raftpb.Message
	last uint64
}

// handle steps a message, and returns an answer, or nil if etcd's Raft sends nothing back.
func (s *server) handle(_ int, _ string, message any) any {
	m := message.(*raftpb.Message)
	var reply any
	s.do(func() {
		s.reply = nil
		_ = s.raft.Step(m) // an error is a message that is ignored
		s.ready()
		if s.reply != nil {
			reply = answer{s.reply, m.GetIndex() + uint64(len(m.GetEntries()))}
		}
	})
	return reply
}

// ready stores, sends and applies what Raft has ready, in this order.
func (s *server) ready() {
	for s.raft.HasReady() {
		r := s.raft.Ready()
		if !raft.IsEmptyHardState(r.HardState) {
			_ = s.disk.SetHardState(r.HardState) // never fails in memory
		}
		_ = s.disk.Append(r.Entries)
		if len(r.Entries) > 0 || !raft.IsEmptyHardState(r.HardState) {
			last, _ := s.disk.LastIndex()
			s.disk.sync(s.node)
			s.effect("Persist", figure2.Persisted{State: fmt.Sprint(r.HardState, last, r.Entries)})
		}
		for _, e := range r.Entries {
			if s.raft.BasicStatus().RaftState == raft.StateLeader && len(e.GetData()) > 0 {
				s.effect("Propose", figure2.Proposed{Index: int(e.GetIndex()), Term: int(e.GetTerm()), Command: string(e.GetData())})
			}
		}
		for _, m := range r.Messages {
			switch m.GetType() {
			case raftpb.MsgVoteResp, raftpb.MsgAppResp, raftpb.MsgHeartbeatResp:
				s.reply = m
			default:
				go s.send(proto.Clone(m).(*raftpb.Message))
			}
		}
		for _, e := range r.CommittedEntries {
			s.effect("Apply", figure2.Applied{Index: int(e.GetIndex()), Command: string(e.GetData())})
		}
		s.raft.Advance(r)
	}
}

func (s *server) effect(name string, value any) {
	s.node.Record(simnet.Event{Kind: simnet.Effect, Name: name, Value: value})
}

func (s *server) send(m *raftpb.Message) {
	reply, _ := s.node.Call(int(m.GetTo()-1), m.GetType().String(), m)
	if a, ok := reply.(answer); ok {
		s.do(func() { _ = s.raft.Step(proto.Clone(a.Message).(*raftpb.Message)) })
	}
}

// describe reads the messages of etcd's Raft for the judge.
func describe(_ string, _ bool, message any) any {
	m, _ := message.(*raftpb.Message)
	a, _ := message.(answer)
	if a.Message != nil {
		m = a.Message
	}
	term := int(m.GetTerm())
	switch {
	case m == nil:
		return nil
	case m.GetType() == raftpb.MsgVote:
		return figure2.RequestVote{Term: term, LastLogIndex: int(m.GetIndex()), LastLogTerm: int(m.GetLogTerm())}
	case m.GetType() == raftpb.MsgVoteResp:
		return figure2.RequestVoteReply{Term: term, VoteGranted: !m.GetReject()}
	case m.GetType() == raftpb.MsgApp:
		q := figure2.AppendEntries{Term: term, PrevLogIndex: int(m.GetIndex()), PrevLogTerm: int(m.GetLogTerm()), LeaderCommit: int(m.GetCommit())}
		for _, e := range m.GetEntries() {
			q.Entries = append(q.Entries, figure2.Entry{Term: int(e.GetTerm()), Command: string(e.GetData())})
		}
		return q
	case m.GetType() == raftpb.MsgAppResp:
		return figure2.AppendEntriesReply{Term: term, Success: !m.GetReject() && m.GetIndex() >= a.last}
	case m.GetType() == raftpb.MsgHeartbeat: // tells only of entries that the follower has acknowledged
		return figure2.AppendEntries{Term: term, PrevLogIndex: int(m.GetCommit()), LeaderCommit: int(m.GetCommit())}
	}
	return nil
}
