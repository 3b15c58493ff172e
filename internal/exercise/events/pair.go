package events

// This file finds the messages that a diagram does not name.

import (
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// namesPeers reports whether the argument of every send and receive is another process, as in send(P2).
func (r *reader) namesPeers() bool {
	isMessage := func(one end) bool {
		peer := slices.Index(r.d.ProcessNames(), one.message)
		return peer < 0 || peer == r.d.Events[one.event].Process
	}
	return r.sends != nil && !slices.ContainsFunc(slices.Concat(r.sends, r.receipts), isMessage)
}

// pairByChannel replaces the peers by names of messages. Each channel keeps its order.
func (r *reader) pairByChannel() error {
	process := func(one end) string { return r.d.Processes[r.d.Events[one.event].Process].Name }
	channels := map[[2]string][]string{}
	for k, sent := range r.sends {
		channel := [2]string{process(sent), sent.message}
		r.sends[k].message = r.d.Events[sent.event].Name
		channels[channel] = append(channels[channel], r.sends[k].message)
	}
	for k, got := range r.receipts {
		channel := [2]string{got.message, process(got)}
		if len(channels[channel]) == 0 {
			return r.lineOf(got.event).Errorf("%s receives more from %s than that sends: expected send(%[1]s) in its row",
				channel[1], channel[0])
		}
		r.receipts[k].message = channels[channel][0]
		channels[channel] = channels[channel][1:]
	}
	r.conventions = append(r.conventions, "matched in the order of each channel")
	r.d.Revised = true
	return nil
}

var numbered = rowtext.Pattern(`(?i)^(?:(s|send)|r|recv|rcv|receive)_?(\d+)$`)

// pairByNumber takes r1 for the delivery of s1, unless they have other messages or are named after their processes.
func (r *reader) pairByNumber() error {
	senders := map[string]int{}
	var receivers []end
	for event, e := range r.d.Events {
		m := numbered().FindStringSubmatch(e.Label)
		switch {
		case m == nil || e.Sends != nil || e.Receives != nil:
		case strings.EqualFold(r.d.Processes[e.Process].Name, e.Label[:1]):
			return nil
		case m[1] != "":
			senders[m[2]] = event
		default:
			receivers = append(receivers, end{event, m[2]})
		}
	}
	if len(senders) == 0 || receivers == nil {
		return nil
	}
	for _, event := range slices.Sorted(maps.Values(senders)) {
		if err := r.send(r.lineOf(event), Message{Name: r.d.Events[event].Name, From: event}); err != nil {
			return err
		}
	}
	for _, got := range receivers {
		l := r.lineOf(got.event)
		from, sent := senders[got.message]
		if !sent {
			return l.Errorf(`no row has the send of %s: expected s%s, or arrows such as "a -> d"`,
				r.d.Events[got.event].Label, got.message)
		}
		if err := r.receive(l, r.d.Events[from].Sends[0], got.event); err != nil {
			return err
		}
	}
	r.conventions = append(r.conventions, "matched by their numbers")
	r.d.Revised = true
	return nil
}
