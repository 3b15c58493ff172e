// Package raft is a correct Raft that takes every liberty which Figure 2 leaves, so that a
// judge of messages can be tested for false accusations. It takes the place of package
// raft1 in examples/lab/src.
//
//   - Indexes begin at 0 inside, and at 1 for the service.
//   - One goroutine owns the state. It sends new entries in batches, several at once, before
//     their replies and before they are on its own disk.
//   - A follower keeps requests that come too early, although it refuses them, and refuses
//     those about entries that it knows to be committed.
//   - Votes are counted some time after they have come. Before an election a server asks
//     whether it could win. A candidate may take its vote back and give it to another.
//   - A leader that hears from no majority rests, and goes on in the same term when it does.
//   - The commit index is on the disk, and what it covers is applied again after a restart.
package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"time"

	"example.com/lab/labrpc"
	"example.com/lab/raftapi"
	tester "example.com/lab/tester1"
)

const (
	tick    = 20 * time.Millisecond
	timeout = 400 * time.Millisecond
	batch   = 3 // entries in a message
)

// Raft is one server.
type Raft struct {
	peers []*labrpc.ClientEnd
	me    int
	disk  *tester.Persister
	inbox chan func() // what the owner of the state is to do
	done  chan struct{}

	state
	leading, standing bool
	asked             int // the term for which it asks whether it could win
	votes             map[int]bool
	election, beat    time.Time // when the next one is due
	follower
	next, match []int       // of a leader
	heard       []time.Time // by follower
}

// state is on the disk.
type state struct {
	Term, Vote int // Vote is 1 more than the server, 0 if there is none
	Log        []Entry
	Committed  int // how many entries are
}

// follower is what a server knows of its log as long as the term lasts.
type follower struct {
	same  int // how many entries are as in the leader's log
	told  int // how many are committed
	early map[int]Append
}

// Entry is one of the log.
type Entry struct {
	Term    int
	Command any
}

// Make starts a server.
func Make(peers []*labrpc.ClientEnd, me int, disk *tester.Persister, service chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, disk: disk, inbox: make(chan func()), done: make(chan struct{})}
	if b := disk.ReadRaftState(); len(b) > 0 {
		if err := gob.NewDecoder(bytes.NewReader(b)).Decode(&rf.state); err != nil {
			panic(err)
		}
	}
	rf.follower = follower{told: rf.Committed, early: map[int]Append{}}
	rf.rest()
	go rf.own()
	go rf.apply(service)
	return rf
}

func (rf *Raft) own() {
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for {
		select {
		case f := <-rf.inbox:
			f()
		case <-ticker.C:
			rf.tick()
		case <-rf.done:
			return
		}
	}
}

// do has the owner of the state do something, and waits for it.
func (rf *Raft) do(f func()) {
	finished := make(chan struct{})
	select {
	case rf.inbox <- func() { f(); close(finished) }:
		<-finished
	case <-rf.done:
	}
}

func (rf *Raft) save() {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(rf.state); err != nil {
		panic(err)
	}
	rf.disk.Save(b.Bytes(), nil)
}

// Start appends a command, which is sent with the next tick.
func (rf *Raft) Start(command any) (index, term int, isLeader bool) {
	rf.do(func() {
		term, isLeader = rf.Term, rf.leading && rf.reaches()
		if isLeader {
			rf.Log = append(rf.Log, Entry{rf.Term, command})
			index = len(rf.Log)
		}
	})
	return index, term, isLeader
}

// Snapshot does nothing: the log is kept.
func (rf *Raft) Snapshot(int, []byte) {}

// Kill ends the server.
func (rf *Raft) Kill() { close(rf.done) }

func (rf *Raft) rest() {
	rf.election = time.Now().Add(timeout + time.Duration(rand.Int63n(int64(timeout))))
}

// reaches reports whether a majority has answered lately.
func (rf *Raft) reaches() bool {
	n := 1
	for _, at := range rf.heard {
		if time.Since(at) < timeout {
			n++
		}
	}
	return 2*n > len(rf.peers)
}

func (rf *Raft) tick() {
	now := time.Now()
	switch {
	case rf.leading:
		rf.replicate(now)
	case 2*len(rf.votes) <= len(rf.peers):
		if now.After(rf.election) {
			rf.ask(rf.Term+1, true)
		}
	case rf.standing:
		rf.lead()
	case rf.asked == rf.Term+1:
		rf.stand()
	}
}

// hear adopts a newer term.
func (rf *Raft) hear(term int) {
	if term > rf.Term {
		rf.Term, rf.Vote = term, 0
		rf.leading, rf.standing, rf.votes = false, false, nil
		rf.follower = follower{told: rf.told, early: map[int]Append{}}
		rf.save()
	}
}

// apply hands over what is committed, now and then.
func (rf *Raft) apply(service chan<- raftapi.ApplyMsg) {
	for applied := 0; ; time.Sleep(tick) {
		var entries []Entry
		rf.do(func() { entries = rf.Log[applied:rf.Committed] })
		for _, e := range entries {
			applied++
			select {
			case service <- raftapi.ApplyMsg{CommandValid: true, Command: e.Command, CommandIndex: applied}:
			case <-rf.done:
				return
			}
		}
		select {
		case <-rf.done:
			return
		default:
		}
	}
}
