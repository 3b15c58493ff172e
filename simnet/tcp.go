package simnet

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"syscall"
	"time"
)

// This file implements net.Listen and net.Dial. Unlike Node.Listen and Node.Dial, they have the addresses and errors of
// TCP.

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
	if network == "tcp6" || host == "::1" {
		reportLack("IPv6")
	}
	if port, ok := map[string]uint16{"http": 80, "https": 443}[service]; ok {
		return host, port, nil
	}
	if service == "" {
		return host, 0, nil
	}
	a, err := netip.ParseAddrPort("0.0.0.0:" + service)
	if err != nil {
		reportLack("the port name " + service)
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
	noProbes bool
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
	if !l.open() {
		return false
	} else if len(l.backlog) == cap(l.backlog) {
		reportLack("a longer backlog than that of a simulated listener")
		return false
	}
	c.SetProbes(!l.noProbes)
	l.backlog <- c
	return true
}

func (p *Node) dialTCP(ctx context.Context, network, address string) (net.Conn, error) {
	p.Alive()
	defer p.Alive()
	c, err := p.connect(ctx, network, address)
	if err == nil && ordinaryProcess() && ctx.Done() != nil { // the listener may accept before the dial returns
		socketPoint()
		if err = ctx.Err(); err != nil {
			_ = c.Close()
		}
	}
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
	if p.net.dials.hurries(ctx) {
		return ctx.Err()
	}
	if peer == p.id && p.net.dials.lags() {
		if err := sleep(ctx, 2*minHandshake); err != nil {
			return err
		}
	}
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
