package simnet

import (
	"slices"
	"time"
)

// This file makes a TCP connection a stream of bytes. A read may return several writes, or some of the segments of one,
// and a crash may cut the stream short. A small write is split only where unread bytes fill a segment.

// The maximum segment size of Ethernet, and that with which a connection begins on Linux's loopback interface.
const (
	segmentSize         = 1460
	loopbackSegmentSize = 32741
)

func newTCPStream(from, to *Node) *stream {
	s := newStream(from, to)
	if s.segment = segmentSize; from.id == to.id {
		s.segment = loopbackSegmentSize
	}
	return s
}

// add appends a part, cut into segments that begin with the unread bytes. The caller holds s.mu.
func (s *stream) add(p part) {
	for rest := p.data; ; {
		n := len(rest)
		if s.segment > 0 {
			filled := s.window.held % s.segment
			n = min(n, s.segment-filled)
			p.waits = filled == 0 && s.window.held >= firstWindow && s.from.net.seed%2 == 1
		}
		p.data, rest = rest[:n:n], rest[n:]
		s.parts = append(s.parts, p)
		if s.window.held += n; len(rest) == 0 {
			return
		}
	}
}

// some returns n in half of the cases, and otherwise a smaller number. It depends on the seed, the link, the time and
// the position in the stream.
func (s *stream) some(n int, at time.Time) int {
	net := s.from.net
	x := chance(net.seed, uint64(s.from.id), uint64(s.to.id), uint64(at.Sub(net.begin)), uint64(s.gathered))
	return min(n, int(2*x*float64(n)))
}

// gather takes the first part, which is readable, and joins some of the readable ones after it to it. An ordinary test
// gets all that do not wait, as on a real loopback interface. The caller holds s.mu.
func (s *stream) gather(readable func(part) bool) {
	if s.parts[0].taken && !ordinaryProcess() {
		return
	}
	last := 0
	joins := func(p part) bool { return p.data != nil && !p.waits && readable(p) }
	for s.segment > 0 && last+1 < len(s.parts) && joins(s.parts[last+1]) {
		last++
	}
	if !ordinaryProcess() {
		last = s.some(last, time.Now())
	}
	data := s.parts[0].data
	for i, p := range s.parts[:last+1] {
		if s.reportDelivered(p, i == last); i > 0 {
			data = append(data, p.data...)
		}
	}
	s.parts, s.gathered = s.parts[last:], s.gathered+last+1
	s.parts[0] = part{data: data, taken: true}
}

// sever removes the parts that are lost because the writer has crashed: all that a cut link was holding back, and
// perhaps the last of those that were under way. The caller holds s.mu.
func (s *stream) sever() {
	if s.severed || s.segment == 0 {
		return
	}
	s.severed = true
	cutAt, cut := s.from.cutAt[link{s.from.id, s.to.id}]
	first := slices.IndexFunc(s.parts, func(p part) bool {
		return !p.taken && (p.arrives.After(s.from.crashedAt) || cut && !p.arrives.Before(cutAt))
	})
	if first < 0 {
		return
	}
	if !cut {
		first += s.some(len(s.parts)-first, s.from.crashedAt)
	}
	s.parts = s.parts[:first]
}

// abort makes the coming end of a stream a reset. As on Linux, the other end can still read what has
// arrived, and gets the error once, unless the stream has already ended.
func (s *stream) abort() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.from.Up() && !s.aborted {
		s.aborted, s.untold = true, !s.finished
	}
}

// tellAbort reports whether the stream was aborted, and whether the caller is the first to learn of it.
func (s *stream) tellAbort() (aborted, first bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if first, s.untold = s.untold, false; first {
		s.reportReset()
	}
	return s.aborted, first
}
