package simnet_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/rpc"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// These tests need the hooks in package net; run them with mcheck sim.
func needsHooks(t *testing.T) {
	if !simnet.SimulatesNet() {
		t.Skip("package net is simulated under mcheck sim only")
	}
}

func httpGet(url string) string {
	reply, err := (&http.Client{Timeout: time.Second}).Get(url)
	if err != nil {
		return "error"
	}
	defer func() { _ = reply.Body.Close() }()
	body, _ := io.ReadAll(reply.Body) // the caller compares it
	return string(body)
}

// All nodes use http.DefaultTransport, but each has connections of its own.
func TestNetHTTP(t *testing.T) {
	needsHooks(t)
	simnet.Test(t, func(t *testing.T) {
		defer http.DefaultClient.CloseIdleConnections() // they cannot be used in another bubble
		n := simnet.New(1, slow)
		serve := func() {
			n.Start(0).Do(func() {
				go func() {
					t.Error(http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
						_, _ = fmt.Fprint(w, strings.Split(r.RemoteAddr, ":")[0])
					})))
				}()
			})
		}
		expect := func(p *simnet.Node, want string) {
			t.Helper()
			var got string
			if p.Do(func() { got = httpGet("http://s0/") }); got != want {
				t.Errorf("s%d got %q, want %q", p.ID(), got, want)
			}
		}
		serve()
		a, b := n.Start(1), n.Start(2)
		expect(a, "10.0.0.2")
		expect(b, "10.0.0.3")
		n.Cut(2, 0)
		expect(b, "error")
		expect(a, "10.0.0.2")
		n.Crash(1)
		a = n.Start(1)
		expect(a, "10.0.0.2")
		n.Crash(0)
		expect(a, "error")
		serve()
		expect(a, "10.0.0.2")
	}, simnet.AllowLeaks(), simnet.NoStalls())
}

func TestNetWithoutNodes(t *testing.T) {
	needsHooks(t)
	simnet.Test(t, func(t *testing.T) {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.Copy(w, strings.NewReader("hello"))
		}))
		defer server.Close()
		if got := httpGet(server.URL); got != "hello" {
			t.Errorf("got %q", got)
		}
	}, simnet.NoStalls())
}

func TestNetTCPTypes(t *testing.T) {
	needsHooks(t)
	simnet.Test(t, func(t *testing.T) {
		simnet.New(1, slow).Start(0).Do(func() {
			if ips, err := net.LookupHost("s0"); !slices.Equal(ips, []string{"10.0.0.1"}) {
				t.Fatalf("LookupHost: %v, %v", ips, err)
			}
			addr, err := net.ResolveTCPAddr("tcp", "s0:1")
			noError(t, err)
			l, err := net.ListenTCP("tcp", addr)
			noError(t, err)
			c, err := net.DialTCP("tcp", nil, addr)
			noError(t, err)
			s, err := l.AcceptTCP()
			noError(t, err, l.Close(), c.SetNoDelay(true), c.SetKeepAlive(true), c.SetReadBuffer(1), c.SetLinger(0))
			_, err = (&net.Buffers{[]byte("a"), []byte("b")}).WriteTo(c)
			noError(t, err, c.CloseWrite())
			var got strings.Builder
			if _, err := io.Copy(&got, s); got.String() != "ab" || err != nil {
				t.Errorf("got %q, %v", got.String(), err)
			}
		})
	})
}

func TestNetRPC(t *testing.T) {
	needsHooks(t)
	simnet.Test(t, func(t *testing.T) {
		n, server := simnet.New(1, slow), rpc.NewServer()
		n.Start(0).Do(func() {
			l, err := net.Listen("tcp", "arith:1234")
			noError(t, err, server.Register(Arith{}))
			go server.Accept(l.(*net.TCPListener))
		})
		n.Start(1).Do(func() {
			client, err := rpc.Dial("tcp", "arith:1234")
			noError(t, err)
			var got int
			if err := client.Call("Arith.Double", 21, &got); got != 42 {
				t.Errorf("got %d, %v", got, err)
			}
		})
	}, simnet.AllowLeaks())
}

// Datagrams keep their boundaries, and a partition loses them instead of holding them back.
func TestNetUDP(t *testing.T) {
	needsHooks(t)
	simnet.Test(t, func(t *testing.T) {
		n := simnet.New(1, simnet.Conditions{MinDelay: time.Millisecond, MaxDelay: time.Millisecond})
		var server net.PacketConn
		var client net.Conn
		var err error
		n.Start(0).Do(func() {
			server, err = net.ListenPacket("udp", ":53")
			noError(t, err)
			if _, err := net.ListenPacket("udp", ":53"); err == nil {
				t.Error("a port was bound twice")
			}
			l, err := net.Listen("tcp", ":53")
			noError(t, err)
			noError(t, l.Close())
		})
		n.Start(1).Do(func() { client, err = net.Dial("udp", "s0:53") })
		noError(t, err)
		send := func(text string) {
			_, err := client.Write([]byte(text))
			noError(t, err)
			time.Sleep(time.Second)
		}
		n.Cut(1, 0)
		send("lost")
		n.Join(1, 0)
		send("too long")
		send("b")
		b := make([]byte, 3)
		for _, want := range []string{"too", "b"} {
			k, from, err := server.ReadFrom(b)
			if err != nil || string(b[:k]) != want || from.String() != client.LocalAddr().String() {
				t.Fatalf("read %q from %v, %v; expected %q from %v", b[:k], from, err, want, client.LocalAddr())
			}
			_, err = server.WriteTo([]byte("ok"), from)
			noError(t, err)
			if k, err := client.(*net.UDPConn).Read(b); err != nil || string(b[:k]) != "ok" {
				t.Fatalf("the reply is %q, %v", b[:k], err)
			}
		}
		noError(t, client.SetReadDeadline(time.Now().Add(time.Second)))
		if _, err := client.Read(b); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("after the deadline: %v", err)
		}
		time.AfterFunc(time.Second, func() { noError(t, server.Close(), client.Close()) })
		if _, _, err := server.ReadFrom(b); !errors.Is(err, net.ErrClosed) {
			t.Errorf("after Close: %v", err)
		}
	}, simnet.NoStalls())
}

func TestNetNotSimulated(t *testing.T) {
	needsHooks(t)
	socket := filepath.Join(t.TempDir(), "socket")
	second := func(_ any, err error) error { return err }
	simnet.Test(t, func(t *testing.T) {
		local := net.IPv4(127, 0, 0, 1)
		for i, err := range []error{
			second(net.Dial("unixgram", socket)),
			second(net.Listen("unix", socket)),
			second(net.ListenPacket("ip4:icmp", "127.0.0.1")),
			second(net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(224, 0, 0, 1)})),
			second(net.ListenUnix("unix", &net.UnixAddr{Name: socket})),
			second(net.LookupAddr(local.String())),
			second(net.LookupCNAME("localhost")),
			second(net.Interfaces()),
		} {
			if !errors.Is(err, simnet.ErrNotSimulated) {
				t.Errorf("call %d: %v", i, err)
			}
		}
	})
}

// Outside a simulation, package net opens real sockets, which have a file descriptor.
func TestNetOutside(t *testing.T) {
	needsHooks(t)
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	noError(t, err)
	f, err := l.File()
	noError(t, err)
	noError(t, f.Close(), l.Close())
}
