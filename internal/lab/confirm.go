package lab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// This file checks causes that were inferred from messages against the recorded variables of the same run.

// valueAt returns the first scalar variable of a server that matches, after an event, or "".
func valueAt(run []simnet.Event, node, at int, matches func(string) bool) string {
	for _, v := range (&story{run: run}).variables(node, at) {
		if !v.Slice && matches(strings.ToLower(v.Name)) {
			return v.Text
		}
	}
	return ""
}

// itemsAt is valueAt for a slice.
func itemsAt(run []simnet.Event, node, at int, matches func(string) bool) []string {
	for _, v := range (&story{run: run}).variables(node, at) {
		if v.Slice && matches(strings.ToLower(v.Name)) {
			return append([]string{}, v.Items...)
		}
	}
	return nil
}

// initialValue is valueAt for the end of the moment in which a server first records variables.
func initialValue(run []simnet.Event, node int, matches func(string) bool) string {
	at := slices.IndexFunc(run, func(e simnet.Event) bool {
		_, ok := e.Value.(figure2.Variables)
		return ok && e.Node == node
	})
	for at >= 0 && at+1 < len(run) && run[at+1].At == run[at].At && run[at+1].Call == 0 {
		at++
	}
	return valueAt(run, node, at, matches)
}

// leaderValue returns the recorded role of the first leader of a run, or "".
func leaderValue(run []simnet.Event) string {
	for at, e := range run {
		if _, ok := e.Value.(figure2.AppendEntries); ok && e.Kind == simnet.Sent {
			return valueAt(run, e.Node, at, isRole)
		}
	}
	return ""
}

// lateSender reports whether the sender of a leader's request has not led the request's term: since its term last
// changed, no moment has ended with it in the role of the first leader of the run.
func lateSender(run []simnet.Event, at int) bool {
	e := run[at]
	q, ok := e.Value.(figure2.AppendEntries)
	if !ok || e.Kind != simnet.Sent || valueAt(run, e.Node, at, isTerm) != fmt.Sprint(q.Term) {
		return false
	}
	leader, terms := leaderValue(run[:at]), writes(run, e.Node, at, isTerm)
	if leader == "" || len(terms) == 0 {
		return false
	}
	for i := terms[len(terms)-1].at; i <= at; i++ {
		if (i == at || run[i+1].At != run[i].At) && valueAt(run, e.Node, i, isRole) == leader {
			return false
		}
	}
	return true
}

// remembersVote reports whether a server has the term and the vote of the event first again after its last restart.
func remembersVote(run []simnet.Event, first, until int) bool {
	node, restored := run[first].Node, 0
	for at := first; at < until; at++ {
		if _, ok := run[at].Value.(figure2.Variables); ok && run[at].Node == node && isRestore(run, write{at: at}) {
			restored = at
		}
	}
	same := func(matches func(string) bool) bool {
		before := valueAt(run, node, first, matches)
		return before != "" && before == valueAt(run, node, restored, matches)
	}
	return restored > 0 && same(isTerm) && same(named("vote"))
}

// readVotes looks for the second vote behind a violation if the field VoteGranted was not recognized. A reply counts as
// a vote only if its handler has set the voter's variable to the candidate.
func readVotes(f *Failure) {
	if len(f.Verdict.Violations) == 0 || len(f.Verdict.Departures) > 0 {
		return
	}
	run, delivered, unread := slices.Clone(f.Run), map[int]int{}, false
	for at, e := range f.Run {
		if e.Kind == simnet.Delivered {
			delivered[e.Call] = at
		}
		reply, ok := e.Value.(figure2.RequestVoteReply)
		if !ok || !reply.TermOnly || e.Kind != simnet.ReplySent {
			continue
		}
		request, _ := f.Run[delivered[e.Call]].Value.(figure2.RequestVote)
		changes := writes(f.Run, e.Node, at, named("vote"))
		last := len(changes) - 1
		granted := last >= 0 && changes[last].at > delivered[e.Call] && changes[last].after.Text == fmt.Sprint(e.Peer) &&
			valueAt(f.Run, e.Node, at, isTerm) == fmt.Sprint(request.Term)
		run[at].Value, unread = figure2.RequestVoteReply{Term: request.Term, VoteGranted: granted}, true
	}
	if !unread {
		return
	}
	// Other departures may rest on a vote that was given without a change of the variable.
	d := figure2.Judge(f.Servers, run).Departures
	if len(d) > 0 && (d[0].Name == figure2.SecondVote.Name || d[0].Name == figure2.ForgottenVote.Name) {
		f.Run, f.Verdict.Departures = run, d[:1]
	}
}

// doubt gives a finding whose cause the record does not decide a mistake that claims none, and lists the candidates.
func doubt(d *figure2.Finding, m figure2.Mistake, causes ...string) {
	d.Mistake = m
	d.Bug = ""
	d.Text += "; possible causes: " + strings.Join(causes, "; ")
}

// confirm checks the cause of the faulty step against the variables, and corrects it. It returns the writes at fault if
// the check has found them.
func confirm(f *Failure) (culprits []write) {
	d := f.Verdict.Departures[0]
	switch d.Name {
	case figure2.ForgottenVote.Name, figure2.SecondVote.Name:
		if culprits = loweredTerm(f.Run, &d); culprits == nil {
			confirmVote(f.Run, &d)
		}
	case figure2.OldLeader.Name:
		culprits = loweredTerm(f.Run, &d)
	case figure2.NoElection.Name, figure2.NoMajority.Name, figure2.OldVotes.Name:
		culprits = confirmLeader(f.Run, &d)
	case figure2.Truncated.Name, figure2.Discarded.Name, figure2.NotStored.Name, figure2.OlderLog.Name:
		if len(d.Because) > 0 {
			culprits = confirmLoss(f.Run, &d)
		}
	case figure2.OldEntry.Name, figure2.OldReply.Name, figure2.Unacknowledged.Name, figure2.Unchecked.Name,
		figure2.Unmatched.Name:
		culprits = confirmCommit(f.Run, &d)
	}
	f.Verdict.Departures = slices.Concat([]figure2.Finding{d}, f.Verdict.Departures[1:])
	return culprits
}

// loweredTerm blames the last decrease of the server's term, other than by a restart, if there is one.
func loweredTerm(run []simnet.Event, d *figure2.Finding) []write {
	for _, w := range slices.Backward(writes(run, run[d.At].Node, d.At, isTerm)) {
		before, _ := strconv.Atoi(w.before.Text)
		earlier := len(d.Because) > 0 && w.at < d.Because[0]
		if reaches(w.after.Text, w.before.Text, before) && !earlier && !isRestore(run, w) {
			d.Mistake = figure2.LoweredTerm
			d.Text += fmt.Sprintf("; its term went back from %s to %s", w.before.Text, w.after.Text)
			return []write{w}
		}
	}
	return nil
}

// confirmVote checks whether the first of two votes, or one that is not persisted, was recorded and was kept.
func confirmVote(run []simnet.Event, d *figure2.Finding) {
	first, isVote := d.At, named("vote")
	if len(d.Because) > 0 {
		first = d.Because[0]
	}
	e, restarted := run[first], d.Name == figure2.ForgottenVote.Name && len(d.Because) > 0
	vote, given := valueAt(run, e.Node, first, isVote), last(writes(run, e.Node, first, isVote))
	switch {
	case vote == "" && restarted:
		doubt(d, figure2.SecondVote, "the vote is not persisted or not restored", "it is cleared or not checked")
	case vote == "":
	case e.Kind == simnet.ReplySent && vote == initialValue(run, e.Node, isVote) && vote != strconv.Itoa(e.Peer):
		d.Mistake, d.At, d.Because = figure2.UnrecordedVote, first, nil
		d.Text = fmt.Sprintf("s%d grants s%d its vote, but its recorded vote remains %s", e.Node, e.Peer, vote)
	case !restarted:
	case remembersVote(run, first, d.At):
		d.Mistake = figure2.SecondVote
		// A leader's own vote is first seen in its first request, and it may have cleared the variable by then.
		if vote == strconv.Itoa(chosen(e)) {
			d.Text += "; it did restore that vote"
		}
	case slices.ContainsFunc(clearedVote(run, given, d.At), func(w write) bool { return !isRestore(run, w) }):
		d.Mistake = figure2.SecondVote
		d.Text += "; it had cleared that vote in the same term"
	}
}

// chosen returns for whom an event shows a vote: the candidate in a reply, or a leader in its own request.
func chosen(e simnet.Event) int {
	if e.Kind == simnet.ReplySent {
		return e.Peer
	}
	return e.Node
}

// confirmLeader checks why a server sends as the leader of a term that it has not won.
func confirmLeader(run []simnet.Event, d *figure2.Finding) []write {
	node := run[d.At].Node
	roles, terms := last(writes(run, node, d.At, isRole)), last(writes(run, node, d.At, isTerm))
	switch {
	case lateSender(run, d.At):
		d.Mistake, d.Because = figure2.NotLeader, nil
		d.Text = fmt.Sprintf("s%d sends AppendEntries with its new term, although its role is not leader in that term", node)
	case d.Name != figure2.NoElection.Name && len(roles) > 0 && len(terms) > 0 && roles[0].at < terms[0].at &&
		roles[0].after.Text == leaderValue(run[:d.At]) && run[roles[0].at].At < run[terms[0].at].At:
		d.Mistake, d.Because = figure2.Unelected, nil
		d.Text = fmt.Sprintf("s%d starts an election for term %s, but keeps the role of leader from term %s",
			node, terms[0].after.Text, terms[0].before.Text)
		return terms
	case d.Name == figure2.OldVotes.Name && len(d.Because) > 0:
		// An old vote is certainly counted if it is the one after which the server leads.
		vote, _ := requestOf(run, d.Because[len(d.Because)-1]).(figure2.RequestVote)
		if q, ok := run[d.At].Value.(figure2.AppendEntries); ok && vote.Term == q.Term {
			doubt(d, figure2.NoMajority, "it counts those", "it needs too few votes")
		}
	case d.Name != figure2.NoElection.Name:
	case valueAt(run, node, d.At, isRole) == "" || len(terms) == 0:
		doubt(d, figure2.Unelected, "it does not step down when it sees a higher term",
			"a goroutine sends without checking the role again", "it counts the votes of an older term")
	case len(roles) > 0 && roles[0].at >= terms[0].at:
		d.Mistake = figure2.Unelected
		return roles
	}
	return nil
}
