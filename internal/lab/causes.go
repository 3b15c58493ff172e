package lab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// The judge sees messages only. This file finds causes that only the recorded variables of the servers show.

// traceBack moves the faulty step from a message that reveals a lost entry to the step that deleted it. Without a
// violation the deviation keeps its name, by which the runs are counted.
func traceBack(f *Failure) {
	if len(f.Verdict.Departures) == 0 {
		return
	}
	d := f.Verdict.Departures[0]
	renames := d.Name == figure2.OlderLog.Name && len(f.Verdict.Violations) > 0
	if !renames && d.Name != figure2.Truncated.Name || len(d.Because) == 0 {
		return
	}
	node, acknowledged := f.Run[d.At].Node, d.Because[0]
	stored, _ := requestOf(f.Run, acknowledged).(figure2.AppendEntries)
	before := logAt(f.Run, node, acknowledged)
	for at := acknowledged + 1; at < d.At; at++ {
		e := f.Run[at]
		if e.Node != node || e.Kind != simnet.Delivered && e.Kind != simnet.ReplySent {
			continue
		}
		now := logAt(f.Run, node, at)
		reply, _ := e.Value.(figure2.AppendEntriesReply)
		kept := len(now)
		if reply.Success && kept < len(before) && slices.Equal(now, before[:kept]) &&
			slices.ContainsFunc(stored.Entries, func(x figure2.Entry) bool { return holds(before[kept:], x.Command) }) {
			d.Mistake, d.At = figure2.Truncated, at
			d.Text = fmt.Sprintf("s%d deletes entries that it has acknowledged, although the request from s%d "+
				"conflicts with none of them", node, e.Peer)
			f.Verdict.Departures = slices.Concat([]figure2.Finding{d}, f.Verdict.Departures[1:])
			return
		}
		before = now
	}
}

// misreadLog corrects the finding that a leader has overwritten an entry, if it has only appended to its log between
// the two requests. One of them then had something else than its log: the one without the command that it accepted.
func misreadLog(f *Failure) {
	d := f.Verdict.Departures[0]
	if d.Name != figure2.Overwritten.Name || len(d.Because) == 0 {
		return
	}
	run, _ := figure2.Align(f.Run)
	node, earlier := run[d.At].Node, d.Because[0]
	first, _ := run[earlier].Value.(figure2.AppendEntries)
	second, _ := run[d.At].Value.(figure2.AppendEntries)
	before, after := logAt(run, node, earlier), logAt(run, node, d.At)
	if run[earlier].Node != node || before == nil {
		doubt(&d, d.Mistake, "the leader overwrites its log", "a request shares memory with the log",
			"an index is computed wrongly")
		f.Verdict.Departures = slices.Concat([]figure2.Finding{d}, f.Verdict.Departures[1:])
		return
	}
	if len(after) < len(before) || !slices.Equal(before, after[:len(before)]) {
		return
	}
	for k, x := range second.Entries {
		index := second.PrevLogIndex + 1 + k
		i := index - first.PrevLogIndex - 1
		if i < 0 || i >= len(first.Entries) || first.Entries[i].Term != x.Term || first.Entries[i] == x {
			continue
		}
		d.Bug, d.Rule = "", `Figure 3, Log Matching: "if two logs contain an entry with the same index and term, `+
			`then the logs are identical in all entries up through the given index"`
		accepted := figure2.Proposed{Index: index, Term: x.Term, Command: x.Command}
		accepts := func(e simnet.Event) bool { p, _ := e.Value.(figure2.Proposed); return p == accepted }
		if slices.ContainsFunc(run[:d.At], accepts) {
			d.Text = fmt.Sprintf("s%d sends %s as entry %d of term %d, but the command that it accepts for that entry is %s",
				node, first.Entries[i].Command, index, x.Term, x.Command)
			d.At, d.Because = earlier, []int{d.At}
		}
		f.Verdict.Departures = slices.Concat([]figure2.Finding{d}, f.Verdict.Departures[1:])
		return
	}
}

// clearedVote returns the write that takes back a given vote in its term, before a restart or after the vote was read
// from the disk again. It returns nil if the restart alone has lost the vote.
func clearedVote(run []simnet.Event, given []write, until int) []write {
	if len(given) == 0 {
		return nil
	}
	vote, node := given[0], run[given[0].at].Node
	for _, w := range slices.Backward(writes(run, node, until, named("vote"))) {
		if w.at > vote.at && w.before.Name == vote.after.Name && w.before.Text == vote.after.Text &&
			termAt(run, node, w.at) == termAt(run, node, vote.at) && !followsStart(run, w.at) {
			return []write{w}
		}
	}
	return nil
}

// isRestore reports whether a write is made in the moment in which a server begins, when it reads its disk.
func isRestore(run []simnet.Event, w write) bool {
	for at := w.at; at >= 0 && run[at].At == run[w.at].At; at-- {
		if _, ok := run[at].Value.(figure2.Variables); ok && run[at].Node == run[w.at].Node && followsStart(run, at) {
			return true
		}
	}
	return false
}

// followsStart reports whether an event has the first variables of its server since it started.
func followsStart(run []simnet.Event, at int) bool {
	for _, e := range slices.Backward(run[:at]) {
		if _, ok := e.Value.(figure2.Variables); e.Node == run[at].Node && (ok || e.Kind == simnet.Started) {
			return !ok
		}
	}
	return true
}

// staleCount returns the write by which a server became leader, if a commit counts a value of matchIndex that it has
// had ever since its earlier role.
func staleCount(run []simnet.Event, commit write) []write {
	node := run[commit.at].Node
	roles := writes(run, node, commit.at, isRole)
	if len(roles) == 0 {
		return nil
	}
	elected := roles[len(roles)-1]
	index, _ := strconv.Atoi(commit.after.Text)
	changes := writes(run, node, commit.at, named("match"))
	for _, v := range (&story{run: run}).variables(node, elected.at) {
		for peer, item := range v.Items {
			changed := slices.ContainsFunc(changes, func(w write) bool {
				return w.at > elected.at && (peer >= len(w.after.Items) || w.after.Items[peer] != item)
			})
			if named("match")(strings.ToLower(v.Name)) && peer != node && reaches("0", item, index) && !changed {
				elected.why = fmt.Sprintf(", but %s[%d] remains %s from an earlier term", v.Name, peer, item)
				return []write{elected}
			}
		}
	}
	return nil
}

// requestOf returns the request of the call to which an event belongs, or nil.
func requestOf(run []simnet.Event, at int) any { return requestIn(run[:at], run[at].Call) }

// requestIn returns the request of a call, or nil.
func requestIn(run []simnet.Event, call int) any {
	for _, e := range slices.Backward(run) {
		if e.Kind == simnet.Sent && e.Call == call {
			return e.Value
		}
	}
	return nil
}

// logAt returns the entries of a server after an event, or nil if they are not recorded.
func logAt(run []simnet.Event, node, at int) []string { return itemsAt(run, node, at, isEntries) }

// holds reports whether a log, whose entries are recorded as term:command, has a command.
func holds(log []string, command string) bool {
	return slices.ContainsFunc(log, func(entry string) bool { return strings.HasSuffix(entry, ":"+command) })
}

// unsafeWrites explains a violation of State Machine Safety for which the messages show no deviation. One of the two
// commands was committed without being on a majority, or else the first was deleted after it was committed.
func unsafeWrites(f *Failure) []write {
	v := f.Verdict.Violations[0]
	var deleted []write
	for _, at := range append(slices.Clone(v.Because), v.At) {
		a, ok := f.Run[at].Value.(figure2.Applied)
		if !ok {
			return nil
		}
		commit, ok := firstCommit(f, a, at)
		if !ok || appliedElsewhere(f.Run[:commit.at], a) { // then it was committed earlier, and snapshots may have it
			continue
		}
		holders := 0
		for node := range f.Servers {
			log := logAt(f.Run, node, commit.at)
			if log == nil {
				return nil
			} else if holds(log, a.Command) {
				holders++
			}
		}
		if 2*holders <= f.Servers {
			commit.why = fmt.Sprintf(", although command %s is on only %d of %d servers", a.Command, holders, f.Servers)
			return slices.Concat(keptConflict(f.Run, a, commit), overcounted(f, a, commit), []write{commit})
		}
		if deleted == nil {
			deleted = firstDeletion(f, a, commit.at)
		}
	}
	if deleted == nil {
		return misplaced(f.Run, v)
	}
	return deleted
}

// appliedElsewhere reports whether any server applies the command of a at another index.
func appliedElsewhere(run []simnet.Event, a figure2.Applied) bool {
	return slices.ContainsFunc(run, func(e simnet.Event) bool {
		other, ok := e.Value.(figure2.Applied)
		return ok && other.Command == a.Command && other.Index != a.Index
	})
}

// firstCommit returns the first write by which a server that has a command commits its index.
func firstCommit(f *Failure, a figure2.Applied, until int) (first write, found bool) {
	for node := range f.Servers {
		for _, w := range writes(f.Run, node, until, named("commit")) {
			if reaches(w.before.Text, w.after.Text, a.Index) && holds(logAt(f.Run, node, w.at), a.Command) &&
				(!found || w.at < first.at) {
				first, found = w, true
			}
		}
	}
	return first, found
}

// reaches reports whether a number grows from below an index to at least that index.
func reaches(before, after string, index int) bool {
	from, err := strconv.Atoi(before)
	to, _ := strconv.Atoi(after)
	return err == nil && from < index && index <= to
}

// keptConflict returns the write by which a server installs a snapshot and keeps a command of an older term behind it.
// Terms never decrease along a log, so its log did not match the snapshot.
func keptConflict(run []simnet.Event, a figure2.Applied, commit write) []write {
	for _, w := range writes(run, run[commit.at].Node, commit.at, isEntries) {
		q, ok := trigger(run, w.at).Value.(figure2.InstallSnapshot)
		for _, entry := range w.after.Items {
			text, found := strings.CutSuffix(entry, ":"+a.Command)
			term, err := strconv.Atoi(text)
			if ok && found && err == nil && term < q.LastIncludedTerm && a.Index > q.LastIncludedIndex {
				w.why = fmt.Sprintf(", and keeps command %s of term %d after a snapshot that ends in term %d",
					a.Command, term, q.LastIncludedTerm)
				return []write{w}
			}
		}
	}
	return nil
}

// overcounted returns the last write before a commit by which the leader counts a follower that lacks the command.
// A leader may count itself before it appends, and a write in an earlier term has no part in the commit.
func overcounted(f *Failure, a figure2.Applied, commit write) []write {
	leader := f.Run[commit.at].Node
	for _, w := range slices.Backward(writes(f.Run, leader, commit.at, named("match"))) {
		if termAt(f.Run, leader, w.at) != termAt(f.Run, leader, commit.at) {
			break
		}
		for node := range min(len(w.before.Items), len(w.after.Items), f.Servers) {
			if node != leader && reaches(w.before.Items[node], w.after.Items[node], a.Index) &&
				!holds(logAt(f.Run, node, w.at), a.Command) {
				w.why = fmt.Sprintf(", although s%d does not have command %s", node, a.Command)
				return []write{w}
			}
		}
	}
	return nil
}

// firstDeletion returns the first write after since that removes a command and keeps the entries before it, or
// removes it for an AppendEntries request. A snapshot does neither.
func firstDeletion(f *Failure, a figure2.Applied, since int) (first []write) {
	for node := range f.Servers {
		all := writes(f.Run, node, f.Verdict.Violations[0].At, isEntries)
		for i, w := range all {
			before, after := w.before.Items, w.after.Items
			cuts := min(len(before), len(after)) > 1 && slices.Equal(before[:2], after[:2]) || appending(f.Run, w.at)
			if w.at > since && holds(before, a.Command) && cuts && (first == nil || w.at < first[0].at) &&
				!slices.ContainsFunc(all[i:], func(later write) bool { return holds(later.after.Items, a.Command) }) {
				w.why = ", which deletes the committed command " + a.Command
				first = []write{w}
			}
		}
	}
	return first
}

// appending reports whether the last thing that a server did before an event was to receive AppendEntries.
func appending(run []simnet.Event, at int) bool {
	last := lastActs(run[:at], run[at].Node, 0, 1)
	if len(last) == 0 {
		return false
	}
	_, ok := run[last[0]].Value.(figure2.AppendEntries)
	return ok && run[last[0]].Kind == simnet.Delivered
}
