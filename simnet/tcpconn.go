package simnet

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"syscall"
	"time"
)

// A tcpConn is the connection behind a *net.TCPConn. It has the addresses and errors of TCP.
type tcpConn struct {
	conn
	local, remote netip.AddrPort
	writing       mutex // keeps a Write that blocks in one piece

	mu            mutex
	writeDeadline time.Time
	closed        bool
	abortive      bool // SetLinger(0)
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
		if c.in.hasUnread() {
			usesMissing("Read after CloseRead")
		}
		if _, first := c.in.tellAbort(); first {
			err = errReset
		}
	}
	return n, c.fail("read", err)
}

// Write waits for the reader if the connection is full. In an ordinary test, the reader may run after one segment.
func (c *tcpConn) Write(b []byte) (n int, err error) {
	c.node.Alive()
	c.fd.begin()
	defer c.fd.end()
	c.writing.Lock()
	defer c.writing.Unlock()
	for {
		room, drained := c.out.room()
		splits := n == 0 && room > loopbackSegmentSize && ordinaryProcess()
		if splits {
			room = loopbackSegmentSize
		}
		part := b[n:][:min(len(b)-n, room)]
		deadline, err := c.writeNow(part)
		if err != nil {
			return n, c.fail("write", err)
		}
		switch n += len(part); {
		case n == len(b):
			c.out.noteHeld()
			return n, nil
		case splits:
			socketPoint()
		case room == 0:
			timeout, stop := alarm(deadline)
			select {
			case <-drained:
			case <-timeout:
			case <-c.node.crashed:
			case <-c.out.to.crashed:
			}
			stop()
			c.node.Alive()
		}
	}
}

// writeNow writes all of b or fails. It returns the deadline for further bytes.
func (c *tcpConn) writeNow(b []byte) (deadline time.Time, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return deadline, net.ErrClosed
	}
	if expired(c.writeDeadline) {
		return deadline, os.ErrDeadlineExceeded
	}
	_, err = c.write(b)
	if c.noteWrite(); err == nil {
		return c.writeDeadline, nil
	}
	// TCP learns that the other end is gone from the answer to a write, which cannot overtake what that end sent.
	// gRPC relies on it: after a failed write, it retries in a busy loop until a read fails too.
	arrived, aborted, first := c.in.arrived(), false, false
	if arrived {
		aborted, first = c.in.tellAbort()
	}
	switch {
	case first:
		return deadline, errReset
	case errors.Is(err, errReset) && !c.broken && !aborted:
		c.broken = arrived
		return c.writeDeadline, nil
	}
	return deadline, os.NewSyscallError("write", syscall.EPIPE)
}

func (c *tcpConn) Close() error {
	c.fd.order()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return c.fail("close", net.ErrClosed)
	}
	c.closed = true
	if c.abortive || c.in.hasUnread() {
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
		c.setWriteDeadline(t)
		c.in.setDeadline(t)
	})
}

func (c *tcpConn) SetReadDeadline(t time.Time) error {
	return c.ifOpen("set", func() { c.in.setDeadline(t) })
}

func (c *tcpConn) SetWriteDeadline(t time.Time) error {
	return c.ifOpen("set", func() { c.setWriteDeadline(t) })
}

func (c *tcpConn) setWriteDeadline(t time.Time) {
	c.writeDeadline = t
	c.out.changeWindow(func(*window) {})
}

// SetLinger with 0 makes Close reset the connection. Other values have no effect.
func (c *tcpConn) SetLinger(seconds int) error {
	return c.ifOpen("set", func() { c.abortive = seconds == 0 })
}

// SetOption stands for the methods that set socket options.
func (c *tcpConn) SetOption() error { return c.ifOpen("set", func() {}) }

func (c *tcpConn) SyscallConn() (syscall.RawConn, error) { return rawConn{c}, nil }

// rawConn serves code that sets socket options or, like gRPC, reads from the file descriptor.
type rawConn struct{ c *tcpConn }

// Control does not call its argument: socket options have no effect.
func (rawConn) Control(f func(uintptr)) error {
	if !dispensable(f) {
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
