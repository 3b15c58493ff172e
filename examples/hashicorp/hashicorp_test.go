package hashicorp

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/mcheck/mcheck/simnet"
)

// TestDefault passes under go test. Under mcheck sim, which stalls goroutines, it finds a bug in the library.
func TestDefault(t *testing.T) { simulate(t, true) }

func TestWithoutFastPath(t *testing.T) { simulate(t, false) }

// simulate checks that all servers apply the same sequence of commands, and that the cluster recovers from the faults.
func simulate(t *testing.T, fastPath bool) {
	simnet.Test(t, func(t *testing.T) {
		a := agreement{errorf: t.Errorf}
		limits := simnet.Limits{Nodes: []int{3}, Length: 10 * time.Second, Crashes: true}
		simnet.Cluster(t, limits, func(_ *simnet.Network, size int) simnet.System {
			system := System(make([]Disk, size), fastPath, a.observer)
			system.Recover = a.awaitProgress
			return system
		})
	})
}

// TestLostDisks shows that the check can fail: servers that all lose their disks begin another sequence.
func TestLostDisks(t *testing.T) {
	plan := simnet.Plan{Nodes: 3, Length: 8 * time.Second, Steps: []simnet.Step{
		{At: 3 * time.Second, Do: simnet.Request},
		{At: 4 * time.Second, Do: simnet.Crash, Nodes: []int{0, 1, 2}},
		{At: 5 * time.Second, Do: simnet.Restart, Nodes: []int{0, 1, 2}},
		{At: 7 * time.Second, Do: simnet.Request},
	}, Conditions: simnet.Conditions{MinDelay: time.Millisecond, MaxDelay: 2 * time.Millisecond}}
	for _, lose := range []bool{false, true} {
		a := agreement{errorf: t.Logf}
		plan.Run(t, func(*simnet.Network) simnet.System {
			disks := make([]Disk, plan.Nodes)
			system := System(disks, false, a.observer)
			if lose {
				time.AfterFunc(4500*time.Millisecond, func() { clear(disks) })
			}
			return system
		})
		if length, violated := a.status(); violated != lose || !lose && length != 2 {
			t.Errorf("disks lost: %t; violation reported: %t; commands: %v", lose, violated, a.commands)
		}
	}
}

// agreement holds the longest sequence of commands that any server has applied. Comparing by log index is not enough:
// a state machine does not see the empty entry of a new leader, and another server may have a command at that index.
type agreement struct {
	errorf func(string, ...any)

	mu       sync.Mutex
	commands []command
	violated bool
}

type command struct {
	server int // the first that applied it
	text   string
}

// observer returns the apply function of a server that has just started.
func (a *agreement) observer(node *simnet.Node) func(*raft.Log) {
	n := 0
	return func(entry *raft.Log) {
		a.mu.Lock()
		defer a.mu.Unlock()
		if !node.Up() || a.violated {
			return
		}
		c := command{node.ID(), fmt.Sprintf("%q (index %d)", entry.Data, entry.Index)}
		node.Record(simnet.Event{Kind: simnet.Effect, Text: "applies " + c.text})
		if n == len(a.commands) {
			a.commands = append(a.commands, c)
		}
		if first := a.commands[n]; first.text != c.text {
			a.violated = true
			a.errorf("command %d is %s on s%d, but %s on s%d", n+1, first.text, first.server, c.text, c.server)
		}
		n++
	}
}

func (a *agreement) status() (length int, violated bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.commands), a.violated
}

// awaitProgress sends requests until a new command is applied.
func (a *agreement) awaitProgress(request func()) {
	before, _ := a.status()
	for range 60 {
		request()
		time.Sleep(500 * time.Millisecond)
		if length, violated := a.status(); length > before || violated {
			return
		}
	}
	a.errorf("no command was applied within 30 s after the last fault")
}
