package simnet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"sync/atomic"
)

// This file answers the hooks that mcheck adds to package net. Each answer reports whether the caller is in a
// simulation; if it is not, package net does what it always does.

// ErrNotSimulated is wrapped by the errors of what package net cannot do in a simulation: UDP, IP and Unix sockets,
// lookups other than those of host addresses, and the listing of interfaces.
var ErrNotSimulated = errors.New("not available in a simulation, which supports TCP and host lookups only")

func notSimulated(what string) error { return fmt.Errorf("simnet: %s is %w", what, ErrNotSimulated) }

// These are set in intercept_net.go, if package net has the hooks.
var (
	netHooked bool

	// inBubble reports whether the caller is in a bubble of testing/synctest.
	inBubble = func() bool { return false }

	// inThisBubble reports whether the first call for n was made in the caller's bubble.
	inThisBubble = func(*Network) bool { return false }

	// wrapConn and wrapListener return a *net.TCPConn and a *net.TCPListener, which much code asserts.
	wrapConn     = func(c net.Conn) net.Conn { return c }
	wrapListener = func(l net.Listener) net.Listener { return l }
)

// SimulatesNet reports whether the functions of package net use the simulated network inside [Test]. They do under
// mcheck sim, unless it has warned that it does not support the Go release. They do not under plain go test, where a
// test that relies on it should be skipped.
func SimulatesNet() bool { return netHooked }

// attached is the host of goroutines that belong to no node. Package net uses its network, which is the latest.
var attached atomic.Pointer[Node]

// attach makes package net use n in the caller's bubble.
func (n *Network) attach() {
	if inBubble() && inThisBubble(n) {
		attached.Store(&Node{net: n, id: NoNode, crashed: make(chan struct{})})
	}
}

// caller returns the node on whose behalf package net is called, or nil outside a bubble. A bubble without a network
// gets one that has no faults or delays.
func caller() *Node {
	if !inBubble() {
		return nil
	}
	if test := attached.Load(); test == nil || !inThisBubble(test.net) {
		New(0, Conditions{})
	}
	test := attached.Load()
	return cmp.Or(test.net.Running(), test)
}

func interceptDial(ctx context.Context, network, address string) (net.Conn, bool, error) {
	p := caller()
	if p == nil {
		return nil, false, nil
	}
	c, err := p.dialTCP(ctx, network, address)
	if err != nil {
		return nil, true, err
	}
	return wrapConn(c), true, nil
}

func interceptListen(network, address string) (net.Listener, bool, error) {
	p := caller()
	if p == nil {
		return nil, false, nil
	}
	l, err := p.listenTCP(network, address)
	if err != nil {
		return nil, true, err
	}
	return wrapListener(l), true, nil
}

func interceptLookup(host string) ([]net.IPAddr, bool, error) {
	if _, err := netip.ParseAddr(host); err == nil || host == "" { // package net answers these without a lookup
		return nil, false, nil
	}
	p := caller()
	if p == nil {
		return nil, false, nil
	}
	h := p.net.hosts
	h.mu.Lock()
	defer h.mu.Unlock()
	ip, err := h.resolve(host)
	if err != nil {
		return nil, true, err
	}
	return []net.IPAddr{{IP: net.IP(ip.AsSlice()).To16()}}, true, nil
}

// interceptOther rejects the opening of a socket of the network subject, or a call of the function operation.
func interceptOther(operation, subject string) error {
	switch {
	case !inBubble():
		return nil
	case operation == "socket":
		return notSimulated("network " + subject)
	case subject == "":
		return notSimulated("net." + operation)
	}
	// Callers such as gRPC's resolver go on without optional records if the error is a permanent DNSError.
	err := notSimulated("net." + operation)
	return &net.DNSError{UnwrapErr: err, Err: err.Error(), Name: subject, IsNotFound: true}
}

// interceptLife identifies the life of the calling node. It is part of the key of net/http's idle connections, so
// that nodes do not use each other's connections through http.DefaultTransport.
func interceptLife() string {
	if p := caller(); p != nil {
		return fmt.Sprintf("%p", p)
	}
	return ""
}
