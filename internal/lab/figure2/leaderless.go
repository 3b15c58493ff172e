package figure2

import (
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// candidacies returns the first vote request of each candidate in each term.
func candidacies(all []*exchange) []*exchange {
	stood := map[[2]int]bool{}
	return calls[RequestVote](all, func(c *exchange) bool {
		key := [2]int{c.from, term(c.request)}
		first := !stood[key]
		stood[key] = true
		return first
	})
}

// elections explains why there is no stable leader, or returns nil if there is one.
func (w *window) elections() *Finding {
	votes, starts := calls[RequestVote](w.late, nil), candidacies(w.late)
	switch led := len(calls[AppendEntries](w.late, nil))+len(calls[InstallSnapshot](w.late, nil)) > 0; {
	case len(w.late) == 0:
		return finding(NoCandidate, examples(w.all), "no server sends any request in the last %v", w.span())
	case len(starts) < repeated:
		return nil
	case led:
		return w.deposed(starts)
	}
	if slices.ContainsFunc(votes, func(c *exchange) bool { r, _ := c.reply.(RequestVoteReply); return r.TermOnly }) {
		return finding(NoWinner, examples(starts), "%d elections start in the last %v, and no candidate sends "+
			"AppendEntries", len(starts), w.span())
	}
	if f := w.passive(votes, starts); f != nil {
		return f
	}
	for _, start := range starts[:len(starts)-1] {
		won := calls[RequestVote](votes, func(c *exchange) bool {
			return c.from == start.from && c.to != c.from && term(c.request) == term(start.request) && granted(c)
		})
		if 2*(len(won)+1) > w.servers {
			return finding(NoWinner, examples(won), "%v is granted a majority of the votes in term %d, but never sends "+
				"AppendEntries", id(start.from), term(start.request))
		}
	}
	f := finding(NoWinner, examples(starts), "%d elections start in the last %v, and no candidate gets a majority",
		len(starts), w.span())
	answered := calls[RequestVote](votes, func(c *exchange) bool { return c.reply != nil })
	if len(answered) >= repeated && !slices.ContainsFunc(answered, granted) {
		f.Text += "; every vote request is rejected; possible causes: votedFor is not cleared in a new term; " +
			"LastLogIndex and LastLogTerm, or their comparison, are wrong, for example after a snapshot; " +
			"all servers time out at once"
	}
	return f
}

// passive looks for a server that only rejects vote requests. Messages do not show whether its timer is stopped or
// reset, so it lists the possible causes.
func (w *window) passive(votes, starts []*exchange) *Finding {
	all, expiries := timers(w.servers, w.run)
	for _, server := range w.members {
		asked := calls[RequestVote](votes, func(c *exchange) bool { return c.to == server && c.reply != nil })
		stands := slices.ContainsFunc(starts, func(c *exchange) bool { return c.from == server })
		if len(asked) < repeated || stands || slices.ContainsFunc(asked, granted) {
			continue
		}
		f := finding(NoTimer, examples(asked), "in the last %v, %v rejects %d vote requests and hears from no "+
			"leader, but never starts an election", w.span(), id(server), len(asked))
		doubts := all[server].doubts(w.run[len(w.run)-1].At, expiries)
		if len(doubts) == 0 {
			doubts = []string{"its election timer is not running, although one did expire after the same kinds of events"}
		}
		f.Text += "; possible causes: " + strings.Join(doubts, "; ") + "; rejected vote requests reset the timer"
		return f
	}
	return nil
}

// A timeout is the start of an election, with the last AppendEntries that the candidate had from its leader.
type timeout struct {
	beat, start *exchange
	gap         time.Duration
}

// timeouts returns those of the elections whose candidates had a leader, the shortest gap first.
func (w *window) timeouts(starts []*exchange) (all []timeout) {
	beats := calls[AppendEntries](w.all, func(c *exchange) bool {
		return c.reply != nil && term(c.reply) <= term(c.request)
	})
	for _, start := range starts {
		var last *exchange
		for _, c := range beats {
			if c.to == start.from && c.answered < start.sent && term(c.request) == term(start.request)-1 &&
				(last == nil || c.delivered > last.delivered) {
				last = c
			}
		}
		if last != nil {
			all = append(all, timeout{last, start, w.run[start.sent].At - w.run[last.delivered].At})
		}
	}
	slices.SortStableFunc(all, func(a, b timeout) int { return int(a.gap - b.gap) })
	return all
}

// explain returns a finding whose text ends with an account of the timeout.
func (t timeout) explain(m Mistake, format string, args ...any) *Finding {
	verb := "rejected"
	if succeeded(t.beat) {
		verb = "accepted"
	}
	return finding(m, []int{t.beat.sent, t.beat.answered, t.start.sent},
		format+" %v starts one %v after it %s AppendEntries from its leader %v",
		append(args, id(t.start.from), t.gap.Round(time.Millisecond), verb, id(t.beat.from))...)
}

const (
	// soon is the shortest election timeout in the paper. Some solutions have shorter ones, but none is below atOnce,
	// for which the course's skeleton sleeps at least.
	soon, atOnce = 150 * time.Millisecond, 50 * time.Millisecond

	// recently is how long the course's tests wait for agreement at most.
	recently = 10 * time.Second
)

// recent returns the end of a run as a window of all servers, whatever faults it has.
func recent(servers int, run []simnet.Event) *window {
	members := make([]int, servers)
	for i := range members {
		members[i] = i
	}
	end := len(run) - 1
	from := slices.IndexFunc(run, func(e simnet.Event) bool { return run[end].At-e.At <= recently })
	return newWindow(servers, members, run, from, end)
}

// missingReset looks for elections that start too soon after AppendEntries for it to have reset the timer.
func (w *window) missingReset() *Finding {
	early := slices.DeleteFunc(w.timeouts(candidacies(w.all)), func(t timeout) bool { return t.gap >= soon })
	if len(early) < 2 || early[0].gap >= atOnce {
		return nil
	}
	_, expiries := timers(w.servers, w.run)
	if retry, ok := shortestRetry(expiries); ok && retry <= 2*early[0].gap {
		return nil // the timeout itself is about that short
	}
	return early[0].explain(MissingReset, "in the last %v, %d elections start less than %v after AppendEntries;",
		2*w.span(), len(early), soon)
}

// deposed explains why elections start although there are leaders.
func (w *window) deposed(starts []*exchange) *Finding {
	if f := w.missingReset(); f != nil {
		return f
	}
	all := w.timeouts(starts)
	if len(all) == 0 {
		return finding(RareHeartbeats, examples(starts), "%d elections start in the last %v; their candidates had no "+
			"AppendEntries from a leader of their term", len(starts), w.span())
	}
	typical := all[len(all)/2]
	f := typical.explain(RareHeartbeats, "%d elections start in the last %v; typically,", len(starts), w.span())
	if typical.gap < soon {
		f.Text += "; possible causes: the election timeout is too short; AppendEntries does not reset the timer"
	} else {
		f.Text += "; possible causes: the leader waits for another server or a lock; it skips this follower; " +
			"the heartbeat interval is too long"
	}
	return f
}
