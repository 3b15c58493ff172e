//go:build simnet_net

package simnet

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"sync/atomic"
	"unsafe"
)

// This file answers the hooks that package toolchain adds to packages net and net/http. Each answer reports whether
// the caller is in a simulation; if it is not, package net does what it always does.

//go:linkname netDial net.simDial
var netDial func(ctx context.Context, network, address string) (net.Conn, bool, error)

//go:linkname netListen net.simListen
var netListen func(network, address string) (net.Listener, bool, error)

//go:linkname netLookup net.simLookup
var netLookup func(host string) ([]net.IPAddr, bool, error)

//go:linkname netRefuse net.simRefuse
var netRefuse func(operation, subject string) error

//go:linkname netIgnores net.simIgnores
var netIgnores func(control any) bool

//go:linkname netWrapConn net.simWrapConn
var netWrapConn func(net.Conn) *net.TCPConn

//go:linkname netWrapListener net.simWrapListener
var netWrapListener func(net.Listener) *net.TCPListener

//go:linkname httpLife net/http.simLife
var httpLife func() string

//go:linkname synctestIsInBubble internal/synctest.IsInBubble
func synctestIsInBubble() bool

//go:linkname synctestAssociate internal/synctest.associate
func synctestAssociate(p unsafe.Pointer) int

// currentBubble is synctest.CurrentBubble.
const currentBubble = 1

func init() {
	netHooked, inBubble = true, synctestIsInBubble
	inThisBubble = func(n *Network) bool { return synctestAssociate(unsafe.Pointer(n)) == currentBubble }
	wrapConn = func(c net.Conn) net.Conn { return netWrapConn(c) }
	netDial, netListen, netLookup, netRefuse = interceptDial, interceptListen, interceptLookup, interceptOther
	httpLife, netIgnores = interceptLife, dispensable
}

// intercepted reports whether the caller uses a simulated network. In a run without the simulator, a test's own bubble
// uses the real one.
func intercepted() bool {
	if !inBubble() {
		return false
	}
	refuseNestedNetwork()
	test := attached.Load()
	return !scheduled || bubbleID() != 0 || test != nil && inThisBubble(test.net)
}

// caller returns the node on whose behalf package net is called, or nil outside a bubble. A simulation without a
// network gets one that has no faults or delays.
func caller() *Node {
	if !intercepted() {
		return nil
	}
	if test := attached.Load(); test == nil || !inThisBubble(test.net) {
		New(0, Conditions{})
	}
	test := attached.Load()
	return cmp.Or(test.net.Running(), test)
}

// listensOutside is set if the process has a real listener.
var listensOutside atomic.Bool

func interceptDial(ctx context.Context, network, address string) (net.Conn, bool, error) {
	p := caller()
	if p == nil || strings.HasPrefix(network, "udp") { // package net goes on to openUDP
		return nil, false, nil
	}
	c, err := p.dialTCP(ctx, network, address)
	if err != nil {
		if listensOutside.Load() {
			reportUnavailable("a dial has failed, and cannot reach the server that was started outside simnet.Test")
		}
		return nil, true, err
	}
	return wrapConn(c), true, nil
}

func interceptListen(network, address string) (net.Listener, bool, error) {
	p := caller()
	if p == nil {
		listensOutside.Store(true)
		return nil, false, nil
	}
	l, err := p.listenTCP(network, address)
	if err != nil {
		return nil, true, err
	}
	return netWrapListener(l), true, nil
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
	ip, err := h.resolve(host)
	h.mu.Unlock()
	if ip != loopback {
		inexact.Store(true)
		reportInexact("it looks up the host " + host)
	}
	if err != nil {
		if ordinaryProcess() { // the lookup may be that of a dial
			p.failSlowly()
		}
		return nil, true, err
	}
	return []net.IPAddr{{IP: net.IP(ip.AsSlice()).To16()}}, true, nil
}

// interceptOther rejects the opening of a socket of the network subject, or a call of the function operation.
func interceptOther(operation, subject string) error {
	switch {
	case !intercepted():
		return nil
	case operation == "socket":
		return notSimulated("network " + subject)
	case subject == "":
		return notSimulated("net." + operation)
	case strings.HasSuffix(subject, ".localhost"): // which has no such records on a real machine either
		return &net.DNSError{Err: "no such host", Name: subject, IsNotFound: true}
	}
	if !strings.Contains(subject, "grpc") { // whose resolver gets along without
		reportLack("net." + operation)
	}
	// Callers such as gRPC's resolver go on without optional records if the error is a permanent DNSError.
	err := notSimulated("net." + operation)
	return &net.DNSError{UnwrapErr: err, Err: err.Error(), Name: subject, IsNotFound: true}
}

// interceptLife identifies the life of the calling node. It is part of the key of net/http's idle connections, so
// that nodes do not use each other's connections through http.DefaultTransport.
func interceptLife() string {
	if nested() { // where a transport can have a dialer of its own
		return ""
	}
	if p := caller(); p != nil {
		hide(1) // fmt has a pool
		defer hide(-1)
		return fmt.Sprintf("%p", p)
	}
	return ""
}
