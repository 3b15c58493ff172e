package raft

// VoteRequest asks for a vote, or with Pre whether there would be one.
type VoteRequest struct {
	Term, Candidate           int
	LastLogIndex, LastLogTerm int
	Pre                       bool
}

// VoteReply answers it.
type VoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) last() (index, term int) {
	if len(rf.Log) == 0 {
		return -1, 0
	}
	return len(rf.Log) - 1, rf.Log[len(rf.Log)-1].Term
}

// ask asks all others for their votes in a term.
func (rf *Raft) ask(term int, pre bool) {
	rf.rest()
	rf.asked, rf.standing, rf.votes = term, !pre, map[int]bool{rf.me: true}
	index, last := rf.last()
	for peer, end := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func() {
			var reply VoteReply
			if !end.Call("Raft.RequestVote", &VoteRequest{term, rf.me, index, last, pre}, &reply) {
				return
			}
			rf.do(func() {
				rf.hear(reply.Term)
				if reply.VoteGranted && rf.asked == term && rf.standing == !pre && rf.votes != nil {
					rf.votes[peer] = true
				}
			})
		}()
	}
}

func (rf *Raft) stand() {
	rf.hear(rf.Term + 1)
	rf.Vote = rf.me + 1
	rf.save()
	rf.ask(rf.Term, false)
}

// RequestVote answers a candidate.
func (rf *Raft) RequestVote(q *VoteRequest, r *VoteReply) {
	rf.do(func() {
		index, last := rf.last()
		upToDate := q.LastLogTerm > last || q.LastLogTerm == last && q.LastLogIndex >= index
		if q.Pre {
			r.Term, r.VoteGranted = rf.Term, q.Term > rf.Term && upToDate && !rf.leading
			return
		}
		rf.hear(q.Term)
		r.Term = rf.Term
		if rf.standing && q.Candidate < rf.me && upToDate && q.Term == rf.Term {
			rf.standing, rf.votes, rf.Vote = false, nil, 0 // its own vote was not counted by anybody else
		}
		if q.Term == rf.Term && upToDate && (rf.Vote == 0 || rf.Vote == q.Candidate+1) {
			rf.Vote, r.VoteGranted = q.Candidate+1, true
			rf.save()
			rf.rest()
		}
	})
}
