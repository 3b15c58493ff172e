package lab

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// confirmLoss checks the finding that a server acts as if it lacked an entry that it has acknowledged. The recorded log
// shows whether the entry is gone, and what removed it.
func confirmLoss(run []simnet.Event, d *figure2.Finding) []write {
	node, acknowledged := run[d.At].Node, d.Because[0]
	q, _ := requestOf(run, acknowledged).(figure2.AppendEntries)
	votes := d.Name == figure2.OlderLog.Name
	if len(q.Entries) == 0 {
		return nil
	}
	command := q.Entries[len(q.Entries)-1].Command
	if !holds(logAt(run, node, acknowledged), command) {
		switch {
		case holds(logAt(run, run[acknowledged].Peer, acknowledged), command): // so logs are recorded
			d.Mistake, d.At, d.Because = figure2.NotStored, acknowledged, nil
			d.Text = fmt.Sprintf("s%d acknowledges command %s, which is not in its log", node, command)
		case votes:
			doubt(d, d.Mistake, "it compares the logs wrongly", "it has lost the entry")
		default:
			doubt(d, figure2.LostEntries, "it deleted the entry for a late request or a snapshot",
				"it did not persist the entry", "it computes an index wrongly")
		}
		return nil
	}
	if holds(logAt(run, node, d.At), command) {
		if !votes {
			d.Mistake = figure2.Overlooked
			d.Text = fmt.Sprintf("s%d acts as if its log ended before command %s, which is still in it", node, command)
		}
		return nil
	}
	for _, w := range slices.Backward(writes(run, node, d.At, isEntries)) {
		if !holds(w.before.Items, command) || !w.after.Slice {
			continue
		}
		if votes {
			d.Text = fmt.Sprintf("s%d has lost command %s, which it acknowledged, and votes for s%d, whose log lacks it",
				node, command, run[d.At].Peer)
		}
		switch trigger(run, w.at).Value.(type) {
		case figure2.AppendEntries:
			d.Mistake = figure2.Truncated
		case figure2.InstallSnapshot, figure2.SnapshotApplied, figure2.SnapshotTaken:
			d.Mistake = figure2.Discarded
		default:
			d.Mistake = figure2.LostEntries
		}
		if isRestore(run, w) {
			d.Mistake, d.Text = figure2.NotStored, d.Text+"; the entry is missing after its restart"
			return last(writes(run, node, acknowledged, isEntries))
		}
		return []write{w}
	}
	return nil
}

// trigger returns the last message or effect of a server in the moment of an event, or the zero event.
func trigger(run []simnet.Event, at int) simnet.Event {
	for _, i := range lastActs(run[:at], run[at].Node, 0, at) {
		if run[i].At != run[at].At {
			break
		} else if run[i].Kind != simnet.Sent && run[i].Kind != simnet.ReplySent {
			return run[i]
		}
	}
	return simnet.Event{}
}

// commitBase returns what must be added to the recorded commitIndex for the first entry to have index 1.
func commitBase(run, aligned []simnet.Event, node int) int {
	base := 0
	if initial, err := strconv.Atoi(initialValue(run, node, named("commit"))); err == nil {
		base = -initial
	}
	for at, e := range run {
		if q, ok := e.Value.(figure2.AppendEntries); ok {
			return max(base, aligned[at].Value.(figure2.AppendEntries).LeaderCommit-q.LeaderCommit)
		}
	}
	return base
}

// confirmCommit checks the finding that a server commits too much against its commitIndex and matchIndex.
func confirmCommit(run []simnet.Event, d *figure2.Finding) []write {
	aligned, _ := figure2.Align(run)
	node, index := run[d.At].Node, 0
	base := commitBase(run, aligned, node)
	applied, applies := run[d.At].Value.(figure2.Applied)
	if q, ok := aligned[d.At].Value.(figure2.AppendEntries); ok {
		index = q.LeaderCommit
	} else if index = applied.Index; !applies {
		return nil
	}
	commits := slices.DeleteFunc(writes(run, node, d.At+1, named("commit")), func(w write) bool {
		return !reaches(w.before.Text, w.after.Text, index-base)
	})
	if value := valueAt(run, node, d.At, named("commit")); len(commits) == 0 && applies && value != "" {
		d.Mistake = figure2.Uncommitted
		d.Text = fmt.Sprintf("s%d applies entry %d, although its commit index is only %s", node, index, value)
		return last(writes(run, node, d.At, named("applied", "applyindex")))
	}
	if d.Name == figure2.Unchecked.Name || d.Name == figure2.Unmatched.Name {
		return last(commits)
	}
	if len(commits) == 0 || itemsAt(run, node, d.At, named("match")) == nil {
		if d.Name == figure2.OldReply.Name {
			d.Text = fmt.Sprintf("s%d commits entry %d, which no majority has acknowledged in its term", node, index)
			doubt(d, figure2.Unacknowledged, "matchIndex is not reinitialized after an election",
				"a reply to a request of an older term is counted", "the count is wrong")
		}
		return last(commits)
	}
	return confirmCount(aligned, d, commits[len(commits)-1], base)
}

// confirmCount looks for a value of matchIndex that supports a commit and that no reply of the same term justifies.
func confirmCount(run []simnet.Event, d *figure2.Finding, commit write, base int) []write {
	node := run[commit.at].Node
	term := termAt(run, node, commit.at)
	target, _ := strconv.Atoi(commit.after.Text)
	acked, match := acknowledged(run[:commit.at], node, term), itemsAt(run, node, commit.at, named("match"))
	for _, w := range slices.Backward(writes(run, node, commit.at, named("match"))) {
		for peer := range min(len(match), len(w.after.Items)) {
			changed := peer >= len(w.before.Items) || w.before.Items[peer] != w.after.Items[peer]
			if term == "" || peer == node || !changed || w.after.Items[peer] != match[peer] ||
				!reaches("-1", match[peer], target) || acked[peer] >= target+base {
				continue
			}
			d.Mistake = figure2.Unacknowledged
			d.Text = fmt.Sprintf("s%d commits entry %d in term %s, counting s%d, which has acknowledged only up to "+
				"entry %d in that term", node, target+base, term, peer, acked[peer])
			w.why = fmt.Sprintf(" to %s for s%d", match[peer], peer)
			reply := trigger(run, w.at)
			restOn(run, d, reply)
			q, ok := requestIn(run[:w.at], reply.Call).(figure2.AppendEntries)
			switch {
			case ok && reply.Kind == simnet.ReplyDelivered && strconv.Itoa(q.Term) != termAt(run, node, w.at):
				d.Mistake = figure2.LateReply
				w.why += fmt.Sprintf(" after the reply to a request of term %d", q.Term)
			case termAt(run, node, w.at) != term:
				d.Mistake = figure2.OldReply
				return append(staleCount(run, commit), commit)
			}
			return []write{w, commit}
		}
	}
	if d.Name == figure2.OldReply.Name && term != "" {
		d.Mistake = figure2.Unacknowledged
		d.Text = fmt.Sprintf("s%d commits entry %d, which no majority has acknowledged in term %s", node, target+base, term)
	}
	restOn(run, d, trigger(run, commit.at))
	return []write{commit}
}

// restOn adds the sending of a delivered reply to the events behind a finding, so that the story shows it.
func restOn(run []simnet.Event, d *figure2.Finding, reply simnet.Event) {
	at := slices.IndexFunc(run, func(e simnet.Event) bool { return e.Kind == simnet.ReplySent && e.Call == reply.Call })
	if reply.Kind == simnet.ReplyDelivered && at >= 0 && !slices.Contains(d.Because, at) {
		d.Because = append(slices.Clone(d.Because), at)
	}
}

// termAt returns the recorded term of a server, or else that of its last vote request.
func termAt(run []simnet.Event, node, at int) string {
	term := valueAt(run, node, at, isTerm)
	if q, ok := run[candidacy(run[:at], node)].Value.(figure2.RequestVote); ok && term == "" {
		return strconv.Itoa(q.Term)
	}
	return term
}

// acknowledged returns, by follower, the last index of the requests of a term whose success a leader has heard of.
func acknowledged(run []simnet.Event, leader int, term string) map[int]int {
	acked, requests := map[int]int{}, map[int]any{}
	for _, e := range run {
		if e.Kind == simnet.Sent {
			requests[e.Call] = e.Value
		}
		if e.Kind != simnet.ReplyDelivered || e.Node != leader {
			continue
		}
		reply, _ := e.Value.(figure2.AppendEntriesReply)
		switch q := requests[e.Call].(type) {
		case figure2.AppendEntries:
			if reply.Success && strconv.Itoa(q.Term) == term {
				acked[e.Peer] = max(acked[e.Peer], q.PrevLogIndex+len(q.Entries))
			}
		case figure2.InstallSnapshot:
			if strconv.Itoa(q.Term) == term {
				acked[e.Peer] = max(acked[e.Peer], q.LastIncludedIndex)
			}
		}
	}
	return acked
}
