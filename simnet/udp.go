//go:build simnet_net

package simnet

import (
	"cmp"
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"time"
	_ "unsafe" // for go:linkname
)

// This file implements the sockets behind *net.UDPConn.

//go:linkname netUDP net.simUDP
var netUDP func(local, remote *net.UDPAddr) (socket any, bound netip.AddrPort, err error)

func init() { netUDP = openUDP }

const (
	maxDatagram  = 65_507 // bytes
	maxDatagrams = 4096   // that a socket holds; it drops further ones

	udpBuffer   = 212_992 // bytes, by default on Linux
	udpOverhead = 512     // the least that Linux adds to the size of a datagram
)

type datagram struct {
	data []byte
	from netip.AddrPort
}

// A udpSocket is bound to its address like a listener, whose deadline is that of reads.
type udpSocket struct {
	*tcpListener
	remote netip.AddrPort // if it was dialled

	// Guarded by mu. The listener's change is also closed when a datagram arrives.
	inbox         []datagram
	writeDeadline time.Time
	held, buffer  int // bytes; see overflows
	overflowed    bool
	refused       bool // the next read or write fails
}

// destination returns an address in the form that hosts uses.
func destination(a netip.AddrPort) netip.AddrPort {
	ip := a.Addr().Unmap()
	if !ip.IsValid() || ip.IsUnspecified() || ip == netip.IPv6Loopback() {
		ip = loopback
	}
	return netip.AddrPortFrom(ip, a.Port())
}

// source returns the address from which a node sends to another.
func source(id int, to netip.AddrPort) netip.Addr {
	if to.Addr().IsLoopback() {
		return loopback
	}
	return nodeIP(id)
}

// openUDP returns nil outside a simulation.
func openUDP(local, remote *net.UDPAddr) (socket any, bound netip.AddrPort, err error) {
	p := caller()
	if p == nil {
		return nil, bound, nil
	}
	p.Alive()
	hide(1)
	defer hide(-1)
	inexact.Store(true) // no datagram is answered from outside
	s := &udpSocket{tcpListener: &tcpListener{node: p, closed: make(chan struct{}), change: make(chan struct{})}}
	host, at := "", local.AddrPort()
	if remote != nil {
		s.remote = destination(remote.AddrPort())
		host = source(p.id, s.remote).String()
	}
	if at.Addr().IsMulticast() {
		return nil, bound, notSimulated("multicast")
	} else if at.Addr().IsValid() {
		host = at.Addr().String()
	}
	s.receive = s.accept
	h := p.net.hosts
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.udp.bind(s.tcpListener, host, at.Port()); err != nil {
		return nil, bound, os.NewSyscallError("bind", err)
	}
	return s, s.addr, nil
}

// accept queues a datagram, and reports whether the socket has taken it.
func (s *udpSocket) accept(data []byte, from netip.AddrPort) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.remote.IsValid() && !s.node.net.hosts.sameSocket(s.node.id, s.remote, from) || len(s.inbox) == maxDatagrams {
		return false
	}
	if s.overflows() {
		return false
	}
	s.inbox = append(s.inbox, datagram{data, from})
	s.held += len(data) + udpOverhead
	close(s.change)
	s.change = make(chan struct{})
	return true
}

// refuse tells a socket that was dialled that its peer's port is closed, as an ICMP message does.
func (s *udpSocket) refuse() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.remote.IsValid() {
		s.refused = true
		close(s.change)
		s.change = make(chan struct{})
	}
}

// overflows reports whether the socket drops a datagram, as it would on Linux if its reader were so far behind. Only
// even seeds do, since a real reader usually keeps up with a sender that never blocks. The caller holds s.mu.
func (s *udpSocket) overflows() bool {
	if task := assigned(); task == nil || task.Seed%2 == 1 || s.held <= cmp.Or(s.buffer, udpBuffer) {
		return false
	}
	if !s.overflowed {
		s.overflowed = true
		s.node.Record(Event{Kind: Logged, Text: "simnet: the buffer of a UDP socket is full, so datagrams are dropped"})
	}
	return true
}

// SetReadBuffer is that of net.UDPConn.
func (s *udpSocket) SetReadBuffer(bytes int) error {
	s.mu.Lock()
	s.buffer = max(2*bufferSize(bytes), 4*udpOverhead)
	s.mu.Unlock()
	return s.Deadline(time.Time{}, false, false)
}

// sameSocket reports whether two addresses mean the same UDP port of one host to a node.
func (h *hosts) sameSocket(id int, a, b netip.AddrPort) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	first, err := h.udp.target(id, a)
	second, _ := h.udp.target(id, b)
	return err == nil && first == second && a.Port() == b.Port()
}

// Read and Write order goroutines for the race detector. As with real sockets, Receive and Send do not.
func (s *udpSocket) Read(b []byte) (int, error) {
	n, _, err := s.Receive(b)
	if err == nil {
		acquire(&written)
	}
	return n, err
}

func (s *udpSocket) Write(b []byte) (int, error) {
	release(&written)
	return s.Send(b, netip.AddrPort{})
}

// Receive returns the next datagram, cut to the length of b.
func (s *udpSocket) Receive(b []byte) (int, netip.AddrPort, error) {
	defer s.node.Alive()
	s.fd.begin()
	defer s.fd.end()
	for {
		s.mu.Lock()
		deadline, change := s.deadline, s.change
		var err error
		switch {
		case !s.open():
			err = net.ErrClosed
		case expired(deadline):
			err = os.ErrDeadlineExceeded
		case s.refused:
			s.refused, err = false, os.NewSyscallError("read", syscall.ECONNREFUSED)
		case len(s.inbox) > 0:
			d := s.inbox[0]
			s.inbox = s.inbox[1:]
			s.held -= len(d.data) + udpOverhead
			s.mu.Unlock()
			n := copy(b, d.data)
			s.fd.transfer(b[:n], true)
			return n, d.from, nil
		}
		if s.mu.Unlock(); err != nil {
			return 0, netip.AddrPort{}, err
		}
		timeout, stop := alarm(deadline)
		select {
		case <-s.closed:
		case <-timeout:
		case <-change:
		}
		stop()
	}
}

// Send sends a datagram to an address, or to the peer that the socket was dialled to.
func (s *udpSocket) Send(b []byte, to netip.AddrPort) (int, error) {
	s.node.Alive()
	s.fd.begin()
	defer s.fd.end()
	s.mu.Lock()
	deadline, refused := s.writeDeadline, s.refused
	s.refused = false
	s.mu.Unlock()
	switch named := to != (netip.AddrPort{}); {
	case !s.open():
		return 0, net.ErrClosed
	case expired(deadline):
		return 0, os.ErrDeadlineExceeded
	case refused:
		return 0, os.NewSyscallError("write", syscall.ECONNREFUSED)
	case len(b) > maxDatagram:
		return 0, os.NewSyscallError("sendto", syscall.EMSGSIZE)
	case named && s.remote.IsValid():
		return 0, net.ErrWriteToConnected
	case named:
		to = destination(to)
	case s.remote.IsValid():
		to = s.remote
	default:
		return 0, os.NewSyscallError("sendto", syscall.EDESTADDRREQ)
	}
	if to.Addr().IsMulticast() {
		return 0, notSimulated("multicast")
	}
	h := s.node.net.hosts
	h.mu.Lock()
	peer, err := h.udp.target(s.node.id, to)
	h.mu.Unlock()
	if !to.Addr().IsLoopback() {
		usesUnusual("the address " + to.Addr().String())
	}
	if to.Addr().As16()[15] == 255 {
		reportLack("broadcast")
	}
	if err != nil {
		return 0, err
	}
	from := s.addr
	if from.Addr() == anyIP {
		from = netip.AddrPortFrom(source(s.node.id, to), from.Port())
	}
	s.fd.transfer(b, false)
	s.node.net.carry(link{s.node.id, peer}, datagram{slices.Clone(b), from}, to, s.refuse)
	return len(b), nil
}

// carry delays or loses a datagram like a request. Within one host it arrives at once. If its host is up but has no
// such socket, it calls refuse.
func (n *Network) carry(l link, d datagram, to netip.AddrPort, refuse func()) {
	description := &traffic{size: len(d.data), head: d.data[:min(len(d.data), quotedBytes)]}
	e := Event{Node: l.from, Peer: l.to, Name: "UDP", Value: description}
	if len(d.data) == 0 {
		e.Text = "0 bytes"
	}
	report := func(kind Kind) { // like the bytes on connections, datagrams are not among Network.Events
		n.mu.Lock()
		defer n.mu.Unlock()
		if e.At, e.Kind = time.Since(n.begin), kind; n.observe != nil && l != (link{NoNode, NoNode}) {
			n.observe(e)
		}
	}
	n.mu.Lock()
	n.calls++
	e.Call = n.calls
	c, dice := n.conditions, n.dice(route{from: l.from, to: l.to, name: e.Name})
	n.mu.Unlock()
	delay, lost := dice.between(c.MinDelay, c.MaxDelay), dice.Float64() < c.Loss
	if dice.Float64() < c.LateRequests {
		delay += c.lateness(dice, time.Since(n.begin)+delay)
	}
	if l.from == l.to {
		delay, lost = 0, false
	}
	report(Sent)
	arrive := func() {
		n.hosts.mu.Lock()
		socket := n.hosts.udp.listener(l.to, to)
		n.hosts.mu.Unlock()
		reaches := !lost && n.whole(l.from, l.to) == nil
		if reaches && socket == nil && (l.to == NoNode || n.isUp(l.to)) && n.whole(l.to, l.from) == nil {
			defer refuse()
		}
		if !reaches || socket == nil || !socket.receive(d.data, d.from) {
			report(Lost)
			return
		}
		e.Node, e.Peer = l.to, l.from
		report(Delivered)
	}
	if delay == 0 {
		arrive()
	} else {
		time.AfterFunc(delay, arrive)
	}
}

// Deadline sets the deadline of reads, of writes, or of both.
func (s *udpSocket) Deadline(t time.Time, read, write bool) error {
	s.fd.order()
	select {
	case <-s.closed:
		return net.ErrClosed
	default:
	}
	if write {
		s.mu.Lock()
		s.writeDeadline = t
		s.mu.Unlock()
	}
	if read {
		return s.SetDeadline(t)
	}
	return nil
}

// Close wakes the readers of the socket.
func (s *udpSocket) Close() error {
	if s.tcpListener.Close() != nil {
		return net.ErrClosed // package net adds the operation
	}
	return nil
}
