package simnet

import (
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
)

// hosts holds the host names, IP addresses and TCP ports of a network.
type hosts struct {
	mu       mutex
	names    map[string]int     // node by name, other than those of Host
	ips      map[netip.Addr]int // node by address, other than those of nodeIP
	ports    map[uint16][]*tcpListener
	lastPort uint16 // stands for the ephemeral port that was last given out; see scattered

	udp *hosts // has the same names and addresses, and the UDP ports; guarded by mu
}

const firstEphemeralPort = 32768

var (
	loopback = netip.AddrFrom4([4]byte{127, 0, 0, 1})
	anyIP    = netip.IPv4Unspecified()
	testIP   = netip.AddrFrom4([4]byte{10, 255, 0, 1}) // of goroutines that belong to no node
)

func newHosts() *hosts {
	h := &hosts{names: map[string]int{}, ips: map[netip.Addr]int{}, ports: map[uint16][]*tcpListener{}}
	h.udp = &hosts{names: h.names, ips: h.ips, ports: map[uint16][]*tcpListener{}}
	return h
}

// Host returns the host name of a node: s0 for node 0, which resolves to 10.0.0.1, s1 for 10.0.0.2, and so on.
//
// Under mcheck sim, the TCP functions and name lookups of package net use the simulated network. A goroutine acts as
// the node that it was started by; see [Node.Do]. Other goroutines of the test share a host that never crashes and is
// never partitioned. Under plain go test, package net is not simulated; see [SimulatesNet].
func Host(id int) string { return "s" + strconv.Itoa(id) }

func nodeIP(id int) netip.Addr {
	if id == NoNode {
		return testIP
	}
	return netip.AddrFrom4([4]byte{10, 0, byte((id + 1) >> 8), byte(id + 1)})
}

// Name gives a node more host names or IP addresses, for code in which they are hard-coded. A node also acquires a
// name or address that is not in use by listening at it. Name panics for an address that another node has; those in
// 10.0.0.0/16 are reserved as described at [Host].
func (n *Network) Name(id int, names ...string) {
	h := n.hosts
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, name := range names {
		if ip, ok := parseIP(name); ok {
			if owner, taken := h.owner(ip); taken && owner != id {
				panic(fmt.Sprintf("simnet: cannot give %s to %s: it belongs to %s", name, Host(id), hostText(owner)))
			}
		}
		h.assign(id, name)
	}
}

func canonicalName(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }

// parseIP maps the loopback and unspecified addresses of IPv6 to those of IPv4.
func parseIP(host string) (netip.Addr, bool) {
	ip, err := netip.ParseAddr(host)
	switch ip = ip.Unmap(); {
	case host == "" || ip.IsUnspecified():
		return anyIP, true
	case ip == netip.IPv6Loopback():
		return loopback, true
	}
	return ip, err == nil
}

func (h *hosts) assign(id int, name string) {
	if ip, ok := parseIP(name); ok {
		h.ips[ip] = id
	} else {
		h.names[canonicalName(name)] = id
	}
}

// resolve returns the address of a host name or IP literal. The caller holds h.mu, as for all methods below.
func (h *hosts) resolve(host string) (netip.Addr, error) {
	if ip, ok := parseIP(host); ok {
		return ip, nil
	}
	name := canonicalName(host)
	if id, ok := h.names[name]; ok {
		return nodeIP(id), nil
	}
	if id, err := strconv.ParseUint(strings.TrimPrefix(name, "s"), 10, 15); err == nil && Host(int(id)) == name {
		return nodeIP(int(id)), nil
	}
	if name == "localhost" {
		return loopback, nil
	}
	return netip.Addr{}, &net.DNSError{
		Err: "no such host in the simulated network; see simnet.Network.Name", Name: host, IsNotFound: true,
	}
}

// owner returns the node that has an address.
func (h *hosts) owner(ip netip.Addr) (id int, ok bool) {
	if id, ok := h.ips[ip]; ok {
		return id, true
	}
	if ip == testIP {
		return NoNode, true
	}
	b := ip.As16()
	id = int(b[14])<<8 + int(b[15]) - 1
	return id, id >= 0 && nodeIP(id) == ip
}

// bind gives a listener its address.
func (h *hosts) bind(l *tcpListener, host string, port uint16) error {
	id := l.node.id
	ip, err := h.resolve(host)
	if err != nil {
		h.assign(id, host)
		ip = nodeIP(id)
	}
	if ip != anyIP && !ip.IsLoopback() {
		if _, taken := h.owner(ip); !taken {
			h.ips[ip] = id
		}
		if owner, _ := h.owner(ip); owner != id {
			return fmt.Errorf("%w: it belongs to %s", syscall.EADDRNOTAVAIL, hostText(owner))
		}
	}
	if port == 0 {
		port = h.ephemeralPort()
	}
	l.addr = netip.AddrPortFrom(ip, port)
	for i, other := range h.ports[port] {
		bound := other.addr.Addr()
		switch {
		case other.node.id != id:
		case other.open() && (bound == ip || bound == anyIP || ip == anyIP):
			return syscall.EADDRINUSE
		case bound == ip:
			h.ports[port][i] = l
			return nil
		}
	}
	h.ports[port] = append(h.ports[port], l)
	return nil
}

func hostText(id int) string {
	if id == NoNode {
		return "the test"
	}
	return Host(id)
}

// ephemeralPort returns a port that no node has listened at, unless all have been used.
func (h *hosts) ephemeralPort() uint16 {
	for range firstEphemeralPort {
		if h.lastPort = max(h.lastPort+1, firstEphemeralPort); h.ports[scattered(h.lastPort)] == nil {
			break
		}
	}
	return scattered(h.lastPort)
}

// scattered permutes the ephemeral ports with the later seeds of mcheck sim, since Linux picks them at random.
func scattered(port uint16) uint16 {
	task := assigned()
	if task == nil || task.Seed <= 100 {
		return port
	}
	const mask = firstEphemeralPort - 1
	for round := range uint64(3) {
		port = (port*0x2c9b + uint16(chance(task.Seed, round)*mask)) & mask
		port ^= port >> 7
	}
	return firstEphemeralPort | port
}

// target returns the node that a connection from a node to an address goes to.
//
// Tests commonly run all their servers on localhost, at different ports. So a loopback address means another node if
// that is the only one that has ever listened at the port.
func (h *hosts) target(from int, to netip.AddrPort) (int, error) {
	if !to.Addr().IsLoopback() {
		if id, ok := h.owner(to.Addr()); ok {
			return id, nil
		}
		return 0, fmt.Errorf("%w in the simulated network; see simnet.Network.Name", syscall.EHOSTUNREACH)
	}
	id, found := from, false
	for _, l := range h.ports[to.Port()] {
		if !l.serves(to) {
			continue
		}
		if found && l.node.id != id {
			return from, nil
		}
		id, found = l.node.id, true
	}
	return id, nil
}

// listener returns the open listener of a node at an address, or nil.
func (h *hosts) listener(id int, to netip.AddrPort) *tcpListener {
	for _, l := range h.ports[to.Port()] {
		if l.node.id == id && l.serves(to) && l.open() {
			return l
		}
	}
	return nil
}

// find is listener for a caller that does not hold h.mu.
func (h *hosts) find(peer int, to netip.AddrPort) *tcpListener {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.listener(peer, to)
}
