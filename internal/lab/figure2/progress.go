package figure2

import (
	"cmp"
	"slices"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// Progress follows a run and reports whether all servers have applied a command that was submitted after Healed. A
// snapshot does not count, or it would hide a follower that cannot take entries.
type Progress struct {
	applied    []int           // by server: the highest index of a command applied since its last start
	proposed   map[string]bool // the commands that leaders have accepted
	replicates bool
	healed     bool
	goal       int // the lowest index accepted since Healed, or 0
}

// NewProgress returns the Progress of a run before its first event.
func NewProgress(servers int) *Progress {
	return &Progress{applied: make([]int, servers), proposed: map[string]bool{}}
}

// See takes the next event of the run.
func (p *Progress) See(e simnet.Event) {
	if _, ok := e.Value.(Healed); ok {
		p.healed = true
	}
	if e.Node < 0 || e.Node >= len(p.applied) {
		return
	}
	if e.Kind == simnet.Started {
		p.applied[e.Node] = 0
	}
	switch v := e.Value.(type) {
	case Proposed:
		p.proposed[v.Command] = true
		if p.healed && (p.goal == 0 || v.Index < p.goal) {
			p.goal = v.Index
		}
	case AppendEntries:
		p.replicates = p.replicates || slices.ContainsFunc(v.Entries, func(x Entry) bool { return p.proposed[x.Command] })
	case Applied:
		p.applied[e.Node] = max(p.applied[e.Node], v.Index)
	}
}

// Replicates reports whether a leader has ever sent a client's command.
func (p *Progress) Replicates() bool { return p.replicates }

// Accepted reports whether a leader has accepted a command since Healed.
func (p *Progress) Accepted() bool { return p.goal > 0 }

// Done reports whether all servers have applied the log up to such a command.
func (p *Progress) Done() bool { return p.goal > 0 && slices.Min(p.applied) >= p.goal }

// shortestStall is the least time for which the course's tests wait for agreement.
const shortestStall = 1900 * time.Millisecond

// stall explains why a run has an Expired event. It returns nil if there is none, or if a test has failed for a reason
// other than a lack of progress.
func stall(servers int, run []simnet.Event, unclear []string) *Finding {
	end := slices.IndexFunc(run, func(e simnet.Event) bool { _, ok := e.Value.(Expired); return ok })
	if end < 0 {
		return nil
	}
	test := run[end].Value.(Expired).Test
	from, to := lastQuiet(run[:end+1])
	members := connected(servers, run[:from+1])
	var f *Finding
	if run[to].At-run[from].At >= shortestStall && len(members) > 0 {
		f = newWindow(servers, members, run, from, to).diagnose(unclear)
		if f == nil && !test {
			f = finding(NoProgress, nil, "the messages show no reason")
		}
	}
	if f == nil && test { // tests also fail if the leader changes for no reason
		f = recent(servers, run[:end+1]).missingReset()
	}
	if f != nil {
		f.At = end
		slices.Sort(f.Because)
	}
	return f
}

// diagnose returns the first cause that the messages show, or nil.
func (w *window) diagnose(unclear []string) *Finding {
	if w.unread || slices.Contains(unclear, "PrevLogIndex") {
		return cmp.Or(w.unanswered(), w.elections())
	}
	return cmp.Or(w.unanswered(), w.backup(), w.elections(), w.replication(!slices.Contains(unclear, "LeaderCommit")))
}

// lastQuiet returns the bounds of the last period without a change to servers or links. It ignores the changes with
// which a test shuts down.
func lastQuiet(run []simnet.Event) (from, to int) {
	to = len(run) - 1
	for at, e := range slices.Backward(run) {
		_, healed := e.Value.(Healed)
		changes := slices.Contains([]simnet.Kind{simnet.Cut, simnet.Joined, simnet.Crashed, simnet.Started}, e.Kind)
		switch {
		case changes && run[len(run)-1].At-e.At < time.Second:
			to = at
		case changes || healed:
			return at, to
		}
	}
	return 0, to
}

// connected returns a majority of servers that are up and can all reach each other after a run, or nil.
func connected(servers int, run []simnet.Event) []int {
	up, cut := map[int]bool{}, map[[2]int]bool{}
	for _, e := range run {
		switch e.Kind {
		case simnet.Started, simnet.Crashed:
			up[e.Node] = e.Kind == simnet.Started
		case simnet.Cut, simnet.Joined:
			cut[[2]int{e.Node, e.Peer}] = e.Kind == simnet.Cut
		}
	}
	for first := range servers {
		var group []int
		for a := first; a < servers; a++ {
			if up[a] && !slices.ContainsFunc(group, func(b int) bool { return cut[[2]int{a, b}] || cut[[2]int{b, a}] }) {
				group = append(group, a)
			}
		}
		if 2*len(group) > servers {
			return group
		}
	}
	return nil
}
