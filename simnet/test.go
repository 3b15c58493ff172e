package simnet

import (
	"fmt"
	"sync"
	"testing"
	"time"
)

// An Option configures [Test].
type Option func(*settings)

type settings struct {
	seeds      int
	timeout    time.Duration
	allowLeaks bool
	noStalls   bool
}

// Seeds sets how many seeds, from 1 on, plain go test runs. The default is 3. It has no effect on mcheck sim.
func Seeds(n int) Option { return func(s *settings) { s.seeds = max(n, 1) } }

// Timeout sets the simulated time after which a test that has not returned is reported as deadlocked. The default is
// one hour.
func Timeout(d time.Duration) Option { return func(s *settings) { s.timeout = d } }

// AllowLeaks accepts goroutines that outlive the test. They are always accepted in a test that calls [Cluster].
func AllowLeaks() Option { return func(s *settings) { s.allowLeaks = true } }

// NoStalls keeps goroutines from being delayed in simulated time, for a test that asserts exact durations. The seed
// still decides the order in which goroutines run.
func NoStalls() Option { return func(s *settings) { s.noStalls = true } }

// Test makes f a simulation test:
//
//	func TestQueue(t *testing.T) {
//		simnet.Test(t, func(t *testing.T) {
//			// the body of an ordinary test
//		})
//	}
//
// The function runs in a bubble of [testing/synctest], so time is simulated, and it must not call t.Run, t.Parallel
// or t.Deadline. A run fails if f fails or panics, if it does not return within the [Timeout], or if goroutines that it
// started are still there ten simulated minutes after it and its cleanup functions have returned.
//
// The command mcheck sim runs f with many seeds, each in a new process. There the seed decides the order of
// goroutines, their stalls, the order of maps and the results of the global random generators. Plain go test runs a few
// [Seeds] as subtests, and the seed decides only the faults of [Cluster].
//
// A test or subtest may call Test once.
func Test(t *testing.T, f func(*testing.T), options ...Option) {
	t.Helper()
	s := settings{seeds: 3, timeout: time.Hour}
	for _, option := range options {
		option(&s)
	}
	for seed := range uint64(s.seeds) {
		r := &simulation{settings: s, plan: Plan{Seed: seed + 1}}
		if !t.Run(fmt.Sprintf("seed=%d", r.plan.Seed), func(t *testing.T) { r.run(t, f) }) {
			return
		}
	}
}

// Cluster runs a system of nodes under the faults that the seed draws within the limits: lost and late messages,
// partitions, and crashes if they are allowed. Call it at most once, with the t that [Test] passed to its function.
//
// The argument nodes of prepare is the number of nodes. Cluster starts them, and returns the events after
// limits.Length of simulated time and, if the system has one, its Recover function. The last quarter of that time has
// no crashes or partitions. Only System.Start is required. The default limits are three nodes and ten seconds.
//
// The nodes are still running when Cluster returns. Report a violation with t.Error or t.Errorf as soon as it happens,
// from any goroutine, or check the events or a history afterwards.
func Cluster(t *testing.T, limits Limits, prepare func(n *Network, nodes int) System) []Event {
	t.Helper()
	r := simulationOf(t)
	if r.clustered {
		t.Fatal("simnet: Cluster was called twice in one run")
	}
	if len(limits.Nodes) == 0 {
		limits.Nodes = []int{3}
	}
	if limits.Length <= 0 {
		limits.Length = 10 * time.Second
	}
	r.clustered = true
	r.plan = Draw(r.plan.Seed, limits)
	r.plan.Recovery = limits.Length
	n := New(r.plan.Seed, r.plan.Conditions)
	system := prepare(n, r.plan.Nodes)
	start := system.Start
	system.Start = func(p *Node) { p.Do(func() { start(p) }) } // what it starts belongs to the node
	r.plan.run(n, system)
	return n.Events()
}

// Seed returns the seed of the current run, for a generator of the test's own. Call it with the t that [Test] passed to
// its function.
func Seed(t *testing.T) uint64 {
	t.Helper()
	return simulationOf(t).plan.Seed
}

// A simulation is one run of a simulation test.
type simulation struct {
	settings
	plan      Plan
	clustered bool // Cluster was called
}

// simulations maps the *testing.T of a bubble to its *simulation.
var simulations sync.Map

func simulationOf(t *testing.T) *simulation {
	t.Helper()
	r, ok := simulations.Load(t)
	if !ok {
		t.Fatal("simnet: this call needs the t that simnet.Test passes to its function")
	}
	return r.(*simulation)
}

func (r *simulation) run(t *testing.T, f func(*testing.T)) {
	Bubble(t, func(t *testing.T) {
		simulations.Store(t, r)
		t.Cleanup(func() { simulations.Delete(t) })
		f(t)
	})
}
