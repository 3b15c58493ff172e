package figure2

import (
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// A history is a set of events after which faulty code may leave the election timer stopped.
type history uint

const (
	afterRestart history = 1 << iota
	afterRestore         // a restart with something to read from the disk
	afterStanding
	afterLeading
	afterVoting
	afterFollowing
	afterNewTerm
)

// occasions has the text for each history of one event, the most likely cause first.
var occasions = []struct {
	history
	text string
}{
	{afterRestart | afterRestore, "a restart"},
	{afterLeading, "it was leader"},
	{afterStanding, "its own election"},
	{afterVoting, "it grants a vote"},
	{afterFollowing, "it hears from a leader"},
	{afterNewTerm, "it sees a higher term"},
}

// A timer is what the messages show of a server's election timer.
type timer struct {
	since       history       // since the server's start or its last election, whichever is later
	due         time.Duration // the last event at which Figure 2 resets the timer
	touched     time.Duration // the last event at which any implementation might reset it
	term, stood int           // the highest term seen, and that of the last election since the start
	stalled     time.Duration // when the last stall of one of the server's goroutines ends
	elected     time.Duration // when the server last started an election
	used        bool          // the server has persisted something or seen a term
}

// An expiry is the start of an election. It shows that the timer runs after the events of its history.
type expiry struct {
	history
	wait    time.Duration // since the timer was last touched
	timeout time.Duration // since Figure 2 last reset it
	late    bool          // a goroutine had stalled, so the timer may have expired before some of those events
}

// timers returns the state of each server's timer at the end of a run, and all expiries.
func timers(servers int, run []simnet.Event) (all []timer, expiries []expiry) {
	all = make([]timer, servers)
	for _, e := range run {
		if e.Node < 0 || e.Node >= servers {
			continue
		}
		t := &all[e.Node]
		reset := func(h history) { t.since, t.due, t.touched = t.since|h, e.At, e.At }
		switch e.Kind {
		case simnet.Crashed:
			t.since, t.stood = afterRestart, 0
			if t.used {
				t.since |= afterRestore
			}
		case simnet.Started:
			reset(0)
		case simnet.Delivered, simnet.ReplyDelivered:
			if term(e.Value) > t.term {
				t.since, t.term, t.used, t.touched = t.since|afterNewTerm, term(e.Value), true, e.At
			}
		}
		switch v := e.Value.(type) {
		case simnet.Step:
			t.stalled = max(t.stalled, e.At+v.For)
		case Persisted:
			t.used = true
		case RequestVote:
			if e.Kind == simnet.Sent && v.Term > t.stood {
				expiries = append(expiries, expiry{t.since, e.At - t.touched, e.At - t.due, t.stalled > t.elected})
				t.since, t.stood, t.term, t.used, t.elected = 0, v.Term, v.Term, true, e.At
				reset(afterStanding)
			} else if e.Kind == simnet.Delivered {
				t.touched = e.At
			}
		case RequestVoteReply:
			if e.Kind == simnet.ReplySent && v.VoteGranted {
				reset(afterVoting)
			}
		case AppendEntries, InstallSnapshot:
			switch e.Kind {
			case simnet.Sent:
				reset(afterLeading)
			case simnet.Delivered:
				reset(afterFollowing)
			}
		}
	}
	return all, expiries
}

// doubts returns the reasons, other than resets by rejected vote requests, why a timer may not have expired by now.
// The servers run the same code, so an election after the same events, on any server, shows that the timer runs.
func (t timer) doubts(now time.Duration, expiries []expiry) (reasons []string) {
	var survived history
	var longest time.Duration
	runs := false
	for _, x := range expiries {
		if longest = max(longest, x.wait); !x.late {
			runs, survived = runs || t.since&^x.history == 0, survived|x.history
		}
	}
	if !runs {
		var after []string
		for _, o := range occasions {
			if t.since&^survived&o.history != 0 {
				after = append(after, "after "+o.text)
			}
		}
		reasons = append(reasons, strings.TrimSpace("its election timer does not run "+strings.Join(after, " or ")))
	}
	if now-t.due <= 2*longest {
		reasons = append(reasons, "its election timeout is longer than it has waited")
	}
	return reasons
}

// shortestRetry returns the least time between two elections of a server with no reset due between them. It is an
// election timeout that no missing reset can have shortened.
func shortestRetry(expiries []expiry) (least time.Duration, ok bool) {
	for _, x := range expiries {
		if x.history == afterStanding && (!ok || x.timeout < least) {
			least, ok = x.timeout, true
		}
	}
	return least, ok
}
