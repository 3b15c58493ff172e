package figure2

import (
	"math/rand/v2"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// contest deposes the first leader, and lets it lead again: any other server that stands for election is
// cut off. There are two reasons to do so.
type contest struct {
	*rand.Rand
	servers int

	// Either the leader takes many commands while it reaches only one follower. When it leads
	// again, its log is shorter, and replies about what the two had arrive only now. Or a rival
	// takes a command that no other server hears of, and leads again after the leader: Figure 8.
	rivalry bool

	stood         map[int]bool // by term: whether a server has asked for votes
	term          int          // the newest that has had a leader
	leader, rival int
	follower      int // the server that the leader reaches
	wanted        int // the server that is to win the next election, or NoNode
}

func newContest(dice *rand.Rand, servers int) *contest {
	return &contest{Rand: dice, servers: servers, rivalry: dice.IntN(2) == 0, stood: map[int]bool{}, leader: simnet.NoNode, rival: simnet.NoNode, follower: simnet.NoNode, wanted: simnet.NoNode}
}

func (c *contest) conditions() simnet.Conditions {
	fast := simnet.Conditions{MinDelay: time.Millisecond, MaxDelay: 3 * time.Millisecond, GiveUp: 100 * time.Millisecond}
	if !c.rivalry {
		fast.LateReplies, fast.LateBy = 0.5, 4*time.Second
	}
	return fast
}

func (c *contest) provoke(e simnet.Event) []simnet.Step {
	if e.Kind != simnet.Sent {
		return nil
	}
	switch v := e.Value.(type) {
	case RequestVote:
		if !c.stood[v.Term] && c.wanted != simnet.NoNode {
			c.stood[v.Term] = true
			return c.stands(e.Node)
		}
	case AppendEntries:
		if v.Term > c.term {
			c.term = v.Term
			return c.leads(e.Node)
		}
	}
	return nil
}

func apart(at time.Duration, nodes ...int) simnet.Step {
	return simnet.Step{At: at, Do: simnet.Partition, Nodes: nodes}
}

// stands lets only the wanted server reach a majority.
func (c *contest) stands(server int) []simnet.Step {
	switch {
	case server == c.wanted && server == c.leader:
		return []simnet.Step{apart(0, c.leader, c.follower, c.another())}
	case server == c.wanted:
		return []simnet.Step{apart(0, c.leader)}
	case c.wanted == c.rival && server != c.leader:
		return []simnet.Step{apart(0, c.leader, server)}
	}
	return []simnet.Step{apart(0, server)}
}

func (c *contest) leads(server int) []simnet.Step {
	const moment = 10 * time.Millisecond
	switch {
	case c.leader == simnet.NoNode:
		c.leader = server
		c.follower = c.another()
		commands := 30
		if c.rivalry {
			commands = 1
		}
		return append(requests(5*moment, moment/2, commands), apart(4*moment, c.leader, c.follower))
	case server != c.wanted:
		c.rival, c.wanted = server, c.leader
		if c.rivalry {
			return []simnet.Step{{At: moment, Do: simnet.Request}, apart(moment+time.Millisecond/2, server)}
		}
		// The leader and its follower have to hear of a command that replaces theirs.
		return []simnet.Step{{At: moment, Do: simnet.Request}, {At: 2 * moment, Do: simnet.Heal}, apart(30*moment, server)}
	case server == c.rival:
		c.wanted = simnet.NoNode
		return requests(moment, moment, 3)
	case c.rivalry:
		c.wanted = c.rival
		return []simnet.Step{apart(20*moment, c.leader)}
	}
	// What it commits now is forgotten if it had no majority.
	c.wanted = simnet.NoNode
	return append(requests(moment, 5*moment, 20), append(requests(200*moment, 20*moment, 5), apart(110*moment, c.leader, c.another()))...)
}

// another draws a server that is none of the above.
func (c *contest) another() int {
	for {
		if id := c.IntN(c.servers); id != c.leader && id != c.follower && id != c.rival {
			return id
		}
	}
}

func requests(at, interval time.Duration, n int) []simnet.Step {
	steps := make([]simnet.Step, n)
	for i := range steps {
		steps[i] = simnet.Step{At: at + time.Duration(i)*interval, Do: simnet.Request}
	}
	return steps
}
