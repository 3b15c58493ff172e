package follow

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// This file shows that a Raft log is invalid with any number of terms and entries, although a search covers only a
// few. README.md has the arguments, and cutoff_test.go tests them.

const (
	timeout, becomeLeader, requestVote = "Timeout", "BecomeLeader", "RequestVote"
	voteRequest, voteResponse          = "HandleRequestVoteRequest", "HandleRequestVoteResponse"
	appendRequest, appendResponse      = "HandleAppendEntriesRequest", "HandleAppendEntriesResponse"
	clientRequest, advanceCommit       = "ClientRequest", "AdvanceCommitIndex"

	// mostRaft is the greatest term and index that the model can hold.
	mostRaft = 254
)

// raftBounds returns the reason why a Raft log may be valid with more terms or entries, or "".
func (a *Answer) raftBounds(e *catalog.Entry, assumed assumption) string {
	const reason = "the bounds on terms and entries stopped the search; " +
		"log currentTerm in every event, and the events Timeout and ClientRequest"
	if assumed.told == everywhere && a.Log.lacksRole(a.Refusal.Line) {
		return ""
	}
	terms := max(1, a.Log.greatest(e.Log.Greatest["terms"]))
	assumed.constants = assumed.constants.With("terms", terms).With("log", 0)
	rejects := func(log *Log) bool {
		r := a.probe(e, log, assumed, a.Log.allowance())
		return a.confirmedBy(r) && (r.f.refusing[timeout] == "" || a.Log.inLoggedTerms(r))
	}
	if terms > mostRaft {
		return reason
	}
	if votes := a.Log.elections(); len(votes.Lines) > 0 && rejects(votes) {
		return ""
	}
	kept := keptEntries{prefix: a.Log.greatest(e.Log.Greatest["log"])}
	for _, l := range a.Log.Lines {
		kept.others += l.entriesNeeded()
		if l.is(timeout) && !l.hasTerm("term", "currentTerm") {
			terms++
		}
	}
	entries := kept.prefix + kept.others + terms
	assumed.constants, assumed.kept = assumed.constants.With("log", entries), &kept
	if a.Constants.Bug != "" { // logs need not match, so no entry may be left out
		if assumed.kept = nil; a.f.refusing[clientRequest] != "" {
			return reason
		}
	}
	if entries <= mostRaft && rejects(a.Log) {
		return ""
	}
	return reason
}

// is reports whether a line may be a step of one of the actions.
func (l *Line) is(actions ...string) bool {
	return slices.ContainsFunc(l.Kinds, func(k *Kind) bool { return !k.After && slices.Contains(actions, k.Action) })
}

// hasTerm reports whether one of the keys has a term.
func (l *Line) hasTerm(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return parseTerm(l.fact(key)) != noTerm })
}

// lacksRole reports whether a line is a step of a candidate or a leader, and its node has not logged becoming one
// although the log records that.
func (l *Log) lacksRole(line *Line) bool {
	needed := map[string]string{
		requestVote: timeout, becomeLeader: timeout,
		clientRequest: becomeLeader, advanceCommit: becomeLeader, "AppendEntries": becomeLeader,
	}[line.Kinds[0].Action]
	recorded := false
	for _, other := range l.Lines {
		if other.is(needed) && other.Number < line.Number && identity(other.Node) == identity(line.Node) {
			return false
		}
		recorded = recorded || other.is(needed) && len(other.Kinds) == 1 && len(other.Kinds[0].Facts) == 0
	}
	return recorded && len(line.Kinds) == 1 && line.is(line.Kinds[0].Action)
}

// inLoggedTerms reports whether the lines on which a rejection rests were written in terms that the log states.
func (l *Log) inLoggedTerms(r *Result) bool {
	capped := map[string]bool{} // the nodes with a later line that limits their term
	needed := map[int]bool{r.Refusal.Line.Number: true}
	for _, line := range r.jointly {
		needed[line.Number] = true
	}
	for _, line := range slices.Backward(l.Lines) {
		node := identity(line.Node)
		own, message := line.hasTerm("currentTerm"), line.hasTerm("term")
		accepted := len(line.Kinds) == 1 && (line.fact("granted") == "true" || line.fact("success") == "true")
		limited := own && message // currentTerm may be the term before the node adopted that of the message
		switch {
		case !line.is("UpdateTerm", voteRequest, voteResponse, appendRequest, appendResponse):
			limited = own || message && !slices.ContainsFunc(line.Kinds, func(k *Kind) bool { return k.After })
		case accepted && line.is(voteResponse, appendResponse):
			limited = own
		case accepted:
			limited = message
		}
		if !limited && !capped[node] && needed[line.Number] {
			return false
		}
		capped[node] = capped[node] || limited || own
	}
	return true
}

var (
	electionActions = []string{timeout, requestVote, becomeLeader, voteRequest, voteResponse, "UpdateTerm", "Restart"}
	electionKeys    = strings.Fields("currentTerm role votedFor votesGranted term from to granted type")
)

// elections returns what a log says about terms and granted votes. If the log is valid, that is valid without entries.
func (l *Log) elections() *Log {
	aboutEntries := func(f Fact) bool { return !slices.Contains(electionKeys, f.Name) }
	var partial []string // the actions of which a line that may change the state is left out
	var lines []*Line
	for _, line := range l.Lines {
		kind, vote := line.Kinds[0], line.is(voteRequest, voteResponse)
		switch {
		case len(line.Kinds) == 1 && (kind.After || vote && line.fact("granted") == "false"):
		case len(line.Kinds) > 1, !line.is(electionActions...), slices.ContainsFunc(kind.Facts, aboutEntries),
			vote && line.fact("granted") != "true", line.is("UpdateTerm") && line.fact("granted") != "":
			for _, k := range line.Kinds {
				partial = append(partial, k.Action)
			}
			slices.Sort(partial)
			partial = slices.Compact(partial)
		default:
			rest := *line
			rest.Facts = slices.DeleteFunc(slices.Clone(line.Facts), aboutEntries)
			lines = append(lines, &rest)
		}
	}
	return l.with(slices.DeleteFunc(lines, func(line *Line) bool { return line.is(partial...) }))
}

// keptEntries are the entries that suffice for a behaviour that explains a log: a prefix, after it the first entry of
// each term, and some others.
type keptEntries struct{ prefix, others int }

// allow reports whether a node's log has no other entries.
func (k *keptEntries) allow(log machine.Value) bool {
	repeated := 0
	for n := k.prefix + 1; n < len(log.Elems); n++ {
		if log.Elems[n].Equal(log.Elems[n-1]) { // an entry consists of its term and its leader
			repeated++
		}
	}
	return repeated <= k.others
}

// entriesNeeded returns the number of entries that a line may depend on without stating their indexes.
func (l *Line) entriesNeeded() int {
	has := func(key string) bool { return l.count(key) != unknown }
	switch {
	case l.fact("log") != "" && !has("log"):
		return mostRaft
	case l.is(clientRequest) && !has("log"), l.is(advanceCommit) && !has("commitIndex"),
		l.is(voteRequest, voteResponse, "UpdateTerm") && l.mayBeNegative("granted") && !has("lastLogIndex") &&
			!(l.is(voteRequest) && has("log")):
		return 1
	case has("prevLogIndex") || has("index"):
		return 0
	case l.is(appendRequest) && l.count("entries") > 0:
		return 1 + min(l.count("entries"), mostRaft)
	case l.fact("entry") != "", l.is(appendRequest, appendResponse, "UpdateTerm") && l.mayBeNegative("success"):
		return 1
	}
	return 0
}

// mayBeNegative reports whether the line may be about a request that was declined.
func (l *Line) mayBeNegative(key string) bool {
	if l.is("UpdateTerm") {
		return l.fact(key) == "false"
	}
	return l.fact(key) != "true"
}
