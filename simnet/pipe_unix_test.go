//go:build unix

package simnet

import (
	"bytes"
	"errors"
	"syscall"
	"testing"
	"time"
)

// gRPC reads a *net.TCPConn in this way.
func TestRawRead(t *testing.T) {
	Bubble(t, func(t *testing.T) {
		n := New(1, Conditions{MinDelay: time.Millisecond, MaxDelay: time.Second})
		l := mustListen(t, n.Start(0), ":80")
		client, err := n.Start(1).dialTCP(t.Context(), "tcp", "s0:80")
		if err != nil {
			t.Fatal(err)
		}
		want := bytes.Repeat([]byte("0123456"), 2000)
		_, err = client.Write(want)
		server, acceptErr := l.Accept()
		if err := errors.Join(err, acceptErr, client.Close()); err != nil {
			t.Fatal(err)
		}
		raw, _ := server.(syscall.Conn).SyscallConn()
		var got []byte
		for count, b := -1, make([]byte, 1000); count != 0; got = append(got, b[:count]...) {
			if err := raw.Read(func(fd uintptr) bool {
				count, err = syscall.Read(int(fd), b)
				return !errors.Is(err, syscall.EAGAIN)
			}); err != nil {
				t.Fatal(err)
			}
		}
		if !bytes.Equal(got, want) {
			t.Errorf("got %d bytes, which differ from the %d that were sent", len(got), len(want))
		}
	})
}
