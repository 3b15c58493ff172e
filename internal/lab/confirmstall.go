package lab

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// quoteStall checks the diagnosis of a liveness finding against the record. It quotes the statements that the record
// points to, and the sender and the handler of the last messages on which the finding rests.
func (p *Program) quoteStall(f *Failure) (quotes []Quote) {
	if quotes = p.confirmTimer(f); quotes != nil {
		return quotes
	}
	quotes = p.quoteWrites(f.Run, confirmStall(f))
	kinds := []simnet.Kind{simnet.Sent, simnet.ReplySent}
	if f.Verdict.Stall.Name == figure2.NoReply.Name { // the sender is not at fault
		kinds = []simnet.Kind{simnet.Delivered}
	}
	for _, kind := range kinds {
		for _, at := range slices.Backward(f.Verdict.Stall.Because) {
			if at < len(f.Run) && f.Run[at].Kind == kind {
				quotes = append(quotes, p.quote(other(f.Run[at]), f.Run[at].Site)...)
				break
			}
		}
	}
	return quotes
}

// confirmStall replaces a diagnosis that the record does not confirm by one that states only what was seen.
func confirmStall(f *Failure) []write {
	s := *f.Verdict.Stall
	f.Verdict.Stall = &s
	var sent, answered []int
	for _, at := range s.Because {
		if at < len(f.Run) && f.Run[at].Kind == simnet.Sent {
			sent = append(sent, at)
		} else if at < len(f.Run) && f.Run[at].Kind == simnet.ReplySent {
			answered = append(answered, at)
		}
	}
	switch {
	case s.Name == figure2.MissingReset.Name:
		confirmReset(f.Run, &s, answered)
	case s.Name == figure2.StuckFollower.Name:
		return confirmNextIndex(f.Run, &s, sent)
	case len(sent) == 0:
	case s.Name == figure2.NeverCommitted.Name:
		e := f.Run[sent[len(sent)-1]]
		q, _ := e.Value.(figure2.AppendEntries)
		value := valueAt(f.Run, e.Node, sent[len(sent)-1], named("commit"))
		if commit, err := strconv.Atoi(value); err == nil && commit > q.LeaderCommit+1 {
			s.Mistake = figure2.NeverApplied
			s.Text = fmt.Sprintf("the commit index of s%d is %d, but its requests carry %d", e.Node, commit, q.LeaderCommit)
			return nil
		}
		match := last(writes(f.Run, e.Node, s.At, named("match")))
		return append(match, last(writes(f.Run, e.Node, s.At, named("commit")))...)
	}
	return nil
}

// confirmReset keeps figure2.MissingReset only if the candidate records a timer, and sets none while it handles the
// request before its election.
func confirmReset(run []simnet.Event, s *figure2.Finding, answered []int) {
	recorded, set := false, false
	for _, e := range run {
		v, ok := e.Value.(figure2.TimerSet)
		if ok && len(answered) > 0 && !v.Stopped && (e.Node == run[answered[0]].Node || e.Node == simnet.NoNode) {
			recorded, set = true, set || e.At == run[answered[0]].At
		}
	}
	switch {
	case set:
		s.Text += "; it did set a timer then"
		doubt(s, figure2.EarlyElection, "an earlier expiry is still acted on", "the timeout is too short",
			"that is not the election timer")
	case !recorded:
		doubt(s, figure2.EarlyElection, "AppendEntries does not reset the election timer",
			"an earlier expiry is still acted on")
	}
}

// confirmNextIndex keeps figure2.StuckFollower only if the leader's nextIndex for the follower is recorded, and is the
// same after each of the requests. It returns the last change of that value.
func confirmNextIndex(run []simnet.Event, s *figure2.Finding, sent []int) []write {
	s.Mistake = figure2.Lagging
	if len(sent) == 0 {
		return nil
	}
	e := run[sent[0]]
	value := func(at int) string {
		if items := itemsAt(run, e.Node, at, named("next")); e.Peer < len(items) {
			return items[e.Peer]
		}
		return ""
	}
	if value(sent[0]) != "" && !slices.ContainsFunc(sent, func(at int) bool { return value(at) != value(sent[0]) }) {
		s.Mistake = figure2.StuckFollower
	}
	for _, w := range slices.Backward(writes(run, e.Node, sent[len(sent)-1], named("next"))) {
		if e.Peer < min(len(w.before.Items), len(w.after.Items)) && w.before.Items[e.Peer] != w.after.Items[e.Peer] {
			w.why = fmt.Sprintf(" for s%d for the last time, from %s to %s", e.Peer, w.before.Items[e.Peer], value(w.at))
			return []write{w}
		}
	}
	return nil
}
