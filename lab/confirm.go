package lab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/lab/figure2"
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

// lateSender reports whether the sender of a leader's request has not led the request's term: since its term last
// changed, no moment has ended with it in the role of the first leader of the run.
func lateSender(run []simnet.Event, at int) bool {
	first := slices.IndexFunc(run[:at], func(e simnet.Event) bool {
		_, ok := e.Value.(figure2.AppendEntries)
		return ok && e.Kind == simnet.Sent
	})
	e := run[at]
	q, ok := e.Value.(figure2.AppendEntries)
	if first < 0 || !ok || e.Kind != simnet.Sent || valueAt(run, e.Node, at, isTerm) != fmt.Sprint(q.Term) {
		return false
	}
	leader, terms := valueAt(run, run[first].Node, first, isRole), writes(run, e.Node, at, isTerm)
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

// confirm corrects the faulty step of a failure if the variables contradict its cause.
func confirm(f *Failure) {
	d := f.Verdict.Departures[0]
	switch d.Name {
	case figure2.ForgottenVote.Name:
		if len(d.Because) == 0 || !remembersVote(f.Run, d.Because[0], d.At) {
			return
		}
		d.Mistake = figure2.SecondVote
		d.Text += "; it did restore that vote"
	case figure2.NoElection.Name, figure2.NoMajority.Name, figure2.OldVotes.Name:
		if !lateSender(f.Run, d.At) {
			return
		}
		d.Mistake, d.Because = figure2.NotLeader, nil
		d.Text = fmt.Sprintf("s%d sends AppendEntries with its new term, although its role is not leader in that term",
			f.Run[d.At].Node)
	}
	f.Verdict.Departures = slices.Concat([]figure2.Finding{d}, f.Verdict.Departures[1:])
}

// quoteStall quotes the sender and the handler of the last messages on which a liveness finding rests.
func (p *Program) quoteStall(f *Failure) (quotes []Quote) {
	if quotes = p.confirmTimer(f); quotes != nil {
		return quotes
	}
	for _, kind := range []simnet.Kind{simnet.Sent, simnet.ReplySent} {
		for _, at := range slices.Backward(f.Verdict.Stall.Because) {
			if at < len(f.Run) && f.Run[at].Kind == kind {
				quotes = append(quotes, p.quote(other(f.Run[at]), f.Run[at].Site)...)
				break
			}
		}
	}
	return quotes
}
