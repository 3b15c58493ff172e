package simnet

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"reflect"
	"runtime"
	"syscall"
	"time"
)

// This file implements the listeners and connections behind net.Listen and net.Dial. Unlike those of Node.Listen and
// Node.Dial, they have the addresses and errors of TCP.

// minHandshake keeps a loop that dials without a pause from stopping the simulated clock.
const minHandshake = 100 * time.Microsecond

// linuxBacklog is how many connections can wait to be accepted in an ordinary test, which may rely on Linux's default.
const linuxBacklog = 4096

func splitAddress(network, address string) (host string, port uint16, err error) {
	if network != "tcp" && network != "tcp4" && network != "tcp6" {
		return "", 0, notSimulated("network " + network)
	}
	if address == "" {
		return "", 0, nil
	}
	host, service, err := net.SplitHostPort(address)
	if err != nil {
		return "", 0, err
	}
	if port, ok := map[string]uint16{"http": 80, "https": 443}[service]; ok {
		return host, port, nil
	}
	if service == "" {
		return host, 0, nil
	}
	a, err := netip.ParseAddrPort("0.0.0.0:" + service)
	if err != nil {
		return "", 0, &net.AddrError{Err: "invalid port", Addr: service}
	}
	return host, a.Port(), nil
}

type tcpListener struct {
	node    *Node
	addr    netip.AddrPort
	backlog chan *tcpConn
	closed  chan struct{}
	fd      descriptor

	//lint:ignore U1000 udp.go, which uses it, is built only in a simulation
	receive func(data []byte, from netip.AddrPort) bool //nolint:unused // of a UDP socket; see udp.go

	mu       mutex
	deadline time.Time
	change   chan struct{} // closed when the deadline changes
}

func (p *Node) listenTCP(network, address string) (net.Listener, error) {
	p.Alive()
	hide(1)
	defer hide(-1)
	waiting := backlog
	if ordinaryProcess() {
		waiting = linuxBacklog
	}
	l := &tcpListener{
		node: p, backlog: make(chan *tcpConn, waiting), closed: make(chan struct{}), change: make(chan struct{}),
	}
	host, port, err := splitAddress(network, address)
	if err == nil {
		h := p.net.hosts
		h.mu.Lock()
		err = h.bind(l, host, port)
		h.mu.Unlock()
	}
	if err != nil {
		inexact.Store(true)
		return nil, &net.OpError{Op: "listen", Net: network, Addr: Addr(address), Err: err}
	}
	return l, nil
}

func (l *tcpListener) serves(to netip.AddrPort) bool { return l.addr == to || l.addr.Addr() == anyIP }

func (l *tcpListener) open() bool {
	select {
	case <-l.closed:
		return false
	default:
		return l.node.Up()
	}
}

func (l *tcpListener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.addr) }

func (l *tcpListener) fail(op string, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Addr: l.Addr(), Err: err}
}

func (l *tcpListener) Accept() (net.Conn, error) {
	defer l.node.Alive()
	l.fd.begin()
	defer l.fd.end()
	for {
		l.mu.Lock()
		deadline, change := l.deadline, l.change
		l.mu.Unlock()
		switch {
		case !l.open():
			return nil, l.fail("accept", net.ErrClosed)
		case expired(deadline):
			return nil, l.fail("accept", os.ErrDeadlineExceeded)
		}
		timeout, stop := alarm(deadline)
		select {
		case c := <-l.backlog:
			stop()
			return wrapConn(c), nil
		case <-l.closed:
		case <-timeout:
		case <-change:
		}
		stop()
	}
}

func expired(deadline time.Time) bool { return !deadline.IsZero() && !deadline.After(time.Now()) }

func (l *tcpListener) SetDeadline(t time.Time) error {
	l.fd.order()
	l.mu.Lock()
	defer l.mu.Unlock()
	close(l.change)
	l.deadline, l.change = t, make(chan struct{})
	return nil
}

// Close also closes the connections that have not been accepted.
func (l *tcpListener) Close() error {
	l.fd.order()
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.closed:
		return l.fail("close", net.ErrClosed)
	default:
		close(l.closed)
	}
	for {
		select {
		case c := <-l.backlog:
			c.reset()
		default:
			return nil
		}
	}
}

// offer queues a connection, unless the listener is closed or its backlog is full.
func (l *tcpListener) offer(c *tcpConn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open() || len(l.backlog) == cap(l.backlog) {
		return false
	}
	l.backlog <- c
	return true
}

func (p *Node) dialTCP(ctx context.Context, network, address string) (net.Conn, error) {
	p.Alive()
	defer p.Alive()
	c, err := p.connect(ctx, network, address)
	select {
	case <-ctx.Done(): // for the race detector, since connect is hidden
	default:
	}
	if errors.Is(err, context.DeadlineExceeded) {
		err = dialTimeout{}
	}
	if err != nil {
		inexact.Store(true)
		return nil, &net.OpError{Op: "dial", Net: network, Addr: Addr(address), Err: err}
	}
	return c, nil
}

// dialTimeout is like the unexported error of package net for a dial that has timed out.
type dialTimeout struct{}

func (dialTimeout) Error() string     { return "i/o timeout" }
func (dialTimeout) Timeout() bool     { return true }
func (dialTimeout) Temporary() bool   { return true }
func (dialTimeout) Is(err error) bool { return err == context.DeadlineExceeded }

func (p *Node) connect(ctx context.Context, network, address string) (*tcpConn, error) {
	hide(1)
	defer hide(-1)
	h := p.net.hosts
	peer, to, err := p.route(network, address)
	if err != nil {
		reportInexact("it dials " + address)
		p.failSlowly()
		return nil, err
	}
	for {
		var l *tcpListener
		if ordinaryProcess() { // on the loopback interface, the dial races with Listen and Close at once
			yield()
			l = h.find(peer, to)
		}
		if err := p.handshake(ctx, peer); err != nil {
			return nil, err
		}
		if p.Alive(); !ordinaryProcess() {
			l = h.find(peer, to)
		}
		h.mu.Lock()
		from := netip.AddrPortFrom(nodeIP(p.id), h.ephemeralPort())
		h.mu.Unlock()
		if l == nil {
			return nil, os.NewSyscallError("connect", syscall.ECONNREFUSED)
		}
		if to.Addr().IsLoopback() {
			from = netip.AddrPortFrom(loopback, from.Port())
		}
		out, in := newTCPStream(p, l.node), newTCPStream(l.node, p)
		client := &tcpConn{conn: conn{node: p, in: in, out: out}, local: from, remote: to}
		server := &tcpConn{conn: conn{node: l.node, in: out, out: in}, local: to, remote: from}
		if l.offer(server) {
			return client, nil
		}
		if ordinaryProcess() && !l.open() {
			server.reset()
			return client, nil
		}
		if err := sleep(ctx, resend); err != nil {
			return nil, err
		}
	}
}

// route returns the node that an address belongs to, and the resolved address.
func (p *Node) route(network, address string) (peer int, to netip.AddrPort, err error) {
	host, port, err := splitAddress(network, address)
	if err != nil {
		return 0, to, err
	}
	h := p.net.hosts
	h.mu.Lock()
	defer h.mu.Unlock()
	ip, err := h.resolve(host)
	if err != nil {
		return 0, to, err
	}
	if ip == anyIP {
		ip = loopback
	}
	to = netip.AddrPortFrom(ip, port)
	peer, err = h.target(p.id, to)
	return peer, to, err
}

// failSlowly takes the time of a dial that finds no host.
func (p *Node) failSlowly() {
	defer p.net.dials.begin()()
	time.Sleep(minHandshake)
}

// handshake waits for a round trip to a node, for which both links must be whole.
func (p *Node) handshake(ctx context.Context, peer int) error {
	defer p.net.dials.begin()()
	for _, l := range []link{{p.id, peer}, {peer, p.id}} {
		for again := p.net.whole(l.from, l.to); again != nil; again = p.net.whole(l.from, l.to) {
			select {
			case <-again:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		if err := sleep(ctx, max(p.net.latency(l.from, l.to), minHandshake/2)); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

type tcpConn struct {
	conn
	local, remote netip.AddrPort

	mu            mutex
	writeDeadline time.Time
	closed        bool
	uncounted     int  // bytes that were written since the unread ones were last counted
	broken        bool // a write has found the other end gone
}

func (c *tcpConn) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(c.local) }
func (c *tcpConn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.remote) }

// fail gives an error the form that it has in package net.
func (c *tcpConn) fail(op string, err error) error {
	switch {
	case err == nil || errors.Is(err, io.EOF):
		return err
	case errors.Is(err, errReset):
		err = os.NewSyscallError(op, syscall.ECONNRESET)
	}
	return &net.OpError{Op: op, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
}

func (c *tcpConn) Read(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, c.ifOpen("read", func() {})
	}
	n, err := c.conn.Read(b)
	if errors.Is(err, io.EOF) {
		if c.in.unread(0) > 0 {
			usesMissing("Read after CloseRead")
		}
		if _, first := c.in.tellAbort(); first {
			err = errReset
		}
	}
	return n, c.fail("read", err)
}

func (c *tcpConn) Write(b []byte) (int, error) {
	c.node.Alive()
	c.fd.begin()
	defer c.fd.end()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return 0, c.fail("write", net.ErrClosed)
	}
	if expired(c.writeDeadline) {
		return 0, c.fail("write", os.ErrDeadlineExceeded)
	}
	n, err := c.write(b)
	if confirming() && c.out.unread(socketBuffer) > socketBuffer { // a real write might block
		inexact.Store(true)
	}
	if c.uncounted += n; c.uncounted > socketBuffer && ordinaryProcess() {
		c.uncounted = 0
		c.out.checkUnread()
	}
	if err == nil {
		return n, nil
	}
	switch aborted, first := c.in.tellAbort(); {
	case first:
		return 0, c.fail("write", errReset)
	case errors.Is(err, errReset) && !c.broken && !aborted:
		// TCP learns that the other end is gone from the answer to a write, which cannot overtake what that end sent.
		// gRPC relies on it: after a failed write, it retries in a busy loop until a read fails too.
		c.broken = c.in.arrived()
		return len(b), nil
	}
	return 0, c.fail("write", os.NewSyscallError("write", syscall.EPIPE))
}

func (c *tcpConn) Close() error {
	c.fd.order()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return c.fail("close", net.ErrClosed)
	}
	c.closed = true
	if c.in.unread(0) > 0 {
		c.out.abort()
	}
	return c.conn.Close()
}

// reset closes a connection that was never accepted.
func (c *tcpConn) reset() {
	c.out.abort()
	_ = c.Close() // fails only if it is closed
}

// ifOpen runs an operation with c.mu held, or fails if the connection is closed.
func (c *tcpConn) ifOpen(op string, run func()) error {
	c.fd.order()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return c.fail(op, net.ErrClosed)
	}
	run()
	return nil
}

func (c *tcpConn) CloseWrite() error { return c.ifOpen("close", c.out.finish) }

func (c *tcpConn) CloseRead() error {
	return c.ifOpen("close", func() {
		c.in.mu.Lock()
		defer c.in.mu.Unlock()
		c.in.shut = true
		c.in.changed()
	})
}

func (c *tcpConn) SetDeadline(t time.Time) error {
	return c.ifOpen("set", func() {
		c.writeDeadline = t
		c.in.setDeadline(t)
	})
}

func (c *tcpConn) SetReadDeadline(t time.Time) error {
	return c.ifOpen("set", func() { c.in.setDeadline(t) })
}

func (c *tcpConn) SetWriteDeadline(t time.Time) error {
	return c.ifOpen("set", func() { c.writeDeadline = t })
}

// SetOption stands for the methods that set socket options.
func (c *tcpConn) SetOption() error { return c.ifOpen("set", func() {}) }

func (c *tcpConn) SyscallConn() (syscall.RawConn, error) { return rawConn{c}, nil }

// rawConn serves code that sets socket options or, like gRPC, reads from the file descriptor.
type rawConn struct{ c *tcpConn }

// Control does not call its argument: socket options have no effect.
func (rawConn) Control(f func(uintptr)) error {
	if !setsKeepAlive(runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()) {
		usesMissing("the file descriptor of a connection")
	}
	return nil
}

func (r rawConn) Write(func(uintptr) bool) error {
	return r.c.fail("raw-write", notSimulated("writing to the file descriptor of a connection"))
}

// Read passes f a pipe that holds bytes that have arrived, until f returns true.
func (r rawConn) Read(f func(uintptr) bool) error {
	for block := false; ; block = true {
		var data []byte
		r.c.fd.begin()
		err := r.c.in.receive(block, func(b []byte) int {
			data = b
			return 0
		})
		r.c.didRead(nil, err)
		r.c.fd.end()
		r.c.node.Alive()
		if err != nil && !errors.Is(err, io.EOF) {
			return r.c.fail("read", err)
		}
		n, done, err := readThroughPipe(data, err != nil, f)
		if n > 0 {
			r.c.in.skip(n)
		}
		if done || err != nil {
			return r.c.fail("raw-read", err)
		}
	}
}
