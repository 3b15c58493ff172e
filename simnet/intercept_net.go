//go:build simnet_net

package simnet

import (
	"context"
	"net"
	"unsafe"
)

// These variables are those that mcheck adds to packages net and net/http. See internal/toolchain.

//go:linkname netDial net.simDial
var netDial func(ctx context.Context, network, address string) (net.Conn, bool, error)

//go:linkname netListen net.simListen
var netListen func(network, address string) (net.Listener, bool, error)

//go:linkname netLookup net.simLookup
var netLookup func(host string) ([]net.IPAddr, bool, error)

//go:linkname netRefuse net.simRefuse
var netRefuse func(operation, subject string) error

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
	wrapListener = func(l net.Listener) net.Listener { return netWrapListener(l) }
	netDial, netListen, netLookup, netRefuse = interceptDial, interceptListen, interceptLookup, interceptOther
	httpLife = interceptLife
}
