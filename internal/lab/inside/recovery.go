package inside

import (
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

const (
	// recovery is how long the servers have to apply a command after the last fault. The course allows 10 seconds.
	recovery = 30 * time.Second

	// resubmit is the interval at which the command is submitted again, as in the course's tests.
	resubmit = 2 * time.Second

	// burst is the number of commands submitted at once in some runs, so that a batch spans a snapshot.
	burst = 2*snapshotEvery + 5

	// blockedInTest is longer than the course's network delays any call.
	blockedInTest = 8 * time.Second
)

// awaitRecovery submits commands until all servers have applied one, and records figure2.Expired if they do not in
// time. It does nothing unless applied commands are observable.
func awaitRecovery(n *simnet.Network, plan *simnet.Plan, request func()) {
	if !seesCommands() {
		return
	}
	n.Record(simnet.Event{Kind: simnet.Effect, Node: simnet.NoNode, Name: "Healed", Value: figure2.Healed{}})
	progress, seen := figure2.NewProgress(plan.Nodes), 0
	commands := 1
	if plan.Seed%4 == 0 {
		commands = burst
	}
	var submitted time.Time
	for begin := time.Now(); time.Since(begin) < plan.Recovery; {
		time.Sleep(longestTimeout / 5)
		events := n.Events()
		for ; seen < len(events); seen++ {
			progress.See(events[seen])
		}
		switch {
		case progress.Done(), halted.Load() != nil:
			return
		case !progress.Replicates() && time.Since(begin) > 2*resubmit:
			return // only elections are implemented
		case !progress.Accepted() || time.Since(submitted) >= resubmit:
			for range commands {
				request()
			}
			commands, submitted = 1, time.Now()
		}
	}
	n.Record(simnet.Event{Kind: simnet.Effect, Node: simnet.NoNode, Name: "Expired", Value: figure2.Expired{}})
}

// testFailed collects what may explain the failure of a course test.
func testFailed() {
	deadlocks = findDeadlocks(blockedInTest)
	raft := false
	for range servers.Range {
		raft = true
	}
	if !raft || hasGap(gapApplies) {
		return
	}
	expired := figure2.Expired{Test: true}
	present.Load().Record(simnet.Event{Kind: simnet.Effect, Node: simnet.NoNode, Name: "Expired", Value: expired})
}

// calmPlan returns the plan of a run without faults.
func calmPlan() *simnet.Plan {
	request := simnet.Step{At: 10 * longestTimeout, Do: simnet.Request}
	return &simnet.Plan{Nodes: 3, Length: 20 * longestTimeout, Steps: []simnet.Step{request}}
}
