package simnet

import (
	"fmt"
	"time"
)

// A host that loses power sends nothing. Its peers usually learn of that from a keep-alive probe, which a simulation
// replaces by a reset at once. With odd seeds, an end that has turned keep-alives off learns of it only by writing.

// A silence belongs to a stream, whose lock guards it, and describes the reader's end.
type silence struct {
	noProbes bool
	heard    time.Time // when its last write arrives
	reported bool
}

// SetProbes says whether keep-alives are on.
func (c *tcpConn) SetProbes(on bool) {
	c.in.mu.Lock()
	defer c.in.mu.Unlock()
	c.in.silence.noProbes = !on
}

// SetProbes sets them for the connections that the listener accepts.
func (l *tcpListener) SetProbes(on bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.noProbes = !on
}

// noteWrite follows a write to the connection.
func (c *tcpConn) noteWrite() {
	c.out.mu.Lock()
	heard := c.out.last
	c.out.mu.Unlock()
	if !c.out.to.Up() {
		heard = time.Now()
	}
	c.in.mu.Lock()
	defer c.in.mu.Unlock()
	if c.in.silence.heard = heard; c.in.silence.reported {
		c.in.changed()
	}
}

// crashUnnoticed reports whether the reader does not know that the writer has crashed. The caller holds s.mu.
func (s *stream) crashUnnoticed() bool {
	if !s.silence.noProbes || s.from.net.seed%2 == 0 || !s.silence.heard.Before(s.from.crashedAt) {
		return false
	}
	if !s.silence.reported {
		s.silence.reported = true
		s.to.Record(Event{Kind: Logged, Text: fmt.Sprintf(
			"simnet: a connection to s%d has no keep-alive, so only a write will notice the crash", s.from.id)})
	}
	return true
}
