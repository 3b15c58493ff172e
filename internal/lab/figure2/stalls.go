package figure2

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// The causes of a stall. They are reported only after a missed deadline or a failed test.
var (
	NoProgress = Mistake{
		Name: "no progress",
		Rule: `Section 2: consensus algorithms "are fully functional (available) as long as any majority of the servers ` +
			`are operational and can communicate with each other and with clients"`,
	}
	NoCandidate = Mistake{
		Name: "no stable leader: no election starts",
		Rule: timerRule,
	}
	NoTimer = Mistake{
		Name: "no stable leader: a server never starts an election",
		Rule: timerRule,
	}
	// ExtraReset is not reported by Judge, because messages do not distinguish it from NoTimer.
	ExtraReset = Mistake{
		Name: "no stable leader: rejected vote requests reset the election timer",
		Rule: timerRule,
	}
	MissingReset = Mistake{
		Name: "no stable leader: AppendEntries does not reset the election timer",
		Rule: timerRule,
	}
	RareHeartbeats = Mistake{
		Name: "no stable leader: followers time out between heartbeats",
		Rule: `Figure 2, Leaders: send heartbeats "to each server; repeat during idle periods to prevent election timeouts"`,
	}
	NoWinner = Mistake{
		Name: "no stable leader: no candidate wins",
		Rule: `Section 5.2: "Raft uses randomized election timeouts to ensure that split votes are rare"; Figure 2, ` +
			`Candidates: "If votes received from majority of servers: become leader"`,
	}
	StuckFollower = Mistake{
		Name: "nextIndex does not move",
		Rule: `Figure 2, Leaders: "If successful: update nextIndex and matchIndex for follower"; "If AppendEntries ` +
			`fails because of log inconsistency: decrement nextIndex and retry"`,
	}
	SlowBackup = Mistake{
		Name: "nextIndex moves back one entry per round trip",
		Rule: `Section 5.3: "the leader can decrement nextIndex to bypass all of the conflicting entries in that term"`,
	}
	NoSnapshot = Mistake{
		Name: "a snapshot is needed and never sent",
		Rule: `Section 7: the leader sends a snapshot when it "has already discarded the next log entry that it needs ` +
			`to send to a follower"`,
	}
	NoReply = Mistake{
		Name: "a handler does not return",
		Rule: NoProgress.Rule,
	}
	NeverCommitted = Mistake{
		Name: "an entry on a majority is never committed",
		Rule: Unacknowledged.Rule,
	}
	NeverApplied = Mistake{
		Name: "a committed entry is never applied",
		Rule: OutOfOrder.Rule,
	}
)

const timerRule = `Figure 2, Followers: "If election timeout elapses without receiving AppendEntries RPC from ` +
	`current leader or granting vote to candidate: convert to candidate"`

// repeated is how often something must happen in a window to count as a pattern.
const repeated = 3

// An exchange is a call with the indexes of its events, which are 0 for those that did not happen.
type exchange struct {
	from, to                  int
	request, reply            any
	sent, delivered, answered int
}

// A window is a period without faults in which a majority of the servers, the members, could communicate.
type window struct {
	servers  int
	members  []int
	run      []simnet.Event // up to the end of the window
	from     int
	all      []*exchange // between members
	late     []*exchange // those of the second half, when the effects of earlier faults are over
	applied  map[int]int // by server: the highest index applied since its last start
	snapshot map[int]int // by server: the highest index of a snapshot
	unread   bool        // some message was not understood
}

func newWindow(servers int, members []int, run []simnet.Event, from, to int) *window {
	w := &window{
		servers: servers, members: members, run: run[:to+1], from: from,
		applied: map[int]int{}, snapshot: map[int]int{},
	}
	calls := map[int]*exchange{}
	for at, e := range w.run {
		switch v := e.Value.(type) {
		case Applied:
			w.applied[e.Node] = max(w.applied[e.Node], v.Index)
		case SnapshotApplied:
			w.applied[e.Node], w.snapshot[e.Node] = max(w.applied[e.Node], v.Index), max(w.snapshot[e.Node], v.Index)
		case SnapshotTaken:
			w.snapshot[e.Node] = max(w.snapshot[e.Node], v.Index)
		case AppendEntries:
			w.unread = w.unread || v.TermOnly
		case AppendEntriesReply:
			w.unread = w.unread || v.TermOnly
		}
		switch c := calls[e.Call]; {
		case e.Kind == simnet.Started:
			w.applied[e.Node] = 0
		case e.Kind == simnet.Sent && at > from && slices.Contains(members, e.Node) && slices.Contains(members, e.Peer):
			c = &exchange{from: e.Node, to: e.Peer, request: e.Value, sent: at}
			calls[e.Call], w.all = c, append(w.all, c)
			if 2*e.At >= run[from].At+run[to].At {
				w.late = append(w.late, c)
			}
		case e.Kind == simnet.Delivered && c != nil:
			c.delivered = at
		case e.Kind == simnet.ReplySent && c != nil:
			c.answered, c.reply = at, e.Value
		}
	}
	return w
}

func finding(m Mistake, because []int, format string, args ...any) *Finding {
	because = slices.DeleteFunc(because, func(at int) bool { return at == 0 })
	return &Finding{Mistake: m, Text: fmt.Sprintf(format, args...), Because: because}
}

// calls returns the exchanges whose request has type T and that satisfy keep, if it is set.
func calls[T any](all []*exchange, keep func(*exchange) bool) []*exchange {
	return slices.DeleteFunc(slices.Clone(all), func(c *exchange) bool {
		_, ok := c.request.(T)
		return !ok || keep != nil && !keep(c)
	})
}

// examples returns the events of the last few exchanges.
func examples(all []*exchange) (events []int) {
	for _, c := range all[max(0, len(all)-repeated):] {
		events = append(events, c.sent, c.answered)
	}
	return events
}

func granted(c *exchange) bool {
	r, ok := c.reply.(RequestVoteReply)
	return ok && r.VoteGranted
}

func succeeded(c *exchange) bool {
	r, ok := c.reply.(AppendEntriesReply)
	return ok && r.Success
}

// span is the length of the second half of the window.
func (w *window) span() time.Duration {
	return ((w.run[len(w.run)-1].At - w.run[w.from].At) / 2).Round(100 * time.Millisecond)
}

// goal returns the index of the first entry that a leader creates in the window, if that is early enough for it to be
// applied by the end, and the event that shows it.
func (w *window) goal(leader, leaderTerm int) (index, at int) {
	behind := w.applied[leader]
	for _, server := range w.members {
		behind = min(behind, w.applied[server])
	}
	for at, e := range w.run {
		if at <= w.from || e.Node != leader || w.run[len(w.run)-1].At-e.At < shortestStall/2 {
			continue
		}
		switch v := e.Value.(type) {
		case Proposed:
			if v.Term == leaderTerm && v.Index > behind {
				return v.Index, at
			}
		case AppendEntries:
			end := v.last()
			if e.Kind == simnet.Sent && len(v.Entries) > 0 && end.term == leaderTerm && end.index > behind {
				return end.index, at
			}
		}
	}
	return 0, 0
}

// replication explains why an entry of a stable leader is not applied everywhere, or returns nil.
func (w *window) replication(knowsCommit bool) *Finding {
	beats := calls[AppendEntries](w.late, nil)
	if len(beats) == 0 {
		return nil
	}
	last := slices.MaxFunc(beats, func(a, b *exchange) int { return term(a.request) - term(b.request) })
	leader, leaderTerm := last.from, term(last.request)
	goal, created := w.goal(leader, leaderTerm)
	if goal == 0 {
		return nil
	}
	acks, commit := map[int]*exchange{}, 0 // by follower: the first acknowledgement of the goal
	for _, c := range calls[AppendEntries](w.all, func(c *exchange) bool { return term(c.request) == leaderTerm }) {
		q := c.request.(AppendEntries)
		if q.LeaderCommit >= commit {
			commit, last = q.LeaderCommit, c
		}
		if succeeded(c) && q.last().index >= goal && acks[c.to] == nil && c.to != leader {
			acks[c.to] = c
		}
	}
	if knowsCommit && commit < goal && w.applied[leader] < goal && 2*(len(acks)+1) > w.servers {
		because := []int{created, last.sent}
		for _, follower := range slices.Sorted(maps.Keys(acks)) {
			because = append(because, acks[follower].answered)
		}
		return finding(NeverCommitted, because, "%d of %d servers store entry %d of term %d, but the commit index of "+
			"their leader %v stays at %d", len(acks)+1, w.servers, goal, leaderTerm, id(leader), commit)
	}
	for _, server := range w.members {
		if server != leader && acks[server] == nil && w.applied[server] < goal {
			return w.lagging(leader, server, goal)
		}
	}
	for _, server := range w.members {
		if w.applied[server] >= goal || !knowsCommit || commit < goal {
			continue
		}
		told := calls[AppendEntries](beats, func(c *exchange) bool {
			return c.request.(AppendEntries).LeaderCommit >= goal && (server == leader || c.to == server && succeeded(c))
		})
		if len(told) == 0 {
			return w.lagging(leader, server, goal)
		}
		return finding(NeverApplied, append(examples(told[len(told)-1:]), created), "%v stores entry %d and the "+
			"leader's commit index is %d, but the last index that %v applies is %d",
			id(server), goal, commit, id(server), w.applied[server])
	}
	return nil
}

// lagging explains why a follower does not get the entry at goal.
func (w *window) lagging(leader, follower, goal int) *Finding {
	between := func(c *exchange) bool { return c.from == leader && c.to == follower }
	sent, snapshots := calls[AppendEntries](w.late, between), calls[InstallSnapshot](w.late, between)
	answered := calls[AppendEntries](sent, func(c *exchange) bool { return c.answered > 0 })
	l, f := id(leader), id(follower)
	if len(snapshots) >= repeated {
		return finding(StuckFollower, examples(snapshots), "%v sends %v a snapshot %d times in the last %v, but never "+
			"gets as far as entry %d", l, f, len(snapshots), w.span(), goal)
	}
	var prevs []int
	for _, c := range answered {
		prevs = append(prevs, c.request.(AppendEntries).PrevLogIndex)
	}
	prevs = slices.Compact(prevs)
	rejected := !slices.ContainsFunc(answered, succeeded)
	covered := w.snapshot[leader]
	discarded := covered > w.applied[follower] && (len(prevs) == 0 || slices.Max(prevs) <= covered)
	if rejected && len(snapshots) == 0 && discarded {
		return finding(NoSnapshot, examples(sent), "%v has a snapshot up to index %d and %v has applied only up to "+
			"index %d, but %v sends it no InstallSnapshot in the last %v", l, covered, f, w.applied[follower], l, w.span())
	}
	if len(sent) == 0 {
		return finding(StuckFollower, nil, "%v sends %v no AppendEntries in the last %v", l, f, w.span())
	}
	if len(prevs) == 0 {
		return nil // the network has lost them
	}
	first, last := prevs[0], prevs[len(prevs)-1]
	if rejected {
		return finding(StuckFollower, examples(answered), "%v rejects all %d AppendEntries from %v in the last %v; "+
			"PrevLogIndex is %d in the first and %d in the last", f, len(answered), l, w.span(), first, last)
	}
	return finding(StuckFollower, examples(answered), "%v accepts AppendEntries from %v, but not entry %d; in the last "+
		"%v, PrevLogIndex is %d in the first and %d in the last", f, l, goal, w.span(), first, last)
}

// unanswered explains a stall by handlers that do not return, or returns nil. Elections are then only a consequence.
func (w *window) unanswered() *Finding {
	for _, server := range w.members {
		open := slices.DeleteFunc(slices.Clone(w.all), func(c *exchange) bool {
			return c.to != server || c.request == nil || c.delivered == 0 || c.answered > 0 || w.left(c.delivered) < w.span()
		})
		if len(open) >= repeated {
			first := w.run[open[0].delivered]
			return finding(NoReply, []int{open[0].sent, open[0].delivered}, "%v has not answered %d requests after %v "+
				"or more; the first is %s from %v", id(server), len(open), w.span(), first.Name, id(first.Peer))
		}
	}
	return nil
}

// longBackup is the least number of single steps that count as slow backup.
const longBackup = 8

// backup explains a stall by a follower whose leader is still searching for the end of their common entries, one entry
// at a time, or returns nil. It looks at the whole window, because each new leader begins the search again.
func (w *window) backup() *Finding {
	for _, follower := range w.members {
		answered := calls[AppendEntries](w.all, func(c *exchange) bool {
			return c.to == follower && c.reply != nil && term(c.reply) == term(c.request)
		})
		// If it caught up so late that the leader could not commit any more, the search is still the cause.
		if i := slices.IndexFunc(answered, succeeded); i >= 0 && w.left(answered[i].answered) > w.span()/2 {
			continue
		}
		var steps []*exchange
		jumps := 0
		lowest := map[int]AppendEntries{} // by term; late replies make a leader repeat higher indexes
		for _, c := range answered {
			q := c.request.(AppendEntries)
			switch before, ok := lowest[q.Term]; {
			case ok && q.PrevLogIndex >= before.PrevLogIndex:
				continue
			case ok && q.PrevLogIndex == before.PrevLogIndex-1 && q.PrevLogTerm == before.PrevLogTerm:
				steps = append(steps, c)
			case ok && q.PrevLogIndex < before.PrevLogIndex-1:
				jumps++ // or requests in between were lost
			}
			lowest[q.Term] = q
		}
		if len(steps) < longBackup || len(steps) < 2*jumps || w.left(steps[len(steps)-1].sent) > w.span() {
			continue
		}
		last := steps[len(steps)-1]
		return finding(SlowBackup, examples(steps), "in the last %v, PrevLogIndex for %v moves back by a single entry "+
			"%d times; %v has only got as far as %d", 2*w.span(), id(follower), len(steps), id(last.from),
			lowest[term(last.request)].PrevLogIndex)
	}
	return nil
}

// left returns the time from an event to the end of the window.
func (w *window) left(at int) time.Duration { return w.run[len(w.run)-1].At - w.run[at].At }
