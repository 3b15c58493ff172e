package examlogs

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/text"
)

// cluster turns moves into the model's steps. It follows only as much of the state as their labels show.
type cluster struct {
	logs    []log
	terms   []int
	leaders map[int]int // by term
	request voteRequest // the latest, which tells any server its term
	steps   []string    // of the current move
	told    []string    // likewise
}

type voteRequest struct {
	from, term int
	log        log
}

func (r voteRequest) to(j int) string {
	return fmt.Sprintf("RequestVoteRequest %s->%s term=%d lastLogTerm=%d lastLogIndex=%d",
		server(r.from), server(j), r.term, lastTerm(r.log), len(r.log))
}

// perform returns a phase for each move.
func perform(moves []move, servers int) (phases []catalog.Phase) {
	c := &cluster{logs: make([]log, servers), terms: make([]int, servers), leaders: map[int]int{}}
	last := 0
	for _, m := range moves {
		c.steps, c.told = nil, nil
		if m.term == last+2 {
			c.say("Nobody is elected in term %d.", last+1)
		} else if m.term > last+2 {
			c.say("Nobody is elected in terms %d to %d.", last+1, m.term-1)
		}
		c.stepDown(m.leader, m.term)
		c.elect(m.leader, m.term)
		c.lead(m)
		last = m.term
		says := strings.Join(c.told, " ")
		phases = append(phases, catalog.Phase{Name: fmt.Sprint("term ", last), Says: says, Steps: c.steps})
	}
	return phases
}

func (c *cluster) do(action string, args ...string) {
	c.steps = append(c.steps, action+"("+strings.Join(args, ", ")+")")
}

func (c *cluster) say(format string, args ...any) {
	c.told = append(c.told, fmt.Sprintf(format, args...))
}

// hear brings server j up to the term of a message.
func (c *cluster) hear(j, term int, message string) {
	if c.terms[j] < term {
		c.do("UpdateTerm", message)
		c.terms[j] = term
	}
}

func (c *cluster) campaign(i, term int) {
	for ; c.terms[i] < term; c.terms[i]++ {
		c.do("Timeout", server(i))
	}
	c.do("RequestVote", server(i))
	c.request = voteRequest{i, term, c.logs[i]}
}

// stepDown makes sure that server i is no leader before the given term, since a leader's timer does not fire.
func (c *cluster) stepDown(i, term int) {
	c.hear(i, c.request.term, c.request.to(i))
	if leader, ok := c.leaders[c.terms[i]]; !ok || leader != i {
		return
	}
	for j := range c.logs {
		if follows := j != i && c.terms[j] == c.terms[i]; follows && c.terms[i]+1 < term {
			c.campaign(j, term-1)
			c.hear(i, term-1, c.request.to(i))
			return
		}
	}
	c.do("Restart", server(i))
	c.say("%s restarts.", server(i))
}

func (c *cluster) elect(i, term int) {
	c.campaign(i, term)
	names := []string{"itself"}
	for _, j := range voters(c.logs, i)[:len(c.logs)/2] {
		c.hear(j, term, c.request.to(j))
		c.do("HandleRequestVoteRequest", c.request.to(j))
		c.do("HandleRequestVoteResponse",
			fmt.Sprintf("RequestVoteResponse %s->%s term=%d granted=true", server(j), server(i), term))
		names = append(names, server(j))
	}
	c.do("BecomeLeader", server(i))
	c.leaders[term] = i
	c.say("%s is elected by %s.", server(i), series(names))
}

// lead appends and replicates the entries of a move.
func (c *cluster) lead(m move) {
	inherited, own := len(c.logs[m.leader]), m.after[m.leader]
	for range len(own) - inherited {
		c.do("ClientRequest", server(m.leader))
	}
	if len(own) > inherited {
		c.say("It appends %s.", entries(inherited, len(own)))
	}
	c.logs[m.leader] = own
	var copies []string
	receivers := map[string][]string{}
	for j, l := range m.after {
		if l == c.logs[j] {
			continue
		}
		shared, name := len(common(l, c.logs[j])), server(j)
		if shared < len(c.logs[j]) {
			name += " (which deletes its " + entries(shared, len(c.logs[j])) + ")"
		}
		what := entries(shared, len(l))
		if receivers[what] == nil {
			copies = append(copies, what)
		}
		receivers[what] = append(receivers[what], name)
		c.replicate(m, j, inherited, shared)
	}
	for _, what := range copies {
		c.say("It copies %s to %s.", what, series(receivers[what]))
	}
	if copies == nil {
		c.say("No entry reaches another server.")
	}
}

// replicate takes follower j to its log after the move. The leader begins after the entries that it has inherited, and
// backs up to those that the follower shares.
func (c *cluster) replicate(m move, j, inherited, shared int) {
	own, from, to := m.after[m.leader], server(m.leader), server(j)
	send := func(prev int, count, entry string) {
		request := fmt.Sprintf("AppendEntriesRequest %s->%s term=%d prevLogIndex=%d prevLogTerm=%d entry=%s leaderCommit=0",
			from, to, m.term, prev, lastTerm(own[:prev]), entry)
		c.do("AppendEntries", from, to, count)
		c.hear(j, m.term, request)
		c.do("HandleAppendEntriesRequest", request)
	}
	reply := func(success bool, index int) {
		c.do("HandleAppendEntriesResponse",
			fmt.Sprintf("AppendEntriesResponse %s->%s term=%d success=%t index=%d", to, from, m.term, success, index))
	}
	for prev := inherited; prev > shared; prev-- {
		send(prev, "0", "none")
		reply(false, prev)
	}
	for prev := shared; prev < len(m.after[j]); prev++ {
		if prev > shared {
			reply(true, prev)
		}
		send(prev, "1", fmt.Sprintf("%d:%s", own[prev], server(c.leaders[int(own[prev])])))
	}
	c.logs[j] = m.after[j]
}

// entries names those after one index, up to another.
func entries(after, last int) string {
	if last == after+1 {
		return fmt.Sprint("entry ", last)
	}
	return fmt.Sprintf("entries %d to %d", after+1, last)
}

func series(names []string) string { return text.Series(names, "and") }
