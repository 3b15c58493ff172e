package figure2

import "github.com/mcheck/mcheck/simnet"

// A Role is the state of a server as its messages show it, however its own code represents that. It is for display
// only. The zero value is a follower that has not yet seen a term.
type Role struct {
	name string
	term int // the newest term that the server has sent or received
	sent int // the newest term that it has sent
	Down bool
}

// String returns "follower", "candidate" or "leader".
func (r Role) String() string {
	if r.name == "" {
		return "follower"
	}
	return r.name
}

// See updates the role with the next event of its server.
func (r *Role) See(e simnet.Event) {
	t := term(e.Value)
	_, asks := e.Value.(RequestVote)
	_, appends := e.Value.(AppendEntries)
	_, installs := e.Value.(InstallSnapshot)
	fromLeader := appends || installs
	switch e.Kind {
	case simnet.Crashed, simnet.Started:
		*r = Role{Down: e.Kind == simnet.Crashed}
	case simnet.Sent, simnet.ReplySent:
		switch {
		case t < r.sent: // a request that was delayed in its goroutine
		case fromLeader:
			r.name = "leader"
		case asks && t > r.sent:
			r.name = "candidate"
		}
		r.sent = max(r.sent, t)
	case simnet.Delivered, simnet.ReplyDelivered:
		if t > r.term || t == r.term && fromLeader && r.name == "candidate" {
			r.name = ""
		}
	}
	r.term = max(r.term, t)
}
