package examlogs

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// solve decides whether the logs can occur, if it can.
func solve(logs []log, b bounds) catalog.Solution {
	if why := violated(logs); why != "" {
		return catalog.Solution{Impossible: why}
	}
	if moves, found := findPlan(logs, b); found {
		return catalog.Solution{Phases: perform(moves, len(logs))}
	}
	b.restarts = b.terms
	p := newPlanner(logs, b, allMoves)
	if p.run() || p.budget < 0 {
		return catalog.Solution{}
	}
	why := fmt.Sprintf("no sequence of elections and replication leads there. All were tried, term by term, for %d "+
		"servers, terms up to %d and logs of up to %d entries, with any restarts", len(logs), b.terms, b.entries)
	return catalog.Solution{Impossible: why + p.obstacle()}
}

// neverOccur says why no number of terms, entries and restarts leads to the logs. It returns "" if that is not known.
func neverOccur(logs []log) string { return solveUnbounded(logs).Impossible }

// solveUnbounded decides, if it can, whether any number of terms, entries and restarts leads to the logs.
func solveUnbounded(logs []log) catalog.Solution {
	if why := violated(logs); why != "" {
		return catalog.Solution{Impossible: why}
	}
	term, length := extent(logs)
	term += len(logs) / 2                                       // for leaders that only copy entries
	for _, tries := range []breadth{directMoves, usefulMoves} { // most logs have a simple plan, which is found sooner
		if newPlanner(logs, bounds{term, length, term}, tries).run() {
			return catalog.Solution{Possible: true}
		}
	}
	p := refute(logs)
	if p == nil {
		return catalog.Solution{}
	}
	why := fmt.Sprintf("no sequence of elections and replication leads there, for %d servers and any number of terms, "+
		"entries and restarts%s", len(logs), p.obstacle())
	return catalog.Solution{Impossible: why}
}

// obstacle returns a further sentence about the election that an exhaustive search could not get past, if there is one.
func (p *planner) obstacle() string {
	stuck := p.firstLeaderless()
	if stuck == 0 {
		return ""
	}
	return fmt.Sprintf(". The leader of term %d must have been elected with the log %s, but after the earlier terms "+
		"no server with that log can get the votes of a majority", stuck, shown(upTo(p.written[stuck], stuck-1)))
}

// firstHole explains the first missing entry, or returns "".
func firstHole(logs []log) string {
	for i, l := range logs {
		if k := strings.Index(l, hole); k >= 0 {
			return fmt.Sprintf("the log of %s has a hole at index %d, which no Raft log can have: an entry is stored "+
				"only after the one before it", server(i), k+1)
		}
	}
	return ""
}

// violated names a proved invariant that the logs violate, with the entries. It returns "" if there is none.
func violated(logs []log) string {
	if why := firstHole(logs); why != "" {
		return why
	}
	for i, l := range logs {
		for k := 1; k < len(l); k++ {
			if l[k] < l[k-1] {
				return fmt.Sprintf("entry %d of %s has term %d, after an entry of term %d. That violates the proved "+
					"invariant TermsOrdered: the terms in a log never decrease", k+1, server(i), l[k], l[k-1])
			}
		}
	}
	for j, b := range logs {
		for i, a := range logs[:j] {
			if a == anyLog || b == anyLog {
				continue
			}
			if why := mismatch(server(i), server(j), a, b); why != "" {
				return why
			}
		}
	}
	return ""
}

// mismatch explains why two logs cannot have entries of one term after their first difference, if they do.
func mismatch(i, j string, a, b log) string {
	const rule = "the proved invariant LogMatching: logs with the same term at an index are identical up to that index"
	same := len(common(a, b))
	for k := same; k < min(len(a), len(b)); k++ {
		if a[k] == b[k] {
			return fmt.Sprintf("%s and %s both have an entry of term %d at index %d, but at index %d they have terms %d "+
				"and %d. That violates %s", i, j, a[k], k+1, same+1, a[same], b[same], rule)
		}
	}
	for k := same; k < len(a); k++ {
		if other := strings.LastIndexByte(b, a[k]); other >= same {
			return fmt.Sprintf("entry %d of %s and entry %d of %s are of term %d, so the only leader of that term had both "+
				"(ElectionSafety, LeaderAppendOnly). But %[2]s and %[4]s differ at index %[6]d, so one of them and that "+
				"leader would violate %s", k+1, i, other+1, j, a[k], same+1, rule)
		}
	}
	return ""
}
