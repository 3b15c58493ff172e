package figure2

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// provoker injects faults at the moments at which a Raft has most to lose. Faults that come at any time rarely meet
// them.
type provoker struct {
	*rand.Rand
	habit   habit
	crashes bool // whether servers may crash; otherwise they are cut off
	up      []bool
	stood   map[int]int // by term: the first server that asked for votes
	term    int         // the newest that has had a leader
	leader  int         // of that term, if it was left in peace
}

type habit int

const (
	// Faults come at any time.
	calm habit = iota

	// Some do not hear of an election, so that they stand in the same term. Then they
	// can reach servers that have voted already, and have restarted since: the vote must
	// be on their disks.
	elections

	// A leader is gone as soon as it leads, has accepted a command, or has applied one,
	// so that some others know of it and some do not, and just a majority is up: Figure 8.
	leaders

	// A leader is deposed and leads again: see contest.
	returns

	habits
)

// Draw plans a run like simnet.Draw, and returns a function for simnet.System.Provoke that injects faults at critical
// moments of a Raft.
func Draw(seed uint64, l simnet.Limits) (simnet.Plan, func(simnet.Event) []simnet.Step) {
	plan := simnet.Draw(seed, l)
	dice := rand.New(rand.NewPCG(seed, 1))
	h := habit(dice.IntN(int(habits)))
	if most := slices.Max(l.Nodes); h == returns && most >= 5 { // fewer have no minority of two
		plan.Nodes, plan.Steps = most, nil
		c := newContest(dice, plan.Nodes)
		plan.Conditions = c.conditions()
		return plan, c.provoke
	}
	p := &provoker{Rand: dice, habit: h, crashes: l.Crashes, up: make([]bool, plan.Nodes), stood: map[int]int{}}
	if l.Crashes {
		return plan, crashingInstalls(plan, p.provoke)
	}
	return plan, p.provoke
}

func (p *provoker) within(d time.Duration) time.Duration { return time.Duration(p.Int64N(int64(d))) }

// provoke returns the steps that an event triggers.
func (p *provoker) provoke(e simnet.Event) []simnet.Step {
	switch e.Kind {
	case simnet.Started, simnet.Crashed:
		p.up[e.Node] = e.Kind == simnet.Started
	}
	switch p.habit {
	case elections:
		return p.disturbElection(e)
	case leaders:
		return p.disturbLeader(e)
	case calm, returns:
	}
	return nil
}

func (p *provoker) disturbElection(e simnet.Event) []simnet.Step {
	switch v := e.Value.(type) {
	case RequestVote:
		if e.Kind != simnet.Sent {
			break
		}
		first, stood := p.stood[v.Term]
		if !stood {
			p.stood[v.Term] = e.Node
			return []simnet.Step{{Do: simnet.Partition, Nodes: p.minority(e.Node)}}
		}
		if first != e.Node {
			return []simnet.Step{{Do: simnet.Partition, Nodes: []int{first}}}
		}
	case RequestVoteReply:
		if e.Kind == simnet.ReplySent && v.VoteGranted && p.crashes && p.IntN(2) == 0 {
			at := p.within(20 * time.Millisecond)
			return []simnet.Step{{At: at, Do: simnet.Crash, Nodes: []int{e.Node}}, {At: at + p.within(5*time.Millisecond), Do: simnet.Restart, Nodes: []int{e.Node}}}
		}
	}
	return nil
}

// minority draws a minority without one server.
func (p *provoker) minority(without int) []int {
	others := slices.DeleteFunc(p.Perm(len(p.up)), func(id int) bool { return id == without })
	return others[:1+p.IntN((len(p.up)-1)/2)]
}

func (p *provoker) disturbLeader(e simnet.Event) []simnet.Step {
	switch v := e.Value.(type) {
	case AppendEntries:
		switch {
		case e.Kind == simnet.Sent && v.Term > p.term:
			p.term, p.leader = v.Term, e.Node
			if p.IntN(2) == 0 {
				return []simnet.Step{{At: p.within(5 * time.Millisecond), Do: simnet.Request}}
			}
		case e.Kind == simnet.Delivered && len(v.Entries) > 0 && e.Peer == p.leader:
			return p.dethrone(4, time.Millisecond) // some others have them
		}
	case Proposed:
		if e.Node == p.leader {
			return p.dethrone(3, time.Millisecond) // none has it
		}
	case Applied:
		if e.Node == p.leader {
			return p.dethrone(3, time.Millisecond) // it is committed, and none other knows
		}
	}
	return nil
}

// dethrone crashes the leader or cuts it off, with probability 1/times.
func (p *provoker) dethrone(times int, within time.Duration) []simnet.Step {
	if p.IntN(times) > 0 {
		return nil
	}
	at, leader := p.within(within), p.leader
	p.leader = simnet.NoNode
	if !p.crashes {
		return []simnet.Step{{At: at, Do: simnet.Partition, Nodes: []int{leader}}}
	}
	steps := []simnet.Step{{At: at, Do: simnet.Crash, Nodes: []int{leader}}}
	var down []int
	for id, up := range p.up {
		if !up || id == leader {
			down = append(down, id)
		}
	}
	if 2*len(down) >= len(p.up) { // the others are no majority any more
		steps = append(steps, simnet.Step{At: at + p.within(50*time.Millisecond), Do: simnet.Restart, Nodes: []int{down[p.IntN(len(down))]}})
	}
	return steps
}
