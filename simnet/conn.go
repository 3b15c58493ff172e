package simnet

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"
)

// Bytes on a connection arrive in order. A link that is cut holds them back until it is joined, and the crash of a node
// resets its connections. The connections of package net also have the behavior of segment.go.

// Addr is the address of a node on a Network.
type Addr string

// Network returns simnet.
func (Addr) Network() string { return "simnet" }

func (a Addr) String() string { return string(a) }

// listener is where a node accepts connections.
type listener struct {
	node    *Node
	addr    Addr
	backlog chan *conn
	closed  chan struct{}
	once    sync.Once
}

// backlog is how many connections can wait to be accepted.
const backlog = 128

// Listen lets a node accept connections at an address, which is any text that no other node
// listens at.
func (p *Node) Listen(addr string) (net.Listener, error) {
	p.Alive()
	n := p.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if l := n.listeners[addr]; l != nil && l.node.Up() {
		return nil, &net.OpError{Op: "listen", Net: "simnet", Addr: Addr(addr), Err: errors.New("address in use")}
	}
	l := &listener{node: p, addr: Addr(addr), backlog: make(chan *conn, backlog), closed: make(chan struct{})}
	n.listeners[addr] = l
	return l, nil
}

func (l *listener) Addr() net.Addr { return l.addr }

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.backlog:
		return c, nil
	case <-l.closed:
		return nil, &net.OpError{Op: "accept", Net: "simnet", Addr: l.addr, Err: net.ErrClosed}
	}
}

func (l *listener) Close() error {
	l.once.Do(func() {
		close(l.closed)
		l.node.net.mu.Lock()
		defer l.node.net.mu.Unlock()
		if l.node.net.listeners[string(l.addr)] == l {
			delete(l.node.net.listeners, string(l.addr))
		}
	})
	return nil
}

// Dial connects a node with the node that listens at an address. It has the form of the functions
// that net/http, gRPC and others take.
func (p *Node) Dial(ctx context.Context, addr string) (net.Conn, error) {
	p.Alive()
	n := p.net
	refused := func(why string) error {
		return &net.OpError{Op: "dial", Net: "simnet", Addr: Addr(addr), Err: errors.New(why)}
	}
	n.mu.Lock()
	l := n.listeners[addr]
	n.mu.Unlock()
	if l == nil || !l.node.Up() {
		return nil, refused("connection refused")
	}
	here, there := newStream(p, l.node), newStream(l.node, p)
	local := &conn{node: p, in: there, out: here, local: Addr("client of " + addr), remote: l.addr}
	remote := &conn{node: l.node, in: here, out: there, local: l.addr, remote: local.local}
	if !here.open(ctx.Done()) {
		return nil, ctx.Err()
	}
	select {
	case l.backlog <- remote:
		return local, nil
	case <-l.closed:
	case <-l.node.crashed:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	return nil, refused("connection refused")
}

// conn is one end of a connection.
type conn struct {
	node          *Node
	in, out       *stream
	local, remote Addr
	fd            descriptor
}

func (c *conn) LocalAddr() net.Addr  { return c.local }
func (c *conn) RemoteAddr() net.Addr { return c.remote }

func (c *conn) Read(b []byte) (int, error) {
	c.fd.begin()
	defer c.fd.end()
	n, err := c.in.read(b)
	c.didRead(b[:n], err)
	c.node.Alive()
	return n, err
}

func (c *conn) Write(b []byte) (int, error) {
	c.node.Alive()
	c.fd.begin()
	defer c.fd.end()
	return c.write(b)
}

// write and didRead order an error after stream.finish at the other end, for the race detector.
func (c *conn) write(b []byte) (int, error) {
	c.fd.willWrite(b)
	n, err := c.out.write(b)
	if err != nil {
		acquire(c.in)
	}
	return n, err
}

func (c *conn) didRead(b []byte, err error) {
	if c.fd.didRead(b, err); err != nil {
		acquire(c.in)
	}
}

func (c *conn) Close() error {
	c.fd.order()
	c.in.stop()
	c.out.finish()
	return nil
}

func (c *conn) SetDeadline(t time.Time) error {
	return errors.Join(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.fd.order()
	c.in.setDeadline(t)
	return nil
}

// SetWriteDeadline does nothing: writing never blocks.
func (c *conn) SetWriteDeadline(time.Time) error { return nil }

// stream is one direction of a connection.
type stream struct {
	from, to *Node
	segment  int // the most bytes in a part, or 0 if each write is one part and is read separately

	mu       mutex
	parts    []part
	last     time.Time // when the last part arrives: none overtakes another
	finished bool      // the writer has closed it
	stopped  bool      // the reader has
	shut     bool      // the reader has called CloseRead
	aborted  bool      // the writer has closed the connection with a reset
	untold   bool      // and no call of the reader's end has returned that error
	severed  bool      // the writer has crashed, and the parts that were lost with it are removed
	reset    bool      // the reader has been told of the crash
	gathered int       // the number of parts that the reader has taken
	deadline time.Time // of reading
	window   window    // limits only a TCP connection
	silence  silence
	change   chan struct{}
}

// part is a sequence of bytes that arrive at once.
type part struct {
	data    []byte // nil is the end
	arrives time.Time
	taken   bool     // the reader has seen it
	waits   bool     // it is beyond the window, so the reader may drain what precedes it first
	write   *traffic // which it belongs to, if that is reported
}

// readable reports whether the part has arrived, over a link that has been cut since cutAt unless that is zero.
func (p part) readable(now, cutAt time.Time) bool {
	return p.taken || !p.arrives.After(now) && (cutAt.IsZero() || p.arrives.Before(cutAt))
}

func newStream(from, to *Node) *stream {
	return &stream{from: from, to: to, change: make(chan struct{})}
}

// changed wakes the reader. The caller holds mu.
func (s *stream) changed() {
	close(s.change)
	s.change = make(chan struct{})
}

func (s *stream) write(b []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.finished:
		return 0, net.ErrClosed
	case s.stopped || !s.to.Up():
		return 0, errReset
	case len(b) == 0:
		return 0, nil
	}
	s.send(append([]byte{}, b...))
	return len(b), nil
}

// send puts a part on its way. The caller holds mu.
func (s *stream) send(b []byte) {
	delay, resent := s.from.net.transit(s.from.id, s.to.id)
	arrives := time.Now().Add(delay)
	if arrives.Before(s.last) {
		arrives = s.last
	}
	s.last = arrives
	s.add(part{data: b, arrives: arrives, write: s.reportSent(b, resent)})
	s.changed()
}

func (s *stream) finish() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.segment == 0 { // the end of a real TCP connection orders nothing
		release(s)
	}
	if !s.finished && s.from.Up() {
		s.finished = true
		s.send(nil)
		s.window.wake()
	}
}

func (s *stream) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
	s.window.wake()
	s.changed()
}

func (s *stream) setDeadline(t time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deadline = t
	s.changed()
}

var errReset = errors.New("connection reset by peer")

// open waits until the link is joined, or until done.
func (s *stream) open(done <-chan struct{}) bool {
	for {
		again := s.from.net.whole(s.from.id, s.to.id)
		if again == nil {
			return true
		}
		select {
		case <-again:
		case <-done:
			return false
		}
	}
}

func (s *stream) read(b []byte) (n int, err error) {
	err = s.receive(true, func(data []byte) int {
		n = copy(b, data)
		return n
	})
	return n, err
}

// receive passes bytes that have arrived to use, which returns how many of them it consumes. If there are none and
// block is false, it returns nil without calling use.
func (s *stream) receive(block bool, use func([]byte) int) error {
	var beaten time.Time // a deadline whose timer had not fired when the reader was woken
	for {
		s.mu.Lock()
		again, cutAt := s.from.net.cutSince(s.from.id, s.to.id)
		now, wake, up := time.Now(), s.deadline, s.from.Up()
		if !up {
			s.sever()
		}
		readable := func(p part) bool { return p.readable(now, cutAt) }
		deadline, ready := s.deadline, len(s.parts) > 0 && readable(s.parts[0])
		switch {
		case s.stopped:
			s.mu.Unlock()
			return net.ErrClosed
		case !wake.IsZero() && !wake.After(now) && !(ready && deadline.Equal(beaten) && ordinaryProcess()):
			s.mu.Unlock()
			return os.ErrDeadlineExceeded
		case s.shut:
			s.mu.Unlock()
			return io.EOF
		case ready:
			defer s.mu.Unlock()
			if s.gather(readable); s.parts[0].data == nil {
				return io.EOF
			}
			s.consume(use(s.parts[0].data))
			return nil
		case !up && len(s.parts) == 0 && again == nil && !s.crashUnnoticed():
			s.reportReset()
			s.mu.Unlock()
			return errReset
		case !block:
			s.mu.Unlock()
			return nil
		}
		if len(s.parts) > 0 && again == nil && (wake.IsZero() || s.parts[0].arrives.Before(wake)) {
			wake = s.parts[0].arrives
		}
		change, crashed := s.change, s.from.crashed
		if !up {
			crashed = nil // the reset follows the remaining parts, over a whole link
		}
		s.mu.Unlock()
		timeout, stop := alarm(wake)
		select {
		case <-change:
			beaten = deadline
		case <-again:
		case <-crashed:
		case <-timeout:
		}
		stop()
	}
}

// consume removes bytes from the first part. The caller holds mu.
func (s *stream) consume(n int) {
	s.window.held -= n
	s.window.read += min(n, maxReceiveBuffer-s.window.read)
	s.window.wake()
	if s.parts[0].data = s.parts[0].data[n:]; len(s.parts[0].data) == 0 {
		s.parts = s.parts[1:]
	}
}

// skip consumes bytes that receive has passed on without consuming them.
func (s *stream) skip(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.parts) > 0 && n <= len(s.parts[0].data) {
		s.consume(n)
	}
}

// hasUnread reports whether bytes have arrived that the reader has not consumed.
func (s *stream) hasUnread() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, cutAt := s.from.net.cutSince(s.from.id, s.to.id)
	return len(s.parts) > 0 && s.parts[0].data != nil && s.parts[0].readable(time.Now(), cutAt)
}

// arrived reports whether all that was sent has reached the reader, and more could.
func (s *stream) arrived() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.last.After(time.Now()) && s.from.net.whole(s.from.id, s.to.id) == nil
}

// alarm returns a channel that is ready at a time, or never for the zero time, and a function that stops it.
func alarm(at time.Time) (<-chan time.Time, func() bool) {
	if at.IsZero() {
		return nil, func() bool { return false }
	}
	timer := time.NewTimer(time.Until(at))
	return timer.C, timer.Stop
}
