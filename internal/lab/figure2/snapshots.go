package figure2

import (
	"math/rand/v2"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// installCrasher crashes a server soon after a snapshot has reached it. Its log and its snapshot change together then,
// and code that saves them in separate steps has a disk on which they do not fit.
type installCrasher struct {
	*rand.Rand
	end     time.Duration         // no crash is later
	arrived map[int]time.Duration // by server: when the last snapshot arrived, until the server crashes
	asked   int                   // how many commands it has submitted
}

const (
	// One seed in installSeeds has such crashes.
	installSeeds = 2

	// installTime is for how long after the arrival of a snapshot a write to the disk may be the last.
	installTime = 200 * time.Millisecond

	// installCommands is how many snapshots of a run are followed by a command. A leader may send a snapshot for each
	// command, so without a limit the two would feed each other.
	installCommands = 50

	// A step that is at least an instant later than its event stays after it when the plan is replayed.
	instant = time.Microsecond
)

// crashingInstalls extends provoke by the crashes of an installCrasher, in some plans.
func crashingInstalls(plan simnet.Plan, provoke func(simnet.Event) []simnet.Step) func(simnet.Event) []simnet.Step {
	c := installCrasher{rand.New(rand.NewPCG(plan.Seed, 5)), plan.Length * 3 / 4, map[int]time.Duration{}, 0}
	if c.IntN(installSeeds) > 0 {
		return provoke
	}
	return func(e simnet.Event) []simnet.Step { return append(provoke(e), c.provoke(e)...) }
}

func (c *installCrasher) provoke(e simnet.Event) []simnet.Step {
	switch e.Value.(type) {
	case InstallSnapshot:
		if e.Kind == simnet.Delivered && e.At <= c.end {
			c.arrived[e.Node] = e.At
			if c.asked < installCommands {
				c.asked++
				return []simnet.Step{{At: instant, Do: simnet.Request}} // so that entries follow at once
			}
		}
	case Persisted:
		if at, ok := c.arrived[e.Node]; ok && e.At-at < installTime && c.IntN(2) == 0 {
			delete(c.arrived, e.Node)
			server := []int{e.Node}
			down := time.Duration(c.Int64N(int64(installTime)))
			return []simnet.Step{
				{At: instant, Do: simnet.Crash, Nodes: server}, {At: instant + down, Do: simnet.Restart, Nodes: server},
			}
		}
	}
	return nil
}
