package simnet

import (
	"bytes"
	"fmt"
	"slices"
	"time"
	"unicode"
	"unicode/utf8"
)

// This file reports the bytes on connections to mcheck sim, for the story of a failure: a write is Sent, and Delivered
// when the peer reads its last segment. These events do not influence the run, and are not among Network.Events.

// Reset is the kind of event in which Node finds that its connection to Peer is reset. Only mcheck sim sees it.
const Reset Kind = "reset"

const (
	quotedBytes = 40     // of a write
	maxTraffic  = 20_000 // events that a run keeps
)

// traffic describes a write, or the end of a stream if its size is 0.
type traffic struct {
	call, size int
	head       []byte
	read       int  // how many bytes the reader has taken
	split      bool // a read has ended inside it
	resent     bool // it is late because it was lost
}

func (t *traffic) String() string {
	if t.resent {
		return t.quote() + " (retransmitted)"
	}
	return t.quote()
}

// quote quotes the beginning of the first line, if that is text.
func (t *traffic) quote() string {
	line, _, _ := bytes.Cut(t.head, []byte("\n"))
	line = bytes.TrimSuffix(line, []byte("\r"))
	binary := func(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) && r != '\t' }
	switch {
	case t.size == 0:
		return "end of stream"
	case t.size == 1:
		return fmt.Sprintf("%q", t.head)
	case len(line) == 0 || bytes.ContainsFunc(line, binary):
		return fmt.Sprintf("%d bytes", t.size)
	case t.size == len(t.head):
		return fmt.Sprintf("%q", t.head)
	}
	return fmt.Sprintf("%q... (%d bytes)", line, t.size)
}

// reported is false outside mcheck sim, and for connections of the test with itself.
func (s *stream) reported() bool {
	return s.from.net.observe != nil && (s.from.id != NoNode || s.to.id != NoNode)
}

// reportSent returns the description of a write, or nil if it is not reported.
func (s *stream) reportSent(b []byte, resent bool) *traffic {
	if !s.reported() || !s.to.Up() {
		return nil
	}
	n := s.from.net
	n.mu.Lock()
	defer n.mu.Unlock()
	n.calls++
	t := &traffic{call: n.calls, size: len(b), head: slices.Clone(b[:min(len(b), quotedBytes)])}
	t.resent = resent
	n.observe(Event{At: time.Since(n.begin), Kind: Sent, Node: s.from.id, Peer: s.to.id, Call: t.call, Value: t})
	return t
}

// reportDelivered reports the end of a write, and the first read that ends inside it. The caller holds s.mu.
func (s *stream) reportDelivered(p part, endsRead bool) {
	t := p.write
	if t == nil {
		return
	}
	if t.read += len(p.data); t.read == t.size {
		s.reportRead(Event{Kind: Delivered, Call: t.call, Value: t})
	} else if endsRead && !t.split {
		t.split = true
		s.reportRead(Event{Kind: Delivered, Value: t, Text: fmt.Sprintf("the first %d of %d bytes", t.read, t.size)})
	}
}

// reportReset reports the first read that fails. The caller holds s.mu.
func (s *stream) reportReset() {
	if !s.reset && s.reported() {
		s.reset = true
		s.reportRead(Event{Kind: Reset, Text: errReset.Error()})
	}
}

// reportRead reports an event of the reader, unless that has crashed.
func (s *stream) reportRead(e Event) {
	n := s.from.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if e.At, e.Node, e.Peer = time.Since(n.begin), s.to.id, s.from.id; s.to.Up() {
		n.observe(e)
	}
}

// limitTraffic counts an event that was added to r.unsent, and drops the older half of the traffic if there is too
// much. The caller holds r.mu.
func (r *simulation) limitTraffic(added Event) {
	if _, ok := added.Value.(*traffic); !ok {
		return
	}
	if r.traffic++; r.traffic < maxTraffic {
		return
	}
	r.unsent = slices.DeleteFunc(r.unsent, func(e Event) bool {
		_, ok := e.Value.(*traffic)
		drop := ok && r.traffic > maxTraffic/2
		if drop {
			r.traffic--
		}
		return drop
	})
}
