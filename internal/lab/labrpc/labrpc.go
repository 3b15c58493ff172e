// Package labrpc stands in for the package of that name of MIT's course 6.5840, with the same functions, on a simulated
// network. The course's package documents what they do: a network that loses, delays and reorders requests and replies,
// and disconnects hosts, but delivers no request twice.
//
// mcheck compiles it into a student's module in the place of the course's. It imports
// the standard library and simnet only.
package labrpc

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// Network connects ClientEnds with Servers, both by names of any type.
type Network struct {
	sim   *simnet.Network
	owner *simnet.Node // of all ends, in a Dialer

	mu          sync.Mutex
	ends        map[any]*ClientEnd
	servers     map[any]*Server
	ids         map[any]int          // of servers, by their names, in the order of Connect
	lives       map[int]*simnet.Node // the present ones, by their numbers
	hosted      map[int]*Server      // what AddServer is to add next, by number: see Host
	strangers   int                  // how many ends have called that belong to no server
	reliable    bool
	longDelays  bool
	longReorder bool

	count, bytes atomic.Int64
}

// MakeNetwork returns a reliable network on Simulated.
func MakeNetwork() *Network {
	rn := &Network{sim: Simulated(), ends: map[any]*ClientEnd{}, servers: map[any]*Server{}, ids: map[any]int{}, lives: map[int]*simnet.Node{}, reliable: true}
	rn.sim.SetConditions(rn.conditions())
	return rn
}

// Simulated returns the network of the present run.
var Simulated = func() *simnet.Network { return simnet.New(0, simnet.Conditions{}) }

// Latency is the most that a message takes on a reliable network. It must not be 0, or a loop of calls
// would stop the clock.
var Latency = 100 * time.Microsecond

// conditions are those that the course's package documents.
func (rn *Network) conditions() simnet.Conditions {
	c := simnet.Conditions{MinDelay: Latency / 10, MaxDelay: Latency, GiveUp: 100 * time.Millisecond}
	if !rn.reliable {
		c.MaxDelay, c.Loss = 14*time.Millisecond, 0.1
	}
	if rn.longDelays {
		c.GiveUp = 7 * time.Second
	}
	if rn.longReorder {
		c.LateReplies, c.LateBy = 0.67, 2200*time.Millisecond
	}
	return c
}

func (rn *Network) set(field *bool, yes bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	*field = yes
	rn.sim.SetConditions(rn.conditions())
}

func (rn *Network) get(field *bool) bool {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return *field
}

// Cleanup ends the network.
func (rn *Network) Cleanup() {}

// Reliable says whether messages arrive soon, and none is lost.
func (rn *Network) Reliable(yes bool) { rn.set(&rn.reliable, yes) }

// IsReliable returns what Reliable was told.
func (rn *Network) IsReliable() bool { return rn.get(&rn.reliable) }

// LongReordering says whether many replies take up to some seconds.
func (rn *Network) LongReordering(yes bool) { rn.set(&rn.longReorder, yes) }

// LongDelays says whether a caller waits long until it learns that there is no answer.
func (rn *Network) LongDelays(yes bool) { rn.set(&rn.longDelays, yes) }

// IsLongDelays returns what LongDelays was told.
func (rn *Network) IsLongDelays() bool { return rn.get(&rn.longDelays) }

// GetCount returns how many requests a server has received.
func (rn *Network) GetCount(servername any) int {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return rn.servers[servername].GetCount()
}

// GetTotalCount returns how many calls there were.
func (rn *Network) GetTotalCount() int { return int(rn.count.Load()) }

// GetTotalBytes returns how long their requests and replies were.
func (rn *Network) GetTotalBytes() int64 { return rn.bytes.Load() }
