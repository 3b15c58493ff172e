//go:build simnet_net

package simnet

import (
	"net/netip"
	"reflect"
	"strings"
	_ "unsafe" // for go:linkname
)

// The network of an ordinary test stands for the IPv4 loopback interface of a real machine. This file notes the sockets
// that need more, so that a failure is not held against the test.

//go:linkname netLate net.simLate
var netLate bool

//go:linkname netOpening net.simOpening
var netOpening func(network string, local, remote netip.AddrPort, control any)

//go:linkname netMisses net.simMisses
var netMisses func(what string)

func init() {
	netMisses = usesMissing
	if bubbleID() != 0 { // the whole process is simulated
		netLate, netOpening = true, watchSocket
	} else {
		netOpening = watchOptions
	}
}

// watchOptions notes the options of a wrapped test's socket that have no effect.
func watchOptions(network string, local, _ netip.AddrPort, control any) {
	if controls(control) {
		reportLack(controlFunction)
	} else if strings.HasPrefix(network, "tcp") && (local.Port() != 0 || local.Addr().IsValid()) {
		reportLack(sourceAddress)
	}
}

const (
	controlFunction = "the Control function of a Dialer or ListenConfig"
	sourceAddress   = "a source address for a TCP connection"
)

func controls(control any) bool {
	f := reflect.ValueOf(control)
	return f.IsValid() && !f.IsNil() && !dispensable(control)
}

// firstFreePort is the lowest port that needs no privilege.
const firstFreePort = 1024

func watchSocket(network string, local, remote netip.AddrPort, control any) {
	for _, a := range []netip.AddrPort{local, remote} {
		if ip := a.Addr().Unmap(); ip.IsValid() && !ip.IsUnspecified() && !(ip.Is4() && ip.IsLoopback()) {
			usesMissing("the address " + ip.String())
		}
	}
	source := local.Port() != 0 || destination(local).Addr() != loopback
	switch {
	case strings.HasSuffix(network, "6"):
		usesMissing("IPv6")
	case controls(control):
		usesMissing(controlFunction)
	case strings.HasPrefix(network, "tcp") && remote.Port() != 0 && source:
		usesMissing(sourceAddress)
	case local.Port() != 0 && local.Port() < firstFreePort:
		usesMissing("a privileged port")
	}
}
