package simnet

import (
	"errors"
	"fmt"
	"net"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
)

// ErrNotSimulated is wrapped by the errors of what package net cannot do in a simulation: IP and Unix sockets,
// multicast, lookups other than those of host addresses, and the listing of interfaces.
var ErrNotSimulated = errors.New("not available in a simulation, which supports TCP, UDP and host lookups only")

func notSimulated(what string) error {
	if strings.Contains(what, "Lookup") { // many clients try optional lookups
		usesUnusual(what)
	} else {
		usesMissing(what)
		reportUnavailable("it uses " + what)
	}
	return fmt.Errorf("simnet: %s is %w", what, ErrNotSimulated)
}

// usesMissing notes that the program uses something of a real network that the simulated one lacks.
func usesMissing(what string) {
	usesUnusual(what)
	reportLack(what)
}

// usesUnusual is usesMissing for what only an ordinary test misses.
func usesUnusual(what string) {
	inexact.Store(true)
	reportInexact("it uses " + what)
}

// dispensable reports whether a function that is given a socket's descriptor is one of gRPC's. These only set options
// for detecting a dead peer, or read them for channelz.
func dispensable(control any) bool {
	return strings.Contains(runtime.FuncForPC(reflect.ValueOf(control).Pointer()).Name(), "google.golang.org/grpc/")
}

// These are set in intercept_net.go, if package net has the hooks.
var (
	netHooked bool

	// inBubble reports whether the caller is in a bubble of testing/synctest.
	inBubble = func() bool { return false }

	// inThisBubble reports whether the first call for n was made in the caller's bubble.
	inThisBubble = func(*Network) bool { return false }

	// wrapConn returns a *net.TCPConn, which much code asserts.
	wrapConn = func(c net.Conn) net.Conn { return c }
)

// SimulatesNet reports whether the functions of package net use the simulated network inside [Test]. They do under
// mcheck sim, unless it has warned that it does not support the Go release. They do not under plain go test, where a
// test that relies on it should be skipped.
func SimulatesNet() bool { return netHooked }

// attached is the host of goroutines that belong to no node. Package net uses its network, which is the latest.
var attached atomic.Pointer[Node]

// attach makes package net use n in the caller's bubble.
func (n *Network) attach() {
	if inBubble() && !nested() && inThisBubble(n) {
		attached.Store(&Node{net: n, id: NoNode, crashed: make(chan struct{})})
	}
}
