package figure2

import "github.com/mcheck/mcheck/simnet"

// survey is for a first pass over the run. It collects what judge needs to know before it happens: the replies to
// requests, the first leader of each term, and what is applied at each index.
func (j *judge) survey(at int, e simnet.Event) {
	s := &j.servers[e.Node]
	switch e.Kind {
	case simnet.Sent:
		c := &call{number: e.Call, from: e.Node, to: e.Peer, request: e.Value}
		j.calls[e.Call] = c
		switch q := e.Value.(type) {
		case RequestVote:
			j.votes = true
			if !contains(s.stood, q.Term) {
				s.stood[q.Term] = at
			}
		case AppendEntries:
			j.appends = true
			j.firstLeader(event{e.Node, at}, q.Term)
		case InstallSnapshot:
			j.snapshots = true
			j.firstLeader(event{e.Node, at}, q.Term)
		}
	case simnet.ReplySent:
		if c := j.calls[e.Call]; c != nil {
			c.reply = e.Value
		}
		switch r := e.Value.(type) {
		case RequestVoteReply:
			j.unreadVotes = j.unreadVotes || r.TermOnly
		case AppendEntriesReply:
			j.unreadReplies = j.unreadReplies || r.TermOnly
		}
	case simnet.Effect:
		switch v := e.Value.(type) {
		case Persisted:
			j.persists = j.persists || s.state != "" && s.state != v.State
			s.state, j.snapshots = v.State, j.snapshots || v.Snapshot != ""
		case Proposed:
			j.proposed[v.Command]++
		case Applied:
			j.end = max(j.end, v.Index)
			if first, ok := j.applied[v.Index]; !ok {
				j.applied[v.Index] = command{v.Command, event{e.Node, at}}
			} else if first.text != v.Command {
				j.disputed[v.Index] = true
			}
		}
	}
}

func (j *judge) firstLeader(e event, term int) {
	if !contains(j.leaders, term) {
		j.leaders[term] = e
	}
}
