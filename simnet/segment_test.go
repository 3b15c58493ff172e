package simnet

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// connected runs f with a connection from node 0 to node 1.
func connected(t *testing.T, seed uint64, f func(t *testing.T, n *Network, client, server net.Conn)) {
	Bubble(t, func(t *testing.T) {
		n := New(seed, Conditions{MinDelay: time.Millisecond, MaxDelay: time.Millisecond})
		l := mustListen(t, n.Start(1), ":1")
		client, err := n.Start(0).dialTCP(t.Context(), "tcp", "s1:1")
		expectError(t, "dial", err, nil)
		server, err := l.Accept()
		expectError(t, "accept", err, nil)
		f(t, n, client, server)
	})
}

func mustWrite(t *testing.T, c net.Conn, texts ...string) {
	t.Helper()
	for _, text := range texts {
		_, err := io.WriteString(c, text)
		expectError(t, "write", err, nil)
	}
}

// expectRead reads for up to a second.
func expectRead(t *testing.T, c net.Conn, want string, wantErr error) {
	t.Helper()
	expectError(t, "SetDeadline", c.SetDeadline(time.Now().Add(time.Second)), nil)
	got, err := io.ReadAll(c)
	if expectError(t, "read", err, wantErr); string(got) != want {
		t.Errorf("read %q, want %q", got, want)
	}
}

func TestReadsMergeAndSplitWrites(t *testing.T) {
	writes := []string{"ab", "cde", strings.Repeat("0123456789", 200)}
	var sizes []int
	for seed := range uint64(50) {
		connected(t, seed, func(t *testing.T, n *Network, client, server net.Conn) {
			var last string
			n.observe = func(e Event) { last = e.Text }
			mustWrite(t, client, writes...)
			expectError(t, "close", client.Close(), nil)
			b := make([]byte, 4096)
			k, err := server.Read(b)
			expectError(t, "read", err, nil)
			if (k == 1460) != (last == "the first 1455 of 2000 bytes") {
				t.Errorf("a read of %d bytes is reported as %q", k, last)
			}
			expectRead(t, server, strings.TrimPrefix(strings.Join(writes, ""), string(b[:k])), nil)
			sizes = append(sizes, k)
		})
	}
	slices.Sort(sizes)
	if got, want := slices.Compact(sizes), []int{2, 5, 1460, 2005}; !slices.Equal(got, want) {
		t.Errorf("the first read returned %v bytes, want %v", got, want)
	}
}

func TestCrashCutsStreamShort(t *testing.T) {
	var sizes []int
	for seed := range uint64(50) {
		connected(t, seed, func(t *testing.T, n *Network, client, server net.Conn) {
			mustWrite(t, client, "arrived")
			time.Sleep(time.Second)
			mustWrite(t, client, strings.Repeat("x", 2000))
			n.Crash(0)
			expectError(t, "close by a crashed node", client.Close(), nil)
			got, err := io.ReadAll(server)
			expectError(t, "read", err, syscall.ECONNRESET)
			sizes = append(sizes, len(got))
		})
	}
	slices.Sort(sizes)
	if got, want := slices.Compact(sizes), []int{7, 1460, 2007}; !slices.Equal(got, want) {
		t.Errorf("%v bytes arrived, want %v", got, want)
	}
}

func TestCrashBehindPartition(t *testing.T) {
	connected(t, 1, func(t *testing.T, n *Network, client, server net.Conn) {
		mustWrite(t, client, "before")
		time.Sleep(time.Second)
		n.Cut(0, 1)
		mustWrite(t, client, "during")
		time.Sleep(time.Second)
		n.Crash(0)
		expectRead(t, server, "before", os.ErrDeadlineExceeded)
		n.Join(0, 1)
		expectRead(t, server, "", syscall.ECONNRESET)
	})
}

func TestErrorsOfPackageNet(t *testing.T) {
	connected(t, 1, func(t *testing.T, n *Network, client, _ net.Conn) {
		expectError(t, "Close", client.Close(), nil)
		c := client.(*tcpConn)
		for _, err := range []error{
			c.CloseRead(), c.CloseWrite(), c.SetDeadline(time.Time{}), c.SetReadDeadline(time.Time{}),
			c.SetWriteDeadline(time.Time{}),
		} {
			expectError(t, "after Close", err, net.ErrClosed)
		}
		n.Cut(0, 1)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := c.node.dialTCP(ctx, "tcp", "s1:1"); !os.IsTimeout(err) || err.Error() != "dial tcp s1:1: i/o timeout" {
			t.Errorf("dial: %v", err)
		}
	})
}

func TestLoopbackIsReliable(t *testing.T) {
	n := New(1, Conditions{MinDelay: time.Millisecond, MaxDelay: time.Second, Loss: 1})
	if d := n.latency(2, 2); d != time.Millisecond {
		t.Errorf("bytes take %v within a node", d)
	}
}

func TestTrafficIsReported(t *testing.T) {
	connected(t, 1, func(t *testing.T, n *Network, client, server net.Conn) {
		var got []string
		n.observe = func(e Event) {
			if e.Kind == Delivered && e.Call == 0 {
				return // a partial read
			} else if e.Value != nil {
				e.Text = e.Value.(*traffic).String()
			}
			got = append(got, Host(e.Node)+" "+string(e.Kind)+" "+e.Text)
		}
		recorded, long := len(n.Events()), "GET /\r\n"+strings.Repeat("x", 2000)
		mustWrite(t, client, "a b\n", long, "\x00\x01")
		expectError(t, "CloseWrite", client.(*tcpConn).CloseWrite(), nil)
		expectRead(t, server, "a b\n"+long+"\x00\x01", nil)
		if len(n.Events()) != recorded {
			t.Errorf("traffic is among the events: %v", n.Events())
		}
		n.Crash(1)
		expectRead(t, client, "", syscall.ECONNRESET)
		expectRead(t, client, "", syscall.ECONNRESET)
		var want []string
		for _, who := range []string{"s0 sent ", "s1 delivered "} {
			want = append(want, who+`"a b\n"`, who+`"GET /"... (2007 bytes)`, who+"2 bytes", who+"end of stream")
		}
		if want = append(want, "s1 crashed ", "s0 reset connection reset by peer"); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestTrafficIsLimited(t *testing.T) {
	r := &simulation{unsent: []Event{{Kind: Crashed}}}
	for call := range maxTraffic {
		e := Event{Kind: Sent, Call: call, Value: &traffic{}}
		r.unsent = append(r.unsent, e)
		r.limitTraffic(e)
	}
	if len(r.unsent) != 1+maxTraffic/2 || r.unsent[0].Kind != Crashed || r.unsent[1].Call != maxTraffic/2 {
		t.Errorf("%d events are kept, beginning with %v", len(r.unsent), r.unsent[:2])
	}
}
