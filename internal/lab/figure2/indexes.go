package figure2

import (
	"maps"
	"math"
	"slices"

	"github.com/mcheck/mcheck/simnet"
)

// Align returns a run in whose messages all indexes count as those of commands do for the service: the
// first entry has index 1. An implementation may count from elsewhere, and in each field from another
// place, as long as it is the same throughout the run. These rules show from where, whatever mistakes
// servers make when they compare logs:
//
//   - PrevLogIndex: an entry has the index at which its command is proposed or applied.
//   - LastLogIndex: the first entry that a leader creates is behind the end of the log with which it stood
//     for election.
//   - LeaderCommit: nothing is committed when the first leader begins, and followers apply all that they
//     are told is committed, and no more.
//
// The result unclear lists the fields for which no event in the run shows that. Fields of AppendEntries that were not
// read are taken from what Start has returned; if that fails, PrevLogIndex is unclear.
func Align(run []simnet.Event) (aligned []simnet.Event, unclear []string) {
	run = slices.Clone(run)
	prev, ok := 0, complete(run)
	if ok {
		prev, ok = prevOffset(run)
	}
	if !ok {
		unclear = append(unclear, "PrevLogIndex")
	}
	for i := range run {
		switch q := run[i].Value.(type) {
		case AppendEntries:
			if q.PrevLogIndex += prev; q.isAll() {
				q.PrevLogIndex = 0
			}
			run[i].Value = q
		case InstallSnapshot:
			q.LastIncludedIndex++ // in case it counts from 0: a snapshot that covers more excuses more
			run[i].Value = q
		}
	}
	last, ok := lastOffset(run)
	if !ok {
		unclear = append(unclear, "LastLogIndex")
	}
	if partsRead(run)&PrevIndex == 0 {
		prev = 1 // the log may begin at 0, which excuses more
	}
	commit, ok := commitOffset(run, prev)
	if !ok {
		unclear = append(unclear, "LeaderCommit")
	}
	for i := range run {
		switch q := run[i].Value.(type) {
		case RequestVote:
			q.LastLogIndex += last
			run[i].Value = q
		case AppendEntries:
			q.LeaderCommit += commit
			run[i].Value = q
		}
	}
	return run, unclear
}

// isAll reports whether the entries sent begin with the first one of the log. Some implementations then send a
// PrevLogIndex, such as -1 or 0, that does not count as others do.
func (q AppendEntries) isAll() bool { return q.PrevLogTerm <= 0 && q.PrevLogIndex <= 1 }

// prevOffset returns what must be added to PrevLogIndex. Commands that are in several places show nothing: tests may
// propose one twice.
func prevOffset(run []simnet.Event) (offset int, ok bool) {
	places := map[string][]int{}
	first, sent, greatest := 0, 0, 0
	heads, told := map[string]bool{}, false // commands with which logs begin, and whether the service knows one
	for _, e := range slices.Backward(run) {
		q, ok := e.Value.(AppendEntries)
		switch {
		case !ok || e.Kind != simnet.Sent:
		case q.isAll():
			if first = q.PrevLogIndex; len(q.Entries) > 0 {
				sent, heads[q.Entries[0].Command] = max(sent, len(q.Entries)), true
			}
		default:
			greatest = max(greatest, q.PrevLogIndex)
			for i, x := range q.Entries {
				if at := q.PrevLogIndex + 1 + i; !slices.Contains(places[x.Command], at) {
					places[x.Command] = append(places[x.Command], at)
				}
			}
		}
	}
	var found []int
	add := func(command string, index int) {
		told = told || heads[command]
		if at := places[command]; len(at) == 1 && index > 1 { // there is none before the first
			found = append(found, index-at[0])
		}
	}
	for _, e := range run {
		switch v := e.Value.(type) {
		case Proposed:
			add(v.Command, v.Index)
		case Applied:
			add(v.Command, v.Index)
		}
	}
	switch {
	case len(found) > 0 && len(heads) > 0 && !told:
		return 0, false // the service does not count entries without a command
	case len(found) > 0:
		return most(found)
	case len(places) == 0: // all entries were sent with no other before them
		// A heartbeat beyond them shows nothing: either indexes count from elsewhere, or the leader has entries that it
		// created in an earlier term and never sent.
		return -first, greatest-first <= sent
	}
	return -first, first == 0
}

// lastOffset returns what must be added to LastLogIndex. That of an empty log shows nothing, and need not be
// compared: its term makes it the oldest.
func lastOffset(run []simnet.Event) (offset int, ok bool) {
	type candidacy struct{ server, term int }
	ends := map[candidacy]int{}
	found := map[candidacy]int{}
	for _, e := range run {
		if e.Kind != simnet.Sent {
			continue
		}
		switch q := e.Value.(type) {
		case RequestVote:
			if 0 < q.LastLogTerm && q.LastLogTerm < q.Term {
				ends[candidacy{e.Node, q.Term}] = q.LastLogIndex
			}
		case AppendEntries:
			of := candidacy{e.Node, q.Term}
			end, stood := ends[of]
			i := slices.IndexFunc(q.Entries, func(x Entry) bool { return x.Term == q.Term })
			if stood && i >= 0 && (i > 0 || q.PrevLogTerm < q.Term) {
				found[of] = q.PrevLogIndex + i - end
			}
		}
	}
	if len(ends) == 0 {
		return 0, true
	}
	return most(slices.Collect(maps.Values(found)))
}

// commitOffset returns what must be added to LeaderCommit. Leaders find out by themselves what is committed, and
// other servers learn it from a snapshot: what these apply shows nothing from then on.
func commitOffset(run []simnet.Event, prev int) (offset int, ok bool) {
	told, knows := map[int]int{}, map[int]bool{}
	first, greatest, applied := 0, math.MinInt, prev
	for _, e := range run {
		switch v := e.Value.(type) {
		case AppendEntries:
			if v.NoCommit {
				return 0, false
			} else if e.Kind == simnet.Delivered {
				if before, ok := told[e.Node]; !ok || v.LeaderCommit > before {
					told[e.Node] = v.LeaderCommit
				}
				break
			}
			if len(knows) == 0 {
				first = v.LeaderCommit
			}
			knows[e.Node], greatest = true, max(greatest, v.LeaderCommit)
		case InstallSnapshot:
			knows[e.Node] = true
		case Applied:
			if commit, heard := told[e.Node]; heard && !knows[e.Node] {
				applied, ok = max(applied, v.Index-commit), true
			}
		}
	}
	if ok || greatest <= first || prev == -first {
		return min(-first, applied), true
	}
	return max(-first, prev), false
}

// most returns the number that more than half of the numbers are, if there is one.
func most(numbers []int) (number int, ok bool) {
	times := map[int]int{}
	for _, n := range numbers {
		if times[n]++; 2*times[n] > len(numbers) {
			return n, true
		}
	}
	return 0, false
}
