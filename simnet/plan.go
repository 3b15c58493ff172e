package simnet

import (
	"cmp"
	"slices"
	"testing"
	"time"
)

// A Plan is the environment of a run: the conditions of the network, crashes, partitions, and the requests of
// clients. Together with the code of the nodes it decides the run.
type Plan struct {
	Seed       uint64        `json:"seed"` // decides what happens to each message
	Nodes      int           `json:"nodes"`
	Length     time.Duration `json:"length"`
	Conditions Conditions    `json:"conditions"`
	Steps      []Step        `json:"steps"` // in the order of their times

	// Recovery, if positive, is how long the system has after Length to become available again. See System.Recover.
	Recovery time.Duration `json:"recovery,omitempty"`

	// Switches marks a run of mcheck sim that has the points of an ordinary test.
	Switches bool `json:"switches,omitempty"`

	// Yield is the probability that a goroutine lets another run at a channel operation, a lock or a go statement.
	// Like stalls, it has an effect only if [Deterministic] is true.
	Yield float64 `json:"yield,omitempty"`

	// Stalls, if set, draws stalls during the run. The run replaces it by the Steps that it drew.
	Stalls *Stalls `json:"stalls,omitempty"`
}

// A Step of a plan happens at its time.
type Step struct {
	At time.Duration `json:"at"`
	Do Action        `json:"do"`

	// Nodes are those that start or crash, or one side of a partition.
	Nodes []int `json:"nodes,omitempty"`

	// A Stall delays one goroutine for the time For: the first, of Nodes if there are any, that reaches the operation Op
	// on the line Site at or after At. Of the visits in the instant At, it lets Skip pass.
	Site string        `json:"site,omitempty"` // such as "example.com/store/log.go:42"
	Op   string        `json:"op,omitempty"`   // such as "after select"; empty for any
	For  time.Duration `json:"for,omitempty"`
	Skip int           `json:"skip,omitempty"`

	// Turns, in place of For, is how many turns the goroutine gives to others that can run. No time passes.
	Turns int `json:"turns,omitempty"`
}

// An Action is what a step does.
type Action string

// A run begins with the network whole, and with all nodes started that no Delay names.
const (
	Crash     Action = "crash"
	Restart   Action = "restart"   // those that are down
	Partition Action = "partition" // in the place of any other
	Heal      Action = "heal"      // the network is whole again
	Request   Action = "request"   // a client asks for something
	Stall     Action = "stall"     // a goroutine is delayed
	Delay     Action = "delay"     // the first start of the nodes comes after the time For
)

// A System is the code that runs on the nodes.
type System struct {
	// Start starts it on a node, again after each crash. See also [CrashInStart].
	Start func(*Node)

	// Crash is told that a node has crashed, before it may start again.
	Crash func(*Node)

	// Request makes a client's request, the i-th of the run from 1. It must not
	// block.
	Request func(i int)

	// Recover, if set, is called after Length if the plan has a Recovery. By then all nodes are up, and the network is
	// whole, fast and reliable. The argument makes a client's request.
	Recover func(request func())

	// End, if set, is called when the time of the run is over.
	End func()

	// Provoke, if set, looks at each event, and returns what is to happen because of
	// it: steps whose times count from the event. It must not use the network.
	Provoke func(Event) []Step
}

// Run lets a system run as planned, in simulated time, and returns what happened.
// Afterwards the plan has all steps that were taken, those that were provoked, too.
// Goroutines of the system that have not ended by then never go on.
func (p *Plan) Run(t *testing.T, prepare func(*Network) System) []Event {
	var n *Network
	Seeded(t, p.Seed, func(*testing.T) {
		n = New(p.Seed, p.Conditions)
		p.run(n, prepare(n))
	})
	return n.Events()
}

// run executes the plan in the current bubble. The times of the plan count from the creation of n.
func (p *Plan) run(n *Network, s System) {
	n.mu.Lock()
	release(&n.callbacks)
	n.provoke = s.Provoke
	n.mu.Unlock()
	all := make([]int, p.Nodes)
	for i := range all {
		all[i] = i
	}
	r := &running{System: s, net: n, nodes: all}
	quiet(1) // this goroutine must be on time
	defer quiet(-1)
	ahead, endStalls := p.disturb(n)
	defer endStalls()
	ahead, first := postpone(ahead, all)
	r.start(first)
	for {
		next := p.Length
		if len(ahead) > 0 {
			next = min(next, ahead[0].At)
		}
		select {
		case provoked := <-n.provoked:
			acquire(&n.callbacks)
			ahead = append(slices.Clone(ahead), provoked...)
			slices.SortStableFunc(ahead, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
			continue
		case <-time.After(next - time.Since(n.begin)):
		}
		if next == p.Length {
			endStalls()
			if p.Recovery > 0 && s.Recover != nil {
				r.recover()
			}
			if n.follow(); s.End != nil {
				s.End()
			}
			return
		}
		r.take(ahead[0])
		n.mu.Lock()
		p.Steps, ahead = append(p.Steps, ahead[0]), ahead[1:]
		n.mu.Unlock()
	}
}

// running is a system that runs.
type running struct {
	System
	net      *Network
	nodes    []int
	requests int
}

func (r *running) start(ids []int) {
	for _, id := range ids {
		if !r.net.isUp(id) {
			r.Start(r.net.Start(id))
		}
	}
}

// recover ends all faults and lets the system recover.
func (r *running) recover() {
	r.net.SetConditions(Conditions{
		MinDelay: time.Millisecond, MaxDelay: 5 * time.Millisecond, GiveUp: 100 * time.Millisecond,
	})
	r.take(Step{Do: Heal})
	r.start(r.nodes)
	r.Recover(func() { r.take(Step{Do: Request}) })
}

func (r *running) take(s Step) {
	switch s.Do {
	case Crash:
		for _, id := range s.Nodes {
			if p := r.net.Crash(id); p != nil && r.Crash != nil {
				r.Crash(p)
			}
		}
	case Restart:
		r.start(s.Nodes)
	case Partition, Heal:
		r.net.Partition(r.nodes, s.Nodes)
	case Request:
		r.requests++
		if r.Request != nil {
			r.Request(r.requests)
		}
	}
}

func (n *Network) isUp(id int) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.up[id] != nil
}

// Partition cuts the links between the nodes of side and all others of nodes, and
// joins the rest.
func (n *Network) Partition(nodes, side []int) {
	for _, a := range nodes {
		for _, b := range nodes {
			if slices.Contains(side, a) != slices.Contains(side, b) {
				n.Cut(a, b)
			} else {
				n.Join(a, b)
			}
		}
	}
}
