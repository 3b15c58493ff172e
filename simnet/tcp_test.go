package simnet

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

func mustListen(t *testing.T, p *Node, address string) net.Listener {
	t.Helper()
	l, err := p.listenTCP("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func expectError(t *testing.T, what string, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Errorf("%s: got %v, want %v", what, err, want)
	}
}

func TestTCPAddresses(t *testing.T) {
	Bubble(t, func(t *testing.T) {
		n := New(1, Conditions{})
		nodes := []*Node{n.Start(0), n.Start(1), n.Start(2)}
		n.Name(1, "DB.example", "192.0.2.1")
		for id, addresses := range [][]string{
			{":80", "localhost:7000", "cache:11", "192.0.2.9:12"}, {"[::]:80", ":7001", "s1:13"},
		} {
			for _, address := range addresses {
				l := mustListen(t, nodes[id], address)
				go func() {
					for c, err := l.Accept(); err == nil; c, err = l.Accept() {
						_, err := fmt.Fprint(c, Host(id), " ", c.RemoteAddr().(*net.TCPAddr).IP)
						expectError(t, "reply", errors.Join(err, c.Close()), nil)
					}
				}()
			}
		}
		for _, c := range []struct {
			from          int
			address, want string
			err           error
		}{
			{2, "s0:80", "s0 10.0.0.3", nil},
			{2, "10.0.0.2:http", "s1 10.0.0.3", nil},
			{2, "db.example.:80", "s1 10.0.0.3", nil},
			{2, "192.0.2.1:80", "s1 10.0.0.3", nil},
			{2, "cache:11", "s0 10.0.0.3", nil},
			{2, "192.0.2.9:12", "s0 10.0.0.3", nil},
			{0, "localhost:80", "s0 127.0.0.1", nil},
			{1, ":80", "s1 127.0.0.1", nil},
			{2, "[::1]:7000", "s0 127.0.0.1", nil},
			{2, "127.0.0.1:7001", "s1 127.0.0.1", nil},
			{2, "localhost:80", "", syscall.ECONNREFUSED}, // ambiguous
			{2, "s0:7000", "", syscall.ECONNREFUSED},      // listens on loopback only
			{2, "s0:13", "", syscall.ECONNREFUSED},
			{2, "192.0.2.2:80", "", syscall.EHOSTUNREACH},
		} {
			conn, err := nodes[c.from].dialTCP(t.Context(), "tcp", c.address)
			if expectError(t, c.address, err, c.err); err == nil {
				if got, err := io.ReadAll(conn); string(got) != c.want || err != nil {
					t.Errorf("%s: got %q, %v; want %q", c.address, got, err, c.want)
				}
			}
		}
		_, err := nodes[0].dialTCP(t.Context(), "tcp", "nowhere.invalid:80")
		if dns, ok := errors.AsType[*net.DNSError](err); !ok || !dns.IsNotFound {
			t.Errorf("an unknown name: %v", err)
		}
		_, err = nodes[0].dialTCP(t.Context(), "udp", "s1:80")
		expectError(t, "UDP", err, ErrNotSimulated)
		_, err = nodes[0].listenTCP("tcp", "s0:80")
		expectError(t, "a port in use", err, syscall.EADDRINUSE)
		_, err = nodes[0].listenTCP("tcp", "db.example:81")
		expectError(t, "the address of another node", err, syscall.EADDRNOTAVAIL)
		if a, b := mustListen(t, nodes[0], ":0"), mustListen(t, nodes[1], ":0"); a.Addr().String() == b.Addr().String() {
			t.Errorf("two listeners got %v", a.Addr())
		}
	})
}

func TestTCPFaults(t *testing.T) {
	Bubble(t, func(t *testing.T) {
		n := New(1, Conditions{MinDelay: time.Millisecond, MaxDelay: time.Millisecond})
		l, client := mustListen(t, n.Start(0), "localhost:80"), n.Start(1)
		dial := func() (net.Conn, error) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			return client.dialTCP(ctx, "tcp", "localhost:80")
		}
		n.Cut(0, 1)
		_, err := dial()
		expectError(t, "dial over a cut link", err, context.DeadlineExceeded)
		expectError(t, "SetDeadline", l.(*tcpListener).SetDeadline(time.Now().Add(time.Second)), nil)
		_, err = l.Accept()
		expectError(t, "Accept", err, os.ErrDeadlineExceeded)

		n.Join(0, 1)
		c, err := dial()
		if err != nil {
			t.Fatal(err)
		}
		n.Crash(0)
		_, err = c.Read(make([]byte, 1))
		expectError(t, "read after a crash", err, syscall.ECONNRESET)
		for _, want := range []error{nil, syscall.EPIPE} {
			_, err = c.Write([]byte("x"))
			expectError(t, "write after a crash", err, want)
		}
		_, err = dial()
		expectError(t, "dial after a crash", err, syscall.ECONNREFUSED)

		l = mustListen(t, n.Start(0), "localhost:80")
		if c, err = dial(); err != nil {
			t.Fatal(err)
		}
		expectError(t, "Close", l.Close(), nil)
		for range 3 {
			_, err = c.Write([]byte("x"))
			expectError(t, "write before the end of the stream has arrived", err, nil)
		}
		_, err = c.Read(make([]byte, 1))
		expectError(t, "read of a connection that was never accepted", err, syscall.ECONNRESET)
		expectError(t, "Close", c.Close(), nil)
		_, err = c.Write([]byte("x"))
		expectError(t, "write after Close", err, net.ErrClosed)
	})
}
