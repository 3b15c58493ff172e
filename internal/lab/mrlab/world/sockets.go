package world

import (
	"io/fs"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

// backlog is how many connections or messages can wait.
const backlog = 128

// A listener is a Unix or TCP socket of a process.
type listener struct {
	owner   *process
	address net.Addr
	path    string // its key in the world's files; a port has one that no name resolves to
	waiting chan *conn
	closed  chan struct{}
}

// socketPath returns the key of an address in the world's files. All hosts are this one.
func (p *process) socketPath(network, address string) string {
	if network == "unix" {
		return p.absolute(address)
	}
	if !strings.HasPrefix(network, "tcp") {
		refuse("the lab uses the network " + network + ", which mcheck does not simulate")
	}
	return "port " + address[strings.LastIndex(address, ":")+1:]
}

func NetListen(network, address string) (net.Listener, error) {
	p := inspect()
	l := &listener{
		owner: p, address: &net.UnixAddr{Name: address, Net: network}, path: p.socketPath(network, address),
		waiting: make(chan *conn, backlog), closed: make(chan struct{}),
	}
	if text, ok := strings.CutPrefix(l.path, "port "); ok {
		port, _ := strconv.Atoi(text) // none is any
		if port == 0 {
			port = 40000 + p.w.operations%20000
		}
		l.address, l.path = &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}, "port "+strconv.Itoa(port)
	}
	if p.w.files[l.path] != nil {
		return nil, &net.OpError{Op: "listen", Net: network, Addr: l.address, Err: syscall.EADDRINUSE}
	}
	p.w.files[l.path], p.sockets[l] = &file{mode: fs.ModeSocket, socket: l}, true
	return l, nil
}

func (l *listener) Addr() net.Addr { return l.address }

func (l *listener) Accept() (net.Conn, error) {
	c, ok := receive(l.waiting, l.closed)
	if !ok {
		return nil, &net.OpError{Op: "accept", Net: l.address.Network(), Addr: l.address, Err: net.ErrClosed}
	}
	return c, nil
}

// Close removes the file of a Unix socket. The end of its process does not.
func (l *listener) Close() error {
	current().await()
	if !l.owner.sockets[l] {
		return net.ErrClosed
	}
	l.hangUp()
	delete(l.owner.w.files, l.path)
	return nil
}

func (l *listener) hangUp() {
	delete(l.owner.sockets, l)
	close(l.closed)
	if l.address.Network() == "tcp" {
		delete(l.owner.w.files, l.path)
	}
}

// receive returns the next item, also if it was sent before the channel closed was closed.
func receive[T any](items chan T, closed chan struct{}) (item T, ok bool) {
	select {
	case item = <-items:
		ok = true
	case <-closed:
		if ok = len(items) > 0; ok {
			item = <-items
		}
	}
	current().await()
	return item, ok
}

// A conn is both ends of a connection. It carries calls, and no other bytes.
type conn struct {
	client            *process
	server            *listener
	requests, replies chan *message
	closed            chan struct{}
}

func NetDial(network, address string) (net.Conn, error) {
	p := current()
	p.spend(200 * time.Microsecond)
	var err error = syscall.ENOENT
	f := p.w.files[p.socketPath(network, address)]
	if f != nil || network != "unix" {
		err = syscall.ECONNREFUSED
	}
	if f == nil || f.socket == nil || !f.socket.owner.sockets[f.socket] || len(f.socket.waiting) == backlog {
		p.polls.repeats++
		p.pace()
		return nil, &net.OpError{Op: "dial", Net: network, Addr: &net.UnixAddr{Name: address}, Err: err}
	}
	c := &conn{p, f.socket, make(chan *message, backlog), make(chan *message, backlog), make(chan struct{})}
	p.sockets[c], f.socket.owner.sockets[c] = true, true
	f.socket.waiting <- c
	return c, nil
}

func NetDialTimeout(network, address string, _ time.Duration) (net.Conn, error) {
	return NetDial(network, address)
}

func (c *conn) hangUp() {
	if c.client.sockets[c] {
		delete(c.client.sockets, c)
		delete(c.server.owner.sockets, c)
		close(c.closed)
	}
}

func (c *conn) Close() error {
	current().await()
	c.hangUp()
	return nil
}

func rawUse() error {
	refuse("the lab uses a connection other than through net/rpc, which mcheck does not simulate")
	return nil
}

func (c *conn) Read([]byte) (int, error)         { return 0, rawUse() }
func (c *conn) Write([]byte) (int, error)        { return 0, rawUse() }
func (c *conn) SetDeadline(time.Time) error      { return rawUse() }
func (c *conn) SetReadDeadline(time.Time) error  { return rawUse() }
func (c *conn) SetWriteDeadline(time.Time) error { return rawUse() }
func (c *conn) LocalAddr() net.Addr              { return c.server.address }
func (c *conn) RemoteAddr() net.Addr             { return c.server.address }
